package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.TransactionOperations.TransactionDescription;

/**
 * The current state of a transactional id.
 *
 * @param state      Kafka's name of the state, e.g. {@code Ongoing}
 * @param startedAt  null if no transaction is open
 * @param partitions the partitions that the open transaction has written to, as topic-partition
 */
public record TransactionView(String transactionalId, long producerId, int producerEpoch, String state, long timeoutMs, Instant startedAt,
                              List<String> partitions) {

    public static TransactionView of(TransactionDescription transaction) {
        return new TransactionView(transaction.transactionalId(), transaction.producerId(), transaction.producerEpoch(), transaction.state(),
                transaction.timeoutMs(), transaction.begunAt(), transaction.partitions());
    }
}
