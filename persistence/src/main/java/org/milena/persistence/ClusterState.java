package org.milena.persistence;

import java.util.List;
import java.util.OptionalLong;

/**
 * A snapshot of the controller and the registered brokers of a cluster, as a heartbeat reads it.
 *
 * @param controller the broker id of the controller, or {@link Controller#NONE}
 * @param changes    the number of changes to topics, partitions and configs so far
 * @param level      the cluster's feature level, which every broker that joins must support, like Kafka's {@code metadata.version}
 * @param members    the registered brokers, sorted by id
 * @param timeMs     the database's wall clock, if a heartbeat has read it
 */
public record ClusterState(int controller, long controllerEpoch, long changes, int level, List<RegisteredMember> members, OptionalLong timeMs) {
}
