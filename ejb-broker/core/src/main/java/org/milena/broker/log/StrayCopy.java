package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;

/** Saves segments that a log is about to delete, for an operator. No broker reads or deletes the copy. */
final class StrayCopy {

    private static final int BUFFER_BYTES = 1 << 20;

    private StrayCopy() {
    }

    /** Returns the directory. Its name follows from the copy's range, so that a repeated attempt takes no further space. */
    static Path of(SegmentedLog log, long offset) throws IOException {
        Disk disk = log.directory().disk();
        Path target = LogNames.strayDirectory(log.directory().path(), log.topicPartition(), new Uuid(offset, log.logEndOffset()));
        disk.createDirectories(target);
        for (LogSegment segment : log.segmentsAround(offset)) {
            copy(segment, disk, LogSegment.file(target, segment.baseOffset(), ".log"));
        }
        disk.syncDirectory(target);
        disk.syncDirectory(target.getParent());
        return target;
    }

    private static void copy(LogSegment segment, Disk disk, Path file) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(segment.size(), BUFFER_BYTES));
        Disk.Handle source = segment.log().acquire();
        try (Disk.Handle target = disk.open(file, Disk.Mode.CREATE)) {
            for (long position = 0; position < segment.size(); position += buffer.capacity()) {
                source.read(buffer.clear().limit((int) Math.min(buffer.capacity(), segment.size() - position)), position);
                target.write(buffer.flip(), position);
            }
            target.force();
        } finally {
            segment.log().release();
        }
    }
}
