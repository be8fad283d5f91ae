package org.milena.broker.handler.admin;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.handler.AdvertisedBrokers;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** The brokers that clients are told of, and what they are therefore told of partitions: a leader that they can't reach is none. */
record LivingBrokers(Set<Integer> ids, Set<Integer> withoutListener, short version) {

    private static final short LISTENER_NOT_FOUND_SINCE = 6;

    static LivingBrokers of(AdvertisedBrokers advertised) {
        Map<Boolean, Set<Integer>> reachable = advertised.image().brokers().stream().collect(Collectors.partitioningBy(
                broker -> advertised.addressOf(broker) != null, Collectors.mapping(BrokerImage::id, Collectors.toUnmodifiableSet())));
        return new LivingBrokers(reachable.get(true), reachable.get(false), advertised.context().apiVersion());
    }

    /** The partition's error in a Metadata response. */
    Errors error(PartitionImage partition) {
        if (ids.contains(partition.leader())) {
            return Errors.NONE;
        }
        return withoutListener.contains(partition.leader()) && version >= LISTENER_NOT_FOUND_SINCE ? Errors.LISTENER_NOT_FOUND
                : Errors.LEADER_NOT_AVAILABLE;
    }

    /** -1 when nobody serves the partition. */
    int leader(PartitionImage partition) {
        return ids.contains(partition.leader()) ? partition.leader() : -1;
    }

    /** The replicas whose broker is gone, or, where nobody could be elected, whose log directory must have failed. */
    List<Integer> offline(PartitionImage partition) {
        if (partition.leader() >= 0 && ids.containsAll(partition.replicas())) {
            return List.of();
        }
        return partition.replicas().stream()
                .filter(replica -> !ids.contains(replica) || partition.leader() < 0 && partition.isr().contains(replica)).toList();
    }
}
