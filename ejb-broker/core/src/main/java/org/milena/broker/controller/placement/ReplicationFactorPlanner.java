package org.milena.broker.controller.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Plans a higher replication factor for topics that were created when the cluster had fewer brokers. The existing replicas are kept. The caller
 * carries out the plan as a reassignment.
 */
public final class ReplicationFactorPlanner {

    private final Placement placement;
    /** The number of partitions of which each broker is the preferred leader, including the effect of the plans made so far. */
    private final Map<Integer, Integer> leaderCounts;

    /**
     * One instance spreads the replicas of all topics that it plans evenly over the brokers.
     *
     * @param registered all registered brokers. Those that are not in the image are offline; {@link RackLayout} says when they get replicas
     * @param cordoned   brokers that get no new replicas
     */
    public ReplicationFactorPlanner(MetadataImage image, List<BrokerImage> registered, Set<Integer> cordoned) {
        placement = new Placement(image, registered, broker -> 0, cordoned); // The sizes of the brokers' logs are ignored.
        // led() counts, for each broker, the partitions whose preferred leader it is.
        leaderCounts = new HashMap<>(placement.led());
    }

    /** Returns the replication factor that a new topic gets by default. */
    public int defaultReplicationFactor(BrokerConfig config) {
        return placement.replicationFactor(config, "default.replication.factor");
    }

    /**
     * Returns the target replicas, by partition index, of the partitions that have fewer than {@code factor} replicas. An ongoing reassignment counts
     * as complete.
     */
    public Map<Integer, List<Integer>> plan(TopicImage topic, int factor) {
        Map<Integer, List<Integer>> targets = new TreeMap<>();
        topic.partitions().forEach(partition -> {
            List<Integer> replicas = partition.reassignment().targetReplicas(partition.replicas());
            if (replicas.size() < factor) {
                // more() adds replicas up to the factor. It may also choose another preferred leader, so that new brokers get their share of leaders.
                List<Integer> extended = placement.more(replicas, factor, leaderCounts);
                leaderCounts.merge(replicas.get(0), -1, Integer::sum);
                leaderCounts.merge(extended.get(0), 1, Integer::sum);
                targets.put(partition.index(), extended);
            }
        });
        return targets;
    }
}
