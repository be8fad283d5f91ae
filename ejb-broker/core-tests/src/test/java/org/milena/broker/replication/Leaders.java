package org.milena.broker.replication;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LogConfig;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** Makes a broker the leader of partitions in tests that have no controller. */
public final class Leaders {

    private Leaders() {
    }

    /** Creates the logs if they do not exist, and becomes their leader. */
    public static void lead(ReplicaManager replicas, TopicImage topic, List<PartitionImage> partitions, LogConfig config) {
        replicas.open(topic, partitions, config);
        replicas.lead(topic, partitions);
    }

    static Partition lead(ReplicaManager replicas, TopicPartition tp, Uuid topicId, int leaderEpoch, LogConfig config) {
        List<PartitionImage> partitions = List.of(new PartitionImage(tp.partition(), 1, leaderEpoch, List.of(1), List.of(1)));
        lead(replicas, new TopicImage(topicId, tp.topic(), false, partitions, Map.of(), false), partitions, config);
        return replicas.partition(topicId, tp.partition());
    }
}
