package org.milena.broker.metadata;

import java.util.List;
import java.util.stream.Collectors;

/** Finds topics with a partition that has only one replica although the cluster has several brokers. One disk failure loses their records. */
public final class SingleReplicaTopics {

    /** The remedy that warnings show to operators. */
    public static final String ADVICE = "Increase their replication factor on the console's overview page, or with POST /milena/api/v1/replicas";

    private static final int MAX_LISTED = 20;

    private SingleReplicaTopics() {
    }

    /** Returns the sorted names of the topics with a single-replica partition. Internal topics are excluded: the controller adds their replicas. */
    public static List<String> userTopics(MetadataImage image) {
        return image.brokers().size() < 2 ? List.of() : image.topicsByName().values().stream().filter(topic -> !topic.internal()
                && topic.partitions().stream().anyMatch(partition -> partition.replicas().size() < 2)).map(topic -> topic.name()).sorted().toList();
    }

    /** Returns the sorted names of the internal topics with a partition whose ISR has fewer than two members, e.g. while new replicas catch up. */
    public static List<String> internalTopics(MetadataImage image) {
        return image.brokers().size() < 2 ? List.of() : image.topicsByName().values().stream().filter(topic -> topic.internal()
                && topic.partitions().stream().anyMatch(partition -> partition.isr().size() < 2)).map(topic -> topic.name()).sorted().toList();
    }

    /** Lists the first topics for a message, followed by the number of the others. */
    public static String summarize(List<String> topics) {
        return topics.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (topics.size() > MAX_LISTED ? " and " + (topics.size() - MAX_LISTED) + " more" : "");
    }
}
