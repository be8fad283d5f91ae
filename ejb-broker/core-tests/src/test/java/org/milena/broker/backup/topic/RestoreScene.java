package org.milena.broker.backup.topic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.TopicRestores.Job;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.ObjectStoreKeys;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Wait;

/** A broker whose bucket is a directory, with an operator and Kafka's clients. */
record RestoreScene(EmbeddedBroker broker, Path bucket) {

    static final Caller OPERATOR = new Caller("anna", Caller.Origin.APPLICATION, null);

    static Map<String, String> configs(Path bucket) throws IOException {
        return new HashMap<>(Map.of(ObjectStoreKeys.URL, "file:" + Files.createDirectories(bucket), BackupKeys.INTERVAL_MS, "50",
                "milena.segment.cache.bytes", "0", "offsets.topic.num.partitions", "2", "transaction.state.log.num.partitions", "1",
                "auto.create.topics.enable", "false", "group.initial.rebalance.delay.ms", "0"));
    }

    TopicRestores restores() {
        return broker.broker().topicRestores();
    }

    private BackupStatus status() {
        return BackupStatus.of(broker.broker().metadata().image());
    }

    /** Returns a complete point that has everything up to now. */
    String point() {
        long nowMs = System.currentTimeMillis();
        long heldMs = Wait.forValue("a hold", this::status, status -> status.heldMs() > nowMs).heldMs(); // It may have begun earlier.
        return Wait.forValue("a point", this::status, status -> status.newest().timeMs() > heldMs).newest().id();
    }

    void start(String point, String topic, String name) {
        restores().start(OPERATOR, point, topic, name).toCompletableFuture().join();
    }

    void restore(String point, String topic, String name) {
        start(point, topic, name);
        awaitEnd(name);
    }

    void awaitEnd(String name) {
        Wait.until("the topic", () -> broker.broker().metadata().image().topic(name) != null);
        Wait.forValue("the end of the restore", () -> job(name), Optional::isEmpty);
    }

    Optional<Job> job(String name) {
        return restores().jobs(OPERATOR).toCompletableFuture().join().stream().filter(job -> job.name().equals(name)).findAny();
    }

    Job awaitJob(String name, Predicate<Job> condition) {
        return Wait.forValue("the restore of " + name, () -> job(name), job -> job.filter(condition).isPresent()).orElseThrow();
    }

    Producer<String, String> producer(String... configs) {
        Properties properties = broker.properties(configs);
        properties.put("linger.ms", "0");
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    /** Sends each value in a batch of its own to partition 0, with its first character as the key. */
    static void send(Producer<String, String> producer, String topic, String... values) throws Exception {
        for (String value : values) {
            producer.send(new ProducerRecord<>(topic, 0, value.substring(0, 1), value)).get();
        }
    }

    void send(String topic, String... values) throws Exception {
        try (Producer<String, String> producer = producer()) {
            send(producer, topic, values);
        }
    }

    List<String> committed(String topic) {
        return TopicContents.committed(broker, topic).values();
    }

    /** Everything that a {@code read_committed} consumer sees of each record. */
    List<String> described(String topic) {
        return TopicContents.committed(broker, topic).records().stream().map(record -> record.partition() + " " + record.offset() + " "
                + record.timestamp() + " " + record.key() + " " + Objects.hashCode(record.value())).sorted().toList();
    }

    /** The only object in the bucket whose path has this part and whose bytes have this text. */
    Path objectWith(String part, String text) throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(bucket, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                try {
                    if (file.toString().contains(part) && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                        found.add(file);
                    }
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) { // An upload has renamed its temporary file.
                return FileVisitResult.CONTINUE;
            }
        });
        assertThat(found).hasSize(1);
        return found.get(0);
    }

    /** Makes reads of the pack with this text fail until the result is closed, so that a restore stays in the middle. */
    Closeable blockPackWith(String text) throws IOException {
        Path pack = objectWith("/pack/", text);
        Path aside = Files.move(pack, bucket.resolveSibling(pack.getFileName()));
        Files.createSymbolicLink(pack, pack);
        return () -> Files.move(aside, pack, StandardCopyOption.ATOMIC_MOVE);
    }
}
