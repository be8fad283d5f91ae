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
 * A producer that numbers its records, and a group that reads them and commits after each poll, while its members leave and others join. Their
 * settings are Kafka's defaults.
 */
public final class GroupLoad implements AutoCloseable {

    private final String bootstrap;
    private final String topic;
    private final String protocol;
    private final GroupHistory history;
    private final Acknowledged sent = new Acknowledged();
    private final long[] ends;
    private final Thread producer;
    private final List<Thread> members = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong joined = new AtomicLong();
    private volatile int numbers;
    private volatile boolean complete;
    private volatile boolean stopping;

    /**
     * @param topic    exists and is empty; the group is called after it
     * @param members  so many at a time
     * @param protocol {@code classic} or {@code consumer}
     */
    public GroupLoad(String bootstrap, String topic, int partitions, int members, String protocol, long seed) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.protocol = protocol;
        this.history = new GroupHistory(partitions);
        this.ends = new long[partitions];
        this.producer = new Thread(() -> guarded(this::produce), topic + "-producer");
        for (int i = 0; i < members; i++) {
            Random random = new Random(seed + i);
            this.members.add(new Thread(() -> guarded(() -> joinAgainAndAgain(random)), topic + "-member-" + i));
        }
        producer.start();
        this.members.forEach(Thread::start);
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

    private Properties properties() {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", bootstrap);
        return properties;
    }

    private void produce() throws InterruptedException {
        try (KafkaProducer<byte[], byte[]> sender = new KafkaProducer<>(properties(), new ByteArraySerializer(), new ByteArraySerializer())) {
            while (!complete && !stopping) {
                int partition = numbers % ends.length;
                try {
                    long offset = sender.send(new ProducerRecord<>(topic, partition, null, String.valueOf(numbers).getBytes())).get().offset();
                    sent.put(numbers, offset);
                    ends[partition] = offset + 1;
                } catch (ExecutionException e) {
                    // the outcome is open: it may be read, or not
                }
                numbers++;
            }
        }
    }

    private void joinAgainAndAgain(Random random) {
        while (!stopping) {
            Properties properties = properties();
            properties.putAll(Map.of("group.id", topic + "-readers", "group.protocol", protocol, "enable.auto.commit", "false",
                    "auto.offset.reset", "earliest"));
            String member = topic + "-member-" + joined.incrementAndGet();
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                read(consumer, member, 50 + random.nextInt(200));
            } catch (KafkaException e) {
                // by its documentation another consumer goes on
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
                assigned.forEach(partition -> sessions.put(partition.partition(), history.begin(partition.partition(), member)));
            }
        });
        for (int poll = 0; poll < polls && !stopping; poll++) {
            Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                sessions.get(record.partition()).read(record.offset(), Integer.parseInt(new String(record.value())));
                next.put(new TopicPartition(topic, record.partition()), new OffsetAndMetadata(record.offset() + 1));
                read.incrementAndGet();
            }
            if (!next.isEmpty()) {
                commit(consumer, member, next);
            }
        }
    }

    private void commit(KafkaConsumer<byte[], byte[]> consumer, String member, Map<TopicPartition, OffsetAndMetadata> next) {
        ConsumerGroupMetadata before = consumer.groupMetadata();
        try {
            consumer.commitSync(next);
        } catch (KafkaException e) {
            return; // what was read may be read again
        }
        boolean known = before.generationId() == consumer.groupMetadata().generationId();
        next.forEach((partition, offset) -> {
            if (known) {
                history.committed(partition.partition(), offset.offset(), before.generationId(), member);
            } else {
                history.committed(partition.partition(), offset.offset());
            }
        });
    }

    /** Records that members have read, some of them more than once. */
    public long read() {
        return read.get();
    }

    /** Members that have joined so far. */
    public long joined() {
        return joined.get();
    }

    /**
     * Commits that only two owners at a time explain. With the consumer protocol, as Apache Kafka serves it too, a member whose connection breaks may
     * own a partition for a moment that another has been given.
     */
    public int contended() {
        return history.contended().size();
    }

    /** Waits until records have been sent, read and committed since now. */
    public void awaitProgress() throws Exception {
        int number = numbers;
        awaitCommitted("the group reads on", () -> numbers > number + ends.length);
        long[] sentNow = ends.clone();
        awaitCommitted("the group reads what has been sent", () -> hasCommitted(sentNow));
    }

    private interface Condition {
        boolean holds();
    }

    private void awaitCommitted(String what, Condition condition) throws Exception {
        Wait.until(what, () -> {
            check();
            return condition.holds();
        });
    }

    private boolean hasCommitted(long[] offsets) {
        for (int partition = 0; partition < offsets.length; partition++) {
            if (history.committed(partition) < offsets[partition]) {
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

    /** Stops sending, and the members once they have read everything. */
    public void finish() throws Exception {
        complete = true;
        join(producer);
        awaitCommitted("everything is read", () -> hasCommitted(ends));
        stopping = true;
        for (Thread member : members) {
            join(member);
        }
        check();
    }

    private static void join(Thread thread) throws InterruptedException {
        thread.join(TimeUnit.SECONDS.toMillis(2 * Scene.PATIENCE_S));
        assertThat(thread.isAlive()).as(thread.getName() + " still waits").isFalse();
    }

    /** No acknowledged record was skipped, nor read again by who came after its commit; and with the classic protocol no partition had two owners. */
    public void verify() {
        history.verify(sent, numbers);
        if (protocol.equals("classic")) {
            assertThat(history.contended()).as("commits that only two owners at a time explain").isEmpty();
        }
    }

    @Override
    public void close() throws InterruptedException {
        complete = true;
        stopping = true;
        producer.interrupt();
        producer.join(Duration.ofSeconds(30).toMillis());
        for (Thread member : members) {
            member.interrupt();
            member.join(Duration.ofSeconds(30).toMillis());
        }
    }
}
