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
 * A test workload that checks whether a broker fault is visible to applications. It runs Kafka clients with their default configs: one producer
 * thread per partition, a transactional producer, one consumer group for each group protocol, and an admin client. Each has its own thread, which
 * repeats one operation. The threads handle no errors, so any error that would reach an application stops that thread and is thrown by
 * {@link #check}. The longest time without a response is measured for each thread.
 */
public final class DefaultClients implements AutoCloseable {

    private static final int MEMBERS_PER_GROUP = 2;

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

        /** Forgets the longest wait, and starts measuring the current wait from now. */
        private synchronized void reset() {
            longestNanos = 0;
            lastNanos = System.nanoTime();
        }

        private synchronized long count() {
            return count;
        }
    }

    private interface Operation {
        void run() throws Exception;
    }

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final List<ClientProgress> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    /** Counts partition assignments: one rebalance of a group counts once for each member. */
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
            startClient("producer to partition " + i, progress -> repeat(progress, () -> send(producer, partition).get()));
        }
        startClient("transactions", this::runTransactions);
        for (String protocol : List.of("classic", "consumer")) {
            for (int i = 0; i < MEMBERS_PER_GROUP; i++) {
                startClient(protocol + " member " + i, progress -> consume(progress, protocol));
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
        startClient("admin client", this::runAdminClient);
        int before;
        // Members that join one after another cause several rebalances. Wait until the members of the two groups have received at least as many
        // assignments as there are members, and all clients then make progress without a further assignment.
        do {
            before = rebalances.get();
            awaitProgress();
        } while (before != rebalances.get() || before < 2 * MEMBERS_PER_GROUP);
        rebalances.set(0);
        reset();
    }

    private interface ClientLoop {
        void run(ClientProgress progress) throws Exception;
    }

    private void startClient(String name, ClientLoop loop) {
        ClientProgress progress = new ClientProgress(name);
        clients.add(progress);
        Thread thread = new Thread(() -> {
            try {
                loop.run(progress);
            } catch (Throwable e) {
                if (!stopping) {
                    error.compareAndSet(null, new AssertionError(name + ": " + e, e));
                }
            }
        }, name);
        threads.add(thread);
        thread.start();
    }

    private void repeat(ClientProgress progress, Operation operation) throws Exception {
        while (!stopping) {
            operation.run();
            progress.recordCompletion();
            TimeUnit.MILLISECONDS.sleep(5); // leaves CPU time for the other clients and the brokers
        }
    }

    private Future<?> send(KafkaProducer<byte[], byte[]> sender, int partition) {
        return sender.send(new ProducerRecord<>(topic, partition, null, new byte[100]));
    }

    private void runTransactions(ClientProgress progress) throws Exception {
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
                    // Only assignments are counted.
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

    private void runAdminClient(ClientProgress progress) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            repeat(progress, () -> {
                admin.describeCluster().nodes().get();
                admin.listOffsets(Map.of(new TopicPartition(topic, 0), OffsetSpec.latest())).all().get();
                admin.describeConsumerGroups(List.of("consumer-group", "classic-group")).all().get();
                // The value differs each time, so that the config really changes. It is long enough (11 days) that no record is deleted.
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

    /** Restarts the measurement of {@link #longestWaits}. The rebalance count and a recorded error are kept. */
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
