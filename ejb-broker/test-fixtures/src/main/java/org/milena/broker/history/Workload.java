package org.milena.broker.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.milena.testing.Wait;

/**
 * Clients of some partitions, each a transactional producer and a member of one group. A transaction sends a few numbers to random partitions
 * and consumes what a poll brought; some are aborted. Members leave and come back, so that the group rebalances all the time; who meets
 * an error begins anew with the same transactional id. Everything they do and see becomes a {@link History}, where a partition's number is its
 * place in the list of all.
 */
public final class Workload implements AutoCloseable {

    /** Of the clients: for all of them, and for producers and consumers alone. */
    private record Settings(Map<String, Object> all, Map<String, Object> producer, Map<String, Object> consumer) { }

    /**
     * A consumer waits this long, plus five seconds, for a JoinGroup response. With the default of five minutes, a request that a network partition
     * swallows would outlast the test's timeout.
     */
    private static final int MAX_POLL_INTERVAL_MS = 40_000;

    private final String group;
    private final List<TopicPartition> partitions;
    private final Settings settings;
    private final Duration patience;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    private final AtomicLong value = new AtomicLong();
    private final AtomicLong committed = new AtomicLong();
    private final AtomicLong consumed = new AtomicLong();
    private final AtomicLong lives = new AtomicLong();
    private final Queue<Transaction> transactions = new ConcurrentLinkedQueue<>();
    private final Queue<Read> acknowledged = new ConcurrentLinkedQueue<>();
    private final Queue<List<Read>> sessions = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    /**
     * @param topic    exists, is empty
     * @param protocol of the group: {@code classic} or {@code consumer}
     * @param sessionMs of a member of a classic group
     * @param patience until what must come has come
     */
    public Workload(String bootstrap, String topic, int partitions, int clients, String protocol, int sessionMs, Duration patience,
                    long seed) {
        this(IntStream.range(0, partitions).mapToObj(partition -> new TopicPartition(topic, partition)).toList(), clients,
                impatient(bootstrap, protocol, sessionMs), patience, seed);
    }

    /**
     * Clients with Kafka's defaults, except for {@link #MAX_POLL_INTERVAL_MS}.
     *
     * @param partitions all those of some topics, which are empty
     */
    public Workload(String bootstrap, List<TopicPartition> partitions, int clients, String protocol, Duration patience, long seed) {
        this(partitions, clients, new Settings(Map.of("bootstrap.servers", bootstrap), Map.of(),
                Map.of("group.protocol", protocol, "max.poll.interval.ms", MAX_POLL_INTERVAL_MS)), patience, seed);
    }

    private Workload(List<TopicPartition> partitions, int clients, Settings settings, Duration patience, long seed) {
        this.partitions = partitions;
        this.group = partitions.get(0).topic() + "-readers";
        this.settings = settings;
        this.patience = patience;
        for (int i = 0; i < clients; i++) {
            String id = partitions.get(0).topic() + "-writer-" + i;
            Random random = new Random(seed + i);
            Thread thread = new Thread(() -> liveAgainAndAgain(id, random), id);
            threads.add(thread);
            thread.start();
        }
    }

    private static Settings impatient(String bootstrap, String protocol, int sessionMs) {
        Map<String, Object> consumer = new HashMap<>(Map.of("group.protocol", protocol, "max.poll.records", 30, "default.api.timeout.ms", 10_000,
                "fetch.max.wait.ms", 50));
        if (protocol.equals("classic")) {
            consumer.putAll(Map.of("session.timeout.ms", sessionMs, "heartbeat.interval.ms", 300));
        }
        return new Settings(Map.of("bootstrap.servers", bootstrap, "reconnect.backoff.max.ms", 200, "retry.backoff.max.ms", 200,
                "request.timeout.ms", 5000), Map.of("linger.ms", 1, "max.block.ms", 20_000, "delivery.timeout.ms", 20_000), consumer);
    }

