package org.milena.broker.backup.topic;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.topic.RestoreReport.Progress;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.metadata.TopicRestore.Stage;
import org.milena.broker.time.BrokerClock;

/**
 * The controller's part: it creates the topic, ends a stage when all its partitions are reported as done, and removes the restore. The reports are
 * only in memory, because brokers repeat them. Thread-safe; the work runs on the controller's serial executor.
 */
public final class RestoreController {

    private static final Logger LOG = System.getLogger(RestoreController.class.getName());
    /** Each write makes all brokers read the configs again. */
    private static final long PROGRESS_INTERVAL_MS = 2_000;
    /** A point that is older than this fraction of {@code retention.ms} extends it. */
    private static final int TOLERATED_AGE_DIVISOR = 10;

    private final TopicAdministration topics;
    private final MetadataStore store;
    private final Supplier<BrokerConfig> config;
    private final Executor serial;
    private final BrokerClock clock;
    private final Set<Uuid> beingCreated = ConcurrentHashMap.newKeySet();
    private final Map<Uuid, Map<Integer, RestoreReport>> reports = new HashMap<>();
    private final Map<Uuid, Long> writtenMs = new HashMap<>();

    public RestoreController(TopicAdministration topics, MetadataStore store, Supplier<BrokerConfig> config, Executor serial, BrokerClock clock) {
        this.topics = topics;
        this.store = store;
        this.config = config;
        this.serial = serial;
        this.clock = clock;
    }

