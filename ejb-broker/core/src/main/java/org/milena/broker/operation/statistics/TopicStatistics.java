package org.milena.broker.operation.statistics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.log.LogConfig;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/**
 * The statistics of a topic, summed over the partitions that one or more brokers lead.
 *
 * @param bytes            the size of the leaders' logs
 * @param partitions       the log start offset and the high watermark, by partition index
 * @param laggingFollowers the followers whose lag is unknown or not zero
 */
public record TopicStatistics(long bytes, TopicRates.Rate rate, Retention retention, Map<Integer, Readable> partitions,
                              List<Follower> laggingFollowers) {

    /** Returns the statistics of all online partitions that this broker leads, by topic name. */
    public static Map<String, TopicStatistics> collectLocal(ReplicaManager replicas, TopicRates rates) {
        Map<String, TopicStatistics> topics = new HashMap<>();
        for (Partition partition : replicas.partitions()) {
            if (partition.online()) {
                String topic = partition.topicPartition().topic();
                Map<Integer, Readable> readable = new HashMap<>();
                readable.put(partition.topicPartition().partition(), new Readable(partition.log().logStartOffset(), partition.highWatermark()));
                TopicStatistics existing = topics.get(topic);
                // Each partition's counters are those of the whole topic, so the rate is added only for the first partition.
                TopicRates.Rate rate = existing == null ? rates.rateOf(topic, partition.counters().sums()) : TopicRates.Rate.ZERO;
                topics.merge(topic, new TopicStatistics(partition.log().size(), rate, retention(partition.log().config()), readable,
                        laggingFollowers(partition)), TopicStatistics::plus);
            }
        }
        return topics;
    }

    /** Returns the lagging followers of a partition that this broker leads. */
    public static List<Follower> laggingFollowers(Partition partition) {
        return partition.lags().entrySet().stream().filter(lag -> lag.getValue() != 0)
                .map(lag -> new Follower(partition.topicPartition().partition(), lag.getKey(), lag.getValue())).toList();
    }

    /** Returns the retention configs of a log. {@code held} means that retention is suspended because the topic's configs are unknown. */
    public static Retention retention(LogConfig config) {
        return new Retention(config.cleanupDelete(), config.cleanupCompact(), config.retentionMs(), config.retentionBytes(), config.held());
    }

    /** Merges the statistics of two sets of partitions. Modifies this instance's partition map, which the result shares. */
    TopicStatistics plus(TopicStatistics other) {
        partitions.putAll(other.partitions);
        return new TopicStatistics(bytes + other.bytes, rate.plus(other.rate), retention, partitions,
                other.laggingFollowers.isEmpty() ? laggingFollowers : Stream.concat(laggingFollowers.stream(), other.laggingFollowers.stream())
                .toList());
    }
}
