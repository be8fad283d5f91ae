package org.milena.compat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/**
 * Transactions that write to two topics and commit the offsets of a group, on a thread of their own. Every fourth is aborted. One more transaction
 * stays open, with a record and an offset.
 */
final class BookingLoad implements AutoCloseable {

    static final String BOOKINGS = "bookings";
    /** For compaction: it gets few keys. */
    static final String BALANCES = "balances";
    static final int PARTITIONS = 2;
    /** Each has one member, and is named after its protocol. */
    static final List<String> GROUPS = List.of("classic", "consumer");
    static final String BUSY_ID = "busy";
    /** The transactional id and the group of the open transaction. */
    static final String OPEN_ID = "open";
    static final String UNCOMMITTED = "uncommitted";

    private final KafkaProducer<String, String> busy;
    private final KafkaProducer<String, String> open;
    private final ConsumerGroupMetadata openGroup;
    private final List<KafkaConsumer<String, String>> members = new ArrayList<>();
    private final AtomicInteger committedOffsets = new AtomicInteger();
    private final CompletableFuture<Void> running;
    private volatile boolean isStopping;

    BookingLoad(EmbeddedBroker broker) {
        busy = producer(broker, BUSY_ID);
        open = producer(broker, OPEN_ID);
        try (KafkaConsumer<String, String> consumer = consumer(broker, OPEN_ID, "classic")) {
            openGroup = consumer.groupMetadata();
        }
        for (String group : GROUPS) {
            members.add(consumer(broker, group, group));
        }
        running = CompletableFuture.runAsync(this::run, task -> new Thread(task, "bookings").start());
    }

    private static KafkaConsumer<String, String> consumer(EmbeddedBroker broker, String group, String protocol) {
        return new KafkaConsumer<>(broker.properties("group.id", group, "group.protocol", protocol, "enable.auto.commit", "false",
                "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer());
    }

    private static KafkaProducer<String, String> producer(EmbeddedBroker broker, String id) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties("transactional.id", id, "transaction.timeout.ms", "900000"),
                new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private void run() {
        members.forEach(member -> member.subscribe(List.of(BOOKINGS)));
        for (int number = 0; !isStopping; number++) {
            boolean commits = number % 4 != 3;
            String value = commits ? String.valueOf(number) : UNCOMMITTED;
            busy.beginTransaction();
            busy.send(new ProducerRecord<>(BOOKINGS, number % PARTITIONS, null, value));
            busy.send(new ProducerRecord<>(BALANCES, "account-" + number % 5, value));
            boolean hasOffsets = true;
            for (KafkaConsumer<String, String> member : members) {
                Map<TopicPartition, OffsetAndMetadata> offsets = member.poll(Duration.ofMillis(5)).nextOffsets();
                busy.sendOffsetsToTransaction(offsets, member.groupMetadata());
                hasOffsets &= !offsets.isEmpty();
            }
            busy.flush();
            if (commits) {
                busy.commitTransaction();
                committedOffsets.addAndGet(hasOffsets ? 1 : 0);
            } else {
                busy.abortTransaction();
            }
        }
    }

    /** Waits for more transactions that have committed offsets of both groups. */
    void awaitProgress() {
        int target = committedOffsets.get() + 10;
        Wait.until("more transactions", () -> running.isDone() ? running.thenApply(done -> true).join() : committedOffsets.get() >= target);
    }

    void leaveOneOpen() {
        open.beginTransaction();
        open.send(new ProducerRecord<>(BOOKINGS, 0, null, UNCOMMITTED));
        open.sendOffsetsToTransaction(Map.of(new TopicPartition(BOOKINGS, 0), new OffsetAndMetadata(1)), openGroup);
        open.flush();
    }

    @Override
    public void close() {
        isStopping = true;
        try {
            running.join();
        } finally {
            members.forEach(member -> member.close(CloseOptions.timeout(Duration.ZERO)));
            busy.close(Duration.ZERO);
            open.close(Duration.ZERO);
        }
    }
}
