package org.milena.common.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.PropertiesFiles.Entry;

/** The entries of a properties file with their lines, so that errors and warnings can name them. Immutable. */
public final class ConfigFile {

    private final Path path;
    private final List<Entry> entries;
    private final Map<String, Entry> deciding = new LinkedHashMap<>();

    public ConfigFile(Path path, List<Entry> entries) {
        this.path = path;
        this.entries = List.copyOf(entries);
        entries.forEach(entry -> deciding.put(entry.key(), entry));
    }

    /**
     * A file that does not exist has no entries.
     *
     * @throws ConfigException if it cannot be read; see {@link PropertiesFiles#strictEntries}
     */
    public static ConfigFile read(Path path) {
        try {
            return new ConfigFile(path, Files.exists(path) ? PropertiesFiles.strictEntries(Files.readAllBytes(path)) : List.of());
        } catch (IOException e) {
            throw new ConfigException("The configuration file " + path + " cannot be read: " + e.getMessage());
        }
    }

    public Path path() {
        return path;
    }

    /** In the order of the file. */
    public Set<String> keys() {
        return Collections.unmodifiableSet(deciding.keySet());
    }

    public Optional<String> find(String key) {
        return Optional.ofNullable(deciding.get(key)).map(Entry::value);
    }

    /** The path and the line that counts for one of the {@link #keys}, such as {@code /srv/milena.properties:12}. */
    public String place(String key) {
        return path + ":" + deciding.get(key).line();
    }

    /** The keys whose last entry overrides another value. A repetition of the same value is harmless. */
    public List<ConfigProblem> repeatedKeys() {
        return keys().stream().flatMap(key -> overriding(key, key).stream()).toList();
    }

    /** Returns a problem if one of the {@link #keys} overrides entries of another spelling, or of its own, that have other values. */
    public Optional<ConfigProblem> overriding(String key, String overridden) {
        String value = deciding.get(key).value().strip();
        String lines = entries.stream().filter(entry -> entry.key().equals(overridden) && !entry.value().strip().equals(value))
                .map(entry -> String.valueOf(entry.line())).collect(Collectors.joining(", "));
        return lines.isEmpty() ? Optional.empty() : Optional.of(ConfigProblem.repeatedKey(key, place(key), lines));
    }
}
