package org.milena.broker.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.common.config.PropertiesFiles;

/**
 * {@code milena-settings.properties} in each log directory: the dynamic settings of brokers and groups, as {@code type/name/key=value};
 * topics without settings of their own live by them. Kafka passes over files there that it does not know.
 */
final class SettingsFile {

    static final String NAME = "milena-settings.properties";
    /** A group's name may hold slashes, too. */
    private static final Pattern PATH = Pattern.compile("([^/]+)/(.*)/([^/]+)", Pattern.DOTALL);

    private SettingsFile() {
    }

    /**
     * Writes them if they are not what the directory has.
     *
     * @throws NoSpaceException they are written once there is space
     */
    static void write(FileLogDirectory directory, Map<String, Map<String, Map<String, String>>> settings) {
        Properties properties = new Properties();
        settings.forEach((type, byName) -> byName.forEach((name, values) ->
                values.forEach((key, value) -> properties.put(type + "/" + name + "/" + key, value))));
        directory.lateWrites().write("writing " + NAME, () -> {
            if (!properties.equals(read(directory))) {
                ByteArrayOutputStream bytes = new ByteArrayOutputStream();
                properties.store(bytes, "Dynamic settings of brokers and groups, for a new metadata database");
                directory.disk().replace(directory.path().resolve(NAME), bytes.toByteArray(), true);
            }
        });
    }

    /** What was written last: a directory that was offline may have older ones. */
    static Map<String, Map<String, Map<String, String>>> newest(List<FileLogDirectory> directories) {
        return directories.stream().filter(directory -> written(directory) >= 0).max(Comparator.comparingLong(SettingsFile::written))
                .map(SettingsFile::settings).orElse(Map.of());
    }

    /** The incarnation of the broker that saved its settings in a directory that is not open yet; -1 if none did. */
    static long incarnation(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        try {
            return disk.exists(file) ? Long.parseLong(PropertiesFiles.parse(disk.readAll(file)).getProperty("incarnation//incarnation", "-1")) : -1;
        } catch (IllegalArgumentException e) {
            throw new IOException("Malformed " + file, e);
        }
    }

    /** When, or -1. */
    private static long written(FileLogDirectory directory) {
        Path file = directory.path().resolve(NAME);
        try {
            return directory.online() && directory.disk().exists(file) ? directory.disk().lastModified(file) : -1;
        } catch (IOException e) {
            throw directory.fail("reading " + NAME, e);
        }
    }

    private static Map<String, Map<String, Map<String, String>>> settings(FileLogDirectory directory) {
        Map<String, Map<String, Map<String, String>>> settings = new TreeMap<>();
        try {
            read(directory).forEach((text, value) -> {
                Matcher path = PATH.matcher((String) text);
                if (!path.matches()) {
                    throw malformed(directory, new IllegalArgumentException((String) text));
                }
                settings.computeIfAbsent(path.group(1), type -> new TreeMap<>()).computeIfAbsent(path.group(2), name -> new TreeMap<>())
                        .put(path.group(3), (String) value);
            });
            return settings;
        } catch (IOException e) {
            throw directory.fail("reading " + NAME, e);
        }
    }

    private static Properties read(FileLogDirectory directory) throws IOException {
        Path file = directory.path().resolve(NAME);
        try {
            return directory.disk().exists(file) ? PropertiesFiles.parse(directory.disk().readAll(file)) : new Properties();
        } catch (IllegalArgumentException e) {
            throw malformed(directory, e);
        }
    }

    private static KafkaStorageException malformed(FileLogDirectory directory, IllegalArgumentException why) {
        return new KafkaStorageException("Malformed " + directory.path().resolve(NAME) + ", fix or remove it: " + why.getMessage(), why);
    }
}
