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
 * Kafka's clients with the settings they have by default, each doing one thing after the other: producers, transactions, members of groups of both
 * protocols, an admin client. No error is caught on their way, so whatever reaches an application ends them and is thrown by {@link #check}. For
 * each the longest time without an answer is measured.
 */
public final class DefaultClients implements AutoCloseable {

    private static final int MEMBERS = 2;

    /** One thing that is done again and again. */
    private static final class Work {
        private final String name;
        private long lastNanos;
        private long longestNanos;
        private long count;

        private Work(String name) {
            this.name = name;
        }

        private synchronized void done() {
            longestNanos = longest();
            lastNanos = System.nanoTime();
            count++;
        }

        /** Up to now, also where the answer has not come yet. */
        private synchronized long longest() {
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
    private final List<Work> all = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private final AtomicInteger rebalances = new AtomicInteger();
    private final KafkaProducer<byte[], byte[]> producer;
    private volatile boolean stopping;

    /** Returns when all of them are at work and the groups have settled. */
    public DefaultClients(String bootstrap, String topic, int partitions) throws Exception {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        this.producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer());
        for (int i = 0; i < partitions; i++) {
            int partition = i;
            start("producer to partition " + i, work -> repeat(work, () -> send(producer, partition).get()));
        }
        start("transactions", this::transact);
        for (String protocol : List.of("classic", "consumer")) {
            for (int i = 0; i < MEMBERS; i++) {
                start(protocol + " member " + i, work -> consume(work, protocol));
            }
        }
        try {
            settle();
        } catch (Throwable e) {
            close();
            throw e;
        }
    }

    private void settle() throws Exception {
        awaitProgress();
        start("admin client", this::administer);
        int before;
        do { // members that come one after the other make more than one rebalance
            before = rebalances.get();
            awaitProgress();
        } while (before != rebalances.get() || before < 2 * MEMBERS);
        rebalances.set(0);
        reset();
    }

    private interface Body {
        void run(Work work) throws Exception;
    }

    private void start(String name, Body body) {
        Work work = new Work(name);
        all.add(work);
        Thread thread = new Thread(() -> {
            try {
                body.run(work);
            } catch (Throwable e) {
                if (!stopping) {
                    error.compareAndSet(null, new AssertionError(name + ": " + e, e));
                }
            }
        }, name);
        threads.add(thread);
        thread.start();
    }

    private void repeat(Work work, Step step) throws Exception {
        while (!stopping) {
            step.run();
            work.done();
            TimeUnit.MILLISECONDS.sleep(5); // the machine has others to serve
        }
    }

    private Future<?> send(KafkaProducer<byte[], byte[]> by, int partition) {
        return by.send(new ProducerRecord<>(topic, partition, null, new byte[100]));
    }

    private void transact(Work work) throws Exception {
        Map<String, Object> properties = new TreeMap<>(Map.of("bootstrap.servers", bootstrap, "transactional.id", "default-clients"));
        try (KafkaProducer<byte[], byte[]> transactional = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer())) {
            transactional.initTransactions();
            repeat(work, () -> {
                transactional.beginTransaction();
                IntStream.range(0, partitions).forEach(partition -> send(transactional, partition));
                transactional.flush();
                transactional.commitTransaction();
            });
        }
    }

    private void consume(Work work, String protocol) throws Exception {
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
                    work.done();
                }
            }
        }
    }

    private void administer(Work work) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            repeat(work, () -> {
                admin.describeCluster().nodes().get();
                admin.listOffsets(Map.of(new TopicPartition(topic, 0), OffsetSpec.latest())).all().get();
                admin.describeConsumerGroups(List.of("consumer-group", "classic-group")).all().get();
                admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(
                        new ConfigEntry("retention.ms", String.valueOf(1_000_000_000 + work.count())), AlterConfigOp.OpType.SET)))).all().get();
                TimeUnit.MILLISECONDS.sleep(50);
            });
        }
    }

    /** Waits until each of them has had three answers since now. */
    public void awaitProgress() throws Exception {
        List<Long> before = all.stream().map(Work::count).toList();
        Wait.until("answers to everybody", () -> {
            check();
            return IntStream.range(0, all.size()).allMatch(i -> all.get(i).count() >= before.get(i) + 3);
        });
    }

    /** Throws what has reached an application. */
    public void check() {
        if (error.get() != null) {
            throw new AssertionError("An error has reached an application", error.get());
        }
    }

    /** How often members have been assigned partitions since the groups had settled. */
    public int rebalances() {
        return rebalances.get();
    }

    /** The longest time without an answer since the last {@link #reset}, in milliseconds. */
    public Map<String, Long> longestWaits() {
        Map<String, Long> waits = new TreeMap<>();
        all.forEach(work -> waits.put(work.name, TimeUnit.NANOSECONDS.toMillis(work.longest())));
        return waits;
    }

    public void reset() {
        all.forEach(Work::reset);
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
