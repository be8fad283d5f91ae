/**
 * The transaction coordinator: it decides which producer may use a transactional id and how each transaction ends, for Kafka's transactions and for
 * prepared XA branches, which Kafka does not have. It is a state machine over {@code __transaction_state}, and must not depend on how markers are
 * written or records are flushed. Start with {@link org.milena.broker.transaction.TransactionCoordinator}, and for XA with
 * {@link org.milena.broker.transaction.BranchCoordinator}.
 */
package org.milena.broker.transaction;
