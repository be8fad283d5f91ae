package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.milena.broker.config.QueueOptions;
import org.milena.protocol.DeliveryTime;
import org.milena.testing.Wait;

/**
 * A producer that numbers its records, and a share group whose short-lived members accept them or release them once. It checks that no produced
 * record is skipped, and that a record whose acceptance was confirmed is not accepted again by a member that started afterwards. A delivery
 * alone is no failure: a leader that does not know yet that it was replaced may deliver the record, but cannot confirm its acceptance.
 *
 * <p>With queue options, records have keys and some have a delivery time. None may then arrive early, or before the previous one of its key has been
 * processed.
 */
public final class ShareLoad implements AutoCloseable {

    private static final int KEYS_PER_PARTITION = 100;
    private static final int DELAY_MS = 50;

    /** The work of one thread. */
    private interface Body {
        void run() throws Exception;
    }

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final boolean hasQueueOptions;
    private final Thread producer;
    private final List<Thread> members = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    /** By record number, like the next two, and guarded by {@code this}. */
    private final BitSet produced = new BitSet();
    /** A member has sent an acceptance, whatever the response. */
    private final BitSet processed = new BitSet();
    private final BitSet confirmed = new BitSet();
    private volatile boolean complete;
    private volatile boolean stopping;

    /** @param topic exists and is empty; the group has the same name */
    public ShareLoad(String bootstrap, String topic, int partitions, int memberCount, long seed) throws Exception {
        this(bootstrap, topic, partitions, memberCount, seed, false);
    }

    /** @param hasQueueOptions whether the group has delayed delivery and order per key; the brokers must then have this machine's clock */
    public ShareLoad(String bootstrap, String topic, int partitions, int memberCount, long seed, boolean hasQueueOptions) throws Exception {
        this.hasQueueOptions = hasQueueOptions;
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        configureGroup();
        producer = start(topic + "-producer", this::produce);
        for (int i = 0; i < memberCount; i++) {
            Random random = new Random(seed + i);
            members.add(start(topic + "-member-" + i, () -> consume(random)));
        }
    }

