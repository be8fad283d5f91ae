/**
 * The log in Kafka's file formats: segments, indexes, checkpoints and producer snapshots, with group commit, recovery and retention. It depends on no
 * higher layer, such as leadership or clients, and its disk, clock and threads are injected, so that tests can simulate torn writes and power
 * failures. Start at {@link org.milena.broker.log.PartitionLog}.
 */
package org.milena.broker.log;
