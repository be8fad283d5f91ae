package org.milena.connector.ra;

import jakarta.ejb.MessageDriven;
import java.util.Map;
import java.util.Set;

/** Applies attributes and config overrides to an activation spec. The attributes topic, group and queue stand for activation properties. */
final class ListenerConfig {

    static final String KIND = "listener";

    private ListenerConfig() {
    }

    /** The names that a config key may have, including the given ones. */
    static Set<String> names(RecordActivationSpec spec, String... more) {
        Set<String> names = new BeanProperties(spec).names(more);
        names.addAll(Set.of("topic", "group", "queue"));
        return names;
    }

    /** Overrides the activation properties of a message-driven bean, by its name. */
    static void override(RecordActivationSpec spec, Class<?> bean) {
        MessageDriven annotation = bean.getAnnotation(MessageDriven.class);
        String name = annotation == null || annotation.name().isEmpty() ? bean.getSimpleName() : annotation.name();
        ApplicationConfig config = new ApplicationConfig(ConfigValues.of(bean.getClassLoader()));
        apply(spec, config.overrides(KIND, name, names(spec)));
        if (spec.getJsonMapper() == null) {
            spec.setJsonMapper(config.jsonMapper());
        }
    }

    /** Sets the properties in their order. Topics replace an earlier pattern, and a pattern replaces earlier topics. */
    static void apply(RecordActivationSpec spec, Map<String, String> properties) {
        BeanProperties bean = new BeanProperties(spec);
        properties.forEach((name, value) -> {
            switch (name) {
                case "topic", "topics" -> {
                    spec.setTopics(value);
                    spec.setTopicPattern(null);
                }
                case "topicPattern" -> {
                    spec.setTopicPattern(value);
                    spec.setTopics(null);
                }
                case "group" -> spec.setGroupId(value);
                case "queue" -> spec.setGroupType(BeanProperties.flag(name, value) ? "share" : "consumer");
                default -> bean.set(name, value);
            }
        });
    }
}
