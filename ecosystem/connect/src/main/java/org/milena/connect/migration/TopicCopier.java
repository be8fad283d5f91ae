package org.milena.connect.migration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Creates a migration's topics in the target and gives them the source's configs. A config that the target refuses becomes a warning. Configs that
 * would refuse or change a record that the source holds are deferred until copying ends.
 */
final class TopicCopier {

    static final String REGISTRY_OWNER = "milena.schema.registry.owner";

    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String CLEANUP_POLICY = "cleanup.policy";
    private static final String SEGMENT_BYTES = "segment.bytes";
    /** A copy is compressed differently, and the source's limit may have been lowered, so only the size of a request limits a batch. */
    private static final long BATCH_BYTES = 128 << 20;
    /** These decide which records a topic accepts and keeps, so they are copied even if the topic inherits them from its brokers. */
    private static final Set<String> ALSO_IF_INHERITED = Set.of("cleanup.policy", "retention.ms", "retention.bytes", "delete.retention.ms",
            "min.compaction.lag.ms", "max.compaction.lag.ms", MAX_MESSAGE_BYTES, "compression.type", "message.timestamp.type",
            "message.timestamp.before.max.ms", "message.timestamp.after.max.ms");
    /** These name the source's brokers or registry. */
    private static final Set<String> NEVER = Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas",
            REGISTRY_OWNER);

    /** If configs are set one by one, tiered storage must come after the retention that it is checked against. */
    private static final Comparator<String> TIERING_LAST = Comparator.<String, Boolean>comparing("remote.storage.enable"::equals)
            .thenComparing(Comparator.naturalOrder());

    private final Cluster source;
    private final Cluster target;
    private int maxMessageBytes;

    TopicCopier(Cluster source, Cluster target) {
        this.source = source;
        this.target = target;
    }

    /** Keeps topics that exist already. The caller has checked that they are empty. */
    void create(Plan plan, short replicationFactor) {
        Optional<Short> replicas = replicationFactor > 0 ? Optional.of(replicationFactor) : Optional.empty();
        List<NewTopic> topics = new ArrayList<>();
        source.describe(plan.topics()).forEach((name, topic) -> topics.add(new NewTopic(name, Optional.of(topic.partitions().size()), replicas)));
        plan.internalTopics().forEach(name -> topics.add(new NewTopic(name, Optional.of(1), replicas)
                .configs(Map.of("cleanup.policy", "compact", "segment.bytes", String.valueOf(64 << 20)))));
        target.admin().createTopics(topics).values().forEach((name, result) -> {
            ApiException refusal = target.refusal(result);
            if (refusal != null && !(refusal instanceof TopicExistsException)) {
                throw refused("create the topic " + name, refusal);
            }
        });
        // The broker that describes the topics next may learn of them a moment after the one that created them.
        Waiting.until("Milena's brokers to list the new topics", () -> target.topicNames().containsAll(plan.topics()));
    }

    static void deleteInternalTopics(Plan plan, Cluster target) {
        target.admin().deleteTopics(plan.internalTopics()).topicNameValues().forEach((name, result) -> {
            ApiException refusal = target.refusal(result);
            if (refusal != null && !(refusal instanceof UnknownTopicOrPartitionException)) {
                throw refused("delete the topic " + name, refusal);
            }
        });
    }

    private static MigrationException refused(String action, ApiException refusal) {
        return new MigrationException(refusal instanceof AuthorizationException ? MigrationException.FORBIDDEN : MigrationException.CONFLICT,
                "Cannot " + action + " in Milena: " + refusal.getMessage());
    }

    /** The largest {@code max.message.bytes} that {@link #copyConfigs} has seen. */
    int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** Reads what must be known about the source's topics even if they change or are lost. */
    Baseline baseline(List<String> topics) {
        Map<String, TopicDescription> descriptions = source.describe(topics);
        Map<String, KafkaFuture<Config>> configs = source.configs(topics);
        Map<String, List<Integer>> deferred = new TreeMap<>();
        for (int i = 0; i < topics.size(); i++) {
            for (ConfigEntry entry : source.get(configs.get(topics.get(i))).entries()) {
                if (entry.value() != null && !entry.value().equals(whileCopying(topics.get(i), entry.name(), entry.value()))) {
                    deferred.computeIfAbsent(entry.name() + "=" + entry.value(), key -> new ArrayList<>()).add(i);
                }
            }
        }
        return new Baseline(topics.stream().map(topic -> String.valueOf(descriptions.get(topic).topicId())).toList(), deferred);
    }

    /** Sets the deferred configs without the source, for topics that get no cut-over. Returns the warnings. */
    static List<String> restoreConfigs(Plan plan, Collection<String> topics, Cluster target) {
        Map<String, KafkaFuture<Config>> present = target.configs(topics.stream().filter(target.topicNames()::contains).toList());
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        plan.baseline().deferredConfigs().forEach((config, indexes) -> {
            String[] parts = config.split("=", 2);
            for (String topic : indexes.stream().map(plan.topics()::get).filter(present::containsKey).toList()) {
                ConfigEntry entry = target.get(present.get(topic)).get(parts[0]);
                if (entry != null && whileCopying(topic, parts[0], parts[1]).equals(entry.value())) {
                    changes.computeIfAbsent(Cluster.resource(topic), key -> new ArrayList<>()).add(inheritOrSet(entry, parts[1]));
                }
            }
        });
        return apply(target, changes);
    }

    /** Returns the warnings. */
    List<String> copyConfigs(List<String> topics, boolean cutOver) {
        Map<String, KafkaFuture<Config>> sourceConfigs = source.configs(topics);
        Map<String, KafkaFuture<Config>> targetConfigs = target.configs(topics);
        Map<String, TopicDescription> descriptions = target.describe(topics);
        List<String> warnings = new ArrayList<>();
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (String topic : topics) {
            Config from = source.get(sourceConfigs.get(topic));
            maxMessageBytes = Math.max(maxMessageBytes, Integer.parseInt(from.get(MAX_MESSAGE_BYTES).value()));
            Map<String, AlterConfigOp> wanted = changes(topic, from, target.get(targetConfigs.get(topic)), cutOver);
            int replicas = descriptions.get(topic).partitions().get(0).replicas().size();
            if (wanted.containsKey(MIN_ISR) && Integer.parseInt(from.get(MIN_ISR).value()) > replicas) {
                wanted.remove(MIN_ISR);
                warnings.add(warning(topic, MIN_ISR, from.get(MIN_ISR).value(), "The topic's replication factor in Milena is " + replicas + "."));
            }
            if (!wanted.isEmpty()) {
                changes.put(Cluster.resource(topic), wanted.values());
            }
        }
        warnings.addAll(apply(target, changes));
        return warnings.stream().sorted().toList();
    }

    private static List<String> apply(Cluster target, Map<ConfigResource, Collection<AlterConfigOp>> changes) {
        List<String> warnings = new ArrayList<>();
        target.admin().incrementalAlterConfigs(changes).values().forEach((topic, result) -> {
            if (target.refusal(result) != null) {
                changes.get(topic).forEach(change -> applyAlone(target, topic, change, warnings));
            }
        });
        return warnings;
    }

    private static void applyAlone(Cluster target, ConfigResource topic, AlterConfigOp change, List<String> warnings) {
        ApiException refusal = target.refusal(target.admin().incrementalAlterConfigs(Map.of(topic, List.of(change))).all());
        if (refusal instanceof AuthorizationException || refusal != null && change.configEntry().name().equals(CLEANUP_POLICY)) {
            throw refused("change the configs of " + topic.name(), refusal);
        }
        if (refusal != null) {
            warnings.add(warning(topic.name(), change.configEntry().name(), change.configEntry().value(), refusal.getMessage()));
        }
    }

    private static String warning(String topic, String key, String value, String reason) {
        return "The config " + key + "=" + value + " of the topic " + topic + " was not copied. " + reason;
    }

    static Map<String, AlterConfigOp> changes(String topic, Config source, Config target, boolean cutOver) {
        Map<String, AlterConfigOp> changes = new TreeMap<>(TIERING_LAST);
        for (ConfigEntry entry : source.entries()) {
            String key = entry.name();
            if (entry.value() == null || NEVER.contains(key)) {
                continue;
            }
            String value = cutOver ? entry.value() : whileCopying(topic, key, entry.value());
            ConfigEntry present = target.get(key);
            boolean differs = present == null || !value.equals(present.value());
            if (isOverride(entry) && (differs || !isOverride(present))) {
                changes.put(key, set(key, value));
            } else if (present != null && differs && (ALSO_IF_INHERITED.contains(key) || isOverride(present) && !key.equals(MIN_ISR))) {
                changes.put(key, inheritOrSet(present, value));
            }
        }
        // A source before Kafka 3.6 does not have the limits on timestamps, and Milena's brokers may have a small segment size.
        for (String key : List.of("message.timestamp.before.max.ms", "message.timestamp.after.max.ms", SEGMENT_BYTES)) {
            ConfigEntry present = target.get(key);
            if (!cutOver && present != null && !whileCopying(topic, key, present.value()).equals(present.value())) {
                changes.putIfAbsent(key, set(key, whileCopying(topic, key, present.value())));
            }
        }
        return changes;
    }

    /** Returns the value with which the target accepts and keeps every record. An empty cleanup policy removes nothing. */
    private static String whileCopying(String topic, String key, String value) {
        return switch (key) {
            case "message.timestamp.type" -> "CreateTime";
            case "message.timestamp.before.max.ms", "message.timestamp.after.max.ms" -> String.valueOf(Long.MAX_VALUE);
            case "milena.key.schema.validation", "milena.value.schema.validation" -> "none";
            case MAX_MESSAGE_BYTES, SEGMENT_BYTES -> String.valueOf(Math.max(BATCH_BYTES, Long.parseLong(value)));
            case CLEANUP_POLICY -> topic.equals(Plan.SCHEMAS_TOPIC) ? value : value.contains("delete") ? "delete" : "";
            default -> value;
        };
    }

    private static boolean isOverride(ConfigEntry entry) {
        return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }

    /** Removes the topic's override if its brokers have the wanted value. A broker config in hours or minutes cannot be compared. */
    private static AlterConfigOp inheritOrSet(ConfigEntry present, String value) {
        boolean inherits = present.synonyms().stream().filter(synonym -> synonym.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .findFirst().filter(synonym -> value.equals(synonym.value()) && !synonym.name().matches(".*\\.(hours|minutes)")).isPresent();
        return inherits ? new AlterConfigOp(new ConfigEntry(present.name(), value), AlterConfigOp.OpType.DELETE) : set(present.name(), value);
    }

    private static AlterConfigOp set(String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
    }
}
