package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * {@code cleaner-offset-checkpoint} of one log directory, in Kafka's format: up to which offset each partition is clean.
 * An old entry only costs work, so a file that can't be read counts as empty and is written anew. Not thread-safe.
 */
public final class CleanerCheckpoint {
    static final String FILE = "cleaner-offset-checkpoint";
    private static final System.Logger LOG = System.getLogger(CleanerCheckpoint.class.getName());

    private final Disk disk;
    private final Path file;
    private Map<TopicPartition, Long> offsets = new LinkedHashMap<>();

    public CleanerCheckpoint(Disk disk, Path logDirectory) throws IOException {
        this.disk = disk;
        this.file = logDirectory.resolve(FILE);
        try {
            offsets = OffsetCheckpoint.read(disk, file);
        } catch (OffsetCheckpoint.DamagedException e) {
            LOG.log(System.Logger.Level.WARNING, "Ignoring unreadable " + file
                    + ". Compaction in this directory restarts from the log start offsets", e);
        }
    }

    /** First offset that is not clean, or null when the partition never was cleaned. */
    public Long get(TopicPartition partition) {
        return offsets.get(partition);
    }

    /** The partitions that have been compacted, by Milena or Kafka, and up to which offset: their logs may have gaps. */
    Map<TopicPartition, Long> all() {
        return Map.copyOf(offsets);
    }

    public void put(TopicPartition partition, long offset) throws IOException {
        Long before = offsets.get(partition);
        if (before == null || before != offset) {
            Map<TopicPartition, Long> next = new LinkedHashMap<>(offsets);
            next.put(partition, offset);
            write(next);
        }
    }

    public void remove(TopicPartition partition) throws IOException {
        if (offsets.containsKey(partition)) {
            Map<TopicPartition, Long> next = new LinkedHashMap<>(offsets);
            next.remove(partition);
            write(next);
        }
    }

    /** What is not written does not count: whoever asks again then writes it. */
    private void write(Map<TopicPartition, Long> next) throws IOException {
        OffsetCheckpoint.write(disk, file, next);
        offsets = next;
    }
}
