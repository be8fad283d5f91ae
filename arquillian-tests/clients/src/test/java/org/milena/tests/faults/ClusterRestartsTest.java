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
 * Routine events in a cluster of three WildFly servers: a rolling restart, redeployment and upgrade, and a server that hangs. The Kafka clients use
 * their default configs.
 */
@LongRun
@NeedsMachine
@TestMethodOrder(MethodOrderer.OrderAnnotation.class) // The class loader leak test must run before other tests replace the EAR.
class ClusterRestartsTest {

    private static final int NODES = 3;
    private static final String TOPIC = "t";
    /** The {@code jcmd} command that lists the objects that survive a full garbage collection. */
    private static final String HEAP_HISTOGRAM = "GC.class_histogram";
    private static final String ONE_PER_CLASS_LOADER = "org.milena.broker.api.BrokerStatus";

    private static Nodes nodes;

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "the test only stops servers that it has started");
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "restarts-" + System.currentTimeMillis()); // unique to this run
        nodes = new Nodes(dir, NODES);
        try (Admin admin = admin(nodes.bootstrap())) {
            SegmentCaches.keepInUse(admin);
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
    void aRollingRestartDoesNotDisruptClients() throws Exception {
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

    /** Undeploys each broker in turn, so that one is the JGroups coordinator at the time, and one has received cache chunks from the others. */
    @Test
    @Order(1)
    void anUndeployedBrokerLeaksNoThreadsOrClassLoader() throws Exception {
        try (Admin admin = admin(nodes.bootstrap()); DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES)) {
            for (int node : List.of(1, 2, 3, 1)) {
                awaitInSync(admin);
                await("server " + node + " shares a cache",
                        () -> nodes.jcmd(node, HEAP_HISTOGRAM).contains("org.milena.broker.cache.store.GroupStore"));
                clients.awaitProgress();
                nodes.undeploy(node);
                assertThat(nodes.jcmd(node, "Thread.print")).doesNotContain("\"milena-", "\"jgroups", "\"Rx");
                await("server " + node + " has released the class loader", () -> !nodes.jcmd(node, HEAP_HISTOGRAM).contains(ONE_PER_CLASS_LOADER));
                nodes.deploy(node);
            }
            awaitInSync(admin);
            clients.awaitProgress();
        }
    }

    @Test
    void theFeatureLevelRisesOnlyAfterAllBrokersAreUpgraded(@TempDir Path work) throws Exception {
        Path current = Path.of(System.getProperty("milena.test.ear"));
        Path next = NextRelease.build(current, work);
        String levelRaised = "The cluster now uses feature level " + NextRelease.LEVEL;
        try (Admin admin = admin(nodes.bootstrap()); DefaultClients clients = new DefaultClients(nodes.bootstrap(), TOPIC, NODES)) {
            restartWith(1, next, admin, clients);
            assertThat(nodes.countLogLines("schema of the metadata database is now at version 999")).isOne();
            restartWith(1, current, admin, clients);
            for (int node = 1; node <= NODES; node++) {
                assertThat(nodes.countLogLines(levelRaised)).isZero();
                restartWith(node, next, admin, clients);
            }
            await("the new level is in use", () -> nodes.countLogLines(levelRaised) > 0);

            assertThatThrownBy(() -> restartWith(1, current, admin, clients)).hasMessageContaining("This release is too old to join the cluster");
            restartWith(1, next, admin, clients);
        }
    }

    private static void restartWith(int node, Path ear, Admin admin, DefaultClients clients) throws Exception {
        nodes.stop(node);
        nodes.install(node, ear);
        nodes.start(node);
        awaitInSync(admin);
        clients.awaitProgress();
    }

    private static void report(String phase, DefaultClients clients) {
        System.out.println("ClusterRestartsTest: " + phase + ", longest waits in ms " + clients.longestWaits());
        clients.reset();
    }

    private static List<TopicPartitionInfo> partitions(Admin admin) {
        return Cluster.get(admin.describeTopics(List.of(TOPIC)).allTopicNames()).get(TOPIC).partitions();
    }

    private static void awaitInSync(Admin admin) throws Exception {
        await("all replicas are in sync", () -> partitions(admin).stream().allMatch(partition -> partition.isr().size() == NODES));
    }

    /** Retries after a timeout: a request to a hung broker times out, and the next one goes to another broker. */
    private static void await(String description, Callable<Boolean> condition) {
        Wait.until(description, ExternalProcess.PATIENCE, () -> {
            try {
                return condition.call();
            } catch (TimeoutException hungBroker) {
                return false;
            }
        });
    }

    /**
     * Prints the failover time. It excludes the wait of clients with a request in flight to the hung broker, which depends on their own
     * {@code request.timeout.ms}.
     */
    @Test
    void leadersAndCoordinatorsFailOverFromAHungBroker() throws Exception {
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
                long hungNanos = System.nanoTime();
                try {
                    await("other brokers lead all partitions",
                            () -> partitions(admin).stream().noneMatch(p -> p.leader() == null || p.leader().id() == hung));
                    await("another broker coordinates the group", () -> coordinator(group, admin).filter(id -> id != hung).isPresent());
                    long failedOverNanos = System.nanoTime();
                    produceToAllPartitions(others);
                    commit(others, group);
                    long servedNanos = System.nanoTime();
                    System.out.println("ClusterRestartsTest: server " + hung + (hung == controller ? ", the controller," : "")
                            + " failed over after "
                            + TimeUnit.NANOSECONDS.toMillis(failedOverNanos - hungNanos) + " ms, produce and offset commit succeeded after "
                            + TimeUnit.NANOSECONDS.toMillis(servedNanos - hungNanos) + " ms");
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

    private static void produceToAllPartitions(String bootstrap) throws Exception {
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