    /** The last life only begins, so that what the one before left open is aborted. */
    private void liveAgainAndAgain(String id, Random random) {
        try {
            for (boolean over = false; !over && error.get() == null; lives.incrementAndGet()) {
                over = stopping;
                KafkaProducer<byte[], Long> producer = producer(id);
                try (KafkaConsumer<byte[], Long> consumer = consumer(group)) {
                    producer.initTransactions();
                    live(id, producer, consumer, random);
                } catch (KafkaException e) {
                    over = false; // the next one finds out
                } finally {
                    producer.close(Duration.ZERO);
                }
            }
        } catch (Throwable e) {
            error.compareAndSet(null, e);
        }
    }

    private KafkaProducer<byte[], Long> producer(String id) {
        Map<String, Object> configs = new HashMap<>(settings.all);
        configs.putAll(settings.producer);
        configs.put("transactional.id", id);
        return new KafkaProducer<>(configs, new ByteArraySerializer(), new LongSerializer());
    }

    private KafkaConsumer<byte[], Long> consumer(String group) {
        Map<String, Object> configs = new HashMap<>(settings.all);
        configs.putAll(settings.consumer);
        configs.putAll(Map.of("group.id", group, "isolation.level", "read_committed", "enable.auto.commit", false, "auto.offset.reset", "earliest"));
        return new KafkaConsumer<>(configs, new ByteArrayDeserializer(), new LongDeserializer());
    }

