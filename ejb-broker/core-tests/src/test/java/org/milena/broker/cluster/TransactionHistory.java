package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.ATOMICITY;
import static org.milena.broker.cluster.Invariant.ISOLATION;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Records the outcome of each transaction as seen in markers, by its producer and by consumers, and checks that all agree. Producer id and epoch
 * identify a transaction, because the epoch is bumped for each one (KIP-890).
 */
final class TransactionHistory {

    private record Transaction(long producerId, int epoch) {
    }

    private record Writer(TopicPartition partition, long producerId) {
    }

    private final Map<Writer, Transaction> open = new HashMap<>();
    private final Map<Writer, Integer> markerEpochs = new HashMap<>();
    private final Map<Transaction, Boolean> outcomes = new HashMap<>();
    /** The consumer offset sent in each transaction whose producer has requested a commit. */
    private final Map<Transaction, Long> requestedCommits = new HashMap<>();

    /** Reports the next entry below the high watermark of a partition. */
    void onCommitted(TopicPartition partition, LogEntry entry) {
        Writer writer = new Writer(partition, entry.producerId());
        if (entry.isMarker()) {
            markerEpochs.merge(writer, entry.producerEpoch(), Math::max);
            Transaction ended = open.remove(writer);
            if (ended != null) {
                onEnded(ended.producerId, ended.epoch, entry.kind() == LogEntry.Kind.COMMIT);
            }
        } else if (entry.kind() == LogEntry.Kind.TRANSACTIONAL) {
            Transaction transaction = new Transaction(entry.producerId(), entry.producerEpoch());
            ATOMICITY.check(entry.producerEpoch() >= markerEpochs.getOrDefault(writer, 0), () -> partition + " has accepted the late " + entry);
            Transaction previous = open.put(writer, transaction);
            ATOMICITY.check(previous == null || previous.equals(transaction), () -> transaction + " begins within " + previous + " in " + partition);
        }
    }

    /**
     * Reports a marker above the high watermark that a leader has found in its log at its start. A producer snapshot does not say which markers are
     * still to be replicated, so that leader shows the outcome to consumers at once. The coordinator has decided it before writing the marker.
     */
    void onRecoveredMarker(TopicPartition partition, LogEntry marker) {
        Transaction ended = open.get(new Writer(partition, marker.producerId()));
        if (ended != null && marker.producerEpoch() == ended.epoch + 1) {
            onEnded(ended.producerId, ended.epoch, marker.kind() == LogEntry.Kind.COMMIT);
        }
    }

    void onCommitRequested(long producerId, int epoch, long groupOffset) {
        requestedCommits.put(new Transaction(producerId, epoch), groupOffset);
    }

    /** Reports the outcome of a transaction, as given by a marker or by the coordinator's response to the producer. */
    void onEnded(long producerId, int epoch, boolean committed) {
        Transaction transaction = new Transaction(producerId, epoch);
        ATOMICITY.check(outcomes.computeIfAbsent(transaction, key -> committed) == committed, () -> transaction + " is committed and aborted");
        ATOMICITY.check(!committed || requestedCommits.containsKey(transaction), () -> transaction + " is committed, and nobody asked for that");
    }

    /** Reports that a read_committed consumer received a transactional record, and whether the response listed its transaction as aborted. */
    void onFetched(LogEntry entry, boolean aborted) {
        Boolean committed = outcomes.get(new Transaction(entry.producerId(), entry.producerEpoch()));
        ISOLATION.check(committed != null && committed != aborted,
                () -> "read_committed " + (aborted ? "drops " : "shows ") + entry + " of a transaction whose commit is " + committed);
    }

    /** Reports the group's committed offset. Must be called when no transaction is open. */
    void checkGroupOffset(long offset) {
        long expected = requestedCommits.entrySet().stream().filter(each -> outcomes.getOrDefault(each.getKey(), false))
                .mapToLong(Map.Entry::getValue).max().orElse(-1);
        ATOMICITY.check(offset == expected, () -> "the group's offset is " + offset + ", that of the last committed transaction " + expected);
    }

    boolean isCommitted(LogEntry entry) {
        return outcomes.getOrDefault(new Transaction(entry.producerId(), entry.producerEpoch()), false);
    }

    boolean anyOpen() {
        return !open.isEmpty();
    }

    long commits() {
        return outcomes.values().stream().filter(Boolean::booleanValue).count();
    }
}
