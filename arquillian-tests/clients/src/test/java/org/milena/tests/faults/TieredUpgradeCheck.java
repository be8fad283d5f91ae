package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;

/**
 * What the clients of a tiered topic observe during a rolling upgrade. One thread keeps writing, and another keeps reading the topic from its first
 * offset, which is only in the bucket. A record's value follows from its partition and offset. Each broker is the preferred leader of one partition.
 */
final class TieredUpgradeCheck implements AutoCloseable {

    /** A record leaves the disks within seconds. */
    static final Map<String, String> TOPIC_CONFIGS = Map.of("remote.storage.enable", "true", "segment.ms", "10000", "local.retention.ms", "1000");

    private static final String TOPIC = "history";
    /** The pauses leave CPU time for the servers. */
    private static final long WRITER_PAUSE_MS = 100;
    private static final long READER_PAUSE_MS = 5_000;

    private final String bootstrap;
    private final Admin admin;
    private final int brokers;
    private final List<TopicPartition> partitions;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<Void>> clients = new ArrayList<>();
    /** Every partition has acknowledged the offsets below this one. */
    private final AtomicLong written = new AtomicLong();
    /** How often the reader has started at the first offset. */
    private final AtomicLong passes = new AtomicLong();

    TieredUpgradeCheck(String bootstrap, Admin admin) {
        this.bootstrap = bootstrap;
        this.admin = admin;
        this.brokers = bootstrap.split(",").length;
        this.partitions = partitionsOf(TOPIC);
        Map<Integer, List<Integer>> replicas = partitions.stream().collect(Collectors.toMap(TopicPartition::partition, this::replicasOf));
        Cluster.get(admin.createTopics(List.of(new NewTopic(TOPIC, replicas).configs(TOPIC_CONFIGS))).all());
        Cluster.awaitLeaders(admin, partitions);
        clients.add(threads.submit(this::write));
        clients.add(threads.submit(this::read));
    }

    /** Creates the directory that serves as the bucket. An S3 server on the loopback address is out of reach for the servers' namespaces. */
    static Map<String, String> brokerConfigs(Path bucket) throws IOException {
        return Map.of("remote.log.storage.system.enable", "true", "milena.remote.url", "file:" + Files.createDirectories(bucket).toAbsolutePath(),
                "remote.log.manager.task.interval.ms", "5000", "log.retention.check.interval.ms", "5000");
    }

    private List<TopicPartition> partitionsOf(String topic) {
        return IntStream.range(0, brokers).mapToObj(partition -> new TopicPartition(topic, partition)).toList();
    }

    private List<Integer> replicasOf(TopicPartition partition) {
        return IntStream.range(0, brokers).mapToObj(position -> (partition.partition() + position) % brokers + 1).toList();
    }

    /** Each broker leads a partition, uploads new records, deletes them from its disk, and serves the whole history. All must be running. */
    void assertEachBrokerUploadsAndServes() {
        await("the preferred leaders of " + TOPIC, this::electPreferredLeaders);
        assertUploadsGoOn(TOPIC);
        long pass = passes.get() + 1;
        await("a new, complete read of " + TOPIC, () -> passes.get() > pass);
    }

    /** The next record of each partition leaves its leader's disk. The topic has one partition for each broker, and is being written. */
    void assertUploadsGoOn(String topic) {
        Map<TopicPartition, Long> ends = partitionsOf(topic).stream()
                .collect(Collectors.toMap(partition -> partition, partition -> Cluster.offset(admin, partition, OffsetSpec.latest())));
        ends.forEach((partition, end) -> {
            await("offset " + end + " of " + partition + " to be only in the bucket",
                    () -> Cluster.offset(admin, partition, OffsetSpec.earliestLocal()) > end);
            assertThat(Cluster.offset(admin, partition, OffsetSpec.earliest())).as("the log start offset of " + partition).isZero();
        });
    }

    private boolean electPreferredLeaders() {
        Cluster.get(admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(partitions)).partitions()); // The leaders show the outcome.
        return Cluster.get(admin.describeTopics(List.of(TOPIC)).allTopicNames()).get(TOPIC).partitions().stream()
                .allMatch(partition -> partition.leader() != null && partition.leader().id() == partition.replicas().get(0).id());
    }

    private void await(String what, Callable<Boolean> condition) {
        Wait.until(what, ServiceLoad.TIMEOUT, () -> {
            for (Future<Void> client : clients) {
                if (client.isDone()) {
                    client.get(); // throws the error that has ended it
                }
            }
            return condition.call();
        });
    }

    private static byte[] valueAt(int partition, long offset) {
        return Cluster.bytes((partition + ":" + offset + " ").repeat(20));
    }

    private Void write() throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = Cluster.producer(Map.of("bootstrap.servers", bootstrap))) {
            while (true) {
                long offset = written.get();
                for (int partition = 0; partition < brokers; partition++) {
                    long assigned = producer.send(new ProducerRecord<>(TOPIC, partition, null, valueAt(partition, offset))).get().offset();
                    assertThat(assigned).as("the next offset of partition " + partition).isEqualTo(offset);
                }
                written.incrementAndGet();
                TimeUnit.MILLISECONDS.sleep(WRITER_PAUSE_MS);
            }
        }
    }

    private Void read() throws InterruptedException {
        try (KafkaConsumer<byte[], byte[]> consumer = Cluster.consumer(Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "none"))) {
            consumer.assign(partitions);
            while (true) {
                passes.incrementAndGet();
                readUpTo(consumer, written.get());
                TimeUnit.MILLISECONDS.sleep(READER_PAUSE_MS);
            }
        }
    }

    private void readUpTo(KafkaConsumer<byte[], byte[]> consumer, long end) {
        partitions.forEach(partition -> consumer.seek(partition, 0));
        long[] next = new long[brokers];
        while (partitions.stream().anyMatch(partition -> next[partition.partition()] < end)) {
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(500))) {
                assertThat(record.offset()).as("the next offset read from partition %d", record.partition()).isEqualTo(next[record.partition()]++);
                assertThat(record.value()).isEqualTo(valueAt(record.partition(), record.offset()));
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        Wait.until("the end of the clients of " + TOPIC, threads::isTerminated);
    }
}
