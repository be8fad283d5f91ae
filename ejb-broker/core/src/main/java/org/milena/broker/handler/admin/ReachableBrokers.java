package org.milena.broker.handler.admin;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.AdvertisedBrokers;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * The live brokers that a client can reach through its listener. The methods give the leader, error and offline replicas of a partition as they are
 * reported to that client: a partition whose leader the client cannot reach is reported as having no leader.
 *
 * @param ids             the reachable brokers
 * @param withoutListener the live brokers that have no address for the client's listener
 * @param version         the API version of the request
 */
record ReachableBrokers(Set<Integer> ids, Set<Integer> withoutListener, short version) {

    private static final short LISTENER_NOT_FOUND_SINCE = 6;

    static ReachableBrokers of(AdvertisedBrokers advertised) {
        Map<Boolean, Set<Integer>> reachable = advertised.image().brokers().stream().collect(Collectors.partitioningBy(
                broker -> advertised.addressOf(broker) != null, Collectors.mapping(BrokerImage::id, Collectors.toUnmodifiableSet())));
        return new ReachableBrokers(reachable.get(true), reachable.get(false), advertised.context().apiVersion());
    }

    /** The partition's error in a Metadata response. */
    Errors error(PartitionImage partition) {
        if (ids.contains(partition.leader())) {
            return Errors.NONE;
        }
        return withoutListener.contains(partition.leader()) && version >= LISTENER_NOT_FOUND_SINCE ? Errors.LISTENER_NOT_FOUND
                : Errors.LEADER_NOT_AVAILABLE;
    }

    /** Returns the leader's id, or -1 if the partition has no reachable leader. */
    int leader(PartitionImage partition) {
        return ids.contains(partition.leader()) ? partition.leader() : -1;
    }

    /**
     * Returns the offline replicas: those on unreachable brokers and, if the partition has no leader, the members of the ISR. A live ISR member that
     * could not be elected must have a failed log directory.
     */
    List<Integer> offlineReplicas(PartitionImage partition) {
        if (partition.leader() >= 0 && ids.containsAll(partition.replicas())) {
            return List.of();
        }
        return partition.replicas().stream()
                .filter(replica -> !ids.contains(replica) || partition.leader() < 0 && partition.isr().contains(replica)).toList();
    }
}
