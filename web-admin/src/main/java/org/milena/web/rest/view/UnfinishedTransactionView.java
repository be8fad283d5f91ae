package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.UnfinishedTransaction;

/**
 * An unfinished transaction; see {@link UnfinishedTransaction}.
 *
 * @param blockedPartitions each formatted as {@code topic-partition}
 */
public record UnfinishedTransactionView(String transactionalId, int coordinator, long producerId, UnfinishedTransaction.State state, Instant since,
                                        Optional<String> xid, List<String> blockedPartitions, NameOwner owner) {

    public static UnfinishedTransactionView of(CoordinatedTransaction found) {
        UnfinishedTransaction transaction = found.transaction();
        return new UnfinishedTransactionView(transaction.transactionalId(), found.coordinator(), transaction.producerId(), transaction.state(),
                transaction.since(), Optional.ofNullable(transaction.branch()).map(WaitingBranch::xid),
                transaction.held().stream().map(held -> held.topic() + "-" + held.partition()).toList(),
                NameOwner.ofTransaction(transaction.transactionalId()));
    }
}
