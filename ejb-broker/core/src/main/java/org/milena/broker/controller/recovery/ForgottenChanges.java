package org.milena.broker.controller.recovery;

import static java.lang.System.Logger.Level.ERROR;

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
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * Puts back what the metadata store has forgotten while brokers run: its database has failed over to a replica that lacked the last commits,
 * say, or was restored from a backup. What this broker has seen counts (rules 7), and everybody leads in a later epoch than any that may be
 * forgotten. A topic that only the store has stays: it may have been deleted, or be newer than what this broker knows.
 *
 * <p>Can be cut short anywhere, and begins again with the next controller.
 */
public final class ForgottenChanges {

    private static final System.Logger LOG = System.getLogger(ForgottenChanges.class.getName());

    /** More elections than the controller before can have held without this broker's knowledge. */
    static final int UNSEEN_EPOCHS = 1_000;

    private final MetadataStore store;
    private final MetadataImage seen;
    private final boolean hasAll;
    private final Set<Integer> living;
    private final Set<String> topics = new TreeSet<>();

    /**
     * @param seen   what this broker knows
     * @param hasAll it has decided itself until now; else another may have changed leaders and in-sync replicas without its knowledge
     */
    public ForgottenChanges(MetadataStore store, MetadataImage seen, boolean hasAll, Set<Integer> living) {
        this.store = store;
        this.seen = seen;
        this.hasAll = hasAll;
        this.living = living;
    }

    /** Blocks. The store still has the numbers that it went back to. */
    public void putBack() {
        Map<Uuid, TopicRow> stored = stored();
        Map<Uuid, TopicImage> known = known();
        known.keySet().removeAll(store.changesSince(0).deleted()); // the next start of each broker removes their logs
        seen.underway().deleted().keySet().stream().filter(stored::containsKey).forEach(store::deleteTopic);
        Set<String> names = known.values().stream().map(TopicImage::name).collect(Collectors.toSet());
        stored.values().stream().filter(row -> !known.containsKey(row.id()) && names.contains(row.name()))
                .forEach(row -> store.deleteTopic(row.id()));
        known.values().forEach(topic -> putBack(topic, stored.get(topic.id())));
        putBackPartitions(known.values(), stored());
        putBackSettings();
        Set<String> others = stored.values().stream().filter(row -> !known.containsKey(row.id()) && !names.contains(row.name())
                && !seen.underway().deleted().containsKey(row.id())).map(TopicRow::name).collect(Collectors.toCollection(TreeSet::new));
        LOG.log(ERROR, "The metadata database has gone back in time: it was restored from a backup, or a replica without its last commits has "
                + "taken its place. This broker has put back what it knew. Topics that were changed: {0}. Topics that "
                + "may have been deleted meanwhile, and are back: {1}. Let a replica of the database confirm each commit "
                + "(synchronous_standby_names), and this does not happen at a failover", topics, others);
    }

    private Map<Uuid, TopicRow> stored() {
        return store.changesSince(0).topics().stream().collect(Collectors.toMap(TopicRow::id, topic -> topic));
    }

    /** Each topic with all partitions, those that have had no leader yet included. */
    private Map<Uuid, TopicImage> known() {
        Map<Uuid, TopicImage> all = new HashMap<>(seen.topicsById());
        seen.underway().planned().forEach((id, planned) -> all.merge(id, planned, (shown, more) -> {
            Map<Integer, PartitionImage> partitions = new TreeMap<>();
            more.partitions().forEach(partition -> partitions.put(partition.index(), partition));
            shown.partitions().forEach(partition -> partitions.put(partition.index(), partition));
            return MetadataImages.withPartitions(shown, List.copyOf(partitions.values()));
        }));
        return all;
    }

