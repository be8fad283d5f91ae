package org.milena.broker.group.streams;

import static org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status.INCORRECTLY_PARTITIONED_TOPICS;
import static org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status.MISSING_INTERNAL_TOPICS;
import static org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status.MISSING_SOURCE_TOPICS;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.milena.broker.group.TopicsHash;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.StreamsTopology.CopartitionGroup;
import org.milena.broker.group.record.StreamsTopology.InternalTopic;
import org.milena.broker.group.record.StreamsTopology.Subtopology;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Derives the number of tasks of each subtopology and the number of partitions of each internal topic. The rules are those that Kafka Streams applies
 * under the classic protocol, so that an application keeps its internal topics when it changes the protocol:
 *
 * <ol>
 * <li>A repartition topic is as wide as the widest input of the subtopologies that write it, unless the application has fixed its width.
 * <li>Copartitioned topics get the same width: that of their source topics, or else a fixed one, or else the largest.
 * <li>A subtopology has as many tasks, and its changelogs as many partitions, as its widest input has partitions.
 * </ol>
 *
 * <p>Apache Kafka's coordinator applies the first rule in another order, which can give other widths. Existing topics that have those are accepted.
 */
final class TopologyResolver {

    /** Counts active and standby tasks. Keeps the records of an assignment below the default size limit of a batch. */
    static final int MAX_TASKS = 50_000;
    private static final int MAX_NAMED_TOPICS = 20;

    /** Ends the derivation with a status that members receive. */
    private static final class NotReadyException extends Exception {
        private final transient Status status;

        NotReadyException(StreamsGroupHeartbeatResponse.Status code, String detail) {
            super(detail, null, false, false);
            this.status = new Status().setStatusCode(code.code()).setStatusDetail(detail);
        }
    }

    /** Adds the widths of the repartition topics to those of the source topics, and returns the topics that it cannot derive. */
    private interface Derivation {
        List<String> derive(StreamsTopology topology, Map<String, Integer> widths);
    }

    private final StreamsTopology topology;
    private final int standbyReplicas;
    private final MetadataImage image;
    /** The widths that are known so far. */
    private final Map<String, Integer> widths = new HashMap<>();
    private final SortedMap<String, InternalTopic> internalTopics = new TreeMap<>();

    private TopologyResolver(StreamsTopology topology, int standbyReplicas, MetadataImage image) {
        this.topology = topology;
        this.standbyReplicas = standbyReplicas;
        this.image = image;
    }

    /** Never throws for a topology that {@link TopologyValidation} or Kafka has accepted. */
    static ResolvedTopology resolve(StreamsTopology topology, int standbyReplicas, MetadataImage image) {
        SortedSet<String> topics = topology.topics();
        long hash = TopicsHash.of(image, topics);
        try {
            return new TopologyResolver(topology, standbyReplicas, image).resolve(topics, hash, TopologyResolver::deriveRepartitionTopics);
        } catch (NotReadyException first) {
            try {
                return new TopologyResolver(topology, standbyReplicas, image).resolve(topics, hash, TopologyResolver::deriveInWriterOrder);
            } catch (NotReadyException second) {
                return new ResolvedTopology(topology, topics, hash, first.status, Map.of(), Map.of(), List.of());
            }
        }
    }

    private ResolvedTopology resolve(SortedSet<String> topics, long hash, Derivation derivation) throws NotReadyException {
        readSourceTopics();
        topology.subtopologies().forEach(each -> each.repartitionSourceTopics().forEach(topic -> internalTopics.put(topic.name(), topic)));
        List<String> underived = derivation.derive(topology, widths);
        if (!underived.isEmpty()) {
            throw incorrect("The number of partitions of these repartition topics cannot be derived: " + summarize(underived));
        }
        for (Subtopology subtopology : topology.subtopologies()) {
            for (CopartitionGroup group : subtopology.copartitionGroups()) {
                copartition(group.sourceTopics().stream().map(subtopology.sourceTopics()::get).toList(),
                        group.repartitionSourceTopics().stream().map(subtopology.repartitionSourceTopics()::get).toList());
            }
        }
        Map<String, Integer> taskCounts = deriveTasksAndChangelogs();
        List<CreatableTopic> missing = missingTopics();
        Status problem = missing.isEmpty() ? null : new Status().setStatusCode(MISSING_INTERNAL_TOPICS.code())
                .setStatusDetail("Internal topics are missing: " + summarize(missing.stream().map(CreatableTopic::name).toList()));
        widths.keySet().retainAll(internalTopics.keySet());
        return new ResolvedTopology(topology, topics, hash, problem, taskCounts, widths, missing);
    }

