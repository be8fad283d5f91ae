/**
 * Handlers for transactions: one class for each of Kafka's API keys, and the private requests with which the connector and operators manage XA
 * branches. They must not decide the outcome of a transaction; {@link org.milena.broker.transaction.TransactionCoordinator} does.
 */
package org.milena.broker.handler.transaction;
