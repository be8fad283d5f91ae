package org.milena.benchmarks.kafka;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.milena.benchmarks.server.Broker;
import org.milena.testing.Wait;

/** A topic with a new name, whose leaders are ready. Closing it deletes it. */
final class Topic implements AutoCloseable {

    private final Broker broker;
    private final String name = "benchmark-" + System.nanoTime();
    private final List<TopicPartition> partitions;
    private final Admin admin;

    Topic(Broker broker, int count) throws ExecutionException, InterruptedException {
        this.broker = broker;
        partitions = IntStream.range(0, count).mapToObj(index -> new TopicPartition(name, index)).toList();
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()));
        admin.createTopics(List.of(new NewTopic(name, count, (short) 1))).all().get();
        // Kafka can lose an idempotent producer's first batch unless the leader is ready (KAFKA-15591).
        Wait.until("the leaders of " + name, this::hasLeaders);
    }

    private boolean hasLeaders() throws ExecutionException, InterruptedException {
        try {
            return records() == 0;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RetriableException) {
                return false;
            }
            throw e;
        }
    }

    String name() {
        return name;
    }

    List<TopicPartition> partitions() {
        return partitions;
    }

    /** The sum of the log end offsets. */
    long records() throws ExecutionException, InterruptedException {
        return admin.listOffsets(partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()))).all().get()
                .values().stream().mapToLong(end -> end.offset()).sum();
    }

    /** The configs override the client's defaults. */
    Map<String, Object> clientConfigs(Map<String, Object> configs) {
        Map<String, Object> all = new HashMap<>(configs);
        all.put("bootstrap.servers", broker.bootstrap());
        return all;
    }

    @Override
    public void close() throws ExecutionException, InterruptedException {
        try (admin) {
            admin.deleteTopics(List.of(name)).all().get();
        }
    }
}
