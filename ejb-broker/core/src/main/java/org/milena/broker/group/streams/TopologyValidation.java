package org.milena.broker.group.streams;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.StreamsInvalidTopologyException;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.StreamsTopology.CopartitionGroup;
import org.milena.broker.group.record.StreamsTopology.InternalTopic;
import org.milena.broker.group.record.StreamsTopology.Subtopology;

/** Refuses topologies that could never run, whichever topics exist. */
final class TopologyValidation {

    static final int MAX_SUBTOPOLOGIES = 2_000;
    /** A topic counts once for each place in which the topology names it. */
    static final int MAX_TOPIC_REFERENCES = 10_000;

    /** Kafka Streams uses a number. */
    static final int MAX_SUBTOPOLOGY_ID_LENGTH = 100;

    private TopologyValidation() {
    }

    /** @throws StreamsInvalidTopologyException or, as in Kafka, an InvalidRequestException for a source topic pattern */
    static void validate(StreamsTopology topology) {
        check(topology.epoch() >= 0, () -> "The topology epoch must not be negative.");
        check(topology.subtopologies().size() <= MAX_SUBTOPOLOGIES, () -> "A topology can have at most " + MAX_SUBTOPOLOGIES + " subtopologies.");
        check(topology.subtopologies().stream().mapToLong(TopologyValidation::references).sum() <= MAX_TOPIC_REFERENCES,
                () -> "A topology can refer to topics at most " + MAX_TOPIC_REFERENCES + " times.");
        topology.topics().forEach(TopologyValidation::validateName);
        Set<String> ids = new HashSet<>();
        Set<String> inputs = new HashSet<>();
        Map<String, Integer> widths = new HashMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            validate(subtopology);
            check(ids.add(subtopology.id()), () -> "Subtopology " + subtopology.id() + " is defined twice.");
            subtopology.inputTopics().forEach(topic -> check(inputs.add(topic), () -> "Topic " + topic + " is consumed twice."));
            subtopology.sourceTopics().forEach(topic -> widths.put(topic, 1));
        }
        List<String> underived = TopologyResolver.deriveRepartitionTopics(topology, widths);
        check(underived.isEmpty(), () -> "No source topic leads to these repartition topics, so their number of partitions cannot be derived: "
                + TopologyResolver.summarize(underived));
    }

    private static long references(Subtopology subtopology) {
        return subtopology.inputTopics().size() + subtopology.changelogTopics().size() + subtopology.repartitionSinkTopics().size()
                + subtopology.copartitionGroups().stream().mapToLong(group -> group.sourceTopics().size() + group.repartitionSourceTopics().size())
                .sum();
    }

    private static void validateName(String topic) {
        try {
            Topic.validate(topic);
        } catch (InvalidTopicException e) {
            throw new StreamsInvalidTopologyException(e.getMessage());
        }
        check(!Topic.isInternal(topic), () -> "A topology must not use the broker's internal topic " + topic + ".");
    }

    private static void validate(Subtopology subtopology) {
        if (!subtopology.sourceTopicRegex().isEmpty()) {
            throw new InvalidRequestException("Streams groups do not support patterns for source topics. Use group.protocol=classic.");
        }
        check(subtopology.id().length() <= MAX_SUBTOPOLOGY_ID_LENGTH,
                () -> "A subtopology id can have at most " + MAX_SUBTOPOLOGY_ID_LENGTH + " characters.");
        check(!subtopology.inputTopics().isEmpty(), () -> "Subtopology " + subtopology.id() + " has no source topic.");
        for (InternalTopic topic : subtopology.changelogTopics()) {
            check(topic.partitions() == 0, () -> "Changelog topic " + topic.name() + " must not set its number of partitions.");
        }
        for (InternalTopic topic : subtopology.repartitionSourceTopics()) {
            check(topic.partitions() >= 0, () -> "Repartition topic " + topic.name() + " has a negative number of partitions.");
        }
        for (CopartitionGroup group : subtopology.copartitionGroups()) {
            check(areIndexes(group.sourceTopics(), subtopology.sourceTopics()) && group.sourceTopicRegex().isEmpty()
                    && areIndexes(group.repartitionSourceTopics(), subtopology.repartitionSourceTopics()),
                    () -> "A copartition group of subtopology " + subtopology.id() + " refers to a topic that the subtopology does not have.");
        }
    }

    private static boolean areIndexes(List<Short> indexes, List<?> list) {
        return indexes.stream().allMatch(index -> index >= 0 && index < list.size());
    }

    private static void check(boolean valid, Supplier<String> message) {
        if (!valid) {
            throw new StreamsInvalidTopologyException(message.get());
        }
    }
}
