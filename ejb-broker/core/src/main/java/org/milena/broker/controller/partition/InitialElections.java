package org.milena.broker.controller.partition;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.replication.PartitionReports.Opened;

/**
 * Elects the first leader of each new partition, once its log is open. It also elects a standalone broker as the leader of its partitions at each
 * start. An election is written to the metadata store by compare-and-set before any metadata image shows it.
 *
 * <p>The new leader epoch is higher than both the stored epoch and the latest epoch in the log, so a restarted broker never leads in an epoch that
 * it used before the restart (rules 2 and 7 in {@code docs/internals/protocol-rules.md}).
 */
public final class InitialElections {

    private final MetadataStore store;
    private final int broker;
    private final FeatureGate features;

    /** @param broker the id of this broker */
    public InitialElections(MetadataStore store, int broker, FeatureGate features) {
        this.features = features;
        this.store = store;
        this.broker = broker;
    }

    /**
     * Elects the leaders of all given partitions in one transaction.
     *
     * @param topics         the topics as they are stored
     * @param openedLogs     the broker that has opened a partition's log becomes its leader; a partition without an open log gets no leader
     * @param epochIncrement the minimum increase of the leader epochs: 1, or more to skip epochs that a restored metadata store has lost. An
     *                       increase above 1 also applies to partitions without an open log, unless they have never had a leader
     * @return the topics as they are stored afterwards
     * @throws IllegalStateException if another broker has changed one of the partitions; nothing is stored then
     */
    public List<TopicImage> elect(Collection<TopicImage> topics, Collection<Opened> openedLogs, int epochIncrement) {
        Map<Uuid, Map<Integer, Opened>> logsByTopic = new HashMap<>();
        openedLogs.forEach(log -> logsByTopic.computeIfAbsent(log.topicId(), id -> new HashMap<>()).put(log.partition(), log));
        List<PartitionUpdate> updates = new ArrayList<>();
        List<TopicImage> elected = new ArrayList<>();
        for (TopicImage topic : topics) {
            Map<Integer, Opened> logs = logsByTopic.getOrDefault(topic.id(), Map.of());
            List<PartitionImage> next = new ArrayList<>();
            for (PartitionImage partition : topic.partitions()) {
                PartitionRow row = elect(topic, partition, logs.get(partition.index()), epochIncrement);
                boolean changed = row.leader() != partition.leader() || row.leaderEpoch() != partition.leaderEpoch();
                if (changed) {
                    updates.add(new PartitionUpdate(topic.id(), row, partition.version()));
                }
                next.add(changed ? MetadataImages.partition(row) : partition);
            }
            elected.add(MetadataImages.withPartitions(topic, next));
        }
        if (!updates.isEmpty() && !store.updatePartitions(updates)) {
            throw new IllegalStateException("Another broker changed these partitions in the metadata database concurrently. Two brokers with node.id "
                    + broker + " must not share a database");
        }
        return elected;
    }

    private PartitionRow elect(TopicImage topic, PartitionImage partition, Opened log, int epochIncrement) {
        boolean bumpsEpoch = log != null || epochIncrement > 1 && partition.leaderEpoch() >= 0;
        int epoch = bumpsEpoch ? Math.max(partition.leaderEpoch(), log == null ? -1 : log.latestEpoch()) + epochIncrement : partition.leaderEpoch();
        int leader = log == null ? -1 : log.broker();
        return new PartitionRow(partition.index(), leader, epoch, partition.replicas(), partition.isr(), List.of(), partition.version() + 1,
                Reassignment.NONE, log == null ? partition.reconciliation() : reconciliation(topic, partition, epoch, epochIncrement > 1));
    }

    /** A restarted broker may have been restored, and a restored cluster may add a partition that the original has added too. */
    private Reconciliation reconciliation(TopicImage topic, PartitionImage partition, int epoch, boolean isStoreRestored) {
        Reconciliation stored = partition.reconciliation();
        if (!Reconciliation.appliesTo(topic.configs()) || !features.isSupported(Feature.RECONCILIATION) || stored.isDue()) {
            return stored;
        }
        return stored.unconfirmedFrom(epoch).withDue(isStoreRestored && partition.leaderEpoch() >= 0);
    }
}
