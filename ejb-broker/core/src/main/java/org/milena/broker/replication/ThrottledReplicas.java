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

/** The partitions whose replicas on one broker are throttled, by a setting of their topics. Thread-safe; read anew only when topics have changed. */
final class ThrottledReplicas {

    private record Read(Map<Uuid, TopicImage> topics, Map<String, IntPredicate> partitions) {
    }

    private final String key;
    private final int broker;
    private final Supplier<MetadataImage> metadata;
    private volatile Read last = new Read(null, Map.of());

    /** @param key of the topics' setting, a list of {@code partition:broker}, or {@code *} */
    ThrottledReplicas(String key, int broker, Supplier<MetadataImage> metadata) {
        this.key = key;
        this.broker = broker;
        this.metadata = metadata;
    }

    boolean contains(TopicPartition partition) {
        Map<Uuid, TopicImage> topics = metadata.get().topicsById();
        Read now = last;
        if (now.topics != topics) {
            now = read(topics);
            last = now;
        }
        IntPredicate throttled = now.partitions.get(partition.topic());
        return throttled != null && throttled.test(partition.partition());
    }

    private Read read(Map<Uuid, TopicImage> topics) {
        Map<String, IntPredicate> partitions = new HashMap<>();
        topics.values().forEach(topic -> {
            String replicas = topic.configs().get(key);
            if (replicas != null) {
                partitions.put(topic.name(), partitions(replicas));
            }
        });
        return new Read(topics, partitions);
    }

    private IntPredicate partitions(String replicas) {
        List<String> members = Arrays.stream(replicas.split(",")).map(String::trim).filter(member -> !member.isEmpty()).toList();
        if (members.contains("*")) {
            return partition -> true;
        }
        Set<Long> here = members.stream().map(member -> member.split(":")).filter(member -> Long.parseLong(member[1]) == broker)
                .map(member -> Long.parseLong(member[0])).collect(Collectors.toSet());
        return partition -> here.contains((long) partition);
    }
}
