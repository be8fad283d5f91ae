package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.milena.testing.Wait;

/**
 * Idempotent producers with acks=all that number their records by partition and note every acknowledgement, and a committer that
 * notes every acknowledged commit. They go on for as long as they are let, whatever happens to the broker.
 */
public final class Load implements AutoCloseable {

    private static final int IN_FLIGHT = 500;

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final int restMs;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong commits = new AtomicLong();
    /** Of each producer. */
    private final List<AcknowledgedOffsets> acks = new ArrayList<>();
    /** The number of the record that each producer has sent last. */
    private final AtomicIntegerArray sent;
    private final long[] committed;
    private final long[] tried;
    private volatile boolean stopping;

    public Load(int port, String topic, int partitions, int producers) {
        this("127.0.0.1:" + port, topic, partitions, producers);
    }

    public Load(String bootstrap, String topic, int partitions, int producers) {
        this(bootstrap, topic, partitions, producers, 0);
    }

    /** @param restMs of each producer, after {@value #IN_FLIGHT} records: servers that start need the processor, too */
    public Load(String bootstrap, String topic, int partitions, int producers, int restMs) {
        this.bootstrap = bootstrap;
        this.restMs = restMs;
        this.topic = topic;
        this.partitions = partitions;
        this.committed = new long[partitions];
        this.tried = new long[partitions];
        this.sent = new AtomicIntegerArray(producers);
        for (int i = 0; i < producers; i++) {
            int number = i;
            acks.add(new AcknowledgedOffsets());
            threads.add(new Thread(() -> guarded(() -> produce(number)), "p" + i));
        }
        threads.add(new Thread(() -> guarded(this::commit), "committer"));
        threads.forEach(Thread::start);
    }

    private interface Body {
        void run() throws Exception;
    }

    private void guarded(Body body) {
        try {
            body.run();
        } catch (Throwable e) {
            error.compareAndSet(null, e);
        }
    }

    private static String value(int producer, int number) {
        return producer + ":" + number + ":" + "x".repeat(number % 512);
    }

    private void produce(int number) throws InterruptedException {
        Semaphore free = new Semaphore(IN_FLIGHT);
        try (KafkaProducer<byte[], byte[]> producer = Scene.producer(bootstrap, "acks", "all", "enable.idempotence", "true", "linger.ms", "1",
                "delivery.timeout.ms", "600000", "request.timeout.ms", "10000", "max.block.ms", "600000")) {
            for (int n = 0; !stopping && error.get() == null; n++) {
                if (restMs > 0 && n % IN_FLIGHT == 0) {
                    TimeUnit.MILLISECONDS.sleep(restMs);
                }
                free.acquire();
                int record = n;
                sent.set(number, n);
                producer.send(new ProducerRecord<>(topic, n % partitions, null, value(number, n).getBytes()), (metadata, e) -> {
                    if (e != null) {
                        error.compareAndSet(null, new AssertionError("The send of record " + record + " of producer " + number + " failed", e));
                    } else {
                        acks.get(number).put(record, metadata.offset());
                        acknowledged.incrementAndGet();
                    }
                    free.release();
                });
            }
        } // closing waits for what is under way
    }

    /** Commits offsets that only grow; after an unknown outcome the next commit decides. */
    private void commit() {
        try (KafkaConsumer<byte[], byte[]> consumer = Scene.consumer(bootstrap, "group.id", "committer", "default.api.timeout.ms", "5000")) {
            List<TopicPartition> all = new ArrayList<>();
            for (int i = 0; i < partitions; i++) {
                all.add(new TopicPartition(topic, i));
            }
            consumer.assign(all);
            for (long n = 1; !stopping && error.get() == null; n++) {
                int partition = (int) (n % partitions);
                tried[partition] = n;
                try {
                    consumer.commitSync(Map.of(all.get(partition), new OffsetAndMetadata(n)));
                    committed[partition] = n;
                    commits.incrementAndGet();
                } catch (KafkaException e) {
                    // the outcome is open
                }
            }
        }
    }

    public long acknowledged() {
        return acknowledged.get();
    }

    public long commits() {
        return commits.get();
    }

    /** Waits until a commit and so many records have been acknowledged since now that no partition can have stood still. */
    public void awaitProgress() throws Exception {
        long records = acknowledged() + (long) IN_FLIGHT * acks.size();
        long before = commits() + 1;
        try {
            Wait.until("new acknowledgements", () -> {
                check();
                return acknowledged() > records && commits() > before;
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ": " + (acknowledged() - records + (long) IN_FLIGHT * acks.size()) + " records and " + (commits() - before + 1)
                    + " commits since", e);
        }
    }

    private void check() {
        if (error.get() != null) {
            throw new AssertionError("The load failed", error.get());
        }
    }

    /** Stops sending and waits for every acknowledgement. */
    public void finish() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(2 * Scene.PATIENCE_S));
            assertThat(thread.isAlive()).as(thread.getName() + " still waits").isFalse();
        }
        check();
    }

    /** Every acknowledged record once, in order by producer, at its offset; every acknowledged commit. */
    public void verify() throws Exception {
        for (int i = 0; i < partitions; i++) {
            verify(i);
        }
        try (Admin admin = Admin.create(Scene.properties(bootstrap))) {
            Map<TopicPartition, OffsetAndMetadata> stored = admin.listConsumerGroupOffsets("committer").partitionsToOffsetAndMetadata()
                    .get(Scene.PATIENCE_S, TimeUnit.SECONDS);
            for (int i = 0; i < partitions; i++) {
                assertThat(stored.get(new TopicPartition(topic, i)).offset()).as("committed offset of partition " + i)
                        .isBetween(committed[i], tried[i]);
            }
        }
    }

    private void verify(int partition) {
        int[] last = new int[acks.size()];
        Arrays.fill(last, -1);
        int[] found = new int[acks.size()];
        long[] next = new long[1];
        Scene.read(bootstrap, new TopicPartition(topic, partition), record -> {
            String value = new String(record.value());
            String[] parts = value.split(":");
            int producer = Integer.parseInt(parts[0]);
            int number = Integer.parseInt(parts[1]);
            if (record.offset() != next[0]++ || number <= last[producer]) { // asserted below: a message for each record would take hours
                assertThat(record.offset()).as("offsets are dense").isEqualTo(next[0] - 1);
                assertThat(number).as("records of producer " + producer + " are there once, in order").isGreaterThan(last[producer]);
            }
            last[producer] = number;
            if (number > sent.get(producer) || number % partitions != partition || !value.equals(value(producer, number))) {
                throw new AssertionError("Nobody sent " + value + " to partition " + partition);
            }
            long offset = acks.get(producer).get(number);
            if (offset >= 0) {
                found[producer]++;
                if (offset != record.offset()) {
                    throw new AssertionError(value + " is at offset " + record.offset() + " and was acknowledged at " + offset);
                }
            }
        });
        for (int producer = 0; producer < found.length; producer++) {
            assertThat(found[producer]).as("acknowledged records of producer " + producer + " in partition " + partition)
                    .isEqualTo(acks.get(producer).count(partition, partitions));
        }
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join(Duration.ofSeconds(30).toMillis());
        }
    }
}
