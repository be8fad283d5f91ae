package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.SecondTier;

/** Several log directories, and very many partitions, against the whole broker. */
@SecondTier
class ManyLogDirsTest {

    @TempDir
    private Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    private EmbeddedBroker start() {
        return EmbeddedBroker.start(dir.resolve("data"), store, Map.of("log.dirs", dir.resolve("a") + "," + dir.resolve("b")));
    }

    private static KafkaProducer<String, String> producer(EmbeddedBroker broker) {
        return new KafkaProducer<>(broker.properties("delivery.timeout.ms", "3000", "request.timeout.ms", "1000", "linger.ms", "0",
                "max.block.ms", "3000"), new StringSerializer(), new StringSerializer());
    }

    /** Sends a record to each partition of "orders" at once, so that the delivery timeouts of offline partitions overlap. */
    private static List<Future<RecordMetadata>> sendToEachPartition(KafkaProducer<String, String> producer) {
        return IntStream.range(0, 6).mapToObj(partition -> producer.send(new ProducerRecord<>("orders", partition, null, "more"))).toList();
    }

    private static void create(EmbeddedBroker broker, String topic, int partitions) throws Exception {
        try (Admin admin = Admin.create(broker.properties("request.timeout.ms", "300000"))) {
            admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)), new CreateTopicsOptions().timeoutMs(300_000)).all().get();
        }
    }

    @Test
    void aDirectoryThatIsGoneAtStartTakesOnlyItsPartitionsAlong() throws Exception {
        try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
            create(broker, "orders", 6);
            for (int i = 0; i < 6; i++) {
                producer.send(new ProducerRecord<>("orders", i, null, "v" + i)).get();
            }
        }
        List<Integer> inA = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            if (Files.exists(dir.resolve("a/orders-" + i))) {
                inA.add(i);
            }
        }
        assertThat(inA).hasSize(3);
        Files.move(dir.resolve("b"), dir.resolve("away"));
        Files.writeString(dir.resolve("b"), "a file where a directory should be");
        try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
            List<Future<RecordMetadata>> sent = sendToEachPartition(producer);
            for (int i = 0; i < 6; i++) {
                if (inA.contains(i)) {
                    assertThat(sent.get(i).get().offset()).isEqualTo(1);
                } else {
                    assertThatThrownBy(sent.get(i)::get).isInstanceOf(ExecutionException.class);
                }
            }
            create(broker, "new", 2);
            assertThat(producer.send(new ProducerRecord<>("new", 1, null, "first")).get().offset()).isZero();
        }
        Files.delete(dir.resolve("b"));
        Files.move(dir.resolve("away"), dir.resolve("b"));
        try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
            for (int i = 0; i < 6; i++) {
                assertThat(producer.send(new ProducerRecord<>("orders", i, null, "last")).get().offset()).isEqualTo(inA.contains(i) ? 2 : 1);
            }
        }
    }

    /** A mount point without its disk is an empty directory: what is on the disk must neither be hidden nor written anew. */
    @Test
    void aDiskThatIsNotMountedLosesNothing() throws Exception {
        try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
            create(broker, "orders", 6);
            for (int i = 0; i < 6; i++) {
                producer.send(new ProducerRecord<>("orders", i, null, "v" + i)).get();
            }
        }
        Files.move(dir.resolve("b"), dir.resolve("away"));
        int refused = 0;
        for (int start = 0; start < 2; start++) {
            try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
                refused = 0;
                for (Future<RecordMetadata> sent : sendToEachPartition(producer)) {
                    try {
                        assertThat(sent.get().offset()).isEqualTo(start + 1);
                    } catch (ExecutionException e) {
                        refused++;
                    }
                }
            }
            assertThat(refused).isEqualTo(3);
        }
        try (Stream<Path> files = Files.walk(dir.resolve("b"))) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
        Files.move(dir.resolve("away"), dir.resolve("b"));
        try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
            long records = 0;
            for (int i = 0; i < 6; i++) {
                records += producer.send(new ProducerRecord<>("orders", i, null, "last")).get().offset();
            }
            assertThat(records).isEqualTo(6 + 2 * 3);
        }
    }

    @Test
    void aNewDatabaseKeepsWhatADynamicSettingKept() throws Exception {
        try (EmbeddedBroker broker = start(); Admin admin = Admin.create(broker.properties())) {
            create(broker, "orders", 2);
            ConfigResource allBrokers = new ConfigResource(ConfigResource.Type.BROKER, "");
            admin.incrementalAlterConfigs(Map.of(allBrokers, List.of(new AlterConfigOp(new ConfigEntry("log.retention.ms", "-1"), OpType.SET)))).all().get();
        }
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(),
                Map.of("log.dirs", dir.resolve("a") + "," + dir.resolve("b") + "," + dir.resolve("new")))) {
            assertThat(broker.broker().logs().logs()).hasSize(2).allSatisfy(log -> assertThat(log.config().retentionMs()).isEqualTo(-1));
        }
        assertThat(dir.resolve("new/milena-settings.properties")).content().contains("broker//log.retention.ms=-1");
    }

    @Test
    void aDatabaseOfAnotherClusterIsLeftAsItIs() throws Exception {
        start().close();
        InMemoryMetadataStore others = new InMemoryMetadataStore();
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("others"), others, Map.of())) {
            create(broker, "theirs", 1);
        }
        var before = others.load();
        assertThatThrownBy(() -> EmbeddedBroker.start(dir.resolve("data"), others, Map.of("log.dirs", dir.resolve("a").toString())))
                .hasMessageContaining("belongs to cluster");
        assertThat(others.load()).isEqualTo(before);
    }

    /** 2,000 partitions in the long run. Prints what they cost; the bound on memory is per partition, and generous. */
    @Test
    void veryManyPartitionsStartAndServe() throws Exception {
        int partitions = Boolean.getBoolean("milena.long") ? 2_000 : 500;
        long created = System.nanoTime();
        try (EmbeddedBroker broker = start(); KafkaProducer<String, String> producer = producer(broker)) {
            create(broker, "many", partitions);
            report("creating " + partitions, created);
            for (int i = 0; i < partitions; i += partitions / 50) {
                producer.send(new ProducerRecord<>("many", i, null, "v")).get();
            }
        }
        long before = usedMemory();
        long opened = System.nanoTime();
        try (EmbeddedBroker broker = start()) {
            report("starting with " + partitions, opened);
            long perPartition = (usedMemory() - before) / partitions;
            System.out.println("heap per partition: " + perPartition + " bytes");
            assertThat(perPartition).isLessThan(16_384);
            try (KafkaProducer<String, String> producer = producer(broker)) {
                assertThat(producer.send(new ProducerRecord<>("many", 0, null, "v")).get().offset()).isEqualTo(1);
                assertThat(producer.send(new ProducerRecord<>("many", partitions - 1, null, "v")).get().offset()).isZero();
            }
        }
    }

    private static void report(String what, long since) {
        System.out.printf("%s partitions took %d ms%n", what, (System.nanoTime() - since) / 1_000_000);
    }

    private static long usedMemory() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
