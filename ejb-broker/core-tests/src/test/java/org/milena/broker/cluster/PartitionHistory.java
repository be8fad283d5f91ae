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

/** All that has ever been committed in one partition. Each method is told what a replica or a client has seen, and fails if that contradicts it. */
final class PartitionHistory {

    private final TopicPartition partition;
    private final TransactionHistory transactions;
    private final List<LogEntry> committed = new ArrayList<>();
    private final Map<Long, LogEntry> lastByProducer = new HashMap<>();
    private final Map<Integer, Long> leaderByEpoch = new HashMap<>();
    private int latestEpoch = -1;
    private long highWatermark;
    private long lastStableOffset;

    PartitionHistory(TopicPartition partition, TransactionHistory transactions) {
        this.partition = partition;
        this.transactions = transactions;
    }

    List<LogEntry> committed() {
        return committed;
    }

    /** A replica has this entry below its high watermark. */
    void committed(LogEntry entry) {
        if (entry.offset() < committed.size()) {
            LogEntry known = committed.get((int) entry.offset());
            DURABILITY.check(known.equals(entry), () -> partition + " had " + known + ", and now has " + entry);
            return;
        }
        MONOTONIC_OFFSETS.check(entry.offset() == committed.size(), () -> partition + " has a gap before " + entry);
        committed.add(entry);
        transactions.committed(partition, entry);
        if (entry.producerId() >= 0 && !entry.isMarker() && !Topic.isInternal(partition.topic())) {
            LogEntry last = lastByProducer.put(entry.producerId(), entry);
            int expected = last == null || last.producerEpoch() < entry.producerEpoch() ? 0 : last.sequence() + 1;
            IDEMPOTENCE.check(entry.sequence() == expected, () -> partition + " has " + entry + " after " + last);
        }
    }

    int elections() {
        return leaderByEpoch.size();
    }

    /** A replica leads or follows in this epoch. */
    void reached(int epoch) {
        latestEpoch = Math.max(latestEpoch, epoch);
    }

    /** A start of a broker leads in this epoch. One that was replaced, and does not know it yet, may lack what others have committed since. */
    void leads(long incarnation, int epoch, long logEnd) {
        long first = leaderByEpoch.computeIfAbsent(epoch, known -> incarnation);
        ONE_LEADER.check(first == incarnation, () -> "starts " + first + " and " + incarnation + " lead " + partition + " in epoch " + epoch);
        DURABILITY.check(epoch < latestEpoch || logEnd >= committed.size(),
                () -> "the leader of " + partition + " in epoch " + epoch + " has " + logEnd + " of " + committed.size() + " committed records");
    }

    /** A leader would tell clients these offsets. They don't listen to one whose epoch is older than they know (KIP-320). */
    void tells(int epoch, long newHighWatermark, long newLastStableOffset) {
        if (epoch >= latestEpoch) {
            MONOTONIC_OFFSETS.check(newHighWatermark >= highWatermark && newLastStableOffset >= lastStableOffset, () -> partition + " goes back from "
                    + highWatermark + "/" + lastStableOffset + " to " + newHighWatermark + "/" + newLastStableOffset);
            highWatermark = newHighWatermark;
            lastStableOffset = newLastStableOffset;
        }
    }

    /** A replica that has known so many records as committed, and has not been started again, now ends here. */
    void ends(long formerHighWatermark, long logEnd) {
        ONE_LEADER.check(logEnd >= formerHighWatermark, () -> partition + " was truncated to " + logEnd + ", below " + formerHighWatermark);
    }

    /** A producer with acks=all was told this offset. */
    void acknowledged(long offset, String value) {
        DURABILITY.check(offset < committed.size() && value.equals(committed.get((int) offset).value()),
                () -> value + " was acknowledged at " + offset + " of " + partition + ", and is not committed there");
    }

    /** A consumer was sent this entry. */
    void fetched(LogEntry entry) {
        ISOLATION.check(entry.offset() < committed.size() && entry.equals(committed.get((int) entry.offset())),
                () -> "a consumer got " + entry + " of " + partition + ", which is not committed");
    }
}
