package org.milena.web.rest.view;

import java.util.Optional;
import org.milena.web.security.ClientConfig;

/** Client configuration in three formats; see {@link ClientConfig}. */
public record ClientConfigView(String listener, Optional<String> mechanism, String java, String librdkafka, String kcat) {

    public static ClientConfigView of(ClientConfig config) {
        return new ClientConfigView(config.listener().name(), Optional.ofNullable(config.mechanism()), config.java(), config.librdkafka(),
                config.kcat());
    }
}
