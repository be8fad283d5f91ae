package org.milena.broker.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.testing.Wait;

/**
 * Runs Kafka clients with their default configs, each in a sequential loop: producers, a transactional producer, consumers of both group protocols,
 * and an admin client. The loops handle no errors, so any error that would reach an application stops that client and is thrown by {@link #check}.
 * The longest time without a response is measured for each client.
 */
public final class DefaultClients implements AutoCloseable {

    private static final int MEMBERS = 2;

    /** Counts the completed operations of one client, and measures the longest time between two of them. */
    private static final class ClientProgress {
        private final String name;
        private long lastNanos;
        private long longestNanos;
        private long count;

        private ClientProgress(String name) {
            this.name = name;
        }

        private synchronized void recordCompletion() {
            longestNanos = longestWaitNanos();
            lastNanos = System.nanoTime();
            count++;
        }

        /** Returns the longest wait so far, including the wait for a response that is still outstanding. */
        private synchronized long longestWaitNanos() {
            return count == 0 ? 0 : Math.max(longestNanos, System.nanoTime() - lastNanos);
        }

        private synchronized void reset() {
            longestNanos = 0;
            lastNanos = System.nanoTime();
        }

        private synchronized long count() {
            return count;
        }
    }

    private interface Step {
        void run() throws Exception;
    }

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final List<ClientProgress> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private final AtomicInteger rebalances = new AtomicInteger();
    private final KafkaProducer<byte[], byte[]> producer;
    private volatile boolean stopping;

    /** Starts the clients, and returns when all of them are making progress and the groups are stable. */
    public DefaultClients(String bootstrap, String topic, int partitions) throws Exception {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        this.producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer());
        for (int i = 0; i < partitions; i++) {
            int partition = i;
            start("producer to partition " + i, progress -> repeat(progress, () -> send(producer, partition).get()));
        }
        start("transactions", this::transact);
        for (String protocol : List.of("classic", "consumer")) {
            for (int i = 0; i < MEMBERS; i++) {
                start(protocol + " member " + i, progress -> consume(progress, protocol));
            }
        }
        try {
            awaitStableGroups();
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    private void awaitStableGroups() throws Exception {
        awaitProgress();
        start("admin client", this::administer);
        int before;
        do { // members that join one after another cause more than one rebalance
            before = rebalances.get();
            awaitProgress();
        } while (before != rebalances.get() || before < 2 * MEMBERS);
        rebalances.set(0);
        reset();
    }

    private interface Body {
        void run(ClientProgress progress) throws Exception;
    }

    private void start(String name, Body body) {
        ClientProgress progress = new ClientProgress(name);
        clients.add(progress);
        Thread thread = new Thread(() -> {
            try {
                body.run(progress);
            } catch (Throwable e) {
                if (!stopping) {
                    error.compareAndSet(null, new AssertionError(name + ": " + e, e));
                }
            }
        }, name);
        threads.add(thread);
        thread.start();
    }

    private void repeat(ClientProgress progress, Step step) throws Exception {
        while (!stopping) {
            step.run();
            progress.recordCompletion();
            TimeUnit.MILLISECONDS.sleep(5); // leaves CPU time for the other clients and the brokers
        }
    }

    private Future<?> send(KafkaProducer<byte[], byte[]> sender, int partition) {
        return sender.send(new ProducerRecord<>(topic, partition, null, new byte[100]));
    }

    private void transact(ClientProgress progress) throws Exception {
        Map<String, Object> properties = new TreeMap<>(Map.of("bootstrap.servers", bootstrap, "transactional.id", "default-clients"));
        try (KafkaProducer<byte[], byte[]> transactional = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            transactional.initTransactions();
            repeat(progress, () -> {
                transactional.beginTransaction();
                IntStream.range(0, partitions).forEach(partition -> send(transactional, partition));
                transactional.flush();
                transactional.commitTransaction();
            });
        }
    }

    private void consume(ClientProgress progress, String protocol) throws Exception {
        Map<String, Object> properties = Map.of("bootstrap.servers", bootstrap, "group.id", protocol + "-group", "group.protocol", protocol);
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
                    // an assignment follows
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
                    rebalances.incrementAndGet();
                }
            });
            while (!stopping) {
                if (!consumer.poll(Duration.ofMillis(100)).isEmpty()) {
                    consumer.commitSync();
                    progress.recordCompletion();
                }
            }
        }
    }

    private void administer(ClientProgress progress) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            repeat(progress, () -> {
                admin.describeCluster().nodes().get();
                admin.listOffsets(Map.of(new TopicPartition(topic, 0), OffsetSpec.latest())).all().get();
                admin.describeConsumerGroups(List.of("consumer-group", "classic-group")).all().get();
                admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(
                        new ConfigEntry("retention.ms", String.valueOf(1_000_000_000 + progress.count())), AlterConfigOp.OpType.SET)))).all().get();
                TimeUnit.MILLISECONDS.sleep(50);
            });
        }
    }

    /** Waits until each client has completed three more operations. */
    public void awaitProgress() throws Exception {
        List<Long> before = clients.stream().map(ClientProgress::count).toList();
        Wait.until("every client has received responses", () -> {
            check();
            return IntStream.range(0, clients.size()).allMatch(i -> clients.get(i).count() >= before.get(i) + 3);
        });
    }

    /** Throws an {@link AssertionError} if any client has failed. */
    public void check() {
        if (error.get() != null) {
            throw new AssertionError("An error has reached an application", error.get());
        }
    }

    /** Returns how often members have been assigned partitions since the groups first became stable. */
    public int rebalances() {
        return rebalances.get();
    }

    /** Returns each client's longest time without a response since the last {@link #reset}, in milliseconds. */
    public Map<String, Long> longestWaits() {
        Map<String, Long> waits = new TreeMap<>();
        clients.forEach(progress -> waits.put(progress.name, TimeUnit.NANOSECONDS.toMillis(progress.longestWaitNanos())));
        return waits;
    }

    public void reset() {
        clients.forEach(ClientProgress::reset);
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(Duration.ofSeconds(10).toMillis());
            thread.interrupt();
        }
        producer.close(Duration.ofSeconds(10));
    }
}
