package org.milena.broker.controller.recovery;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.WARNING;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigValidation;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.config.SettingsBesideLogs;
import org.milena.broker.controller.config.UnknownSettings;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.partition.InitialElections;
import org.milena.broker.controller.placement.InternalTopics;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.LogManager.FoundTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * Brings database and log directories together when the broker starts. The database leads; what only the directories know is
 * registered again, with its settings where they lie beside the logs, else held; unless it is a leftover of a topic that was
 * deleted: that is removed. Nobody leads yet: {@link InitialElections} follow when the broker has opened what it has.
 */
public final class StartupReconciliation {

    private static final System.Logger LOG = System.getLogger(StartupReconciliation.class.getName());

    /**
     * A topic that the database does not know was led in more epochs than its log tells: each start has one, with or without records. Clients
     * that run hold on to the highest they have heard of, and would be refused for ever.
     */
    public static final int EPOCHS_WITHOUT_RECORDS = 1_000_000;

    private final AdminContext context;
    private final BrokerConfig config;
    private final boolean databaseIsOlder;
    private final Map<Uuid, TopicRow> topics = new LinkedHashMap<>();
    private final Set<String> names = new java.util.HashSet<>();

    /**
     * @param config          with the dynamic values of the store
     * @param databaseIsOlder than the log directories, see {@link SettingsBesideLogs}
     */
    public StartupReconciliation(AdminContext context, BrokerConfig config, boolean databaseIsOlder) {
        this.context = context;
        this.config = config;
        this.databaseIsOlder = databaseIsOlder;
    }

    /** The first image; no partition has a leader in it. */
    public MetadataImage run(Snapshot snapshot, String clusterId, List<BrokerImage> brokers) {
        snapshot.topics().forEach(row -> {
            topics.put(row.id(), row);
            names.add(row.name());
        });
        context.logs().deleteLeftovers(snapshot.deleted());
        context.logs().found().forEach(this::adopt);
        MetadataImage empty = MetadataImages.withoutTopics(snapshot, context.image().version(), clusterId, config.nodeId(), brokers);
        return MetadataImages.with(empty, stored().stream()
                .map(topic -> MetadataImages.withPartitions(topic, topic.partitions().stream().map(PartitionImage::withoutLeader).toList()))
                        .toList());
    }

    /** The same topics as the database has them, with the leaders of the last start. */
    public List<TopicImage> stored() {
        return topics.values().stream().map(MetadataImages::topic).toList();
    }

    private void adopt(FoundTopic found) {
        TopicRow known = topics.get(found.id());
        if (known != null) {
            adoptPartitions(known, found);
            if (databaseIsOlder) {
                adoptSettings(topics.get(found.id()), found);
            }
            return;
        }
        if (found.name().equals("__cluster_metadata")) {
            return;
        }
        if (names.contains(found.name())) {
            LOG.log(ERROR, "The log directories hold topic {0} with id {1}, but the metadata database has another id for that name. "
                    + "These logs are not served or changed. Move them out of the log directories, or restore the matching database", found.name(),
                    found.id());
            return;
        }
        if (!Topic.isValid(found.name())) {
            LOG.log(ERROR, "The log directories hold a topic with the invalid name {0}. Its logs are not served or changed", found.name());
            return;
        }
        register(found);
    }

    private void register(FoundTopic found) {
        Map<String, String> configs = found.configs().orElse(InternalTopics.configs(found.name(), config, 1));
        boolean held = found.configs().isEmpty() && configs.isEmpty();
        try {
            ConfigValidation.topic(configs, config);
        } catch (ApiException e) {
            LOG.log(ERROR, "The configs saved with the logs of topic " + found.name() + " are invalid and are ignored", e);
            configs = Map.of();
            held = true;
        }
        Uuid id = found.id().equals(Uuid.ZERO_UUID) ? Uuid.randomUuid() : found.id();
        TopicRow row = new TopicRow(id, found.name(), Topic.isInternal(found.name()), held, rows(found, 0), configs);
        makeLogs(row, row.partitions());
        context.store().createTopic(row);
        topics.put(id, row);
        names.add(row.name());
        LOG.log(WARNING, "Topic {0} (id {1}) with {2} partition(s) was in the log directories but not in the metadata database. "
                + "It was registered again {3}",
                row.name(), id, row.partitions().size(), held ? "without its configs, which are unknown" : "with configs " + configs);
    }

