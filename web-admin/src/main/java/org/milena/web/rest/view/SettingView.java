package org.milena.web.rest.view;

import org.milena.broker.api.operation.Setting;

/**
 * The current value of a topic or broker config.
 *
 * @param value       null if the config has no value or is sensitive
 * @param source      Kafka's name of the config source, e.g. {@code TOPIC_CONFIG}
 * @param readOnly    whether changing the config requires a restart
 * @param type        Kafka's name of the config type, e.g. {@code LONG}
 * @param description null if there is none
 */
public record SettingView(String name, String value, String source, boolean readOnly, boolean secret, String type, String description) {

    public static SettingView of(Setting setting) {
        return new SettingView(setting.name(), setting.value(), setting.source(), setting.readOnly(), setting.secret(), setting.type(),
                setting.documentation());
    }
}
