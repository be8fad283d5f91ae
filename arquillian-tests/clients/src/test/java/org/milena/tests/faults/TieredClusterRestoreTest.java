package org.milena.tests.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Wait;
import org.milena.testing.process.S3Server;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/**
 * Three servers are restored from a backup that is older than their bucket. Every committed record that was uploaded must return, and no record that
 * has expired. That holds before the bucket is claimed and afterwards, and although a transaction of the backup times out in between.
 */
@LongRun
@NeedsMachine
class TieredClusterRestoreTest {

    private static final int NODES = 3;
    private static final String TRANSACTIONAL_ID = "open-at-the-backup";
    private static final String CLAIM = "milena.remote.claim";
    private static final int FEW = 100;
    /** So many records fill two segments. */
    private static final int MANY = 2_200;
    private static final String PADDING = " ".repeat(1_000);
    private static final Duration RETENTION = Duration.ofDays(1);

    private final History plain = new History("plain");
    private final History transactional = new History("transactional");
    private final History expiring = new History("expiring");
    private final List<History> histories = List.of(plain, transactional, expiring);
    private Nodes nodes;
    private Admin admin;

    @Test
    void uploadedRecordsReturnAndExpiredOnesDoNot() throws Exception {
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "the test only kills servers that it has started");
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "restore-" + System.currentTimeMillis());
        try (S3Server bucket = S3Server.s3Proxy(dir.resolve("bucket"));
             Nodes started = Nodes.onLoopback(dir, NODES, brokerConfigs(bucket));
             Admin client = Admin.create(Map.of("bootstrap.servers", started.bootstrap()))) {
            nodes = started;
            admin = client;
            Wait.until("all brokers", () -> Cluster.get(admin.describeCluster().nodes()).size() == NODES);
            Wait.until("the feature level", () -> nodes.countLogLines("The cluster now uses feature level") > 0);
            histories.forEach(History::create);
            writeAroundABackup();
            histories.forEach(History::awaitUpload);

            restore();
            Wait.forValue("the timeout of the restored transaction", this::transactionState, TransactionState.COMPLETE_ABORT::equals);
            histories.forEach(History::assertRestored);

            claimTheBucket();
            try (KafkaProducer<byte[], byte[]> producer = Cluster.producer(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                for (History history : histories) {
                    history.write(producer, MANY);
                }
            }
            histories.forEach(History::awaitUpload);
            histories.forEach(history -> history.assertIsComplete(history.read()));
        }
    }

    private static Map<String, String> brokerConfigs(S3Server bucket) {
        Map<String, String> configs = new HashMap<>(bucket.brokerConfigs("restore"));
        configs.put("remote.log.manager.task.interval.ms", "2000");
        configs.put("log.retention.check.interval.ms", "2000");
        return configs;
    }

    private void writeAroundABackup() throws Exception {
        long expiredTimestamp = System.currentTimeMillis() - RETENTION.multipliedBy(2).toMillis();
        try (KafkaProducer<byte[], byte[]> producer = Cluster.producer(Map.of("bootstrap.servers", nodes.bootstrap()));
             KafkaProducer<byte[], byte[]> transactor = Cluster.producer(Map.of("bootstrap.servers", nodes.bootstrap(),
                     "transactional.id", TRANSACTIONAL_ID))) {
            plain.write(producer, FEW);
            expiring.send(producer, FEW, expiredTimestamp);
            transactor.initTransactions();
            transactor.beginTransaction();
            transactional.write(transactor, FEW);

            nodes.backUp();

            transactor.commitTransaction();
            transactor.beginTransaction();
            transactional.send(transactor, FEW, System.currentTimeMillis());
            transactor.abortTransaction();
            transactor.beginTransaction();
            transactional.write(transactor, MANY);
            transactor.commitTransaction();
            plain.write(producer, MANY);

            // The backup has unlimited retention, so only the bucket can tell the restored cluster what has expired.
            long expiredEnd = expiring.send(producer, MANY, expiredTimestamp).lastKey() + 1;
            expiring.awaitUploadOf(FEW);
            set(new ConfigResource(ConfigResource.Type.TOPIC, expiring.partition.topic()), "retention.ms", String.valueOf(RETENTION.toMillis()));
            Wait.forValue("the expiry of the old records", () -> expiring.offset(OffsetSpec.earliest()), start -> start == expiredEnd);
            expiring.write(producer, MANY);
        }
    }

    private void restore() throws Exception {
        for (int node = 1; node <= NODES; node++) {
            nodes.kill(node);
        }
        nodes.restore();
        nodes.start(1, 2, 3);
    }

    private TransactionState transactionState() {
        return Cluster.get(admin.describeTransactions(List.of(TRANSACTIONAL_ID)).description(TRANSACTIONAL_ID)).state();
    }

    /** Uses the number that the alert names. */
    private void claimTheBucket() {
        List<MatchResult> alerts = Wait.forValue("the alert about the bucket's owner", () -> nodes.logMatches("config " + CLAIM + "=(\\d+)"),
                matches -> !matches.isEmpty());
        set(new ConfigResource(ConfigResource.Type.BROKER, ""), CLAIM, alerts.get(0).group(1));
    }

    private void set(ConfigResource resource, String key, String value) {
        AlterConfigOp operation = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        Cluster.get(admin.incrementalAlterConfigs(Map.of(resource, List.of(operation))).all());
    }

    /** A tiered topic with one partition, and what a consumer of committed records has to find in it. */
    private final class History {

        private final TopicPartition partition;
        /** The id of each record by its offset. */
        private final NavigableMap<Long, String> committed = new TreeMap<>();
        private long lastUploaded;

        History(String topic) {
            partition = new TopicPartition(topic, 0);
        }

        void create() {
            Cluster.get(admin.createTopics(List.of(new NewTopic(partition.topic(), 1, (short) NODES).configs(Map.of("remote.storage.enable", "true",
                    "segment.bytes", "1048576", "local.retention.bytes", "1", "retention.ms", "-1")))).all());
            Cluster.awaitLeaders(admin, List.of(partition));
        }

        void write(KafkaProducer<byte[], byte[]> producer, int count) throws Exception {
            committed.putAll(send(producer, count, System.currentTimeMillis()));
        }

        /** Sends records without expecting them back. */
        NavigableMap<Long, String> send(KafkaProducer<byte[], byte[]> producer, int count, long timestamp) throws Exception {
            List<String> ids = new ArrayList<>();
            List<Future<RecordMetadata>> results = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                ids.add(UUID.randomUUID().toString());
                results.add(producer.send(new ProducerRecord<>(partition.topic(), 0, timestamp, null, Cluster.bytes(ids.get(i) + PADDING))));
            }
            producer.flush();
            NavigableMap<Long, String> sent = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                sent.put(results.get(i).get().offset(), ids.get(i));
            }
            return sent;
        }

        long offset(OffsetSpec which) {
            return Cluster.offset(admin, partition, which);
        }

        /** Waits until more than a segment of the last write is only in the bucket. */
        void awaitUpload() {
            awaitUploadOf(committed.lastKey() - MANY / 2);
        }

        void awaitUploadOf(long offset) {
            Wait.forValue("offset " + offset + " of " + partition + " to leave the disk", () -> offset(OffsetSpec.earliestLocal()),
                    localStart -> localStart > offset);
            lastUploaded = Wait.forValue("the last tiered offset of " + partition, () -> offset(OffsetSpec.latestTiered()), last -> last >= offset);
        }

        /** Records that were not uploaded are lost, and no longer expected. */
        void assertRestored() {
            NavigableMap<Long, String> found = read();
            long last = found.isEmpty() ? lastUploaded : Math.max(lastUploaded, found.lastKey());
            committed.tailMap(last, false).clear();
            assertIsComplete(found);
            assertThat(offset(OffsetSpec.earliest())).as("the log start offset of " + partition).isEqualTo(committed.firstKey());
        }

        void assertIsComplete(NavigableMap<Long, String> found) {
            assertThat(found.keySet()).as("the offsets of " + partition).containsExactlyElementsOf(committed.keySet());
            assertThat(found).as("the records of " + partition).isEqualTo(committed);
        }

        NavigableMap<Long, String> read() {
            NavigableMap<Long, String> found = new TreeMap<>();
            try (KafkaConsumer<byte[], byte[]> consumer = Cluster.consumer(Map.of("bootstrap.servers", nodes.bootstrap(),
                    "isolation.level", "read_committed"))) {
                Cluster.readAll(consumer, partition.topic()).forEach(record -> found.put(record.offset(), new String(record.value(), UTF_8).strip()));
            }
            return found;
        }
    }
}
