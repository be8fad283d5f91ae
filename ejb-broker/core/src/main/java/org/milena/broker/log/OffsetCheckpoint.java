package org.milena.broker.log;

import java.io.IOException;
import java.io.Serial;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Kafka's checkpoint files: version, count, then a line "topic partition offset" each. The first entry is a checksum of the others. No topic can
 * have its name, so Apache Kafka and earlier releases ignore it; a file without it is theirs.
 */
public final class OffsetCheckpoint {

    private static final String CHECKSUM = "#crc32c";

    /** The file is malformed, or does not match its checksum. */
    public static final class DamagedException extends IOException {

        @Serial
        private static final long serialVersionUID = 1;

        DamagedException(Path file, String what) {
            super("Malformed " + file + ": " + what);
        }
    }

    private OffsetCheckpoint() {
    }

    /** Empty when the file is missing. */
    public static Map<TopicPartition, Long> read(Disk disk, Path file) throws IOException {
        Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
        if (!disk.exists(file)) {
            return offsets;
        }
        byte[] bytes = disk.readOrGarbage(file);
        if (bytes.length == 0) {
            // Kafka creates the file when it starts and writes it a minute later
            return offsets;
        }
        String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n");
        try {
            if (!lines[0].trim().equals("0")) {
                throw new DamagedException(file, "unknown version " + lines[0].trim());
            }
            if (Integer.parseInt(lines[1].trim()) != lines.length - 2) {
                throw new DamagedException(file, "it does not have " + lines[1].trim() + " entries");
            }
            for (String line : Arrays.asList(lines).subList(2, lines.length)) {
                String[] fields = line.trim().split("\\s+");
                offsets.put(new TopicPartition(fields[0], Integer.parseInt(fields[1])), Long.parseLong(fields[2]));
            }
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            throw new DamagedException(file, e.getMessage());
        }
        Long checksum = offsets.remove(new TopicPartition(CHECKSUM, 0));
        if (checksum != null && checksum != checksum(entries(offsets))) {
            throw new DamagedException(file, "it does not match its checksum");
        }
        return offsets;
    }

    public static void write(Disk disk, Path file, Map<TopicPartition, Long> offsets) throws IOException {
        String entries = entries(offsets);
        String text = "0\n" + (offsets.size() + 1) + "\n" + CHECKSUM + " 0 " + checksum(entries) + "\n" + entries;
        disk.replace(file, text.getBytes(StandardCharsets.UTF_8), true);
    }

    private static String entries(Map<TopicPartition, Long> offsets) {
        StringBuilder text = new StringBuilder();
        offsets.forEach((tp, offset) -> text.append(tp.topic()).append(' ').append(tp.partition()).append(' ').append(offset).append('\n'));
        return text.toString();
    }

    private static long checksum(String entries) {
        return Integer.toUnsignedLong(FileChecksum.of(entries.getBytes(StandardCharsets.UTF_8)).crc());
    }
}
