package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.milena.broker.log.validate.ValidationResult;

/**
 * Writes validated batches to a log's active segment, and updates what is derived from them: indexes, leader epochs, producers and caches. It has no
 * lock of its own, and the log calls it for one append at a time.
 */
final class LogAppender {

    private final SegmentedLog log;
    private final TopicPartition partition;
    private final ProducerStates producers;
    private final TailCache tail;
    /** The latest leader epoch that has written here since the log was opened. */
    private int fencedEpoch = -1;

    LogAppender(SegmentedLog log, ProducerStates producers, TailCache tail) {
        this.log = log;
        this.partition = log.topicPartition();
        this.producers = producers;
        this.tail = tail;
    }

    /** Refuses the writes of a leader once a later one has written. */
    void admit(int leaderEpoch) {
        if (leaderEpoch < fencedEpoch) {
            throw new NotLeaderOrFollowerException("Partition " + partition + " is now in leader epoch " + fencedEpoch
                    + ", which fences epoch " + leaderEpoch);
        }
        fencedEpoch = leaderEpoch;
    }

    /** The caller moves the log end offset afterwards. */
    void append(ValidationResult valid, AppendOrigin origin, long nowMs, LogConfig config) {
        FileLogDirectory directory = log.directory();
        ByteBuffer bytes = valid.records();
        int size = bytes.remaining();
        if (size == 0) {
            throw new InvalidRecordException("An append to " + partition + " holds no whole record batch");
        }
        if (size > config.segmentBytes() && origin != AppendOrigin.TRANSACTION_MARKER && origin != AppendOrigin.REPLICATION) {
            throw new RecordBatchTooLargeException("The append of " + size + " bytes to " + partition
                    + " exceeds segment.bytes " + config.segmentBytes());
        }
        boolean ending = origin == AppendOrigin.TRANSACTION_MARKER || origin == AppendOrigin.TRANSACTION_STATE;
        if (!ending && directory.full()) { // at once, or the space that was given up for others would be gone
            throw refused(directory.noSpace("an append to " + partition, null));
        }
        try {
            int start = bytes.position();
            long base = origin == AppendOrigin.REPLICATION ? log.gaps().beforeReplication(bytes, log.logEndOffset()) : log.logEndOffset();
            LogSegment segment = ending ? directory.reserve().runWithReserve(() -> write(valid, base, nowMs, config))
                    : write(valid, base, nowMs, config);
            int position = segment.size();
            bytes.position(start);
            account(segment, bytes, position, config.indexIntervalBytes());
            log.epochs().noteLatest();
            segment.content().onAppend(log.topicId(), partition, bytes, position);
            segment.publish(position + size, nowMs);
        } catch (Disk.FullException e) {
            throw refused(directory.failed("an append to " + partition, e));
        } catch (IOException | RuntimeException | Error e) {
            // Whatever it was: the append is half done, and a retry could be taken for a duplicate of what is not there.
            throw directory.fail("an append to " + log.active().log(), e);
        }
    }

    /** The error by which producers wait: docs/decisions/0003-disk-full-error.md. */
    private static NotEnoughReplicasException refused(KafkaStorageException cause) {
        return new NotEnoughReplicasException(cause.getMessage() + "; nothing was appended", cause);
    }

    /**
     * Writes the bytes to the active segment's file, after a roll to a new segment at {@code base} if that is due.
     *
     * @throws Disk.FullException the log is as it was
     */
    private LogSegment write(ValidationResult valid, long base, long nowMs, LogConfig config) throws IOException {
        if (RollPolicy.shouldRoll(log.active(), valid.records().remaining(), valid.maxTimestamp(), valid.lastOffset(), nowMs, config, partition)) {
            log.roll(base, nowMs);
        }
        LogSegment active = log.active();
        active.write(valid.records());
        return active;
    }

    private void account(LogSegment segment, ByteBuffer bytes, int firstPosition, int indexInterval) throws IOException {
        int position = firstPosition;
        for (int at = bytes.position(); at < bytes.limit();) {
            int size = BatchHeader.size(bytes, at);
            long base = BatchHeader.baseOffset(bytes, at);
            long last = BatchHeader.lastOffset(bytes, at);
            log.epochs().assign(BatchHeader.magic(bytes, at) == 2 ? BatchHeader.leaderEpoch(bytes, at) : -1, base, last);
            segment.index(bytes, at, position, indexInterval);
            AbortedTransactions.Entry aborted = producers.apply(bytes, at);
            if (aborted != null) {
                segment.aborted().append(aborted);
            }
            tail.add(base, last, position, size);
            position += size;
            at += size;
        }
    }
}
