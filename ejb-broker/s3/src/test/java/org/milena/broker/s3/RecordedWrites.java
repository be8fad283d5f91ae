package org.milena.broker.s3;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/**
 * Two transactional producers, and every offset that was acknowledged to them. Their timeouts outlast a restart of the broker, so the outcome of each
 * transaction is known. Used by one thread at a time.
 */
final class RecordedWrites implements AutoCloseable {

    private static final int VALUE_BYTES = 8_192;
    /** More than a batch's header with that of its only record, or a transaction marker. */
    private static final int MAX_OVERHEAD_BYTES = 100;
    private static final String TIMEOUT_MS = "600000";

    /** The number determines the value. */
    private record Written(long offset, int number, boolean isCommitted) {
    }

    private record Sent(int number, Future<RecordMetadata> acknowledgement) {
    }

    private final String bootstrap;
    private final List<TopicPartition> partitions;
    private final Random random;
    private final List<KafkaProducer<String, String>> producers;
    private final Map<TopicPartition, NavigableMap<Long, Written>> written;
    private int count;

    RecordedWrites(String bootstrap, List<TopicPartition> partitions, Random random) {
        this.bootstrap = bootstrap;
        this.partitions = partitions;
        this.random = random;
        written = partitions.stream().collect(Collectors.toMap(Function.identity(), partition -> new TreeMap<>()));
        producers = IntStream.range(0, 2).mapToObj(i -> new KafkaProducer<>(EmbeddedBroker.clientProperties(bootstrap, "acks", "all",
                "transactional.id", "writer-" + i, "transaction.timeout.ms", TIMEOUT_MS, "delivery.timeout.ms", TIMEOUT_MS,
                "max.block.ms", TIMEOUT_MS), new StringSerializer(), new StringSerializer())).toList();
        producers.forEach(KafkaProducer::initTransactions);
    }

    /** Runs one transaction of each producer. They overlap, have about 160 KB together, and one in four is aborted. */
    void transact() throws ExecutionException, InterruptedException {
        List<List<Sent>> open = producers.stream().map(this::begin).toList();
        for (int i = 0; i < producers.size(); i++) {
            KafkaProducer<String, String> producer = producers.get(i);
            producer.flush();
            boolean commits = random.nextInt(4) > 0;
            for (Sent sent : open.get(i)) {
                RecordMetadata at = sent.acknowledgement().get();
                Written record = new Written(at.offset(), sent.number(), commits);
                assertThat(written.get(new TopicPartition(at.topic(), at.partition())).put(at.offset(), record)).as("a record at " + at).isNull();
            }
            if (commits) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
        }
    }

    private List<Sent> begin(KafkaProducer<String, String> producer) {
        producer.beginTransaction();
        List<Sent> sent = new ArrayList<>();
        for (int remaining = 1 + random.nextInt(19); remaining > 0; remaining--) {
            int number = count++;
            TopicPartition partition = partitions.get(number % partitions.size());
            sent.add(new Sent(number, producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value(number)))));
        }
        return sent;
    }

    private static String value(int number) {
        return "%015d,".formatted(number).repeat(VALUE_BYTES / 16);
    }

    int count() {
        return count;
    }

    /** An upper bound, by about one percent, for the size of the log from this offset on. */
    long bytesFrom(TopicPartition partition, long offset) {
        NavigableMap<Long, Written> all = written.get(partition);
        long endOffset = all.lastKey() + 1 + producers.size(); // with the last markers
        return (long) all.tailMap(offset).size() * VALUE_BYTES + (endOffset - offset) * MAX_OVERHEAD_BYTES;
    }

    /** Reads from an offset to the end, and expects exactly the acknowledged records that the isolation level shows. No transaction may be open. */
    void verify(TopicPartition partition, long from, IsolationLevel isolation) {
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(EmbeddedBroker.clientProperties(bootstrap,
                "isolation.level", isolation.toString(), "auto.offset.reset", "none"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, from);
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            Wait.until("offset " + end + " of " + partition, Wait.TIMEOUT, () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                    int number = Integer.parseInt(record.value().substring(0, record.value().indexOf(',')));
                    assertThat(record.value().equals(value(number))).as("the value at offset %d is intact", record.offset()).isTrue();
                    read.add(number + " at " + record.offset());
                }
                return consumer.position(partition) >= end;
            }, () -> consumer.position(partition));
        }
        assertThat(read).as("%s from offset %d, with %s", partition, from, isolation).isNotEmpty().isEqualTo(written.get(partition).tailMap(from)
                .values().stream().filter(record -> record.isCommitted() || isolation == IsolationLevel.READ_UNCOMMITTED)
                .map(record -> record.number() + " at " + record.offset()).toList());
    }

    @Override
    public void close() {
        producers.forEach(producer -> producer.close(Duration.ZERO));
    }
}
