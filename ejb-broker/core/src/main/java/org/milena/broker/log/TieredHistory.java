package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;

/**
 * Recognizes the log directories of an Apache Kafka with tiered storage, whose remote records Milena cannot read. The check only reads, and runs
 * before the logs are opened: recovery raises each log start offset to the first local segment, after which Kafka too would drop those records.
 */
public final class TieredHistory {

    /** Where Kafka's default metadata manager lists the remote segments. */
    public static final String METADATA_TOPIC = "__remote_log_metadata";
    public static final String WARNING = "The logs were adopted from an Apache Kafka with tiered storage. Records that were only in its remote "
            + "storage cannot be read, and consumers skip them. Keep that storage if you need them. Deleting the topic " + METADATA_TOPIC
            + " ends this warning";

    private static final System.Logger LOG = System.getLogger(TieredHistory.class.getName());
    private static final int MAX_LISTED = 20;

    private final Disk disk;
    private final List<String> missing = new ArrayList<>();
    private boolean hasMetadata;
    private boolean firstAdoption;

    private TieredHistory(Disk disk) {
        this.disk = disk;
    }

    /**
     * Logs a warning if the directories come from a Kafka with tiered storage.
     *
     * @param confirmed whether the operator accepts the loss of the remote records
     * @throws KafkaStorageException if Milena has never used such a directory, and the operator has not confirmed
     */
    public static void check(Disk disk, List<Path> directories, boolean confirmed) {
        TieredHistory found = new TieredHistory(disk);
        for (Path directory : directories) {
            try {
                found.inspect(directory);
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "Cannot inspect " + directory + "; opening its logs reports the failure", e);
            }
        }
        if (found.firstAdoption && !confirmed) {
            throw new KafkaStorageException("The log directories " + directories + " belong to an Apache Kafka with tiered storage. Milena cannot "
                    + "read the objects of Kafka's plugins, so it does not start, and has not changed the logs. Migrate the topics from the running "
                    + "Kafka instead, or set milena.adopt.without.remote.records=true to adopt only the local records" + found.missingOffsets());
        }
        if (found.firstAdoption || found.hasMetadata) {
            LOG.log(Level.WARNING, WARNING + found.missingOffsets());
        }
    }

    private void inspect(Path directory) throws IOException {
        if (!disk.exists(directory)) {
            return;
        }
        boolean metadata = disk.list(directory).stream().flatMap(path -> LogNames.partition(path).stream())
                .anyMatch(partition -> partition.topic().equals(METADATA_TOPIC));
        hasMetadata |= metadata;
        if (hasFilesOfMilena(directory)) {
            return;
        }
        firstAdoption |= metadata;
        // Without tiered storage Kafka never checkpoints a log start offset of 0, and one below the first segment is only left by a crash.
        boolean clean = disk.exists(directory.resolve(LogNames.CLEAN_SHUTDOWN));
        for (Map.Entry<TopicPartition, Long> start : OffsetCheckpoint.read(disk, directory.resolve(LogNames.LOG_STARTS)).entrySet()) {
            long local = firstLocalOffset(LogNames.directory(directory, start.getKey()));
            if (start.getValue() < local && (metadata || clean || start.getValue() == 0)) {
                missing.add(start.getKey() + " (" + start.getValue() + " to " + (local - 1) + ")");
                firstAdoption = true;
            }
        }
    }

    /** A directory that was restored from a recovery point has no settings yet, and no reserve if its disk is nearly full. */
    private boolean hasFilesOfMilena(Path directory) throws IOException {
        return disk.exists(directory.resolve(SettingsFile.NAME)) || disk.exists(directory.resolve(SpaceReserve.NAME))
                || disk.list(directory).stream().anyMatch(log -> disk.exists(log.resolve(RemoteMarker.NAME)));
    }

    private long firstLocalOffset(Path partition) throws IOException {
        return !disk.exists(partition) ? 0 : disk.list(partition).stream().map(path -> path.getFileName().toString())
                .filter(name -> name.matches("00\\d{18}\\.log")).mapToLong(name -> Long.parseLong(name.replace(".log", ""))).min().orElse(0);
    }

    private String missingOffsets() {
        return missing.isEmpty() ? "" : ". Offsets that are only in remote storage: "
                + String.join(", ", missing.stream().sorted().limit(MAX_LISTED).toList())
                + (missing.size() > MAX_LISTED ? ", and in " + (missing.size() - MAX_LISTED) + " more partitions" : "");
    }
}
