package org.milena.web.rest.view;

import java.util.Map;
import org.milena.web.rest.json.InvalidFieldException;

/** The configs to alter. Either all changes are applied or none. A null value resets a config to its default. */
public record SettingsInput(Map<String, String> settings) {

    public SettingsInput {
        if (settings == null || settings.isEmpty()) {
            throw new InvalidFieldException("settings", "must contain at least one config to alter");
        }
    }
}
