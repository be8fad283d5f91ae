package org.milena.broker.api.operation;

/**
 * The current value of a topic, broker or group config.
 *
 * @param value null if the config is sensitive or has no value
 * @param source Kafka's name of the config source, such as {@code TOPIC_CONFIG} or {@code DEFAULT_CONFIG}
 * @param readOnly whether the config cannot be altered while the broker is running
 * @param secret whether the config is sensitive, such as a password
 * @param type Kafka's name of the config type, such as {@code LONG}
 * @param documentation null if there is none
 * @param otherwise the value that applies if the config is reset to its default. If it comes from a synonym, it includes that name, as in
 *     {@code log.retention.hours=168}. Null if there is no default, the config is sensitive, or it is not overridden
 */
public record Setting(String name, String value, String source, boolean readOnly, boolean secret, String type, String documentation,
                      String otherwise) {
}
