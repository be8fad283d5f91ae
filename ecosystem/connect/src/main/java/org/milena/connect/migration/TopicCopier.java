package org.milena.connect.migration;

import java.util.ArrayList;
import java.util.Collection;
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

/** Creates a migration's topics in the target and gives them the source's configs. A config that the target refuses becomes a warning. */
final class TopicCopier {

    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    private static final String MIN_ISR = "min.insync.replicas";
    /** Until the cut-over, the target must accept and keep the source's timestamps. */
    private static final Map<String, String> WHILE_COPYING = Map.of("message.timestamp.type", "CreateTime",
            "message.timestamp.before.max.ms", String.valueOf(Long.MAX_VALUE), "message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE));
    /** These decide which records a topic accepts and keeps, so they are copied even if the topic inherits them from its brokers. */
    private static final Set<String> ALSO_IF_INHERITED = Set.of("cleanup.policy", "retention.ms", "retention.bytes", "delete.retention.ms",
            "min.compaction.lag.ms", "max.compaction.lag.ms", MAX_MESSAGE_BYTES, "compression.type", "message.timestamp.type",
            "message.timestamp.before.max.ms", "message.timestamp.after.max.ms");
    /** These name the source's brokers or registry. */
    private static final Set<String> NEVER = Set.of("leader.replication.throttled.replicas", "follower.replication.throttled.replicas",
            "milena.schema.registry.owner");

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
            Map<String, String> wanted = wanted(from, target.get(targetConfigs.get(topic)), cutOver);
            int replicas = descriptions.get(topic).partitions().get(0).replicas().size();
            if (Integer.parseInt(wanted.getOrDefault(MIN_ISR, "1")) > replicas) {
                warnings.add(warning(topic, MIN_ISR, wanted.remove(MIN_ISR), "The topic's replication factor in Milena is " + replicas + "."));
            }
            if (!wanted.isEmpty()) {
                changes.put(Cluster.resource(topic), wanted.entrySet().stream()
                        .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET)).toList());
            }
        }
        target.admin().incrementalAlterConfigs(changes).values().forEach((topic, result) -> {
            if (target.refusal(result) != null) {
                changes.get(topic).forEach(change -> applyAlone(topic, change, warnings));
            }
        });
        return warnings.stream().sorted().toList();
    }

    private void applyAlone(ConfigResource topic, AlterConfigOp change, List<String> warnings) {
        ApiException refusal = target.refusal(target.admin().incrementalAlterConfigs(Map.of(topic, List.of(change))).all());
        if (refusal instanceof AuthorizationException) {
            throw refused("change the configs of " + topic.name(), refusal);
        }
        if (refusal != null) {
            warnings.add(warning(topic.name(), change.configEntry().name(), change.configEntry().value(), refusal.getMessage()));
        }
    }

    private static String warning(String topic, String key, String value, String reason) {
        return "The config " + key + "=" + value + " of the topic " + topic + " was not copied. " + reason;
    }

    /** Returns the configs to set. */
    private static Map<String, String> wanted(Config source, Config target, boolean cutOver) {
        Map<String, String> wanted = new TreeMap<>();
        for (ConfigEntry entry : source.entries()) {
            ConfigEntry present = target.get(entry.name());
            boolean differs = present != null && !String.valueOf(present.value()).equals(entry.value());
            if (entry.value() != null && !NEVER.contains(entry.name()) && (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                    || differs && ALSO_IF_INHERITED.contains(entry.name()))) {
                wanted.put(entry.name(), entry.value());
            }
        }
        if (!cutOver) {
            WHILE_COPYING.forEach((key, value) -> {
                wanted.remove(key);
                if (target.get(key) != null && !value.equals(target.get(key).value())) {
                    wanted.put(key, value);
                }
            });
        }
        return wanted;
    }
}