    private void putBack(TopicImage topic, TopicRow stored) {
        List<PartitionRow> rows = topic.partitions().stream().map(p -> new PartitionRow(p.index(), -1, p.leaderEpoch(), p.replicas(), p.isr(), 0))
                .toList();
        if (stored == null) {
            store.createTopic(new TopicRow(topic.id(), topic.name(), topic.internal(), topic.configsHeld(), rows, topic.configs()));
            topics.add(topic.name());
            return;
        }
        if (stored.partitions().size() < rows.size()) {
            store.addPartitions(topic.id(), rows.subList(stored.partitions().size(), rows.size()));
            topics.add(topic.name());
        }
        if (!stored.configs().equals(topic.configs())) {
            store.alterConfigs("topic", topic.name(), difference(stored.configs(), topic.configs()));
            topics.add(topic.name());
        }
        if (stored.configsHeld() && !topic.configsHeld()) {
            store.releaseConfigs(topic.id());
        }
    }

    /** Nobody leads a partition that is put back until the next controller has heard who lives, and with what. */
    private void putBackPartitions(Iterable<TopicImage> known, Map<Uuid, TopicRow> stored) {
        List<PartitionUpdate> updates = new ArrayList<>();
        for (TopicImage topic : known) {
            List<PartitionRow> rows = stored.get(topic.id()).partitions();
            for (PartitionImage partition : topic.partitions()) {
                PartitionRow row = rows.get(partition.index());
                boolean isForgotten = !isSame(partition, row);
                if (isForgotten) {
                    topics.add(topic.name());
                }
                if (partition.leaderEpoch() >= 0 && (isForgotten || !hasAll)) {
                    int epoch = Math.max(partition.leaderEpoch(), row.leaderEpoch()) + (hasAll ? 1 : UNSEEN_EPOCHS);
                    updates.add(new PartitionUpdate(topic.id(), leaderless(partition, epoch, row.version() + 1), row.version()));
                }
            }
        }
        if (!updates.isEmpty() && !store.updatePartitions(updates)) {
            throw new IllegalStateException("Another controller has changed partitions while forgotten ones were put back");
        }
    }

    /** Some may have left the in-sync replicas unseen. The leader has all that is committed: the others count only where it is lost. */
    private PartitionRow leaderless(PartitionImage partition, int epoch, long version) {
        List<Integer> isr = partition.isr();
        List<Integer> eligible = partition.eligible();
        if (!hasAll && living.contains(partition.leader())) {
            isr = List.of(partition.leader());
            eligible = Stream.concat(partition.isr().stream(), eligible.stream()).filter(member -> member != partition.leader()).toList();
        }
        return new PartitionRow(partition.index(), -1, epoch, partition.replicas(), isr, eligible, version, partition.reassignment());
    }

    private static boolean isSame(PartitionImage known, PartitionRow stored) {
        PartitionImage now = MetadataImages.partition(stored);
        return known.leaderEpoch() == now.leaderEpoch() && known.version() == now.version() && known.replicas().equals(now.replicas())
                && known.isr().equals(now.isr()) && known.eligible().equals(now.eligible()) && known.reassignment().equals(now.reassignment());
    }

    private void putBackSettings() {
        Changes now = store.changesSince(0);
        Map.of("broker", seen.brokerConfigs(), "group", seen.groupConfigs()).forEach((type, known) -> {
            Map<String, Map<String, String>> stored = now.settings().getOrDefault(type, Map.of());
            Set<String> names = new TreeSet<>(stored.keySet());
            names.addAll(known.keySet());
            for (String name : names) {
                Map<String, String> changes = difference(stored.getOrDefault(name, Map.of()), known.getOrDefault(name, Map.of()));
                if (!changes.isEmpty()) {
                    store.alterConfigs(type, name, changes);
                }
            }
        });
    }

    /** What makes one of the other; null takes a key away. */
    private static Map<String, String> difference(Map<String, String> stored, Map<String, String> known) {
        Map<String, String> changes = new HashMap<>();
        stored.keySet().stream().filter(key -> !known.containsKey(key)).forEach(key -> changes.put(key, null));
        known.forEach((key, value) -> {
            if (!value.equals(stored.get(key))) {
                changes.put(key, value);
            }
        });
        return changes;
    }
}
