package org.milena.broker.ejb.writers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Fills a bucket with every kind of object and manifest line. The second argument is the bucket's directory.
 *
 * <p>Records are {@link #STEP_MS} apart, which is more than {@code segment.ms}. Each batch therefore begins a segment, and the objects are small.
 */
public final class TieredWriter {

    private static final long STEP_MS = 60_000;
    /** 1 January 2026. */
    private static final long FIRST_TIMESTAMP = 1_767_225_600_000L;
    /** A manifest moves its oldest 128 segments to a page when it has more than 256. */
    private static final int HISTORY_RECORDS = 260;
    private static final int PURGED_RECORDS = 120;
    private static final int EXPIRED_RECORDS = 122;
    private static final String DELETE_DELAY = "milena.remote.delete.delay.ms";

    private final Clients clients;
    private final Path bucket;

    private TieredWriter(Clients clients, Path bucket) {
        this.clients = clients;
        this.bucket = bucket;
    }

    public static void main(String[] arguments) throws Exception {
        try (Clients clients = new Clients(arguments[0])) {
            TieredWriter writer = new TieredWriter(clients, Path.of(arguments[1]));
            writer.writeNumbers("history", HISTORY_RECORDS);
            writer.writeTransactions();
            writer.writeNumbers("discarded", 3);
            writer.expireHistory();
            writer.deleteTopic();
        }
    }

    private void createTiered(String topic) throws Exception {
        clients.create(topic, Map.of("remote.storage.enable", "true", "local.retention.bytes", "1", "segment.ms", String.valueOf(STEP_MS - 1)));
    }

    /** Leaves only the last record on the brokers' disks. */
    private void writeNumbers(String topic, int count) throws Exception {
        createTiered(topic);
        try (KafkaProducer<String, String> producer = clients.producer(Map.of("linger.ms", 0))) {
            for (int i = 0; i < count; i++) {
                producer.send(new ProducerRecord<>(topic, 0, FIRST_TIMESTAMP + i * STEP_MS, null, "h" + i)).get();
            }
        }
        stopRollingAndAwaitUploads(topic, count - 1);
    }

    /** Each transaction has two compressed batches in different segments. A marker has the broker's time, so the records' times begin now. */
    private void writeTransactions() throws Exception {
        createTiered("ledger");
        long timestamp = System.currentTimeMillis();
        try (KafkaProducer<String, String> producer = clients.producer(Map.of("transactional.id", "bookkeeper", "compression.type", "gzip"))) {
            producer.initTransactions();
            for (String transaction : List.of("first", "aborted", "second", "last")) {
                producer.beginTransaction();
                for (int i = 1; i <= 2; i++) {
                    timestamp += STEP_MS;
                    producer.send(new ProducerRecord<>("ledger", 0, timestamp, "키", transaction + " " + i)).get();
                }
                if (transaction.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }
        stopRollingAndAwaitUploads("ledger", 10);
    }

    private void stopRollingAndAwaitUploads(String topic, long localStartOffset) throws Exception {
        clients.alter(ConfigResource.Type.TOPIC, topic, Map.of("segment.ms", String.valueOf(Long.MAX_VALUE)));
        TopicPartition partition = new TopicPartition(topic, 0);
        Clients.await("the uploads of " + topic, () -> clients.admin().listOffsets(Map.of(partition, OffsetSpec.earliestLocal()))
                .partitionResult(partition).get().offset() >= localStartOffset);
    }

    /** The objects of the first records are deleted, which keeps the fixture small. Two more stay as the manifest's garbage. */
    private void expireHistory() throws Exception {
        setDeleteDelay("0");
        clients.deleteRecordsBefore("history", PURGED_RECORDS);
        Clients.await("the deletion of objects", () -> objects().stream().noneMatch(object -> isSegment(object, PURGED_RECORDS - 1)));

        setDeleteDelay("86400000");
        clients.deleteRecordsBefore("history", EXPIRED_RECORDS);
        Clients.await("a manifest with garbage", () -> objects().stream().filter(object -> object.getParent().endsWith("manifest"))
                .anyMatch(manifest -> text(manifest).contains("\noffsets " + EXPIRED_RECORDS + " ")));
    }

    /** Returns when every broker has the config, because a leader writes the delay that it knows into the manifest. */
    private void setDeleteDelay(String delayMs) throws Exception {
        clients.alter(ConfigResource.Type.BROKER, "", Map.of(DELETE_DELAY, delayMs));
        for (Node node : clients.admin().describeCluster().nodes().get()) {
            ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
            Clients.await("the delay on broker " + node.id(),
                    () -> delayMs.equals(clients.admin().describeConfigs(List.of(broker)).all().get().get(broker).get(DELETE_DELAY).value()));
        }
    }

    /** The topic's objects stay until the delay has passed. */
    private void deleteTopic() throws Exception {
        clients.admin().deleteTopics(List.of("discarded")).all().get();
        Clients.await("the topic's marker", () -> objects().stream().anyMatch(object -> object.getParent().endsWith("deleted")));
    }

    private static boolean isSegment(Path object, long baseOffset) {
        return object.getFileName().toString().matches("0*" + baseOffset + "-.*");
    }

    private List<Path> objects() throws IOException {
        while (true) {
            try (Stream<Path> files = Files.walk(bucket)) {
                return files.filter(Files::isRegularFile).toList();
            } catch (UncheckedIOException deletedMeanwhile) {
                continue;
            }
        }
    }

    private static String text(Path object) {
        try {
            return Files.readString(object);
        } catch (IOException deletedMeanwhile) {
            return "";
        }
    }
}