    private static int partitionCount(FoundTopic found) {
        return found.partitions().stream().mapToInt(Integer::intValue).max().orElse(0) + 1;
    }

    private List<PartitionRow> rows(FoundTopic found, int from) {
        List<PartitionRow> rows = new ArrayList<>();
        for (int index = from; index < partitionCount(found); index++) {
            rows.add(Placement.row(index, List.of(config.nodeId()), latestEpoch(found.name(), index) + EPOCHS_WITHOUT_RECORDS));
        }
        return rows;
    }

    /** Logs beyond the database's partitions: an addition that a crash cut short after the logs were made is completed. */
    private void adoptPartitions(TopicRow known, FoundTopic found) {
        if (!known.name().equals(found.name())) {
            LOG.log(ERROR, "Topic id {0} has the name {1} in the metadata database but {2} in the log directories. "
                    + "These logs are not served or changed",
                    known.id(), known.name(), found.name());
            return;
        }
        List<PartitionRow> added = rows(found, known.partitions().size());
        if (added.isEmpty()) {
            return;
        }
        makeLogs(known, added);
        context.store().addPartitions(known.id(), added);
        List<PartitionRow> all = new ArrayList<>(known.partitions());
        all.addAll(added);
        topics.put(known.id(), with(known, all));
        LOG.log(WARNING, "Topic {0} has logs for {1} partitions, but the metadata database had only {2}. The missing partitions were added",
                known.name(), all.size(), known.partitions().size());
    }

    private void adoptSettings(TopicRow known, FoundTopic found) {
        Map<String, String> newer = found.configs().orElse(known.configs());
        if (newer.equals(known.configs()) || !known.name().equals(found.name())) {
            return;
        }
        Map<String, String> changes = new HashMap<>(newer);
        known.configs().keySet().forEach(key -> changes.putIfAbsent(key, null));
        context.store().alterConfigs("topic", known.name(), changes);
        topics.put(known.id(), new TopicRow(known.id(), known.name(), known.internal(), known.configsHeld(), known.partitions(), newer));
        LOG.log(WARNING, "Restored the configs of topic {0} from its log directory: {1}. The outdated metadata database had {2}", known.name(), newer,
                known.configs());
    }

    /**
     * Those that a crash left out, before the database knows of them: what another crash leaves out the next start finds missing in the same way.
     * One that may lie in a directory that is offline is not made: it has no leader for now.
     */
    private void makeLogs(TopicRow topic, List<PartitionRow> partitions) {
        LogConfig logConfig = LogConfigs.of(config, topic.configs(), topic.configsHeld());
        for (PartitionRow row : partitions) {
            TopicPartition partition = new TopicPartition(topic.name(), row.index());
            if (context.logs().directory(partition).isEmpty()) {
                try {
                    context.logs().getOrCreate(partition, topic.id(), logConfig, false);
                } catch (KafkaStorageException e) {
                    LOG.log(WARNING, "The log of {0} cannot be created: {1}", partition, e.getMessage());
                }
            }
        }
    }

    private static TopicRow with(TopicRow row, List<PartitionRow> partitions) {
        return new TopicRow(row.id(), row.name(), row.internal(), row.configsHeld(), partitions, row.configs());
    }

    private int latestEpoch(String topic, int index) {
        return context.logs().log(new TopicPartition(topic, index)).map(log -> log.latestEpoch().orElse(-1)).orElse(-1);
    }

    /** Tells operators what needs them. */
    public static void warn(MetadataImage image, LogManager logs) {
        warnOfHeld(image.topicsById().values());
        warnOfLost(image, logs);
    }

    private static void warnOfHeld(Collection<TopicImage> images) {
        Set<String> held = images.stream().filter(TopicImage::configsHeld).map(TopicImage::name).collect(Collectors.toCollection(TreeSet::new));
        if (!held.isEmpty()) {
            LOG.log(WARNING, "The configs of some topics are unknown. Retention, compaction and DeleteRecords are suspended for each topic until you "
                    + "set these configs with kafka-configs --alter: {0}. Topics: {1}", UnknownSettings.WANTED, held);
        }
    }

    private static void warnOfLost(MetadataImage image, LogManager logs) {
        List<TopicPartition> lost = LostPartitions.in(image, logs);
        if (!lost.isEmpty()) {
            LOG.log(ERROR, "{0} partitions have no leader, because no readable log directory holds them: {1}. Partitions: {2}",
                    String.valueOf(lost.size()), LostPartitions.ADVICE, lost);
        }
    }
}
