package org.milena.broker.replication;

/**
 * Identifies a follower to its leader, like the replica id and replica epoch of a Fetch request (KIP-903).
 *
 * @param incarnation identifies one start of the follower's broker, like Kafka's broker epoch. After a restart, the follower may have lost records
 *     that it reported earlier
 */
public record Follower(int broker, long incarnation) {
}
