package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.time.BrokerClock;

/** Opens the logs that exist in a log directory, including those that an operator or a repair has to change first. Thread-safe. */
final class LogLoader {

    private static final System.Logger LOG = System.getLogger(LogLoader.class.getName());

    private final LogConfig config;
    private final BrokerClock clock;
    private final LoadProgress progress;

    /** @param config applies until the metadata is known */
    LogLoader(LogConfig config, BrokerClock clock) {
        this.config = config;
        this.clock = clock;
        this.progress = new LoadProgress(clock);
    }

    LoadProgress progress() {
        return progress;
    }

    /**
     * @param cleanedUpTo from the cleaner's checkpoint; null if that does not name the partition
     * @return empty if a crash interrupted the creation of the log, whose directory is then removed
     */
    Optional<SegmentedLog> loadFound(FileLogDirectory directory, TopicPartition partition, Path path, boolean isClean, Long cleanedUpTo)
            throws IOException {
        Disk disk = directory.disk();
        if (PartitionMetadataFile.isCutShort(disk, path)) {
            disk.deleteRecursively(path);
            return Optional.empty();
        }
        if (cleanedUpTo != null) {
            new OffsetGaps(disk, path).cleanedUpTo(cleanedUpTo);
        }
        return Optional.of(load(directory, partition, isClean));
    }

    private SegmentedLog load(FileLogDirectory directory, TopicPartition partition, boolean isClean) throws IOException {
        Path path = LogNames.directory(directory.path(), partition);
        if (directory.disk().exists(path.resolve(LogSalvage.REQUEST))) {
            new LogSalvage(directory, partition, path).run();
        }
        DirectoryCheckpoints points = directory.checkpoints();
        LogRecovery recovery = new LogRecovery(directory, partition, path, isClean, points.recoveryPoint(partition), points.logStart(partition),
                clock.millis());
        LoadedLog loaded = recovery.reportingTo(progress::onScanned).load();
        SegmentedLog log = new SegmentedLog(loaded, directory, config, clock);
        if (log.logEndOffset() < points.highWatermark(partition) && log.integrity().copy() == LogIntegrity.Copy.NONE) {
            directory.damage().onLostRecords();
        }
        log.integrity().opened();
        return log;
    }

    /**
     * Opens a log that has failed to open, without the segments from the damaged one on. The replica must not be electable. The log is then
     * {@linkplain LogIntegrity.Copy#RUNNING copied again}.
     */
    SegmentedLog loadBefore(Throwable damage, FileLogDirectory directory, TopicPartition partition) {
        directory.ensureNotClosing();
        try {
            return giveUpAndLoad(damage, directory, partition);
        } catch (IOException e) {
            throw new KafkaStorageException("The damaged log of " + partition + " cannot be set aside: " + e.getMessage(), e);
        }
    }

    private SegmentedLog giveUpAndLoad(Throwable damage, FileLogDirectory directory, TopicPartition partition) throws IOException {
        Disk disk = directory.disk();
        Path path = LogNames.directory(directory.path(), partition);
        boolean keepsBeginning = disk.exists(path.resolve(LogRecovery.UNCOMPACTED));
        long from = keepsBeginning && damage instanceof DamagedLogException located ? located.segment() : 0;
        while (true) {
            giveUpFrom(from, directory, partition, path);
            try {
                SegmentedLog log = load(directory, partition, false);
                log.copy().incomplete(ReplicaCopy.UNKNOWN_SOURCE); // in case the topic is compacted
                LOG.log(Level.WARNING, "Replica {0} is copied again from offset {1,number,#}, because its log could not be opened", partition,
                        log.logEndOffset());
                return log;
            } catch (DamagedLogException | IOException e) {
                if (from == 0 || e instanceof Disk.FullException) {
                    throw e;
                }
                from = e instanceof DamagedLogException located && located.segment() < from ? located.segment() : 0;
            }
        }
    }

    private static void giveUpFrom(long from, FileLogDirectory directory, TopicPartition partition, Path path) throws IOException {
        Disk disk = directory.disk();
        LogIntegrity.keep(disk, path.resolve("milena-copy")); // First, because any kept file marks the log as incomplete.
        disk.syncDirectory(path);
        Optional<LogManifest> manifest = ManifestFile.read(disk, path, partition);
        if (from == 0) {
            ManifestFile.forget(disk, path);
            directory.checkpoints().forget(partition);
        } else if (manifest.isPresent()) {
            disk.replace(path.resolve(ManifestFile.NAME), manifest.get().before(from).encode(), true);
        }
        directory.checkpoints().lowerRecoveryPoint(partition, from);
        List<Long> bases = LogSegment.baseOffsets(disk.list(path));
        for (int i = bases.size() - 1; i >= 0 && bases.get(i) >= from; i--) { // From the end, so that a crash leaves no gap.
            LogIntegrity.keep(disk, LogSegment.file(path, bases.get(i), LogSegment.LOG));
        }
        for (Path file : disk.list(path)) {
            if (isObsolete(file.getFileName().toString(), from)) {
                disk.delete(file);
            }
        }
        disk.syncDirectory(path);
        directory.truncated(partition, from);
    }

    /** What describes the records that are given up. */
    private static boolean isObsolete(String name, long from) {
        if (name.matches("\\d{20}\\..*") && !name.contains(LogIntegrity.KEPT)) {
            long offset = Long.parseLong(name.substring(0, name.indexOf('.')));
            boolean isLastSnapshot = from > 0 && offset == from && name.endsWith(ProducerSnapshots.SUFFIX);
            return offset >= from && !isLastSnapshot;
        }
        return from == 0 && List.of(LeaderEpochs.FILE, RemoteMarker.NAME, OffsetGaps.NAME, PartitionMetadataFile.NAME).contains(name);
    }
}
