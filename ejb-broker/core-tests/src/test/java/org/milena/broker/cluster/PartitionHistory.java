package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.DURABILITY;
import static org.milena.broker.cluster.Invariant.IDEMPOTENCE;
import static org.milena.broker.cluster.Invariant.ISOLATION;
import static org.milena.broker.cluster.Invariant.MONOTONIC_OFFSETS;
import static org.milena.broker.cluster.Invariant.ONE_LEADER;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/**
 * All records that have ever been committed in one partition. The simulation reports what replicas and clients observe, and each report fails with an
 * {@code AssertionError} if it contradicts the history.
 */
final class PartitionHistory {

    private final TopicPartition partition;
    private final TransactionHistory transactions;
    private final List<LogEntry> committed = new ArrayList<>();
    private final Map<Long, LogEntry> lastByProducer = new HashMap<>();
    private final Map<Integer, Long> leaderByEpoch = new HashMap<>();
    private int latestEpoch = -1;
    private long highWatermark;
    private long lastStableOffset;
    private long deletableBelow;

    PartitionHistory(TopicPartition partition, TransactionHistory transactions) {
        this.partition = partition;
        this.transactions = transactions;
    }

    List<LogEntry> committed() {
        return committed;
    }

    /** Reports that a replica has this entry below its high watermark. */
    void onCommitted(LogEntry entry) {
        if (entry.offset() < committed.size()) {
            LogEntry known = committed.get((int) entry.offset());
            DURABILITY.check(known.equals(entry), () -> partition + " had " + known + ", and now has " + entry);
            return;
        }
        MONOTONIC_OFFSETS.check(entry.offset() == committed.size(), () -> partition + " has a gap before " + entry);
        committed.add(entry);
        transactions.onCommitted(partition, entry);
        if (entry.producerId() >= 0 && !entry.isMarker() && !Topic.isInternal(partition.topic())) {
            LogEntry last = lastByProducer.put(entry.producerId(), entry);
            int expected = last == null || last.producerEpoch() < entry.producerEpoch() ? 0 : last.sequence() + 1;
            IDEMPOTENCE.check(entry.sequence() == expected, () -> partition + " has " + entry + " after " + last);
        }
    }

    /** Reports that DeleteRecords or retention allow the log start offset to rise this far. */
    void allowDeletionBelow(long offset) {
        deletableBelow = Math.max(deletableBelow, offset);
    }

    long deletableBelow() {
        return deletableBelow;
    }

    /** Reports that a consumer got OFFSET_OUT_OF_RANGE for an offset that it had reached. */
    void onOutOfRange(long offset) {
        DURABILITY.check(offset < deletableBelow, () -> "offset " + offset + " of " + partition + " is out of range");
    }

    int elections() {
        return leaderByEpoch.size();
    }

    /** Reports that a replica is a leader or follower in this leader epoch. */
    void onLeaderEpoch(int epoch) {
        latestEpoch = Math.max(latestEpoch, epoch);
    }

    /**
     * Reports that a broker incarnation is the leader in this epoch. A leader that does not know yet that it was replaced may lack records that were
     * committed since.
     */
    void onLeader(long incarnation, int epoch, long logEndOffset) {
        long firstLeader = leaderByEpoch.computeIfAbsent(epoch, key -> incarnation);
        ONE_LEADER.check(firstLeader == incarnation,
                () -> "incarnations " + firstLeader + " and " + incarnation + " lead " + partition + " in epoch " + epoch);
        DURABILITY.check(epoch < latestEpoch || logEndOffset >= committed.size(),
                () -> "the leader of " + partition + " in epoch " + epoch + " has " + logEndOffset
                        + " of " + committed.size() + " committed records");
    }

    /** Reports the offsets that a leader would return to clients. A stale leader epoch is ignored, as clients ignore it (KIP-320). */
    void onLeaderOffsets(int epoch, long newHighWatermark, long newLastStableOffset) {
        if (epoch >= latestEpoch) {
            MONOTONIC_OFFSETS.check(newHighWatermark >= highWatermark && newLastStableOffset >= lastStableOffset, () -> partition + " goes back from "
                    + highWatermark + "/" + lastStableOffset + " to " + newHighWatermark + "/" + newLastStableOffset);
            highWatermark = newHighWatermark;
            lastStableOffset = newLastStableOffset;
        }
    }

    /** Reports the log end offset of a replica that has had the given high watermark since its last restart. */
    void onLogEndOffset(long earlierHighWatermark, long logEndOffset) {
        ONE_LEADER.check(logEndOffset >= earlierHighWatermark,
                () -> partition + " was truncated to " + logEndOffset + ", below " + earlierHighWatermark);
    }

    /** Reports that a producer with acks=all received this offset for the value. */
    void onAcknowledged(long offset, String value) {
        DURABILITY.check(offset < committed.size() && value.equals(committed.get((int) offset).value()),
                () -> value + " was acknowledged at " + offset + " of " + partition + ", and is not committed there");
    }

    /** Reports that a consumer received this entry. */
    void onFetched(LogEntry entry) {
        ISOLATION.check(entry.offset() < committed.size() && entry.equals(committed.get((int) entry.offset())),
                () -> "a consumer got " + entry + " of " + partition + ", which is not committed");
    }
}
