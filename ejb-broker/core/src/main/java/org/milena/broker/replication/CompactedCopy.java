package org.milena.broker.replication;

import java.util.OptionalInt;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.ReplicaCopy;

/**
 * Decides whether a follower can continue its log with records that its leader has compacted.
 *
 * <p>Tombstones and transaction markers are removed only while all replicas are in the ISR, so a replica that was merely offline misses none. That
 * does not cover a replica that was restored from a backup, or that began a new copy at another leader: it may hold a value whose tombstone this
 * leader has already removed. Such a replica starts over when the leader's records have gaps. It is not in the ISR then, because only committed
 * records are compacted and it lacks those.
 *
 * <p>Called in the context of the log's directory.
 */
final class CompactedCopy {

    private final PartitionLog log;
    private final int leader;

    CompactedCopy(PartitionLog log, int leader) {
        this.log = log;
        this.leader = leader;
    }

    /** The replica is being added by a reassignment: whatever its log holds may be left from an earlier assignment. */
    void added() {
        if (log.config().cleanupCompact() && !isEmpty() && log.copy().source().isEmpty()) {
            log.copy().incomplete(ReplicaCopy.UNKNOWN_SOURCE);
        }
    }

    /** Called before each append. Returns false if the log has to start over instead. */
    boolean admits(MemoryRecords records, long leaderHighWatermark) {
        if (!log.config().cleanupCompact()) {
            return true;
        }
        if (isEmpty()) {
            if (log.logEndOffset() < leaderHighWatermark) {
                log.copy().incomplete(leader);
            }
            return true;
        }
        OptionalInt source = log.copy().source();
        if (source.isEmpty() || source.getAsInt() == leader) {
            return true;
        }
        if (hasGaps(records)) {
            return false;
        }
        log.copy().incomplete(ReplicaCopy.UNKNOWN_SOURCE);
        return true;
    }

    /** The log has reached the leader's high watermark. */
    void caughtUp() {
        log.copy().complete();
    }

    private boolean isEmpty() {
        return log.logStartOffset() == log.logEndOffset();
    }

    private boolean hasGaps(MemoryRecords records) {
        long expected = log.logEndOffset();
        for (RecordBatch batch : records.batches()) {
            Integer count = batch.countOrNull();
            if (count != null && (batch.baseOffset() > expected || count < batch.nextOffset() - batch.baseOffset())) {
                return true;
            }
            expected = batch.nextOffset();
        }
        return false;
    }
}
