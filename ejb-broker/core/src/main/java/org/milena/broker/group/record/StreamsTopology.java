package org.milena.broker.group.record;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What the coordinator knows of a Kafka Streams application: the topics that each subtopology reads and writes. Immutable. */
public record StreamsTopology(int epoch, List<Subtopology> subtopologies) implements StreamsGroupValue {

    public StreamsTopology {
        subtopologies = subtopologies.stream().sorted(Comparator.comparing(Subtopology::id, TaskId.SUBTOPOLOGY_ORDER)).toList();
    }

    /** A part of the topology whose tasks run independently of the other parts. */
    public record Subtopology(String id, List<String> sourceTopics, List<String> sourceTopicRegex, List<InternalTopic> changelogTopics,
                              List<String> repartitionSinkTopics, List<InternalTopic> repartitionSourceTopics,
                              List<CopartitionGroup> copartitionGroups) {

        /** The topics that its tasks consume: the source topics, and the repartition source topics. */
        public List<String> inputTopics() {
            return Stream.concat(sourceTopics.stream(), repartitionSourceTopics.stream().map(InternalTopic::name)).toList();
        }

        public boolean isStateful() {
            return !changelogTopics.isEmpty();
        }

        private Subtopology normalized() {
            List<CopartitionGroup> sorted = copartitionGroups.stream().map(CopartitionGroup::normalized)
                    .sorted(Comparator.comparing(CopartitionGroup::toString)).toList();
            return new Subtopology(id, sourceTopics, sourceTopicRegex, changelogTopics, repartitionSinkTopics, repartitionSourceTopics, sorted);
        }
    }

    /**
     * A changelog or repartition topic, which the broker creates.
     *
     * @param partitions        0 if the coordinator derives the number
     * @param replicationFactor 0 or -1 for the broker's default
     */
    public record InternalTopic(String name, int partitions, short replicationFactor, SortedMap<String, String> configs) {
    }

    /** Topics that must have the same number of partitions, as indexes into the lists of their subtopology. */
    public record CopartitionGroup(List<Short> sourceTopics, List<Short> sourceTopicRegex, List<Short> repartitionSourceTopics) {

        private CopartitionGroup normalized() {
            return new CopartitionGroup(sourceTopics.stream().sorted().toList(), sourceTopicRegex.stream().sorted().toList(),
                    repartitionSourceTopics.stream().sorted().toList());
        }
    }

    /**
     * Whether the topologies are equal apart from the order of the copartition groups and of their topics, which can differ between the instances
     * of one application. A topology is stored in the order that it was sent in, because brokers of 0.5 and earlier compare that order too.
     */
    public boolean isEquivalentTo(StreamsTopology other) {
        return epoch == other.epoch && normalizedSubtopologies().equals(other.normalizedSubtopologies());
    }

    private List<Subtopology> normalizedSubtopologies() {
        return subtopologies.stream().map(Subtopology::normalized).toList();
    }

    /** All topics that the topology names, sorted. */
    public SortedSet<String> topics() {
        SortedSet<String> topics = new TreeSet<>();
        for (Subtopology subtopology : subtopologies) {
            topics.addAll(subtopology.inputTopics());
            topics.addAll(subtopology.repartitionSinkTopics());
            subtopology.changelogTopics().forEach(topic -> topics.add(topic.name()));
        }
        return topics;
    }
}
