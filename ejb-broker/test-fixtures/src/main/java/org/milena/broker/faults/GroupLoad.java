package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.testing.Wait;

/**
 * A workload of one producer that numbers its records, and a consumer group that reads them and commits after each poll while members keep leaving
 * and joining. The clients use Kafka's default timeouts and retries.
 */
public final class GroupLoad implements AutoCloseable {

    private final String bootstrap;
    private final String topic;
    private final String protocol;
    private final GroupHistory history;
    private final AcknowledgedOffsets sent = new AcknowledgedOffsets();
    /** By partition, the offset after the last acknowledged record. */
    private final long[] endOffsets;
    private final Thread producer;
    private final List<Thread> members = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private final AtomicLong recordsRead = new AtomicLong();
    private final AtomicLong joined = new AtomicLong();
    private volatile int sentCount;
    private volatile boolean stopProducing;
    private volatile boolean stopping;

    /**
     * Starts the producer and the consumers. Call {@link #finish} and then {@link #verify} to check the outcome.
     *
     * @param topic an existing, empty topic; the group id is derived from its name
     * @param members the number of concurrent group members
     * @param protocol the group protocol: {@code classic} or {@code consumer}
     * @param seed determines how many times each member polls before it leaves
     */
    public GroupLoad(String bootstrap, String topic, int partitions, int members, String protocol, long seed) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.protocol = protocol;
        this.history = new GroupHistory(partitions);
        this.endOffsets = new long[partitions];
        this.producer = new Thread(() -> runRecordingError(this::produce), topic + "-producer");
        for (int i = 0; i < members; i++) {
            Random random = new Random(seed + i);
            this.members.add(new Thread(() -> runRecordingError(() -> runMembers(random)), topic + "-member-" + i));
        }
        producer.start();
        this.members.forEach(Thread::start);
    }

    private interface Body {
        void run() throws Exception;
    }

    private void runRecordingError(Body body) {
        try {
            body.run();
        } catch (Throwable e) {
            error.compareAndSet(null, e);
        }
    }

    private Properties properties() {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", bootstrap);
        return properties;
    }

    private void produce() throws InterruptedException {
        try (KafkaProducer<byte[], byte[]> sender = new KafkaProducer<>(properties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            while (!stopProducing && !stopping) {
                int partition = sentCount % endOffsets.length;
                try {
                    long offset = sender.send(new ProducerRecord<>(topic, partition, null, String.valueOf(sentCount).getBytes())).get().offset();
                    sent.put(sentCount, offset);
                    endOffsets[partition] = offset + 1;
                } catch (ExecutionException e) {
                    // the outcome is unknown: the record may or may not be read
                }
                sentCount++;
            }
        }
    }

    /** Runs one consumer after another. Each joins the group, polls a random number of times, and leaves. */
    private void runMembers(Random random) {
        while (!stopping) {
            Properties properties = properties();
            properties.putAll(Map.of("group.id", topic + "-readers", "group.protocol", protocol, "enable.auto.commit", "false",
                    "auto.offset.reset", "earliest"));
            String member = topic + "-member-" + joined.incrementAndGet();
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                read(consumer, member, 50 + random.nextInt(200));
            } catch (KafkaException e) {
                // as the consumer's documentation advises, continue with a new consumer
            }
        }
    }

    private void read(KafkaConsumer<byte[], byte[]> consumer, String member, int polls) {
        Map<Integer, GroupHistory.Session> sessions = new HashMap<>();
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
                revoked.forEach(partition -> sessions.remove(partition.partition()));
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
                assigned.forEach(partition -> sessions.put(partition.partition(), history.beginSession(partition.partition(), member)));
            }
        });
        for (int poll = 0; poll < polls && !stopping; poll++) {
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                sessions.get(record.partition()).recordRead(record.offset(), Integer.parseInt(new String(record.value())));
                offsets.put(new TopicPartition(topic, record.partition()), new OffsetAndMetadata(record.offset() + 1));
                recordsRead.incrementAndGet();
            }
            if (!offsets.isEmpty()) {
                commit(consumer, member, offsets);
            }
        }
    }

    private void commit(KafkaConsumer<byte[], byte[]> consumer, String member, Map<TopicPartition, OffsetAndMetadata> offsets) {
        ConsumerGroupMetadata before = consumer.groupMetadata();
        try {
            consumer.commitSync(offsets);
        } catch (KafkaException e) {
            return; // the uncommitted records may be read again
        }
        boolean sameGeneration = before.generationId() == consumer.groupMetadata().generationId();
        offsets.forEach((partition, offset) -> {
            if (sameGeneration) {
                history.recordCommit(partition.partition(), offset.offset(), before.generationId(), member);
            } else {
                history.recordCommit(partition.partition(), offset.offset());
            }
        });
    }

    /** Returns the number of records that members have read, including duplicates. */
    public long recordsRead() {
        return recordsRead.get();
    }

    /** Returns the number of members that have joined so far. */
    public long joined() {
        return joined.get();
    }

    /**
     * Returns the number of commits that are possible only if a partition had two owners at the same time. With the consumer protocol, in Apache
     * Kafka too, a member whose connection breaks may briefly still own a partition that has been assigned to another member.
     */
    public int ownershipConflicts() {
        return history.ownershipConflicts().size();
    }

    /** Waits until more records have been sent, read and committed. */
    public void awaitProgress() throws Exception {
        int sentBefore = sentCount;
        awaitCondition("the producer has sent more records", () -> sentCount > sentBefore + endOffsets.length);
        long[] targetOffsets = endOffsets.clone();
        awaitCondition("the group reads what has been sent", () -> hasCommitted(targetOffsets));
    }

    private interface Condition {
        boolean holds();
    }

    private void awaitCondition(String description, Condition condition) throws Exception {
        Wait.until(description, () -> {
            check();
            return condition.holds();
        });
    }

    private boolean hasCommitted(long[] offsets) {
        for (int partition = 0; partition < offsets.length; partition++) {
            if (history.committedOffset(partition) < offsets[partition]) {
                return false;
            }
        }
        return true;
    }

    private void check() {
        if (error.get() != null) {
            throw new AssertionError("The group's load failed", error.get());
        }
    }

    /** Stops the producer, and then stops the members once they have read and committed all records. */
    public void finish() throws Exception {
        stopProducing = true;
        join(producer);
        awaitCondition("everything is read", () -> hasCommitted(endOffsets));
        stopping = true;
        for (Thread member : members) {
            join(member);
        }
        check();
    }

    private static void join(Thread thread) throws InterruptedException {
        thread.join(TimeUnit.SECONDS.toMillis(2 * Scene.PATIENCE_S));
        assertThat(thread.isAlive()).as(thread.getName() + " has not stopped").isFalse();
    }

    /**
     * Verifies that no acknowledged record was skipped, and that no new owner of a partition read a record again that was already committed. With the
     * classic protocol, also verifies that no partition had two owners.
     */
    public void verify() {
        history.verify(sent, sentCount);
        if (protocol.equals("classic")) {
            assertThat(history.ownershipConflicts()).as("commits that show two concurrent owners of a partition").isEmpty();
        }
    }

    @Override
    public void close() throws InterruptedException {
        stopProducing = true;
        stopping = true;
        producer.interrupt();
        producer.join(Duration.ofSeconds(30).toMillis());
        for (Thread member : members) {
            member.interrupt();
            member.join(Duration.ofSeconds(30).toMillis());
        }
    }
}
