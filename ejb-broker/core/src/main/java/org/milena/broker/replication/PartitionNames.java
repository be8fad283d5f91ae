package org.milena.broker.replication;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Names partitions in a log line or a health check, which must stay short if there are thousands. */
public final class PartitionNames {

    private static final int NAMED = 10;

    private PartitionNames() {
    }

    /** The first ten, and the number of the others. */
    public static String of(List<TopicPartition> partitions) {
        String names = String.join(", ", partitions.stream().limit(NAMED).map(TopicPartition::toString).toList());
        return partitions.size() <= NAMED ? names : names + " and " + (partitions.size() - NAMED) + " more partitions";
    }
}