    private void readSourceTopics() throws NotReadyException {
        SortedSet<String> missing = new TreeSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (String name : subtopology.sourceTopics()) {
                TopicImage topic = image.topic(name);
                if (topic == null) {
                    missing.add(name);
                } else {
                    widths.put(name, topic.partitions().size());
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new NotReadyException(MISSING_SOURCE_TOPICS, "Source topics " + summarize(missing) + " are missing.");
        }
    }

    /**
     * Adds the repartition topics to the widths of the source topics. A foreign-key join forms a cycle, so a topic is derived as soon as one input of
     * its writers is known.
     *
     * @return the topics to which no source topic or fixed width leads
     */
    static List<String> deriveRepartitionTopics(StreamsTopology topology, Map<String, Integer> widths) {
        Map<String, List<Integer>> writers = new HashMap<>();
        Map<String, Integer> readers = new HashMap<>();
        List<String> pending = new ArrayList<>();
        int[] widestInput = new int[topology.subtopologies().size()];
        for (int i = 0; i < widestInput.length; i++) {
            Subtopology subtopology = topology.subtopologies().get(i);
            for (String sink : subtopology.repartitionSinkTopics()) {
                writers.computeIfAbsent(sink, name -> new ArrayList<>()).add(i);
            }
            for (InternalTopic topic : subtopology.repartitionSourceTopics()) {
                readers.put(topic.name(), i);
                if (topic.partitions() > 0) {
                    widths.put(topic.name(), topic.partitions());
                } else {
                    pending.add(topic.name());
                }
            }
            widestInput[i] = widest(subtopology.inputTopics(), widths);
        }
        for (int before = -1; before != pending.size();) {
            before = pending.size();
            pending.removeIf(topic -> {
                int width = 0;
                for (int writer : writers.getOrDefault(topic, List.of())) {
                    width = Math.max(width, widestInput[writer]);
                }
                if (width > 0) {
                    widths.put(topic, width);
                    widestInput[readers.get(topic)] = Math.max(widestInput[readers.get(topic)], width);
                }
                return width > 0;
            });
        }
        return pending;
    }

    /** As Kafka's coordinator derives them: the first writer of a topic that has a known input decides. */
    private static List<String> deriveInWriterOrder(StreamsTopology topology, Map<String, Integer> widths) {
        Set<String> pending = new TreeSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (InternalTopic topic : subtopology.repartitionSourceTopics()) {
                if (topic.partitions() > 0) {
                    widths.put(topic.name(), topic.partitions());
                } else {
                    pending.add(topic.name());
                }
            }
        }
        for (int before = -1; before != pending.size();) {
            before = pending.size();
            for (Subtopology writer : topology.subtopologies()) {
                int width = widest(writer.inputTopics(), widths);
                for (String sink : writer.repartitionSinkTopics()) {
                    if (width > 0 && pending.remove(sink)) {
                        widths.put(sink, width);
                    }
                }
            }
        }
        return List.copyOf(pending);
    }

    private static int widest(List<String> topics, Map<String, Integer> widths) {
        return topics.stream().mapToInt(topic -> widths.getOrDefault(topic, 0)).max().orElse(0);
    }

    /** The messages are Kafka's, because applications receive them as exceptions. */
    private void copartition(List<String> sourceTopics, List<InternalTopic> repartitionTopics) throws NotReadyException {
        SortedMap<String, Integer> given = new TreeMap<>();
        sourceTopics.forEach(topic -> given.put(topic, widths.get(topic)));
        List<InternalTopic> fixed = repartitionTopics.stream().filter(topic -> topic.partitions() > 0).toList();
        if (sourceTopics.isEmpty()) {
            fixed.forEach(topic -> given.put(topic.name(), topic.partitions()));
        }
        if (Set.copyOf(given.values()).size() > 1) {
            throw incorrect("Following topics do not have the same number of partitions: [{" + summarize(given.entrySet()) + "}]");
        }
        List<String> names = repartitionTopics.stream().map(InternalTopic::name).toList();
        int width = given.isEmpty() ? widest(names, widths) : given.get(given.firstKey());
        for (InternalTopic topic : fixed) {
            if (topic.partitions() != width) {
                throw incorrect("Number of partitions [" + topic.partitions() + "] of repartition topic [" + topic.name()
                        + "] doesn't match number of partitions [" + width + "] of the source topic.");
            }
        }
        names.forEach(name -> widths.put(name, width));
    }

    /** A changelog that is also an input, as for a table whose source topic is reused, is not an additional topic. */
    private Map<String, Integer> deriveTasksAndChangelogs() throws NotReadyException {
        Set<String> inputs = Set.copyOf(widths.keySet());
        Map<String, Integer> taskCounts = new HashMap<>();
        long total = 0;
        for (Subtopology subtopology : topology.subtopologies()) {
            int tasks = widest(subtopology.inputTopics(), widths);
            taskCounts.put(subtopology.id(), tasks);
            total += tasks * (subtopology.isStateful() ? 1L + standbyReplicas : 1L);
            for (InternalTopic changelog : subtopology.changelogTopics()) {
                if (!inputs.contains(changelog.name())) {
                    internalTopics.put(changelog.name(), changelog);
                    widths.merge(changelog.name(), tasks, Math::max);
                }
            }
        }
        if (total > MAX_TASKS) {
            throw incorrect("The topology has " + total + " tasks including standbys, but a Streams group can have at most " + MAX_TASKS + ".");
        }
        return taskCounts;
    }

    private List<CreatableTopic> missingTopics() throws NotReadyException {
        List<CreatableTopic> missing = new ArrayList<>();
        for (InternalTopic topic : internalTopics.values()) {
            TopicImage existing = image.topic(topic.name());
            int width = widths.get(topic.name());
            if (existing == null) {
                CreatableTopic creatable = new CreatableTopic().setName(topic.name()).setNumPartitions(width)
                        .setReplicationFactor(topic.replicationFactor() == 0 ? -1 : topic.replicationFactor());
                topic.configs().forEach((key, value) -> creatable.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
                missing.add(creatable);
            } else if (existing.partitions().size() != width) {
                throw incorrect("Existing topic " + topic.name() + " has different number of partitions: expected " + width + ", found "
                        + existing.partitions().size());
            }
        }
        return missing;
    }

    private static NotReadyException incorrect(String detail) {
        return new NotReadyException(INCORRECTLY_PARTITIONED_TOPICS, detail);
    }

    static String summarize(Collection<?> topics) {
        return topics.stream().limit(MAX_NAMED_TOPICS).map(String::valueOf).collect(Collectors.joining(", "))
                + (topics.size() > MAX_NAMED_TOPICS ? " and " + (topics.size() - MAX_NAMED_TOPICS) + " more" : "");
    }
}
