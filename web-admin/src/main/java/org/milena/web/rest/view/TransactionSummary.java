package org.milena.web.rest.view;

import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.TransactionOperations.Transaction;

/** A transactional id in a list, with Kafka's name of its state, e.g. {@code Ongoing}. */
public record TransactionSummary(String transactionalId, long producerId, String state, NameOwner owner) {

    public static TransactionSummary of(Transaction transaction) {
        return new TransactionSummary(transaction.transactionalId(), transaction.producerId(), transaction.state(),
                NameOwner.ofTransaction(transaction.transactionalId()));
    }
}
