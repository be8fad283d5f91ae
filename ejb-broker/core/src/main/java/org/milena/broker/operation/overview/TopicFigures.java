package org.milena.broker.operation.overview;

import java.util.List;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations.Reader;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.PartitionHealth;
import org.milena.broker.operation.statistics.TopicRates;
import org.milena.broker.operation.statistics.TopicStatistics;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;

/**
 * Computes the figures of a topic from the partitions that this broker leads and a snapshot of the other brokers' statistics. A figure costs one
 * pass over the topic's partitions and no request. Thread-safe.
 */
record TopicFigures(GroupLagCache.Snapshot snapshot, ReplicaManager replicas, TopicRates rates) {

    TopicOverview overview(TopicImage topic, NameLimits limits, int maxReaders) {
        TopicRates.Rate rate = rate(topic);
        List<Reader> readers = readers(topic, limits);
        return new TopicOverview(topic.name(), topic.id().toString(), topic.internal(), topic.partitions().size(), offline(topic), bytes(topic),
                rate.records(), rate.bytes(), retention(topic), lag(topic, limits), readers.subList(0, Math.min(readers.size(), maxReaders)),
                readers.size(), messages(topic), replicationFactor(topic), underReplicated(topic));
    }

    static int offline(TopicImage topic) {
        return (int) topic.partitions().stream().filter(partition -> partition.leader() < 0).count();
    }

    /** As in Kafka's metrics, an offline partition does not also count as under-replicated. */
    static int underReplicated(TopicImage topic) {
        return (int) topic.partitions().stream().filter(partition -> partition.leader() >= 0 && PartitionHealth.isUnderReplicated(partition)).count();
    }

    static int replicationFactor(TopicImage topic) {
        return topic.partitions().stream().mapToInt(partition -> partition.reassignment().originalReplicas(partition.replicas()).size()).min()
                .orElse(0);
    }

    long bytes(TopicImage topic) {
        TopicStatistics remote = remote(topic);
        long bytes = remote == null ? 0 : remote.bytes();
        for (PartitionImage each : topic.partitions()) {
            Partition partition = replicas.led(topic.name(), each.index());
            bytes += partition == null ? 0 : partition.log().size();
        }
        return bytes;
    }

    /** -1 if the offsets of a partition are unavailable, because a partial sum would look like data loss. */
    long messages(TopicImage topic) {
        TopicStatistics remote = remote(topic);
        long messages = 0;
        for (PartitionImage each : topic.partitions()) {
            Partition local = replicas.led(topic.name(), each.index());
            Readable range = local != null && local.online() ? new Readable(local.log().logStartOffset(), local.highWatermark())
                    : remote == null ? null : remote.partitions().get(each.index());
            if (range == null) {
                return -1;
            }
            messages += Math.max(0, range.end() - range.start());
        }
        return messages;
    }

    /** All local partitions of a topic share its counters. */
    TopicRates.Rate rate(TopicImage topic) {
        Partition any = anyLocal(topic);
        TopicRates.Rate local = any == null ? TopicRates.Rate.ZERO : rates.rateOf(topic.name(), any.counters().sums());
        TopicStatistics remote = remote(topic);
        return remote == null ? local : local.plus(remote.rate());
    }

    /** Null if no partition has a leader. */
    Retention retention(TopicImage topic) {
        Partition any = anyLocal(topic);
        if (any != null) {
            return TopicStatistics.retention(any.log().config());
        }
        TopicStatistics remote = remote(topic);
        return remote == null ? null : remote.retention();
    }

    /** The largest lag among the visible groups. */
    long lag(TopicImage topic, NameLimits limits) {
        List<Reader> readers = readers(topic, limits);
        return readers.isEmpty() ? 0 : readers.get(0).lag();
    }

    private List<Reader> readers(TopicImage topic, NameLimits limits) {
        List<Reader> all = snapshot.readersByTopic().getOrDefault(topic.name(), List.of());
        return limits == NameLimits.NONE ? all : all.stream().filter(reader -> limits.groups().test(reader.group())).toList();
    }

    private TopicStatistics remote(TopicImage topic) {
        return snapshot.remoteTopics().get(topic.name());
    }

    private Partition anyLocal(TopicImage topic) {
        for (PartitionImage each : topic.partitions()) {
            Partition partition = replicas.led(topic.name(), each.index());
            if (partition != null) {
                return partition;
            }
        }
        return null;
    }
}
