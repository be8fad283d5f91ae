package org.milena.benchmarks.kafka;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;
import org.milena.benchmarks.server.Cluster;
import org.milena.testing.Wait;

/** A topic with a new name and a replica on each broker, whose leaders are ready. Closing it deletes it. */
final class Topic implements AutoCloseable {

    static final String PREFIX = "benchmark-";

    private final Cluster cluster;
    private final String name = PREFIX + System.nanoTime();
    private final List<TopicPartition> partitions;
    private final Admin admin;

    Topic(Cluster cluster, int count) throws ExecutionException, InterruptedException {
        this(cluster, count, Map.of());
    }

    Topic(Cluster cluster, int count, Map<String, String> configs) throws ExecutionException, InterruptedException {
        this.cluster = cluster;
        partitions = IntStream.range(0, count).mapToObj(index -> new TopicPartition(name, index)).toList();
        admin = cluster.admin();
        admin.createTopics(List.of(new NewTopic(name, count, (short) cluster.size()).configs(configs))).all().get();
        // Kafka can lose an idempotent producer's first batch unless the leader is ready (KAFKA-15591).
        Wait.until("the leaders of " + name, this::isReady);
    }

    /** Whether each partition has a leader that responds, and all replicas are in sync. */
    boolean isReady() throws ExecutionException, InterruptedException {
        try {
            return describe().stream().allMatch(partition -> partition.leader() != null && partition.isr().size() == cluster.size())
                    && records() >= 0;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
                return false;
            }
            throw e;
        }
    }

    List<TopicPartitionInfo> describe() throws ExecutionException, InterruptedException {
        return admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions();
    }

    String name() {
        return name;
    }

    List<TopicPartition> partitions() {
        return partitions;
    }

    /** The sum of the log end offsets. */
    long records() throws ExecutionException, InterruptedException {
        return offsets(OffsetSpec.latest()).values().stream().mapToLong(Long::longValue).sum();
    }

    Map<TopicPartition, Long> offsets(OffsetSpec spec) throws ExecutionException, InterruptedException {
        return admin.listOffsets(partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> spec))).all().get()
                .entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().offset()));
    }

    /** The configs override the client's defaults. */
    Map<String, Object> clientConfigs(Map<String, Object> configs) {
        return cluster.clientConfigs(configs);
    }

    Admin admin() {
        return admin;
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        try (admin) {
            admin.deleteTopics(List.of(name)).all().get();
        }
    }
}
