/**
 * Restores one topic from a recovery point into the running cluster, as a new topic. The {@link org.milena.broker.backup.topic.RestoreController}
 * creates it with a {@link org.milena.broker.metadata.TopicRestore}, and moves that through its stages by the brokers' reports. Each broker's
 * {@link org.milena.broker.backup.topic.RestoreWorkers} do a stage's work for the partitions that it leads, and any step may be repeated.
 */
package org.milena.broker.backup.topic;
