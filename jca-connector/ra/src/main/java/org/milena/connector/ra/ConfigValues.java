package org.milena.connector.ra;

import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.milena.connector.spi.ServerDeployment;

/** The config of one module: its MicroProfile Config or, on a server without that, the system properties and environment variables. */
interface ConfigValues {

    /** Returns null if the key is not set. */
    String value(String key);

    /** The keys of the sources that can list theirs. */
    Iterable<String> keys();

    static ConfigValues of(ClassLoader application) {
        try {
            return MicroProfile.find(application);
        } catch (NoClassDefFoundError e) {
            return new Environment();
        }
    }

    /** Is loaded only where the server has the API. */
    record MicroProfile(Config config) implements ConfigValues {

        static ConfigValues find(ClassLoader application) {
            ConfigProviderResolver resolver;
            try {
                resolver = ConfigProviderResolver.instance();
            } catch (IllegalStateException noImplementation) {
                return new Environment();
            }
            ConfigValues own = ofModule(application, resolver);
            ClassLoader caller = Thread.currentThread().getContextClassLoader();
            boolean startsInWebModule = caller != null && ServerDeployment.isWebModule(caller) && !ServerDeployment.isWebModule(application);
            if (startsInWebModule && ServerDeployment.of(caller).webModules().orElse(0) == 1) {
                return new WithFallback(own, ofModule(caller, resolver));
            }
            return own;
        }

        private static ConfigValues ofModule(ClassLoader module, ConfigProviderResolver resolver) {
            Config config = resolver.getConfig(module);
            if (module instanceof URLClassLoader files && ServerDeployment.of(module).ignoresConfigFilesOf(module)) {
                return new MicroProfile(ModuleConfigFiles.addTo(config, files, resolver));
            }
            return new MicroProfile(config);
        }

        @Override
        public String value(String key) {
            String value = config.getOptionalValue(key, String.class).orElse(null);
            String raw = value == null ? config.getConfigValue(key).getRawValue() : null;
            if (raw != null && raw.contains("${") && !raw.contains(":}")) { // it would count as not set, and the annotation's value would apply
                throw new IllegalArgumentException("The config " + key + " refers to a config that is not set. Set that one, or give it a default");
            }
            return value;
        }

        /** WildFly's {@code Config.getPropertyNames} returns a set that a concurrent call changes, and beans are activated side by side. */
        @Override
        public Iterable<String> keys() {
            List<String> keys = new ArrayList<>();
            config.getConfigSources().forEach(source -> keys.addAll(source.getPropertyNames()));
            return keys;
        }
    }

    /** For an EJB jar or a library in an EAR with one WAR. Release 0.4 read the config of that WAR for them, so its keys still apply. */
    record WithFallback(ConfigValues own, ConfigValues fallback) implements ConfigValues {

        @Override
        public String value(String key) {
            String value = own.value(key);
            return value != null ? value : fallback.value(key);
        }

        @Override
        public Iterable<String> keys() {
            List<String> keys = new ArrayList<>();
            own.keys().forEach(keys::add);
            fallback.keys().forEach(keys::add);
            return keys;
        }
    }

    /** The system properties and environment variables. */
    record Environment() implements ConfigValues {

        @Override
        public String value(String key) {
            return ServerDefaults.value(key);
        }

        @Override
        public Iterable<String> keys() {
            List<String> keys = new ArrayList<>(System.getProperties().stringPropertyNames());
            keys.addAll(System.getenv().keySet());
            return keys;
        }
    }
}
