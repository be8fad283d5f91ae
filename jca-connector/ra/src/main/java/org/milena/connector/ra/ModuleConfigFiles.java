package org.milena.connector.ra;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.lang.System.Logger.Level;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.milena.common.text.TextFiles;

/** Adds the config files of a WAR to the config of its EAR, for a server that leaves them out. They precede the files of the EAR. */
final class ModuleConfigFiles {

    private static final System.Logger LOG = System.getLogger(ModuleConfigFiles.class.getName());

    private static final String FILE = "META-INF/microprofile-config";

    private record FileSource(String name, Map<String, String> values, int ordinal) implements ConfigSource {

        @Override
        public Set<String> getPropertyNames() {
            return values.keySet();
        }

        @Override
        public String getValue(String key) {
            return values.get(key);
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public int getOrdinal() {
            return values.containsKey(CONFIG_ORDINAL) ? ConfigSource.super.getOrdinal() : ordinal;
        }
    }

    private ModuleConfigFiles() {
    }

    /** @throws IllegalArgumentException if a file cannot be read */
    static Config addTo(Config application, URLClassLoader module, ConfigProviderResolver resolver) {
        List<ConfigSource> sources = read(module, FILE + ".properties", ConfigSource.DEFAULT_ORDINAL + 1);
        String profile = application.getOptionalValue(Config.PROFILE, String.class)
                .or(() -> sources.stream().filter(file -> file.getValue(Config.PROFILE) != null).findFirst()
                        .map(file -> file.getValue(Config.PROFILE))).orElse(null);
        if (profile != null) {
            sources.addAll(read(module, FILE + "-" + profile + ".properties", ConfigSource.DEFAULT_ORDINAL + 2));
        }
        if (sources.isEmpty()) {
            return application;
        }
        application.getConfigSources().forEach(sources::add);
        return resolver.getBuilder().withSources(sources.toArray(ConfigSource[]::new)).build();
    }

    private static List<ConfigSource> read(URLClassLoader module, String name, int ordinal) {
        List<ConfigSource> sources = new ArrayList<>();
        try {
            for (URL file : Collections.list(module.findResources(name))) {
                Map<String, String> values = load(file);
                if (values.keySet().stream().anyMatch(key -> key.contains("milena.connector."))) {
                    LOG.log(Level.WARNING, "Milena's keys in " + file + " apply to that module, but the application server ignores the file, so the"
                            + " application's own lookups do not see it. To share it with them, move it to a jar in the EAR's lib");
                }
                sources.add(new FileSource(file.toString(), values, ordinal));
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("The module's " + name + " cannot be read: " + e.getMessage(), e);
        }
        return sources;
    }

    private static Map<String, String> load(URL file) throws IOException {
        URLConnection connection = file.openConnection();
        connection.setUseCaches(false); // a cached jar would stay open after undeployment
        Properties properties = new Properties();
        try (InputStream in = connection.getInputStream()) {
            properties.load(new StringReader(TextFiles.decode(in.readAllBytes())));
        }
        Map<String, String> values = new HashMap<>();
        properties.stringPropertyNames().forEach(key -> values.put(key, properties.getProperty(key)));
        return values;
    }
}