    CompletableFuture<Void> start(Snapshot point, String source, String name) {
        requireController();
        Catalog.Topic topic = point.catalog().topic(source)
                .orElseThrow(() -> new UnknownTopicOrPartitionException("Recovery point " + point.id() + " has no topic " + source));
        if (PointLookup.isReserved(source) || PointLookup.isReserved(name)) {
            throw new InvalidTopicException("The topic " + (PointLookup.isReserved(source) ? source : name) + " belongs to the broker or a service. "
                    + "It is restored only with the whole cluster");
        }
        TopicImage existing = topics.image().topic(name);
        if (existing != null) {
            boolean isRecreated = name.equals(source) && !existing.id().equals(topic.id());
            throw new TopicExistsException("Topic " + name + " exists. Choose another name, or delete it first" + (!isRecreated ? ""
                    : ". It was created after the recovery point, perhaps automatically for a client that still uses it. If so, stop that client "
                            + "or set auto.create.topics.enable=false before you delete it"));
        }
        int replicas = Math.min(topic.replicationFactor(), Math.max(1, topics.registeredBrokers().size()));
        CreatableTopic creatable = new CreatableTopic().setName(name).setNumPartitions(topic.partitions()).setReplicationFactor((short) replicas);
        configs(point, topic, name).forEach((key, value) -> creatable.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        TopicRestore restore = new TopicRestore(source, point.id().toString(), point.header().timeMs(), PointLookup.records(point, topic),
                Stage.CONSUMER_GROUPS, 0, "");
        Uuid id = Uuid.randomUuid();
        beingCreated.add(id);
        return topics.createForRestore(creatable, id, restore).whenComplete((done, error) -> beingCreated.remove(id)).thenRun(() ->
                LOG.log(Level.INFO, "Restoring topic {0} from {1} at recovery point {2}", name, source, point.header().describe()));
    }

    private Map<String, String> configs(Snapshot point, Catalog.Topic topic, String name) {
        Map<String, String> configs = new HashMap<>(topic.configs());
        long retentionMs = LogConfigs.of(config.get(), configs, false).retentionMs();
        long ageMs = clock.millis() - point.header().timeMs();
        if (topic.configsHeld()) { // Retention did not apply at the point.
            configs.put(TopicConfig.RETENTION_MS_CONFIG, "-1");
        } else if (retentionMs >= 0 && ageMs > retentionMs / TOLERATED_AGE_DIVISOR) { // Or the records would be deleted as they arrive.
            configs.put(TopicConfig.RETENTION_MS_CONFIG, String.valueOf(retentionMs + ageMs));
        }
        configs.computeIfPresent(RetentionKeys.GROUPS, (key, value) -> RetentionKeys.groups(topic.configs()).stream()
                .map(group -> RestoreWork.newGroupId(group, topic, name)).distinct().collect(Collectors.joining(",")));
        return configs;
    }

    private void requireController() {
        if (!topics.controller().isLocalController()) {
            throw new NotControllerException("The controller has just changed. Try again");
        }
    }

    CompletableFuture<Void> report(RestoreReport report) {
        return CompletableFuture.runAsync(() -> {
            requireController();
            MetadataImage image = topics.image();
            reports.keySet().retainAll(TopicRestore.topicIds(image));
            writtenMs.keySet().retainAll(reports.keySet());
            TopicRestore restore = TopicRestore.of(image, report.topicId()).orElse(null);
            TopicImage topic = image.topic(report.topicId());
            if (restore != null && topic == null) {
                removeIfDeleted(report.topicId(), image);
            } else if (restore != null && restore.stage() != Stage.FAILED) {
                reports.computeIfAbsent(topic.id(), id -> new HashMap<>()).put(report.broker(), report);
                if (report.stage() == Stage.FAILED) {
                    topics.updateRestore(topic.id(), restore.at(Stage.FAILED, restore.restored(), report.problem()));
                    LOG.log(Level.ERROR, "The restore of topic {0} has failed, and the topic stays unavailable. Delete it, and restore another "
                            + "recovery point. {1}", topic.name(), report.problem());
                } else {
                    review(topic, restore, image);
                }
            }
        }, serial);
    }

    /** A creation whose outcome is unknown may have left the topic in the database alone, and the next start would complete it. */
    private void removeIfDeleted(Uuid topicId, MetadataImage image) {
        if (!beingCreated.contains(topicId) && !image.underway().planned().containsKey(topicId)
                && store.load().topics().stream().noneMatch(row -> row.id().equals(topicId))) {
            topics.updateRestore(topicId, null);
        }
    }

    private void review(TopicImage topic, TopicRestore restore, MetadataImage image) {
        Stage stage = restore.stage();
        boolean isDone = true;
        long restored = 0;
        String problem = "";
        for (PartitionImage partition : RestoreReport.partitionsOf(stage, topic, image)) {
            RestoreReport report = reports.get(topic.id()).get(partition.leader());
            Progress progress = report == null || report.stage() != stage ? null : report.partitions().get(partition.index());
            boolean isCurrent = progress != null && progress.leaderEpoch() == partition.leaderEpoch();
            isDone &= isCurrent && progress.isDone();
            restored += isCurrent ? progress.restored() : 0;
            if (partition.leader() < 0) {
                problem = "Partition " + (stage == Stage.RECORDS ? topic.name() : OffsetsTopic.NAME) + "-" + partition.index() + " has no leader";
            } else if (isCurrent && !report.problem().isEmpty()) {
                problem = "Broker " + report.broker() + ": " + report.problem();
            }
        }
        restored = Math.max(restored, restore.restored());
        if (isDone && stage == Stage.SHARE_GROUPS) {
            topics.updateRestore(topic.id(), null);
            LOG.log(Level.INFO, "Topic {0} is restored from recovery point {1}, and serves clients", topic.name(), restore.point());
        } else if (isDone) {
            topics.updateRestore(topic.id(), restore.at(stage == Stage.CONSUMER_GROUPS ? Stage.RECORDS : Stage.SHARE_GROUPS, restored, ""));
        } else {
            writeProgress(topic.id(), restore, restore.at(stage, restored, problem));
        }
    }

    private void writeProgress(Uuid topicId, TopicRestore stored, TopicRestore next) {
        Long lastMs = writtenMs.get(topicId);
        if (!next.equals(stored) && (lastMs == null || clock.monotonicMillis() - lastMs >= PROGRESS_INTERVAL_MS)) {
            writtenMs.put(topicId, clock.monotonicMillis());
            topics.updateRestore(topicId, next);
        }
    }
}
