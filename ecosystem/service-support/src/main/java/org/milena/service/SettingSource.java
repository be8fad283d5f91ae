package org.milena.service;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** What the application server configures, by full key. */
interface SettingSource {

    Optional<String> find(String name);

    /** The names of all settings, with environment variables as they are spelled. */
    Iterable<String> names();

    static SettingSource ofThisServer() {
        try {
            return new MicroProfile();
        } catch (LinkageError | IllegalStateException e) {
            Properties system = System.getProperties();
            Map<String, String> properties = new HashMap<>();
            system.stringPropertyNames().forEach(name -> properties.put(name, system.getProperty(name)));
            return new Plain(properties, System.getenv());
        }
    }

    /** Cannot be loaded on a server without MicroProfile Config. */
    final class MicroProfile implements SettingSource {

        private final Config config = ConfigProvider.getConfig();

        /** A value with an expression that the server cannot resolve is taken as written: Kafka's config providers have the same syntax. */
        @Override
        public Optional<String> find(String name) {
            return Optional.ofNullable(config.getConfigValue(name)).map(value -> value.getValue() != null ? value.getValue() : value.getRawValue());
        }

        @Override
        public Iterable<String> names() {
            return config.getPropertyNames();
        }
    }

    /** System properties and environment variables, by the rules of MicroProfile Config. */
    record Plain(Map<String, String> properties, Map<String, String> environment) implements SettingSource {

        @Override
        public Optional<String> find(String name) {
            String variable = name.replaceAll("[^A-Za-z0-9]", "_");
            return Optional.ofNullable(properties.get(name)).or(() -> Optional.ofNullable(environment.get(variable)))
                    .or(() -> Optional.ofNullable(environment.get(variable.toUpperCase(Locale.ROOT))));
        }

        @Override
        public Iterable<String> names() {
            return Stream.concat(properties.keySet().stream(), environment.keySet().stream()).toList();
        }
    }
}
