package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;

/**
 * The move of one log to another log directory of the broker (KIP-113). The log stays the same object, so its leader or follower, its producers'
 * state and its high watermark are not affected. See docs/decisions/0079-moving-a-log-between-directories.md.
 *
 * <ol>
 * <li>The log is copied to {@code …-future} in the target while it is in use.
 * <li>Appends wait. The copy is completed and flushed, and the target's checkpoints get the log's offsets.
 * <li>The source is renamed to {@code …-moved}. Once that is durable, the move is decided.
 * <li>The copy gets the partition's name, durably. Appends continue there.
 * <li>The source is renamed to {@code …-delete}.
 * </ol>
 *
 * <p>So at most one directory has the partition's name at any time, and it has all records. {@link MoveRecovery} handles a crash. One thread runs all
 * moves of a broker: only it holds the monitors of two log directories. An {@link IOException} always concerns the target.
 */
final class LogMove {

    private static final System.Logger LOG = System.getLogger(LogMove.class.getName());

    /** Appends wait for at most this many bytes to be copied. */
    private static final long MAX_FINAL_BYTES = 16 << 20;

    private final SegmentedLog log;
    private final TopicPartition partition;
    private final FileLogDirectory source;
    private final FileLogDirectory target;
    private final MoveMarker marker;
    private final Path future;
    private final LogCopy copy;
    /** The source may have lost its name, so the copy must be kept. */
    private boolean mayBeDecided;
    private volatile boolean hasBegun;

    LogMove(SegmentedLog log, FileLogDirectory target, MoveMarker marker) {
        this.log = log;
        this.partition = log.topicPartition();
        this.source = log.directory();
        this.target = target;
        this.marker = marker;
        this.future = LogNames.futureDirectory(target.path(), partition, marker.id());
        this.copy = new LogCopy(log, target.disk(), future);
    }

    /** On a full disk, a deleted log is closed only later. */
    static boolean isDeleted(SegmentedLog log) {
        return log.closed() || !log.directory().checkpoints().has(log);
    }

    SegmentedLog log() {
        return log;
    }

    FileLogDirectory source() {
        return source;
    }

    FileLogDirectory target() {
        return target;
    }

    LogCopy copy() {
        return copy;
    }

    /** Creates the empty copy, by which a restart resumes the move. What an earlier run has copied is deleted: the log may have changed since. */
    void begin() throws IOException {
        target.disk().createDirectories(future);
        MoveMarker.clear(target.disk(), future);
        marker.write(target.disk(), future);
        target.disk().syncDirectory(target.path());
        hasBegun = true;
    }

    boolean hasBegun() {
        return hasBegun;
    }

    /**
     * Copies at most {@code maxBytes}, and swaps the logs if the copy has caught up. Compaction pauses from the first call on.
     *
     * @return whether the log is in the target now
     */
    boolean advance(long maxBytes, LocalTopicConfigStore configs) throws IOException {
        if (!log.integrity().isSound()) {
            throw new KafkaStorageException("Its log is damaged. Repeat the move after the repair");
        }
        log.location().copyWith(copy);
        copy.remaining();
        if (!copy.advance(maxBytes)) {
            return false;
        }
        copy.prepare();
        synchronized (source) { // excludes the deletion of the log, and writes of its topic's configs
            if (isDeleted(log)) {
                return false;
            }
            source.ensureNotClosing();
            markSource();
            synchronized (target) {
                target.ensureNotClosing();
                target.lateWrites().retryPending(); // an earlier log of this name may still have to go
                return log.exclusively(() -> {
                    synchronized (log.copy()) {
                        return swap(configs.cachedConfigs(log.topicId()));
                    }
                });
            }
        }
    }

    private void markSource() {
        try {
            source.reserve().runWithReserve(() -> {
                marker.write(source.disk(), log.path());
                return null;
            });
        } catch (IOException e) {
            throw source.failed("writing " + MoveMarker.NAME + " of " + partition, e);
        }
    }

