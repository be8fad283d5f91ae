/**
 * Writes a persistent query's results exactly once. It wraps Flink's Kafka sink, which only logs a transaction that it can no longer commit.
 * Here such a transaction fails the job, so output is never lost silently.
 */
package org.milena.sql.engine.sink;
