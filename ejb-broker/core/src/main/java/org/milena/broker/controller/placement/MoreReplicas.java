package org.milena.broker.controller.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Chooses brokers for more replicas of topics that were made when there were fewer brokers. The replicas that they have stay; what is chosen is for
 * AlterPartitionReassignments to carry out.
 */
public final class MoreReplicas {

    private final Placement placement;
    private final Map<Integer, Integer> led;

    /**
     * Choices of one instance are spread over the brokers together.
     *
     * @param registered brokers that are not in the image are offline; they are used as for a new topic
     */
    public MoreReplicas(MetadataImage image, List<BrokerImage> registered) {
        placement = new Placement(image, registered, broker -> 0);
        led = new HashMap<>(placement.led());
    }

    /** How many replicas a partition of a new topic gets. */
    public int usual(BrokerConfig config) {
        return placement.replicationFactor(config, "default.replication.factor");
    }

    /** @return by partition the replicas that it is to have, where it has fewer than {@code factor}, or is on its way to fewer */
    public Map<Integer, List<Integer>> of(TopicImage topic, int factor) {
        Map<Integer, List<Integer>> chosen = new TreeMap<>();
        topic.partitions().forEach(partition -> {
            List<Integer> replicas = partition.reassignment().after(partition.replicas());
            if (replicas.size() < factor) {
                List<Integer> more = placement.more(replicas, factor, led);
                led.merge(replicas.get(0), -1, Integer::sum);
                led.merge(more.get(0), 1, Integer::sum);
                chosen.put(partition.index(), more);
            }
        });
        return chosen;
    }
}