    private void configureGroup() throws Exception {
        Map<String, String> values = new HashMap<>(Map.of("share.auto.offset.reset", "earliest", "share.delivery.count.limit", "10",
                "share.record.lock.duration.ms", "15000"));
        if (hasQueueOptions) {
            values.putAll(Map.of(QueueOptions.DELAYED_DELIVERY, "true", QueueOptions.KEY_ORDER, "true"));
        }
        List<AlterConfigOp> configs = values.entrySet().stream()
                .map(config -> new AlterConfigOp(new ConfigEntry(config.getKey(), config.getValue()), AlterConfigOp.OpType.SET)).toList();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), configs)).all()
                    .get(Scene.PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    private Thread start(String name, Body body) {
        Thread thread = new Thread(() -> {
            try {
                body.run();
            } catch (Exception | AssertionError e) {
                error.compareAndSet(null, e);
            }
        }, name);
        thread.start();
        return thread;
    }

    private void produce() throws InterruptedException {
        try (KafkaProducer<Integer, Integer> sender = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new IntegerSerializer(),
                new IntegerSerializer())) {
            for (int number = 0; !complete; number++) {
                try {
                    sender.send(record(number)).get();
                    mark(produced, number);
                } catch (ExecutionException e) {
                    // The record may or may not be in the log.
                }
            }
        }
    }

    private int keyCount() {
        return KEYS_PER_PARTITION * partitions;
    }

    private ProducerRecord<Integer, Integer> record(int number) {
        Integer key = hasQueueOptions ? Integer.valueOf(number % keyCount()) : null;
        ProducerRecord<Integer, Integer> record = new ProducerRecord<>(topic, number % partitions, key, number);
        if (hasQueueOptions && number % 7 == 0) {
            record.headers().add(DeliveryTime.HEADER, DeliveryTime.format(Instant.now().plusMillis(DELAY_MS)));
        }
        return record;
    }

    /** A record whose send has failed may be missing from the log, or may follow its successor there. */
    private synchronized void checkTimeAndOrder(ConsumerRecord<Integer, Integer> record) {
        Header time = record.headers().lastHeader(DeliveryTime.HEADER);
        if (time != null) {
            assertThat(DeliveryTime.parse(time.value())).as("the delivery time of %s", record).isLessThanOrEqualTo(System.currentTimeMillis());
        }
        int previous = record.value() - keyCount();
        assertThat(previous >= 0 && produced.get(previous) && !processed.get(previous)).as("%s has overtaken %d", record, previous).isFalse();
    }

    private void consume(Random random) {
        while (!stopping) {
            BitSet confirmedBefore = copy(confirmed);
            KafkaShareConsumer<Integer, Integer> consumer = newMember();
            try {
                consumer.subscribe(List.of(topic));
                for (int polls = 30 + random.nextInt(100); polls > 0 && !stopping; polls--) {
                    poll(consumer, confirmedBefore, random);
                }
            } catch (KafkaException e) {
                // The next member takes over.
            } finally {
                leave(consumer);
            }
        }
    }

    /** Its timeouts are short, so that an unreachable broker does not hold it up for minutes. */
    private KafkaShareConsumer<Integer, Integer> newMember() {
        return new KafkaShareConsumer<>(Map.of("bootstrap.servers", bootstrap, "group.id", topic, "share.acknowledgement.mode", "explicit",
                "fetch.max.wait.ms", 100, "request.timeout.ms", 10_000, "default.api.timeout.ms", 10_000,
                "socket.connection.setup.timeout.ms", 3_000), new IntegerDeserializer(), new IntegerDeserializer());
    }

    private static void leave(KafkaShareConsumer<Integer, Integer> consumer) {
        try {
            consumer.close(Duration.ofSeconds(10));
        } catch (KafkaException e) {
            // Its session and its locks expire.
        }
    }

    private void poll(KafkaShareConsumer<Integer, Integer> consumer, BitSet confirmedBefore, Random random) {
        List<ConsumerRecord<Integer, Integer>> accepted = new ArrayList<>();
        for (ConsumerRecord<Integer, Integer> record : consumer.poll(Duration.ofMillis(100))) {
            if (hasQueueOptions) {
                checkTimeAndOrder(record);
            }
            if (record.deliveryCount().orElseThrow() == 1 && random.nextInt(10) == 0) {
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
            } else {
                consumer.acknowledge(record, AcknowledgeType.ACCEPT);
                mark(processed, record.value());
                accepted.add(record);
            }
        }
        if (accepted.isEmpty()) {
            return;
        }
        for (Map.Entry<TopicIdPartition, Optional<KafkaException>> result : consumer.commitSync().entrySet()) {
            for (ConsumerRecord<Integer, Integer> record : accepted) {
                if (result.getValue().isEmpty() && record.partition() == result.getKey().partition()) {
                    assertThat(confirmedBefore.get(record.value())).as("%s was accepted twice", record).isFalse();
                    mark(confirmed, record.value());
                }
            }
        }
    }

    private synchronized void mark(BitSet records, int number) {
        records.set(number);
    }

    private synchronized BitSet copy(BitSet records) {
        return (BitSet) records.clone();
    }

    /** The number of records whose acceptance the broker has confirmed. */
    public synchronized int accepted() {
        return confirmed.cardinality();
    }

    /** Waits until a record that is produced from now on has been accepted. */
    public void awaitProgress() {
        int producedNow = copy(produced).length();
        Wait.until("the share group accepts a new record", () -> {
            check();
            return copy(confirmed).length() > producedNow + 1;
        });
    }

    private void check() {
        if (error.get() != null) {
            throw new AssertionError("The share group's load failed", error.get());
        }
    }

    /** Stops the producer, and the members once they have processed every produced record. Fails if a record is skipped or has come back. */
    public void finishAndVerify() throws InterruptedException {
        complete = true;
        join(producer);
        Wait.until("the share group processes every record", Wait.TIMEOUT, () -> {
            check();
            return missing().isEmpty();
        }, () -> "never processed: " + missing().stream().limit(20).boxed().toList());
        awaitNoLag();
        stopping = true;
        for (Thread member : members) {
            join(member);
        }
        check();
    }

    private void awaitNoLag() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            Wait.forValue("the share group has no lag",
                    () -> admin.listShareGroupOffsets(Map.of(topic, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(topic).get().values(),
                    all -> all.size() == partitions && all.stream().allMatch(offsets -> offsets.lag().equals(Optional.of(0L))));
        }
    }

    private BitSet missing() {
        BitSet missing = copy(produced);
        missing.andNot(copy(processed));
        return missing;
    }

    private static void join(Thread thread) throws InterruptedException {
        thread.join(TimeUnit.SECONDS.toMillis(2 * Scene.PATIENCE_S));
        assertThat(thread.isAlive()).as(thread.getName() + " is still running").isFalse();
    }

    @Override
    public void close() throws InterruptedException {
        complete = true;
        stopping = true;
        producer.interrupt();
        members.forEach(Thread::interrupt);
        join(producer);
        for (Thread member : members) {
            join(member);
        }
    }
}
