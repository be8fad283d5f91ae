package org.milena.broker.replication;

import org.apache.kafka.common.TopicPartition;

/**
 * A replica on this broker that should replicate its leader and has made no progress for a while.
 *
 * @param reason    why, in words for an operator
 * @param stalledMs time since the replica last made progress
 */
public record StalledReplica(TopicPartition partition, int leader, String reason, long stalledMs) {
}