    /** @param configs the topic's configs if they are cached, which may be newer than the source's file; or null */
    private boolean swap(Map<String, String> configs) throws IOException {
        log.ensureOpen();
        if (copy.remaining() > MAX_FINAL_BYTES) {
            return false;
        }
        Path destination = LogNames.directory(target.path(), partition);
        if (target.disk().exists(destination)) {
            throw new KafkaStorageException(destination + " exists already");
        }
        copy.complete();
        if (configs != null) {
            TopicConfigsFile.put(target.disk(), future, configs);
        }
        target.disk().syncDirectory(future);
        target.checkpoints().expect(log);
        copyCleanerCheckpoint();
        source.ensureOnline();
        target.ensureOnline();
        Path moved = LogNames.movedDirectory(source.path(), partition, marker.id());
        synchronized (log.location().swap) {
            try {
                retireSource(moved);
                promote(destination, moved);
            } catch (RuntimeException | Error e) {
                if (mayBeDecided) { // an append would go to a file of the source, which the next start deletes
                    log.directory().fail("the move of " + partition, e);
                }
                throw e;
            }
        }
        deleteSource(moved);
        try {
            log.manifest().moved();
        } catch (IOException e) { // The move itself has succeeded.
            target.fail("writing the manifest of " + partition, e);
        }
        return true;
    }

    private void copyCleanerCheckpoint() throws IOException {
        target.deleted(partition);
        DirectoryCleaner from = source.cleaner();
        DirectoryCleaner to = target.cleaner();
        if (from != null && to != null) {
            to.movedIn(partition, cleanOffset(from));
        }
    }

    private Long cleanOffset(DirectoryCleaner cleaner) {
        try {
            return cleaner.cleanOffset(partition);
        } catch (IOException e) {
            throw source.fail("reading the cleaner's checkpoint", e);
        }
    }

    private void retireSource(Path moved) {
        source.checkpoints().suspend(log); // a checkpoint writes the log's leader epochs
        mayBeDecided = true;
        try {
            source.disk().rename(log.path(), moved);
            source.disk().syncDirectory(source.path());
        } catch (Disk.FullException e) {
            keepSource();
            throw source.failed("renaming the log of " + partition, e);
        } catch (IOException e) {
            throw source.fail("renaming the log of " + partition, e);
        }
    }

    private void keepSource() {
        mayBeDecided = false;
        log.location().set(source, log.path());
        source.checkpoints().add(log);
    }

    private void promote(Path destination, Path moved) throws IOException {
        try {
            target.disk().rename(future, destination);
            target.disk().syncDirectory(target.path());
        } catch (Disk.FullException e) { // the only failure after which the copy is known to have its old name
            restoreSource(moved);
            throw e;
        } catch (IOException e) {
            KafkaStorageException failure = target.fail("renaming the log of " + partition, e);
            relocate(destination); // the log is offline with its new directory, and the next start completes the move
            throw failure;
        }
        relocate(destination);
    }

    private void restoreSource(Path moved) {
        try {
            source.disk().rename(moved, log.path());
            source.disk().syncDirectory(source.path());
        } catch (IOException e) {
            throw source.fail("renaming the log of " + partition, e);
        }
        keepSource();
    }

    /** No I/O. Reads that hold a file of the source finish there. */
    private void relocate(Path destination) {
        List<LogSegment> old = List.copyOf(log.segments());
        LogSegment active = log.active();
        log.replaceSegments(old.stream().map(segment -> segment.copyIn(target.files(), destination, segment == active)).toList());
        log.epochs().movedTo(target.disk(), destination);
        log.flushes().moved();
        log.location().set(target, destination);
        log.location().copyWith(null);
        target.checkpoints().add(log);
        source.checkpoints().remove(partition);
        old.forEach(LogSegment::retire);
    }

    private void deleteSource(Path moved) {
        Path deleted = LogNames.deleteDirectory(source.path(), partition, marker.id());
        try {
            source.lateWrites().write("deleting " + moved, () -> {
                if (source.disk().exists(moved)) {
                    source.disk().rename(moved, deleted);
                    source.disk().syncDirectory(source.path());
                    source.trash().add(deleted, log.nowMs() + log.config().fileDeleteDelayMs());
                }
            });
            source.lateWrites().write("updating the cleaner's checkpoint for " + partition, () -> {
                if (log.directory() != source) {
                    source.deleted(partition);
                }
            });
        } catch (KafkaStorageException e) { // the directory has logged that it is full or offline
            LOG.log(System.Logger.Level.DEBUG, "{0} is deleted later: {1}", moved, e.getMessage());
        }
    }

    /** Ends an unfinished move. Compaction resumes, and the copy is deleted unless the next start may need it. */
    void abandon() {
        log.location().copyWith(null);
        if (mayBeDecided || !target.online()) {
            return;
        }
        try {
            MoveMarker.delete(target.disk(), future);
            target.disk().syncDirectory(target.path());
        } catch (IOException e) {
            target.failed("deleting " + future, e);
        }
    }

    boolean mayBeDecided() {
        return mayBeDecided;
    }
}
