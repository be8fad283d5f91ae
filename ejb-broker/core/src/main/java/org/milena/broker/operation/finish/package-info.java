/**
 * Deletes and moves the records of share groups, and discards and replays dead letters, for an operator.
 * {@link org.milena.broker.operation.finish.FinishRequests} sends the private request FinishRecords, which
 * {@link org.milena.broker.operation.finish.FinishRecordsApi} authorizes, audits and serves. A copy and the end of its original are one Kafka
 * transaction.
 */
package org.milena.broker.operation.finish;
