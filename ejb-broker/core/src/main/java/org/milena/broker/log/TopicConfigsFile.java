package org.milena.broker.log;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import org.milena.common.config.PropertiesFiles;

/**
 * {@code milena-topic.properties} in each partition directory: the topic's configs beside its records, so that whoever finds the
 * directory without its metadata knows what to keep. There, because a directory moves and is deleted as a whole, and because Kafka
 * ignores files in a partition directory whose suffix it does not know (in a log directory it would refuse unknown directories).
 */
final class TopicConfigsFile {

    static final String NAME = "milena-topic.properties";

    private static final System.Logger LOG = System.getLogger(TopicConfigsFile.class.getName());
    /** Begins the first line, as a comment that earlier releases ignore. */
    private static final String CHECKSUM = "#crc32c ";
    private static final String COMMENT = "Configs of this topic, kept beside its records";

    private TopicConfigsFile() {
    }

    /** Empty if the file is missing or damaged. A wrong retention would delete records, while unknown configs hold them. */
    static Optional<Map<String, String>> read(Disk disk, Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!disk.exists(file)) {
            return Optional.empty();
        }
        Optional<Map<String, String>> configs = decode(disk.readOrGarbage(file));
        if (configs.isEmpty()) {
            LOG.log(Level.WARNING, "{0} does not match its checksum, and is ignored. Check the disk. If you have edited the file, remove its first "
                    + "line", file);
        }
        return configs;
    }

    private static Optional<Map<String, String>> decode(byte[] bytes) throws IOException {
        Map<String, String> configs = new TreeMap<>();
        try {
            PropertiesFiles.parse(bytes).forEach((key, value) -> configs.put((String) key, (String) value));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        boolean isSound = text.startsWith(CHECKSUM) ? text.startsWith(checksumLine(configs)) : text.contains("=") || text.contains(COMMENT);
        return isSound ? Optional.of(configs) : Optional.empty();
    }

    private static String checksumLine(Map<String, String> configs) {
        return CHECKSUM + "%08x".formatted(FileChecksum.of(new TreeMap<>(configs).toString().getBytes(StandardCharsets.UTF_8)).crc());
    }

    static void write(Disk disk, Path directory, Map<String, String> configs) throws IOException {
        put(disk, directory, configs);
        disk.syncDirectory(directory);
    }

    /** The caller syncs the directory. */
    static void put(Disk disk, Path directory, Map<String, String> configs) throws IOException {
        Properties properties = new Properties();
        properties.putAll(configs);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((checksumLine(configs) + "\n").getBytes(StandardCharsets.ISO_8859_1));
        properties.store(bytes, COMMENT);
        disk.put(directory.resolve(NAME), bytes.toByteArray(), true);
    }
}