    private void live(String id, KafkaProducer<byte[], Long> producer, KafkaConsumer<byte[], Long> consumer, Random random) {
        Map<Integer, List<Read>> open = new HashMap<>();
        consumer.subscribe(partitions.stream().map(TopicPartition::topic).distinct().toList(), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
                revoked.forEach(partition -> open.remove(partitions.indexOf(partition)));
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
                assigned.forEach(partition -> open.remove(partitions.indexOf(partition)));
            }
        });
        for (int left = 5 + random.nextInt(60); left > 0 && !stopping; left -= hasJoined(consumer) ? 1 : 0) {
            Transaction transaction = new Transaction(id);
            transactions.add(transaction);
            producer.beginTransaction();
            send(transaction, producer, random);
            consume(transaction, producer, consumer, open);
            if (random.nextInt(5) > 0) {
                transaction.ended(Transaction.Outcome.UNKNOWN);
                commit(producer, hasJoined(consumer) && random.nextInt(30) == 0);
                transaction.ended(Transaction.Outcome.COMMITTED);
                committed.incrementAndGet();
                consumed.addAndGet(transaction.consumed.size());
            } else {
                if (random.nextBoolean()) {
                    producer.flush();
                }
                producer.abortTransaction();
                rewind(transaction, consumer, open);
            }
        }
    }

    /** Members that leave before the group's first rebalance has ended would prolong it for ever. */
    private static boolean hasJoined(KafkaConsumer<byte[], Long> consumer) {
        return consumer.groupMetadata().generationId() >= 0;
    }

    /** @param dies after it has asked for the commit, before the answer: the next life's first request races with it */
    private static void commit(KafkaProducer<byte[], Long> producer, boolean dies) {
        if (dies) {
            Thread.currentThread().interrupt();
        } else {
            producer.flush();
        }
        try {
            producer.commitTransaction();
        } finally {
            Thread.interrupted();
        }
    }

    private void send(Transaction transaction, KafkaProducer<byte[], Long> producer, Random random) {
        for (int i = random.nextInt(6); i >= 0; i--) {
            Transaction.Send send = new Transaction.Send(random.nextInt(partitions.size()), value.getAndIncrement());
            transaction.sends.add(send);
            TopicPartition to = partitions.get(send.partition());
            producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, send.value()), (metadata, failure) -> {
                if (failure == null) {
                    acknowledged.add(new Read(send.partition(), metadata.offset(), send.value()));
                }
            });
        }
    }

    private void consume(Transaction transaction, KafkaProducer<byte[], Long> producer, KafkaConsumer<byte[], Long> consumer,
                         Map<Integer, List<Read>> open) {
        ConsumerRecords<byte[], Long> records = consumer.poll(Duration.ofMillis(50));
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        for (ConsumerRecord<byte[], Long> record : records) {
            Read read = read(record);
            transaction.consumed.add(read);
            open.computeIfAbsent(read.partition(), p -> {
                List<Read> session = new ArrayList<>();
                sessions.add(session);
                return session;
            }).add(read);
            ends.put(partitions.get(read.partition()), new OffsetAndMetadata(read.offset() + 1));
        }
        if (!ends.isEmpty()) {
            producer.sendOffsetsToTransaction(ends, consumer.groupMetadata());
        }
    }

    private Read read(ConsumerRecord<byte[], Long> record) {
        return new Read(partitions.indexOf(new TopicPartition(record.topic(), record.partition())), record.offset(), record.value());
    }

    /** What was consumed in vain is read again. */
    private void rewind(Transaction transaction, KafkaConsumer<byte[], Long> consumer, Map<Integer, List<Read>> open) {
        Map<Integer, Long> firsts = new HashMap<>();
        transaction.consumed.forEach(read -> firsts.merge(read.partition(), read.offset(), Math::min));
        firsts.forEach((partition, first) -> {
            open.remove(partition);
            consumer.seek(partitions.get(partition), first);
        });
    }

    /** Waits for so many more transactions and records consumed in them. */
    public void awaitProgress(long more) throws InterruptedException {
        long ended = committed.get() + more;
        long read = consumed.get() + more;
        Wait.until(more + " more committed transactions and consumed records", patience, () -> {
            check();
            return committed.get() >= ended && consumed.get() >= read;
        }, this::toString);
    }

    /** Transactions whose commit was acknowledged. */
    public long committed() {
        return committed.get();
    }

    private void check() {
        if (error.get() != null) {
            throw new AssertionError("The load failed", error.get());
        }
    }

    /** Stops everybody at whatever they have come to, no transaction is open afterwards, and reads what is left. */
    public History finish() throws Exception {
        stopping = true;
        for (Thread thread : threads) {
            thread.join(patience.toMillis());
            if (thread.isAlive()) {
                throw new AssertionError(thread.getName() + " still waits");
            }
        }
        check();
        Map<Integer, Long> offsets = new HashMap<>();
        try (Admin admin = Admin.create(settings.all)) {
            admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get(patience.toSeconds(), TimeUnit.SECONDS)
                    .forEach((partition, offset) -> offsets.put(partitions.indexOf(partition), offset.offset()));
        }
        Map<Integer, List<Read>> log = new HashMap<>();
        for (int i = 0; i < partitions.size(); i++) {
            log.put(i, readCommitted(partitions.get(i)));
        }
        return new History(List.copyOf(transactions), List.copyOf(acknowledged), List.copyOf(sessions), log, offsets);
    }

    /** Up to the log's end: the load is over, so nothing may hold a reader of committed records back. */
    private List<Read> readCommitted(TopicPartition partition) {
        List<Read> reads = new ArrayList<>();
        try (KafkaConsumer<byte[], Long> consumer = consumer("nobody");
             KafkaConsumer<byte[], Long> all = new KafkaConsumer<>(settings.all, new ByteArrayDeserializer(), new LongDeserializer())) {
            long end = all.endOffsets(List.of(partition), patience).get(partition);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long deadline = System.nanoTime() + patience.toNanos();
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> reads.add(read(record)));
                if (System.nanoTime() > deadline) {
                    throw new AssertionError("The last stable offset of " + partition + " does not come to its end " + end
                            + ": reader is at " + consumer.position(partition));
                }
            }
        }
        return reads;
    }

    @Override
    public String toString() {
        Map<Transaction.Outcome, Integer> outcomes = new HashMap<>();
        transactions.forEach(transaction -> outcomes.merge(transaction.outcome(), 1, Integer::sum));
        long reads = sessions.stream().mapToLong(List::size).sum();
        return "transactions " + outcomes + ", " + value + " records sent, " + reads + " read, clients begun " + lives + " times, "
                + sessions.size() + " assignments of partitions";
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
