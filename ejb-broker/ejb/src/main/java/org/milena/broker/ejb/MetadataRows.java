package org.milena.broker.ejb;

import jakarta.persistence.EntityManager;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.MetadataStore.Changes;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;
import org.milena.persistence.Change;
import org.milena.persistence.ClusterRepository;
import org.milena.persistence.Config;
import org.milena.persistence.ConfigRepository;
import org.milena.persistence.Controller;
import org.milena.persistence.PartitionTable;
import org.milena.persistence.PartitionTable.State;
import org.milena.persistence.Topic;
import org.milena.persistence.TopicRepository;

/**
 * Reads topics and configs from the metadata tables, within the transaction of the entity manager. The nested maps of configs are keyed by resource
 * type, resource name and config key.
 */
record MetadataRows(EntityManager entities) {

    /** The resource type of topic configs. */
    static final String TOPIC = "topic";

    /** Returns all topics, all configs and the ids of the deleted topics. */
    Snapshot readSnapshot() {
        Map<String, Map<String, Map<String, String>>> configs = byResource(new ConfigRepository(entities).configs());
        TopicRepository repository = new TopicRepository(entities);
        return new Snapshot(topics(repository.topics(), new PartitionTable(entities).all(), configs), configs, deletedTopicIds());
    }

    /** Returns the configs of one resource type, by resource name and key. */
    Map<String, Map<String, String>> readConfigs(String type) {
        return byResource(new ConfigRepository(entities).configs(type)).getOrDefault(type, Map.of());
    }

    /**
     * Returns what has changed after the {@link Change} with this number. Returns all metadata instead if the number is 0, if the change log no
     * longer reaches back that far, or if too many topics have changed.
     */
    Changes changesSince(long lastSeenChange) {
        ClusterRepository cluster = new ClusterRepository(entities);
        Controller controller = cluster.controller();
        List<Change> changes = lastSeenChange == 0 ? null : cluster.changesAfter(lastSeenChange, controller);
        // A change without a topic list may have affected any topic.
        if (changes == null || changes.stream().anyMatch(change -> change.getTopics() == null)) {
            return fullSnapshot(controller.getChanges());
        }
        Set<UUID> changed = changes.stream().flatMap(change -> change.getTopics().stream()).collect(Collectors.toSet());
        if (changed.size() > Change.MAX_TOPICS) {
            return fullSnapshot(controller.getChanges());
        }
        List<TopicRow> topics = changed.isEmpty() ? List.of() : topics(changed);
        Set<Uuid> removedIds = changed.stream().map(MetadataRows::toKafkaUuid).collect(Collectors.toCollection(HashSet::new));
        topics.forEach(topic -> removedIds.remove(topic.id()));
        boolean nonTopicConfigsChanged = changes.stream().anyMatch(Change::isSettings);
        return new Changes(controller.getChanges(), false, topics, removedIds, nonTopicConfigsChanged ? nonTopicConfigs() : null, deletedTopicIds(),
                nonTopicConfigsChanged ? Map.of() : acls(removedIds));
    }

    /**
     * Returns the current ACL entry for each id, or null where there is none. The change log lists the ids of changed ACLs among the topic ids. Each
     * id that names no topic is therefore reported as both a deleted topic and a changed ACL. The reading broker ignores the deletion of something
     * that it does not have.
     */
    private Map<String, String> acls(Set<Uuid> ids) {
        ConfigRepository configs = new ConfigRepository(entities);
        Map<String, String> entries = new HashMap<>();
        ids.stream().map(id -> toJavaUuid(id).toString()).forEach(key -> entries.put(key, configs.value(AclMetadata.TYPE, AclMetadata.NAME, key)));
        return entries;
    }

    private Changes fullSnapshot(long lastChange) {
        Snapshot snapshot = readSnapshot();
        snapshot.configs().remove(TOPIC);
        return new Changes(lastChange, true, snapshot.topics(), Set.of(), snapshot.configs(), snapshot.deleted());
    }

    private List<TopicRow> topics(Collection<UUID> ids) {
        TopicRepository repository = new TopicRepository(entities);
        List<Topic> topics = repository.topics(ids);
        if (topics.isEmpty()) {
            return List.of();
        }
        return topics(topics, new PartitionTable(entities).ofTopics(ids),
                byResource(new ConfigRepository(entities).configs(TOPIC, topics.stream().map(Topic::getName).toList())));
    }

    private static List<TopicRow> topics(List<Topic> topics, List<State> states, Map<String, Map<String, Map<String, String>>> configs) {
        Map<UUID, List<PartitionRow>> partitions = states.stream().collect(Collectors.groupingBy(State::topicId,
            Collectors.mapping(MetadataRows::row, Collectors.toList())));
        Map<String, Map<String, String>> topicConfigs = configs.getOrDefault(TOPIC, Map.of());
        return topics.stream().map(t -> new TopicRow(toKafkaUuid(t.getId()), t.getName(), t.isInternal(), t.isConfigsHeld(),
            partitions.getOrDefault(t.getId(), List.of()), topicConfigs.getOrDefault(t.getName(), Map.of()))).toList();
    }

    private Map<String, Map<String, Map<String, String>>> nonTopicConfigs() {
        Map<String, Map<String, Map<String, String>>> configs = byResource(new ConfigRepository(entities).configs());
        configs.remove(TOPIC);
        return configs;
    }

    private Set<Uuid> deletedTopicIds() {
        return new TopicRepository(entities).deleted().stream().map(t -> toKafkaUuid(t.getId())).collect(Collectors.toSet());
    }

    /** Groups configs by resource type, resource name and key. */
    private static Map<String, Map<String, Map<String, String>>> byResource(List<Config> configs) {
        Map<String, Map<String, Map<String, String>>> found = new HashMap<>();
        configs.forEach(c -> found.computeIfAbsent(c.getId().type(), t -> new HashMap<>())
            .computeIfAbsent(c.getId().name(), n -> new HashMap<>()).put(c.getId().key(), c.getValue()));
        return found;
    }

    private static PartitionRow row(State p) {
        return new PartitionRow(p.index(), p.leader(), p.leaderEpoch(), p.replicas().all(), p.isr().members(), p.isr().eligible(), p.version(),
            new Reassignment(p.replicas().adding(), p.replicas().removing()),
            new Reconciliation(p.isr().mustReconcile(), p.isr().unconfirmedEpoch()));
    }

    static UUID toJavaUuid(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    private static Uuid toKafkaUuid(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
}
