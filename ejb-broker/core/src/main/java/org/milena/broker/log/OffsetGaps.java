package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Records where a log may lack offsets because of compaction, so that recovery can tell such a gap from the end of a segment that a power cut has
 * taken. A replica that kept such a hole would differ from its leader forever.
 *
 * <p>A log without gaps has the file {@link LogRecovery#UNCOMPACTED}. Before the first gap it is replaced by {@link #NAME}, which holds an offset: a
 * segment with a higher base offset continues exactly where the one before it ends. A log with neither file may have gaps anywhere.
 */
final class OffsetGaps {

    static final String NAME = "milena-gaps-up-to";

    private final Disk disk;
    private final Path path;
    /** Saves file system calls while a compacted log is replicated. Guarded by the log's lock. */
    private boolean isKnownCompacted;
    private volatile boolean isDense;

    OffsetGaps(Disk disk, Path partitionDirectory) {
        this.disk = disk;
        this.path = partitionDirectory;
    }

    /** For a log that has just been opened or moved. */
    OffsetGaps withDensity(boolean hasUncompactedFile) {
        isDense = hasUncompactedFile;
        return this;
    }

    /** Whether the log holds every offset, so that a missing one is damage. No I/O. */
    boolean isDense() {
        return isDense;
    }

    /** The highest base offset that may follow a gap in a compacted log. */
    long upTo() throws IOException {
        Path file = path.resolve(NAME);
        String text = disk.exists(file) ? new String(disk.readOrGarbage(file), StandardCharsets.UTF_8).trim() : "";
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : Long.MAX_VALUE;
    }

    /** Before a compacted segment is swapped in. Everything below the active segment is on disk. */
    void beforeCompaction(long activeBaseOffset) throws IOException {
        if (upTo() != activeBaseOffset) {
            write(activeBaseOffset);
        }
        isDense = false;
        disk.delete(path.resolve(LogRecovery.UNCOMPACTED));
    }

    /** At the start: a cleaner has been through the log. It may have been Kafka's or an earlier release's, which leave these files as they are. */
    void cleanedUpTo(long offset) throws IOException {
        disk.delete(path.resolve(LogRecovery.UNCOMPACTED));
        if (upTo() < offset) {
            disk.delete(path.resolve(NAME));
        }
    }

    /**
     * Before a follower appends its leader's batches.
     *
     * @return the base offset for a new segment, should they need one: the log end offset, unless the index cannot span that distance
     */
    long beforeReplication(ByteBuffer batches, long logEndOffset) throws IOException {
        long expected = logEndOffset;
        for (int at = batches.position(); at < batches.limit(); at += BatchHeader.size(batches, at)) {
            if (!isKnownCompacted && BatchHeader.baseOffset(batches, at) > expected) {
                if (disk.exists(path.resolve(LogRecovery.UNCOMPACTED))) {
                    write(0);
                    disk.delete(path.resolve(LogRecovery.UNCOMPACTED));
                    disk.syncDirectory(path);
                }
                isKnownCompacted = true;
                isDense = false;
            }
            expected = BatchHeader.lastOffset(batches, at) + 1;
        }
        if (expected - logEndOffset < Integer.MAX_VALUE) {
            return logEndOffset;
        }
        long base = BatchHeader.baseOffset(batches, batches.position());
        if (upTo() < base) {
            write(base);
        }
        return base;
    }

    /** The log has been emptied. */
    void restarted() throws IOException {
        if (!disk.exists(path.resolve(LogRecovery.UNCOMPACTED))) {
            write(0);
        }
    }

    private void write(long offset) throws IOException {
        disk.replace(path.resolve(NAME), String.valueOf(offset).getBytes(StandardCharsets.UTF_8), true);
    }
}
