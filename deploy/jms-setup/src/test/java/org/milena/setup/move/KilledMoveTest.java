package org.milena.setup.move;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Feature;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CheapJvm;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** Kills the process of a move while it sends, and resumes the move. */
@SecondTier
class KilledMoveTest {

    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path dir;
    private final List<EmbeddedBroker> brokers = new ArrayList<>();
    private Path clientConfig;

    /** The process that is killed. */
    static final class Mover {

        private Mover() {
        }

        public static void main(String[] arguments) throws IOException {
            BacklogMove.send(Path.of(arguments[0]), "", arguments[1], new PrintWriter(new StringWriter()));
        }
    }

    @AfterEach
    void stop() {
        brokers.forEach(EmbeddedBroker::close);
    }

    @Test
    void aKilledMoveLosesAndRepeatsNothing() throws Exception {
        killAndResume(1, 10_000, 1);
    }

    @Test
    @LongRun
    void alsoWhenItIsKilledOftenInACluster() throws Exception {
        killAndResume(3, 60_000, 8);
    }

    private void killAndResume(int clusterSize, int messages, int kills) throws Exception {
        startBrokers(clusterSize);
        MoveDirectory directory = new MoveDirectory(dir.resolve("move"));
        directory.begin(new MovePlan(List.of(journalWith(messages)), Map.of(), "", false));
        BacklogMove.export(directory.path(), "", clientConfig.toString());

        try (KafkaConsumer<String, String> log = consumer("read_uncommitted")) {
            for (int kill = 0; kill < kills; kill++) {
                long before = log.endOffsets(List.of(ORDERS)).get(ORDERS);
                try (ExternalProcess mover = startMover(directory)) {
                    Wait.until("a second transaction", () -> log.endOffsets(List.of(ORDERS)).get(ORDERS) > before + 1_500 || !mover.isAlive());
                    assertThat(mover.isAlive()).as("%s", mover.err()).isTrue();
                    ProcessHandle.of(mover.pid()).orElseThrow().destroyForcibly();
                    mover.awaitExit(Wait.TIMEOUT);
                }
            }
            assertThat(log.endOffsets(List.of(ORDERS)).get(ORDERS)).as("killed midway").isLessThan(messages);
        }

        StringWriter out = new StringWriter();
        BacklogMove.export(directory.path(), "", clientConfig.toString());
        BacklogMove.send(directory.path(), "", clientConfig.toString(), new PrintWriter(out));
        assertThat(out.toString()).contains("queue orders: " + messages + " in Artemis, " + messages + " in Milena");
        assertThat(committedBodies()).isEqualTo(IntStream.range(0, messages).mapToObj(String::valueOf).toList());
    }

    private void startBrokers(int size) throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        for (int id = 1; id <= size; id++) {
            Map<String, String> config = Map.of("node.id", String.valueOf(id), "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                    "sasl.enabled.mechanisms", "PLAIN", "super.users", "User:root", "milena.acl.mode", "enforce",
                    "offsets.topic.num.partitions", "3", "transaction.state.log.num.partitions", "3",
                    "listener.name.sasl_plaintext.plain.sasl.jaas.config", LOGIN + "user_root=secret user_mover=secret;");
            Path data = dir.resolve("broker-" + id);
            brokers.add(size == 1 ? EmbeddedBroker.start(data, store, config) : EmbeddedBroker.startMember(data, store.forAnother(), config));
        }
        if (size > 1) {
            Wait.until("all brokers", () -> brokers.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == size));
            store.raiseLevel(Feature.PRIORITY_AND_EXPIRY.level(), Set.of());
        }
        clientConfig = Files.write(dir.resolve("client.properties"), List.of("security.protocol=SASL_PLAINTEXT", "sasl.mechanism=PLAIN",
                "bootstrap.servers=" + brokers.stream().map(EmbeddedBroker::bootstrap).collect(Collectors.joining(",")),
                "sasl.jaas.config=" + LOGIN + "username=mover password=secret;"));
        grantDocumentedRights();
    }

    private void grantDocumentedRights() throws Exception {
        Properties root = Utils.loadProps(clientConfig.toString());
        root.put("sasl.jaas.config", LOGIN + "username=root password=secret;");
        try (Admin admin = Admin.create(root)) {
            admin.createAcls(List.of(acl(ResourceType.TOPIC, ORDERS.topic(), AclOperation.READ),
                    acl(ResourceType.TOPIC, ORDERS.topic(), AclOperation.WRITE), acl(ResourceType.TOPIC, ORDERS.topic(), AclOperation.CREATE),
                    acl(ResourceType.GROUP, "milena-jms-move-", AclOperation.READ),
                    acl(ResourceType.TRANSACTIONAL_ID, "milena-jms-move-", AclOperation.WRITE))).all().get();
        }
        Wait.until("the ACLs", () -> brokers.stream().map(b -> AclMetadata.of(b.broker().metadata().image()).revision()).distinct().count() == 1);
    }

    private static AclBinding acl(ResourceType type, String prefix, AclOperation operation) {
        return new AclBinding(new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:mover", "*", operation, AclPermissionType.ALLOW));
    }

    private MovePlan.Journal journalWith(int messages) throws Exception {
        OldArtemis artemis = new OldArtemis(dir.resolve("artemis"));
        artemis.start();
        try (JMSContext context = artemis.factory().createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue orders = context.createQueue(ORDERS.topic());
            for (int number = 0; number < messages; number++) {
                context.createProducer().send(orders, String.valueOf(number));
            }
            context.commit();
        } finally {
            artemis.stop();
        }
        return artemis.journal(Map.of(ORDERS.topic(), (long) messages));
    }

    private ExternalProcess startMover(MoveDirectory directory) {
        return ExternalProcess.start(CheapJvm.command("-Xmx64m", "-cp", System.getProperty("java.class.path"), Mover.class.getName(),
                directory.path().toString(), clientConfig.toString()), Map.of());
    }

    private List<String> committedBodies() throws IOException {
        List<String> bodies = new ArrayList<>();
        try (KafkaConsumer<String, String> all = consumer("read_uncommitted"); KafkaConsumer<String, String> log = consumer("read_committed")) {
            long end = all.endOffsets(List.of(ORDERS)).get(ORDERS);
            log.assign(List.of(ORDERS));
            log.seekToBeginning(List.of(ORDERS));
            Wait.until("the log end offset", () -> {
                log.poll(Duration.ofMillis(100)).forEach(each -> bodies.add(each.value()));
                return log.position(ORDERS) >= end;
            });
        }
        return bodies;
    }

    private KafkaConsumer<String, String> consumer(String isolationLevel) throws IOException {
        Properties config = Utils.loadProps(clientConfig.toString());
        config.putAll(Map.of("isolation.level", isolationLevel, "max.poll.records", "100000"));
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }
}
