package org.milena.broker.replication;

/**
 * Identifies a follower to its leader, like the replica id and replica epoch of a Fetch request (KIP-903).
 *
 * @param incarnation identifies the start of the follower's broker; records that an earlier incarnation reported may have been lost
 */
public record Follower(int broker, long incarnation) {
}
