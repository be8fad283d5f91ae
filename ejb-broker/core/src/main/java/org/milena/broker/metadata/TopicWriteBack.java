package org.milena.broker.metadata;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * Restores topics from this broker's metadata image to a metadata store that was rolled back, as one step of a {@link WriteBack}. Where the store and
 * the image differ, the image wins. Each partition that is written gets a leader epoch above any that the store may have lost.
 *
 * <p>A topic that only the store has is kept, unless the image shows that it was deleted or has another topic of the same name. Such a topic may have
 * been deleted, but it may also be newer than the image and hold records.
 */
final class TopicWriteBack {

    /** An upper bound on the leader elections that the previous controller may have held for a partition without this broker's knowledge. */
    private static final int MAX_UNSEEN_ELECTIONS = 1_000;

    private final WriteBack writeBack;
    private final MetadataStore store;
    private final MetadataImage image;
    /** True if this broker was the last controller. Otherwise, leaders and ISRs may have changed without its knowledge. */
    private final boolean isImageComplete;
    private final Set<String> changedTopicNames = new TreeSet<>();

    TopicWriteBack(WriteBack writeBack) {
        this.writeBack = writeBack;
        this.store = writeBack.store();
        this.image = writeBack.image();
        this.isImageComplete = writeBack.isImageComplete();
    }

    /** Writes the topics back, and returns a summary for the operator. */
    String run() {
        Map<Uuid, TopicRow> stored = readStoredTopics();
        Map<Uuid, TopicImage> imageTopics = topicsOfImage();
        // Topics that the store lists as deleted are not restored. Each broker removes their logs at its next start.
        imageTopics.keySet().removeAll(store.changesSince(0).deleted());
        // A topic that the image still has is not deleted: only the partitions of a failed CreatePartitions request are being removed.
        image.underway().deleted().keySet().stream().filter(id -> stored.containsKey(id) && image.topic(id) == null).forEach(store::deleteTopic);
        Set<String> names = imageTopics.values().stream().map(TopicImage::name).collect(Collectors.toSet());
        stored.values().stream().filter(row -> !imageTopics.containsKey(row.id()) && names.contains(row.name()))
                .forEach(row -> store.deleteTopic(row.id()));
        imageTopics.values().forEach(topic -> writeTopic(topic, stored.get(topic.id())));
        writePartitions(imageTopics.values(), readStoredTopics());
        Set<String> reappeared = stored.values().stream().filter(row -> !imageTopics.containsKey(row.id()) && !names.contains(row.name())
                && !image.underway().deleted().containsKey(row.id())).map(TopicRow::name).collect(Collectors.toCollection(TreeSet::new));
        return "Topics that were changed: " + changedTopicNames + ". Topics that have reappeared, and may have been deleted earlier: "
                + reappeared + ".";
    }

    private Map<Uuid, TopicRow> readStoredTopics() {
        // Change number 0 requests a full snapshot.
        return store.changesSince(0).topics().stream().collect(Collectors.toMap(TopicRow::id, topic -> topic));
    }

    /** Returns the image's topics with all their partitions, including the planned ones that have had no leader yet. */
    private Map<Uuid, TopicImage> topicsOfImage() {
        Map<Uuid, TopicImage> all = new HashMap<>(image.topicsById());
        image.underway().planned().forEach((id, planned) -> all.merge(id, planned, (visible, pending) -> {
            Map<Integer, PartitionImage> partitions = new TreeMap<>();
            pending.partitions().forEach(partition -> partitions.put(partition.index(), partition));
            visible.partitions().forEach(partition -> partitions.put(partition.index(), partition));
            return MetadataImages.withPartitions(visible, List.copyOf(partitions.values()));
        }));
        return all;
    }

    /** Restores the topic, its missing partitions and its configs; {@code stored} is null if the store lacks the topic. */
    private void writeTopic(TopicImage topic, TopicRow stored) {
        List<PartitionRow> rows = topic.partitions().stream().map(p -> new PartitionRow(p.index(), -1, p.leaderEpoch(), p.replicas(), p.isr(), 0))
                .toList();
        if (stored == null) {
            store.createTopic(new TopicRow(topic.id(), topic.name(), topic.internal(), topic.configsHeld(), rows, topic.configs()));
            changedTopicNames.add(topic.name());
            return;
        }
        if (stored.partitions().size() < rows.size()) {
            store.addPartitions(topic.id(), rows.subList(stored.partitions().size(), rows.size()));
            changedTopicNames.add(topic.name());
        }
        if (!stored.configs().equals(topic.configs())) {
            store.alterConfigs("topic", topic.name(), ResourceKind.difference(stored.configs(), topic.configs()));
            changedTopicNames.add(topic.name());
        }
        // configsHeld marks a topic whose configs are unknown. If the image knows them, releaseConfigs clears that mark in the store.
        if (stored.configsHeld() && !topic.configsHeld()) {
            store.releaseConfigs(topic.id());
        }
    }

    /**
     * Overwrites the stored state of each partition that differs from the image or, if the image is incomplete, of every partition. Partitions that
     * have never had a leader are skipped. A written partition has no leader until the live brokers have reported their replicas to the next
     * controller.
     */
    private void writePartitions(Iterable<TopicImage> imageTopics, Map<Uuid, TopicRow> stored) {
        List<PartitionUpdate> updates = new ArrayList<>();
        for (TopicImage topic : imageTopics) {
            List<PartitionRow> rows = stored.get(topic.id()).partitions();
            for (PartitionImage partition : topic.partitions()) {
                PartitionRow row = rows.get(partition.index());
                boolean differs = !isSame(partition, row);
                if (differs) {
                    changedTopicNames.add(topic.name());
                }
                if (partition.leaderEpoch() >= 0 && (differs || !isImageComplete)) {
                    int epoch = Math.max(partition.leaderEpoch(), row.leaderEpoch()) + (isImageComplete ? 1 : MAX_UNSEEN_ELECTIONS);
                    updates.add(new PartitionUpdate(topic.id(), leaderless(partition, epoch, row.version() + 1), row.version()));
                }
            }
        }
        if (!updates.isEmpty() && !store.updatePartitions(updates)) {
            throw new IllegalStateException("Another controller has changed partitions while lost changes were written back");
        }
    }

    /**
     * Returns the partition's row without a leader. If the image is incomplete, the ISR may have shrunk without this broker's knowledge. Only a live
     * leader is then certain to have all committed records, so the other ISR members become eligible replicas (KIP-966).
     */
    private PartitionRow leaderless(PartitionImage partition, int epoch, long version) {
        List<Integer> isr = partition.isr();
        List<Integer> eligible = partition.eligible();
        if (!isImageComplete && writeBack.isLive(partition.leader())) {
            isr = List.of(partition.leader());
            eligible = Stream.concat(partition.isr().stream(), eligible.stream()).filter(member -> member != partition.leader()).toList();
        }
        return new PartitionRow(partition.index(), -1, epoch, partition.replicas(), isr, eligible, version, partition.reassignment(),
                partition.reconciliation());
    }

    private static boolean isSame(PartitionImage expected, PartitionRow stored) {
        PartitionImage actual = MetadataImages.partition(stored);
        return expected.leaderEpoch() == actual.leaderEpoch() && expected.version() == actual.version()
                && expected.replicas().equals(actual.replicas()) && expected.isr().equals(actual.isr())
                && expected.eligible().equals(actual.eligible()) && expected.reassignment().equals(actual.reassignment())
                && expected.reconciliation().equals(actual.reconciliation());
    }
}
