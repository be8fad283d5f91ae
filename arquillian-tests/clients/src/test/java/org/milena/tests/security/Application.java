package org.milena.tests.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;

/**
 * An application that continuously produces to every partition of a topic and consumes it in a group, with the clients' default retries and
 * timeouts. It catches no exception: a failed send, poll or commit is thrown by the next call of the test.
 */
final class Application implements AutoCloseable {

    static final String TOPIC = "invoices";
    static final String GROUP = "billing";
    private static final int PARTITIONS = 3;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger commits = new AtomicInteger();
    private Map<String, Object> config;
    private FutureTask<Void> instance;
    private volatile boolean stopping;

    /** Each of three brokers leads one partition. */
    static NewTopic topic() {
        return new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)))
                .configs(Map.of("min.insync.replicas", "2"));
    }

    /** Stops the running instance, if any, and returns when a new one with this client config has made progress. */
    void deploy(Map<String, Object> clientConfig) throws Exception {
        close();
        stopping = false;
        config = clientConfig;
        instance = new FutureTask<>(this::run);
        new Thread(instance, "application").start();
        awaitProgress();
    }

    private Void run() throws Exception {
        Map<String, Object> member = new HashMap<>(config);
        member.put("group.id", GROUP);
        try (KafkaProducer<byte[], byte[]> producer = Cluster.producer(config); KafkaConsumer<byte[], byte[]> consumer = Cluster.consumer(member)) {
            consumer.subscribe(List.of(TOPIC));
            while (!stopping) {
                Map<String, Future<RecordMetadata>> sends = new HashMap<>();
                IntStream.range(0, 10 * PARTITIONS).forEach(i -> {
                    String value = UUID.randomUUID().toString();
                    sends.put(value, producer.send(new ProducerRecord<>(TOPIC, i % PARTITIONS, null, Cluster.bytes(value))));
                });
                for (Map.Entry<String, Future<RecordMetadata>> send : sends.entrySet()) {
                    send.getValue().get();
                    acknowledged.add(send.getKey());
                }
                if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                    consumer.commitSync();
                    commits.incrementAndGet();
                }
            }
        }
        return null;
    }

    /** Waits for several more rounds of sending, consuming and committing. */
    void awaitProgress() {
        int target = commits.get() + 5;
        Wait.until("the application's progress", () -> {
            if (instance.isDone()) {
                instance.get();
            }
            return commits.get() >= target;
        });
    }

    /** Stops the application, and checks that the topic holds each acknowledged record once and no other. */
    void verify() throws Exception {
        close();
        try (KafkaConsumer<byte[], byte[]> consumer = Cluster.consumer(config)) {
            List<String> values = Cluster.readAll(consumer, TOPIC).stream()
                    .map(record -> new String(record.value(), StandardCharsets.UTF_8)).toList();
            assertThat(values.size()).as("records in the topic").isEqualTo(acknowledged.size());
            assertThat(new HashSet<>(values).equals(acknowledged)).as("the records are the acknowledged ones").isTrue();
            System.out.println("Read back all " + values.size() + " acknowledged records");
        }
    }

    @Override
    public void close() throws Exception {
        stopping = true;
        if (instance != null) {
            instance.get();
        }
    }
}
