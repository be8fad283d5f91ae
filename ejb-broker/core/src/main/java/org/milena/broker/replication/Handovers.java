package org.milena.broker.replication;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataResponseData;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Membership;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.time.Timer;

/**
 * Keeps the promise of the {@link LeaderLease} through reassignments. They remove in-sync replicas at once, and a removed one may still take itself
 * for the leader. So each remaining replica suspends its own lease for the partition, until the removed broker shows the new leader epoch in its
 * metadata or that broker's lease has run out. Followers do so too, because they may be elected meanwhile.
 *
 * <p>It must hear of an image before the replicas take their new roles. Nothing blocks.
 */
public record Handovers(int self, LeaderLease lease, InterBrokerSender peers, Timer timer) implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(Handovers.class.getName());
    private static final long RETRY_MS = 20;

    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        if (before.topicsById() == after.topicsById()) {
            return;
        }
        Map<Integer, Map<TopicPartition, Integer>> epochsByRemovedBroker = new TreeMap<>();
        for (TopicImage topic : after.topicsById().values()) {
            TopicImage former = before.topic(topic.id());
            if (former != null && former != topic) {
                findRemovals(former, topic, epochsByRemovedBroker);
            }
        }
        epochsByRemovedBroker.keySet().removeIf(removed -> after.brokers().stream().noneMatch(live -> live.id() == removed));
        epochsByRemovedBroker.forEach(this::await);
    }

    private void findRemovals(TopicImage before, TopicImage after, Map<Integer, Map<TopicPartition, Integer>> epochsByRemovedBroker) {
        for (int index = 0; index < Math.min(before.partitions().size(), after.partitions().size()); index++) {
            PartitionImage state = after.partitions().get(index);
            for (Integer member : before.partitions().get(index).isr()) {
                if (!state.replicas().contains(member) && state.replicas().contains(self)) {
                    epochsByRemovedBroker.computeIfAbsent(member, broker -> new HashMap<>())
                            .put(new TopicPartition(after.name(), index), state.leaderEpoch());
                }
            }
        }
    }

    private void await(int broker, Map<TopicPartition, Integer> epochs) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        lease.suspend(epochs.keySet(), over);
        timer.schedule(Membership.MIN_SESSION_TIMEOUT_MS, () -> over.complete(null));
        ask(broker, epochs, over);
    }

    private void ask(int broker, Map<TopicPartition, Integer> epochs, CompletableFuture<Void> over) {
        List<String> topics = epochs.keySet().stream().map(TopicPartition::topic).distinct().toList();
        peers.metadata(broker, topics).whenComplete((metadata, error) -> {
            if (error != null) {
                LOG.log(Level.DEBUG, "Broker " + broker + " has not confirmed that its replicas are removed", error);
            }
            if (error == null && countKnown(metadata, epochs) == epochs.size()) {
                over.complete(null);
            } else if (!over.isDone()) {
                timer.schedule(RETRY_MS, () -> ask(broker, epochs, over));
            }
        });
    }

    private static long countKnown(MetadataResponseData metadata, Map<TopicPartition, Integer> epochs) {
        return metadata.topics().stream().mapToLong(topic -> topic.partitions().stream().filter(partition -> partition.leaderEpoch()
                >= epochs.getOrDefault(new TopicPartition(topic.name(), partition.partitionIndex()), Integer.MAX_VALUE)).count()).sum();
    }
}
