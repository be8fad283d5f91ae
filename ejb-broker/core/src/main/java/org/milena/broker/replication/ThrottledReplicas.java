package org.milena.broker.replication;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** The partitions whose replicas on one broker are throttled by a topic config. Thread-safe; the configs are parsed again only when topics change. */
final class ThrottledReplicas {

    /** For each topic name, a test for the throttled partition indexes; and the topics that these were parsed from. */
    private record Parsed(Map<Uuid, TopicImage> topics, Map<String, IntPredicate> partitions) {
    }

    private final String configKey;
    private final int broker;
    private final Supplier<MetadataImage> metadata;
    private volatile Parsed cached = new Parsed(null, Map.of());

    /** @param configKey the name of the topic config, whose value is a list of {@code partition:broker}, or {@code *} */
    ThrottledReplicas(String configKey, int broker, Supplier<MetadataImage> metadata) {
        this.configKey = configKey;
        this.broker = broker;
        this.metadata = metadata;
    }

    boolean contains(TopicPartition partition) {
        Map<Uuid, TopicImage> topics = metadata.get().topicsById();
        Parsed current = cached;
        if (current.topics != topics) {
            current = parse(topics);
            cached = current;
        }
        IntPredicate throttled = current.partitions.get(partition.topic());
        return throttled != null && throttled.test(partition.partition());
    }

    private Parsed parse(Map<Uuid, TopicImage> topics) {
        Map<String, IntPredicate> partitions = new HashMap<>();
        topics.values().forEach(topic -> {
            String replicas = topic.configs().get(configKey);
            if (replicas != null) {
                partitions.put(topic.name(), parsePartitions(replicas));
            }
        });
        return new Parsed(topics, partitions);
    }

    private IntPredicate parsePartitions(String replicas) {
        List<String> entries = Arrays.stream(replicas.split(",")).map(String::trim).filter(entry -> !entry.isEmpty()).toList();
        if (entries.contains("*")) {
            return partition -> true;
        }
        Set<Long> localPartitions = entries.stream().map(entry -> entry.split(":")).filter(entry -> Long.parseLong(entry[1]) == broker)
                .map(entry -> Long.parseLong(entry[0])).collect(Collectors.toSet());
        return partition -> localPartitions.contains((long) partition);
    }
}
