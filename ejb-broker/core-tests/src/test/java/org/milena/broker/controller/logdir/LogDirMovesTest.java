package org.milena.broker.controller.logdir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.operation.BrokerOperations.BrokerLoad;
import org.milena.broker.api.operation.BrokerOperations.Load;
import org.milena.broker.api.operation.BrokerOperations.LogDirectory;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.TopicContents;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/** Moves replicas between the log directories of a standalone broker with Kafka's Admin client, while other clients use them. */
class LogDirMovesTest {

    private static final String THROTTLE = "replica.alter.log.dirs.io.max.bytes.per.second";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private EmbeddedBroker broker;
    private Admin admin;
    private String first;
    private String second;

    @BeforeEach
    void startWithATopic() throws Exception {
        first = dir.resolve("first").toString();
        second = dir.resolve("second").toString();
        start(first + "," + second);
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }

    private void start(String logDirs) {
        broker = EmbeddedBroker.start(dir, store, Map.of("log.dirs", logDirs, "milena.log.dir.min.free", "0", "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1"));
        broker.delayMarkers(0);
        admin = Admin.create(broker.properties());
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private void set(String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private Map<TopicPartition, ReplicaInfo> replicasIn(String directory) throws Exception {
        return admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1).get(directory).replicaInfos();
    }

    private void requestMoves(String from, String to) throws Exception {
        Map<TopicPartitionReplica, String> moves = new HashMap<>();
        replicasIn(from).keySet().forEach(partition -> moves.put(new TopicPartitionReplica(partition.topic(), partition.partition(), 1), to));
        admin.alterReplicaLogDirs(moves).all().get();
    }

    private void drain(String from, String to) throws Exception {
        requestMoves(from, to);
        Wait.until(from + " is empty", () -> replicasIn(from).isEmpty());
    }

    private KafkaProducer<String, String> producer(String... config) {
        return new KafkaProducer<>(broker.properties(config), new StringSerializer(), new StringSerializer());
    }

    private List<String> produce(int count) {
        List<String> values = IntStream.range(0, count).mapToObj(String::valueOf).toList();
        try (KafkaProducer<String, String> producer = producer()) {
            values.forEach(value -> producer.send(new ProducerRecord<>("orders", value)));
        }
        return values;
    }

    @Test
    @Proves(THROTTLE)
    void aThrottledMoveShowsItsFutureReplica() throws Exception {
        produce(10);
        set(THROTTLE, "0");
        requestMoves(first, second);
        TopicPartitionReplica replica = new TopicPartitionReplica("orders", 0, 1);
        assertThat(admin.describeReplicaLogDirs(List.of(replica)).all().get().get(replica)).satisfies(info -> {
            assertThat(info.getCurrentReplicaLogDir()).isEqualTo(first);
            assertThat(info.getFutureReplicaLogDir()).isEqualTo(second);
            assertThat(info.getFutureReplicaOffsetLag()).isEqualTo(10);
        });
        set(THROTTLE, "1000000");
        Wait.until("the move has ended", () -> replicasIn(first).isEmpty());
        assertThat(replicasIn(second).get(ORDERS).isFuture()).isFalse();
    }

    @Test
    void operationsCountAMovingReplicaOnlyInItsSource() throws Exception {
        produce(10);
        long size = replicasIn(first).get(ORDERS).size();
        set(THROTTLE, "0");
        set("cordoned.log.dirs", first);
        requestMoves(first, second);
        Caller anna = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");
        Operations operations = broker.broker().operations();
        assertThat(operations.brokers().logDirectories(anna, 1).toCompletableFuture().get())
                .extracting(LogDirectory::partitions, LogDirectory::bytes, LogDirectory::cordoned, LogDirectory::futureReplicas)
                .containsExactly(tuple(1, size, true, 0), tuple(0, 0L, false, 1));
        Wait.untilAsserted("the console shows the move", () -> assertThat(broker.broker().monitoring().totals().disks())
                .extracting(Disk::partitions, Disk::bytes, Disk::cordoned, Disk::futureReplicas)
                .containsExactly(tuple(1, size, true, 0), tuple(0, 0L, false, 1)));
        assertThat(operations.topics().partitionSizes(anna, "orders").toCompletableFuture().get()).isEqualTo(Map.of(0, size));
        assertThat(operations.brokers().planBalance(anna, Set.of()).toCompletableFuture().get().brokers()).singleElement()
                .extracting(BrokerLoad::before).isEqualTo(new Load(1, 1, size));
    }

    @Test
    void aDrainedDirectoryCanBeRemovedWithoutAWarning() throws Exception {
        List<String> values = produce(10);
        set("cordoned.log.dirs", first);
        drain(first, second);
        stop();
        try (Logged log = new Logged("org.milena.broker")) {
            start(second);
            assertThat(TopicContents.committed(broker, "orders").values()).isEqualTo(values);
            set("log.cleaner.backoff.ms", "1000"); // the obsolete cordon blocks no other change
            admin.createTopics(List.of(new NewTopic("new", 1, (short) 1))).all().get();
            assertThat(log.levels()).as("%s", log.messages()).doesNotContain(Level.WARNING, Level.SEVERE);
        }
    }

    @Test
    void transactionsAndTheirReaderDoNotNoticeMoves() throws Exception {
        AtomicBoolean isDone = new AtomicBoolean();
        AtomicInteger transactions = new AtomicInteger();
        CompletableFuture<List<String>> committed = CompletableFuture.supplyAsync(() -> transact(isDone, transactions), LogDirMovesTest::inThread);
        CompletableFuture<List<String>> read = CompletableFuture.supplyAsync(() -> consume(committed), LogDirMovesTest::inThread);
        try {
            for (int round = 0; round < (Seeds.isLongRun() ? 500 : 10); round++) {
                int before = transactions.get();
                Wait.until("another transaction", () -> transactions.get() > before || committed.isDone());
                drain(round % 2 == 0 ? first : second, round % 2 == 0 ? second : first); // the coordinator's log moves too
            }
        } finally {
            isDone.set(true);
        }
        assertThat(read.get()).isNotEmpty().isEqualTo(committed.get());
        stop();
        start(first + "," + second);
        assertThat(TopicContents.committed(broker, "orders").values()).isEqualTo(committed.get());
    }

    private static void inThread(Runnable task) {
        new Thread(task).start();
    }

    /** Aborts every third transaction, and returns the values of the others. */
    private List<String> transact(AtomicBoolean isDone, AtomicInteger transactions) {
        List<String> committed = new ArrayList<>();
        try (KafkaProducer<String, String> producer = producer("transactional.id", "mover", "batch.size", "0", "retry.backoff.ms", "5")) {
            producer.initTransactions();
            for (int i = 0; !isDone.get(); i = transactions.incrementAndGet()) {
                List<String> values = IntStream.range(i * 20, i * 20 + 20).mapToObj(String::valueOf).toList();
                producer.beginTransaction();
                values.forEach(value -> producer.send(new ProducerRecord<>("orders", value)));
                producer.flush();
                if (i % 3 == 1) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.addAll(values);
                }
            }
        }
        return committed;
    }

    private List<String> consume(CompletableFuture<List<String>> committed) {
        Properties config = broker.properties("isolation.level", "read_committed", "auto.offset.reset", "none", "fetch.max.wait.ms", "50");
        List<String> read = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(ORDERS));
            consumer.seek(ORDERS, 0);
            while (!committed.isDone()) {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> read.add(record.value()));
            }
            Wait.until("all committed records are read", () -> {
                consumer.poll(Duration.ofMillis(20)).forEach(record -> read.add(record.value()));
                return read.size() >= committed.join().size();
            });
        }
        return read;
    }
}
