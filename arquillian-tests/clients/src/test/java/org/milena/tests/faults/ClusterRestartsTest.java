package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.faults.DefaultClients;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.NextRelease;
import org.milena.tests.broker.Nodes;

/**
 * Three WildFly servers that are one cluster, and what operators and machines do to them on ordinary days: each is restarted, redeployed or upgraded
 * in turn, or one hangs. Kafka's clients have the settings they have by default.
 */
@LongRun
@NeedsMachine
@TestMethodOrder(MethodOrderer.OrderAnnotation.class) // class loaders are counted before other tests replace the EAR
class ClusterRestartsTest {

    private static final int NODES = 3;
    private static final String TOPIC = "t";
    /** What lives after a full collection. */
    private static final String HEAP = "GC.class_histogram";
    private static final String ONE_PER_CLASS_LOADER = "org.milena.broker.api.BrokerStatus";

    private static Nodes nodes;

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "only servers of our own are stopped");
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "restarts-" + System.currentTimeMillis()); // of this run alone
        nodes = new Nodes(dir, NODES);
        try (Admin admin = admin(nodes.bootstrap())) {
            Cluster.get(admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2)))
                    .configs(Map.of("min.insync.replicas", "2")))).all());
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (nodes != null) {
            nodes.close();
        }
    }

    private static Admin admin(String bootstrap) {
        return Admin.create(Map.of("bootstrap.servers", bootstrap));
    }

    @Test
    void clientsDoNotNoticeThatEachServerIsRestarted() throws Exception {
        try (Admin admin = admin(nodes.bootstrap()); DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES)) {
            awaitInSync(admin);
            for (int node = 1; node <= NODES; node++) {
                clients.reset();
                nodes.stop(node);
                clients.awaitProgress();
                report("stop of " + node, clients);
                nodes.start(node);
                awaitInSync(admin);
                clients.awaitProgress();
                report("start of " + node, clients);
            }
            await("the preferred leaders are back", () -> partitions(admin).stream().allMatch(p -> p.leader().id() == p.replicas().get(0).id()));
            clients.awaitProgress();
            report("preferred leaders", clients);
            assertThat(clients.rebalances()).as("rebalances").isZero();
        }
    }

    /** Each in turn, so that one of them coordinates JGroups when it goes, and one has been sent the others' chunks. */
    @Test
    @Order(1)
    void aMemberThatIsUndeployedLeavesNothingInItsServer() throws Exception {
        try (Admin admin = admin(nodes.bootstrap()); DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES)) {
            for (int node : List.of(1, 2, 3, 1)) {
                awaitInSync(admin);
                await("server " + node + " shares a cache", () -> nodes.jcmd(node, HEAP).contains("org.milena.broker.cache.store.GroupStore"));
                clients.awaitProgress();
                nodes.undeploy(node);
                assertThat(nodes.jcmd(node, "Thread.print")).doesNotContain("\"milena-", "\"jgroups", "\"Rx");
                await("server " + node + " has released the class loader", () -> !nodes.jcmd(node, HEAP).contains(ONE_PER_CLASS_LOADER));
                nodes.deploy(node);
            }
            awaitInSync(admin);
            clients.awaitProgress();
        }
    }

    @Test
    void twoReleasesAreOneClusterUntilAllHaveTheNewOne(@TempDir Path work) throws Exception {
        Path current = Path.of(System.getProperty("milena.test.ear"));
        Path next = NextRelease.build(current, work);
        String raised = "The cluster now uses feature level " + NextRelease.LEVEL;
        try (Admin admin = admin(nodes.bootstrap()); DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES)) {
            replace(1, next, admin, clients);
            assertThat(nodes.logged("schema of the metadata database is now at version 999")).isOne();
            replace(1, current, admin, clients);
            for (int node = 1; node <= NODES; node++) {
                assertThat(nodes.logged(raised)).isZero();
                replace(node, next, admin, clients);
            }
            await("the new level is in use", () -> nodes.logged(raised) > 0);

            assertThatThrownBy(() -> replace(1, current, admin, clients)).hasMessageContaining("This release is too old to join the cluster");
            replace(1, next, admin, clients);
        }
    }

    private static void replace(int node, Path ear, Admin admin, DefaultClients clients) throws Exception {
        nodes.stop(node);
        nodes.install(node, ear);
        nodes.start(node);
        awaitInSync(admin);
        clients.awaitProgress();
    }

    private static void report(String what, DefaultClients clients) {
        System.out.println("ClusterRestartsTest: " + what + ", longest waits in ms " + clients.longestWaits());
        clients.reset();
    }

    private static List<TopicPartitionInfo> partitions(Admin admin) {
        return Cluster.get(admin.describeTopics(List.of(TOPIC)).allTopicNames()).get(TOPIC).partitions();
    }

    private static void awaitInSync(Admin admin) throws Exception {
        await("all replicas are in sync", () -> partitions(admin).stream().allMatch(partition -> partition.isr().size() == NODES));
    }

    /** A request to a broker that hangs times out, and the next one goes to another broker. */
    private static void await(String what, Callable<Boolean> condition) {
        Wait.until(what, ExternalProcess.PATIENCE, () -> {
            try {
                return condition.call();
            } catch (TimeoutException hungBroker) {
                return false;
            }
        });
    }

    /** The time is printed. What clients wait for that had asked the server when it hung is their own request.timeout.ms, and not measured here. */
    @Test
    void aServerThatHangsIsReplaced() throws Exception {
        int controller;
        try (Admin admin = admin(nodes.bootstrap())) {
            awaitInSync(admin);
            controller = Cluster.get(admin.describeCluster().controller()).id();
        }
        for (int hung : List.of(controller, controller % NODES + 1)) {
            String others = List.of(nodes.bootstrap().split(",")).stream().filter(address -> !address.endsWith(String.valueOf(19_090 + hung)))
                    .reduce((a, b) -> a + "," + b).orElseThrow();
            String group;
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", others, "request.timeout.ms", "1000", "default.api.timeout.ms", "1000"))) {
                awaitInSync(admin);
                group = groupCoordinatedBy(hung, admin);
                nodes.hang(hung);
                long since = System.nanoTime();
                try {
                    await("others lead", () -> partitions(admin).stream().noneMatch(p -> p.leader() == null || p.leader().id() == hung));
                    await("another coordinates", () -> coordinator(group, admin).filter(id -> id != hung).isPresent());
                    long replaced = System.nanoTime();
                    write(others);
                    commit(others, group);
                    long served = System.nanoTime();
                    System.out.println("ClusterRestartsTest: server " + hung + (hung == controller ? ", the controller," : "")
                            + " was replaced after "
                            + TimeUnit.NANOSECONDS.toMillis(replaced - since) + " ms, all was written and committed after "
                            + TimeUnit.NANOSECONDS.toMillis(served - since) + " ms");
                } finally {
                    nodes.resume(hung);
                }
                awaitInSync(admin);
            }
        }
    }

    private static String groupCoordinatedBy(int node, Admin admin) throws Exception {
        for (int i = 0;; i++) {
            String group = "g" + i;
            commit(nodes.bootstrap(), group);
            if (coordinator(group, admin).filter(id -> id == node).isPresent()) {
                return group;
            }
        }
    }

    private static Optional<Integer> coordinator(String group, Admin admin) {
        return Optional.ofNullable(Cluster.get(admin.describeConsumerGroups(List.of(group)).all()).get(group).coordinator()).map(node -> node.id());
    }

    private static void write(String bootstrap) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int partition = 0; partition < NODES; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, null, new byte[10])).get();
            }
        }
    }

    private static void commit(String bootstrap, String group) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrap, "group.id", group),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(1)));
        }
    }
}
