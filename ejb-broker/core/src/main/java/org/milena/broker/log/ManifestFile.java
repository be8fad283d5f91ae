package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps a log's {@link LogManifest} beside its segments (docs/decisions/0102-a-manifest-and-repair-in-place.md). Two rules keep it true:
 *
 * <ul>
 * <li>It is written before a recovery point is checkpointed. So a start either finds a file in the manifest, or reads it.
 * <li>It is deleted before any change other than an append, and written again afterwards. A crash in between leaves a log without checksums, which
 * is {@linkplain LogIntegrity#isSuspect suspect}.
 * </ul>
 *
 * <p>Guarded by the log's maintenance lock, except for {@link #describedEnd}.
 */
final class ManifestFile {

    /** Apache Kafka and earlier releases delete a file with this suffix when they open the log, so their changes never count as damage. */
    static final String NAME = "milena-manifest" + LogNames.DELETED;

    private static final System.Logger LOG = System.getLogger(ManifestFile.class.getName());

    /** A change of the log's files. */
    interface Change {
        void run() throws IOException;
    }

    private final SegmentedLog log;
    /** The content of the file; null if there is none. */
    private LogManifest stored;
    private volatile long describedEnd;

    ManifestFile(SegmentedLog log, LogManifest stored, long checkpointedRecoveryPoint) {
        this.log = log;
        this.stored = stored;
        this.describedEnd = checkpointedRecoveryPoint;
    }

    /** Empty if the log has none. One that is damaged is deleted. */
    static Optional<LogManifest> read(Disk disk, Path directory, TopicPartition partition) throws IOException {
        Path file = directory.resolve(NAME);
        if (!disk.exists(file)) {
            return Optional.empty();
        }
        Optional<LogManifest> manifest = LogManifest.decode(disk.readOrGarbage(file)).filter(found -> found.partition().equals(partition));
        if (manifest.isEmpty()) {
            LOG.log(Level.WARNING, "{0} is damaged, or belongs to another partition. It is ignored for {1}", file, partition);
            delete(disk, directory);
        }
        return manifest;
    }

    /** The log is no longer expected to have a manifest, until it gets a new one. */
    static void forget(Disk disk, Path directory) throws IOException {
        ManifestMarker.delete(disk, directory);
        delete(disk, directory);
    }

    private static void delete(Disk disk, Path directory) throws IOException {
        disk.delete(directory.resolve(NAME));
        disk.syncDirectory(directory);
    }

    /** The highest recovery point that may be checkpointed. */
    long describedEnd() {
        return describedEnd;
    }

    /** Describes what is on disk now, unless only the open segment has grown. */
    void update() throws IOException {
        long end = log.recoveryPoint();
        LogManifest current = describe(end);
        if (stored == null || !stored.isEqualExceptForEnd(current)) {
            store(current);
        }
        describedEnd = end;
    }

    /** Writes the file again if it has been lost or damaged since. */
    void check() throws IOException {
        Disk disk = log.directory().disk();
        Path file = log.path().resolve(NAME);
        if (stored != null && !hasContent(disk, file, stored.encode())) {
            store(stored);
            log.directory().damage().onFileRebuilt(file);
        }
    }

    private static boolean hasContent(Disk disk, Path file, byte[] expected) {
        try {
            return Arrays.equals(disk.readAll(file), expected);
        } catch (IOException e) {
            return false;
        }
    }

    /** At a clean stop, the end offset is recorded too. */
    void close() throws IOException {
        long end = log.recoveryPoint();
        LogManifest current = describe(end);
        if (!current.equals(stored)) {
            store(current);
        }
        describedEnd = end;
    }

    /** Runs a change that removes the records from this offset on; 0 stands for all. Most truncations lie beyond what the manifest describes. */
    void truncate(long fromOffset, Change change) throws IOException {
        describedEnd = Math.min(describedEnd, fromOffset);
        if (fromOffset == 0 || stored != null && !isBeyondManifest(fromOffset)) {
            changeSegments(change);
        } else {
            change.run();
        }
    }

    /** A truncation to the end of a closed segment opens that segment again. */
    private boolean isBeyondManifest(long offset) {
        return offset > stored.endOffset() || offset == stored.endOffset() && stored.hasOpenSegment();
    }

    /** Runs a change that removes or replaces segments. */
    void changeSegments(Change change) throws IOException {
        if (stored != null) {
            withdraw();
        }
        change.run();
        updateIfPossible();
    }

    private void withdraw() throws IOException {
        delete(log.directory().disk(), log.path());
        stored = null;
    }

    /** The log is in another directory now, whose copy has no manifest. */
    void moved() throws IOException {
        stored = null;
        updateIfPossible();
    }

    /** On a full disk, the next checkpoint makes up for it. */
    void updateIfPossible() throws IOException {
        try {
            update();
        } catch (Disk.FullException e) {
            LOG.log(Level.DEBUG, "The manifest of {0} waits for disk space", log.topicPartition());
        }
    }

    private void store(LogManifest manifest) throws IOException {
        if (stored == null && manifest.endOffset() == 0) { // A log that was never written to has nothing to lose.
            return;
        }
        log.epochs().write(true); // First, or the next start would take the older file for damaged.
        log.directory().disk().replace(log.path().resolve(NAME), manifest.encode(), true);
        ManifestMarker.create(log.directory().disk(), log.path(), log.topicId());
        stored = manifest;
    }

    private LogManifest describe(long end) {
        List<LogSegment> all = List.copyOf(log.segments());
        List<LogManifest.Segment> described = new ArrayList<>();
        for (int i = 0; i < all.size() && all.get(i).baseOffset() < end; i++) {
            LogSegment segment = all.get(i);
            long next = i + 1 < all.size() ? all.get(i + 1).baseOffset() : Long.MAX_VALUE;
            if (next > end || segment.offsets().inMemory()) {
                described.add(segment.describeOpen(Math.min(next, end)));
                break;
            }
            described.add(segment.describeClosed(next));
        }
        RemoteMarker remote = log.tier().marker();
        long storedEnd = remote == null ? end : Math.max(end, remote.localStartOffset());
        EpochHistory epochs = new EpochHistory(log.epochs().snapshot().entries().stream().filter(entry -> entry.startOffset() < storedEnd).toList());
        return new LogManifest(log.topicPartition(), log.topicId(), log.logStartOffset(), remote, epochs, log.epochs().exactFrom(),
                log.integrity().uncomparedFrom(), described);
    }
}
