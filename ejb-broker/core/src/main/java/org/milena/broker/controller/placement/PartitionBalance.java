package org.milena.broker.controller.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Plans reassignments that spread partitions over the brokers as if the partitions were created now. {@link RackLayout} defines one replica list
 * for each live broker, called a group, with that broker as the preferred leader. The plan assigns each partition to a group, so that all groups get
 * equally many partitions, both per topic and in total. The size of a partition is ignored. The plan moves few replicas, and none if the cluster is
 * already balanced.
 */
public final class PartitionBalance {

    /** A partition and the replica group currently chosen for it. A group is identified by the index of its first broker in {@code brokerOrder}. */
    private static final class Choice {
        private final TopicPartition partition;
        private final List<Integer> replicas;
        /** The number of this topic's partitions in each group; shared by all choices of the topic. */
        private final int[] topicCounts;
        private int group;

        private Choice(TopicPartition partition, List<Integer> replicas, int[] topicCounts) {
            this.partition = partition;
            this.replicas = replicas;
            this.topicCounts = topicCounts;
        }
    }

    private final RackLayout layout;
    private final List<Integer> brokerOrder;
    private final Set<Integer> leaving;
    /** The number of partitions of all topics in each group. */
    private final int[] totalCounts;

    private PartitionBalance(MetadataImage image, Set<Integer> leaving) {
        this.layout = new RackLayout(image.brokers().stream().filter(broker -> !leaving.contains(broker.id())).toList(), List.of());
        this.brokerOrder = layout.live();
        this.leaving = leaving;
        this.totalCounts = new int[brokerOrder.size()];
    }

    /**
     * Returns the target replicas of the partitions that have to be reassigned. An ongoing reassignment counts as complete.
     *
     * @param leaving the brokers that must have no replicas afterwards; they may be offline
     * @throws BrokerNotAvailableException       if a broker with replicas is offline and not leaving; it may only be restarting
     * @throws InvalidReplicationFactorException if fewer brokers remain than the replication factor of a topic
     */
    public static Map<TopicPartition, List<Integer>> plan(MetadataImage image, List<TopicImage> topics, Set<Integer> leaving) {
        return new PartitionBalance(image, leaving).choose(topics);
    }

    private Map<TopicPartition, List<Integer>> choose(List<TopicImage> topics) {
        List<List<Choice>> byTopic = topics.stream().map(this::assignCheapestGroups).toList();
        byTopic.forEach(choices -> equalize(choices, choices.get(0).topicCounts));
        List<Choice> all = byTopic.stream().flatMap(List::stream).toList();
        if (!all.isEmpty()) {
            equalize(all, totalCounts);
        }
        Map<TopicPartition, List<Integer>> targets = new LinkedHashMap<>();
        all.stream().filter(choice -> cost(choice, choice.group) > 0).forEach(choice -> targets.put(choice.partition, brokers(choice, choice.group)));
        return targets;
    }

    /** Assigns each partition to the group with the lowest {@link #cost}. */
    private List<Choice> assignCheapestGroups(TopicImage topic) {
        int[] topicCounts = new int[brokerOrder.size()];
        List<Choice> choices = new ArrayList<>();
        for (PartitionImage partition : topic.partitions()) {
            List<Integer> replicas = partition.reassignment().targetReplicas(partition.replicas());
            checkBrokers(topic.name(), replicas);
            Choice choice = new Choice(new TopicPartition(topic.name(), partition.index()), replicas, topicCounts);
            choice.group = IntStream.range(0, brokerOrder.size()).boxed().min(Comparator.comparingInt((Integer group) -> cost(choice, group))
                    .thenComparingInt(group -> topicCounts[group]).thenComparingInt(group -> totalCounts[group])).orElseThrow();
            adjustCounts(choice, 1);
            choices.add(choice);
        }
        return choices;
    }

    private void checkBrokers(String topic, List<Integer> replicas) {
        for (int broker : replicas) {
            if (!brokerOrder.contains(broker) && !leaving.contains(broker)) {
                throw new BrokerNotAvailableException("Broker " + broker + " has replicas but is offline. Start it, or reassign its replicas to "
                        + "other brokers");
            }
        }
        if (replicas.size() > brokerOrder.size()) {
            throw new InvalidReplicationFactorException("Topic " + topic + " has replication factor " + replicas.size() + ", but only "
                    + brokerOrder.size() + " broker(s) would remain. Add a broker first");
        }
    }

    /**
     * Moves partitions between groups until no two {@code counts} differ by more than one, without making any topic less balanced. Within a pass, no
     * group both loses and gains partitions, so one pass for the upper bound and one for the lower bound are enough. Partitions that have to be
     * reassigned anyway are moved first.
     */
    private void equalize(List<Choice> choices, int[] counts) {
        List<Choice> byCost = choices.stream().sorted(Comparator.comparingInt(choice -> -cost(choice, choice.group))).toList();
        int lowerBound = choices.size() / brokerOrder.size();
        int upperBound = choices.size() % brokerOrder.size() == 0 ? lowerBound : lowerBound + 1;
        for (int bound : List.of(upperBound, lowerBound)) {
            for (Choice choice : byCost) {
                if (counts[choice.group] > bound) {
                    IntStream.range(0, brokerOrder.size())
                            .filter(to -> counts[to] < bound && choice.topicCounts[to] < choice.topicCounts[choice.group]).boxed()
                            .min(Comparator.comparingInt((Integer to) -> counts[to]).thenComparingInt(to -> totalCounts[to])
                                    .thenComparingInt(to -> cost(choice, to)))
                            .ifPresent(to -> move(choice, to));
                }
            }
        }
    }

    private void move(Choice choice, int group) {
        adjustCounts(choice, -1);
        choice.group = group;
        adjustCounts(choice, 1);
    }

    private void adjustCounts(Choice choice, int delta) {
        choice.topicCounts[choice.group] += delta;
        totalCounts[choice.group] += delta;
    }

    /**
     * The cost of moving a partition to a group: 2 for each new replica, whose records must be copied, and 1 for a new preferred leader. The order of
     * followers is ignored.
     */
    private int cost(Choice choice, int group) {
        List<Integer> brokers = brokers(choice, group);
        int cost = brokers.get(0).equals(choice.replicas.get(0)) ? 0 : 1;
        for (Integer broker : brokers) {
            cost += choice.replicas.contains(broker) ? 0 : 2;
        }
        return cost;
    }

    private List<Integer> brokers(Choice choice, int group) {
        return layout.groups(choice.replicas.size()).get(group);
    }
}
