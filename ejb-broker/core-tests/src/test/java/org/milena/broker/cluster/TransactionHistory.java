package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.ATOMICITY;
import static org.milena.broker.cluster.Invariant.ISOLATION;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * How each transaction has ended, as markers, its producer and consumers tell it: all must agree. A transaction is known by producer id and epoch,
 * because the epoch rises with each (KIP-890).
 */
final class TransactionHistory {

    private record Transaction(long producerId, int epoch) {
    }

    private record Writer(TopicPartition partition, long producerId) {
    }

    private final Map<Writer, Transaction> open = new HashMap<>();
    private final Map<Writer, Integer> markerEpochs = new HashMap<>();
    private final Map<Transaction, Boolean> outcomes = new HashMap<>();
    /** The group offset of each transaction whose producer has asked to commit it. */
    private final Map<Transaction, Long> commitsAsked = new HashMap<>();

    /** Takes the next committed entry of a partition. */
    void committed(TopicPartition partition, LogEntry entry) {
        Writer writer = new Writer(partition, entry.producerId());
        if (entry.isMarker()) {
            markerEpochs.merge(writer, entry.producerEpoch(), Math::max);
            Transaction ended = open.remove(writer);
            if (ended != null) {
                ended(ended.producerId, ended.epoch, entry.kind() == LogEntry.Kind.COMMIT);
            }
        } else if (entry.kind() == LogEntry.Kind.TRANSACTIONAL) {
            Transaction transaction = new Transaction(entry.producerId(), entry.producerEpoch());
            ATOMICITY.check(entry.producerEpoch() >= markerEpochs.getOrDefault(writer, 0), () -> partition + " has taken the late " + entry);
            Transaction before = open.put(writer, transaction);
            ATOMICITY.check(before == null || before.equals(transaction), () -> transaction + " begins within " + before + " in " + partition);
        }
    }

    void asksToCommit(long producerId, int epoch, long groupOffset) {
        commitsAsked.put(new Transaction(producerId, epoch), groupOffset);
    }

    /** A marker says so, or the coordinator's answer to the producer. */
    void ended(long producerId, int epoch, boolean committed) {
        Transaction transaction = new Transaction(producerId, epoch);
        ATOMICITY.check(outcomes.computeIfAbsent(transaction, first -> committed) == committed, () -> transaction + " is committed and aborted");
        ATOMICITY.check(!committed || commitsAsked.containsKey(transaction), () -> transaction + " is committed, and nobody asked for that");
    }

    /** A read_committed consumer was sent a record of a transaction, and told whether to drop it. */
    void fetched(LogEntry entry, boolean aborted) {
        Boolean committed = outcomes.get(new Transaction(entry.producerId(), entry.producerEpoch()));
        ISOLATION.check(committed != null && committed != aborted,
                () -> "read_committed " + (aborted ? "drops " : "shows ") + entry + " of a transaction whose commit is " + committed);
    }

    /** The group's offset, when no transaction is open any more. */
    void groupOffset(long offset) {
        long expected = commitsAsked.entrySet().stream().filter(each -> outcomes.getOrDefault(each.getKey(), false))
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
