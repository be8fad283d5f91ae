package org.milena.broker.transaction;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Makes a transaction survive a power failure as a whole if one of its topics has {@code flush.messages=1}. As for an XA branch, each step is on
 * disk before the next: the records in all its partitions, the decision, and the markers. Thread-safe; no method blocks.
 */
final class FlushedTransactions {

    private final TransactionDurability durability;
    private volatile Predicate<String> isFlushedTopic = topic -> false;

    FlushedTransactions(TransactionDurability durability) {
        this.durability = durability;
    }

    void setFlushedTopics(Predicate<String> test) {
        isFlushedTopic = test;
    }

    /** @param transaction may be null */
    boolean includes(TransactionMetadata transaction) {
        if (transaction == null) {
            return false;
        }
        Set<String> seen = new HashSet<>();
        return transaction.partitions().stream().map(TopicPartition::topic).filter(seen::add).anyMatch(isFlushedTopic);
    }

    /** A partition that the producer has added and not written to has nothing to flush. */
    CompletableFuture<Void> flushRecords(Collection<TopicPartition> partitions, long producerId, short producerEpoch) {
        return CompletableFuture.allOf(partitions.stream().map(partition -> durability.secure(partition, producerId, producerEpoch)
                .exceptionally(error -> {
                    Throwable cause = Errors.maybeUnwrapException(error);
                    if (cause instanceof InvalidTxnStateException || cause instanceof UnknownTopicOrPartitionException) {
                        return Set.of();
                    }
                    throw retriable(cause);
                })).toArray(CompletableFuture[]::new));
    }

    CompletableFuture<Void> flushState(int statePartition) {
        return durability.flushState(statePartition).exceptionally(error -> {
            throw retriable(Errors.maybeUnwrapException(error));
        });
    }

    /** A producer gives up at most other errors. */
    private static RuntimeException retriable(Throwable cause) {
        return Errors.COORDINATOR_NOT_AVAILABLE.exception("The transaction could not be flushed: " + cause.getMessage());
    }
}
