package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.testing.Wait;

/** The metrics, the health data and the overview's replication status of three whole brokers, before, during and after the loss of one. */
class ClusterMonitoringTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");
    private static final String GROUP = "Köln-결제";
    private static final String REPLICA_MANAGER = "kafka_server_replicamanager_";
    private static final String CONTROLLER = "kafka_controller_kafkacontroller_";
    private static final String TRAFFIC = "kafka_server_brokertopicmetrics_";

    @TempDir
    Path dir;
    private Brokers brokers;

    @BeforeEach
    void start() throws Exception {
        brokers = new Brokers(dir, id -> Map.of("offsets.topic.num.partitions", "1", "milena.segment.cache.bytes", "0"));
        brokers.createTopic("orders");
        try (Admin admin = Admin.create(brokers.properties())) {
            admin.createTopics(List.of(new NewTopic("single", Map.of(0, List.of(3))), new NewTopic("pair", Map.of(0, List.of(1, 3))))).all().get();
        }
        Wait.until("all brokers know the topics",
                () -> brokers.runningBrokers().stream().allMatch(each -> each.broker().metadata().image().topicsById().size() == 3));
        brokers.awaitInSync();
    }

    @AfterEach
    void stop() {
        brokers.close();
    }

    /** One test, because starting the cluster takes most of the time. */
    @Test
    void operatorsSeeTheWholeCluster() throws Exception {
        followersCountAsReplicasButNotAsConsumers();
        lagCoversPartitionsLedElsewhere();
        theLossOfABrokerIsVisibleAndLeavesOthersReady();
        theReturnOfTheBrokerClearsIt();
        theLossOfTheDatabaseIsVisibleAndLeavesBrokersReady();
    }

    private void followersCountAsReplicasButNotAsConsumers() throws Exception {
        for (int i = 0; i < 9; i++) {
            get(broker(1).operations().records().send(ANNA, "orders",
                    new NewRecord(i % 3, Instant.now(), null, "5 €".getBytes(StandardCharsets.UTF_8), List.of())));
        }
        assertThat(IntStream.of(1, 2, 3).mapToDouble(id -> value(id, REPLICA_MANAGER + "partitioncount "))).containsExactly(4.0, 3.0, 5.0);
        double bytesIn = sum(TRAFFIC + "bytesin_total ");
        assertThat(bytesIn).isPositive();
        assertThat(sum("kafka_log_log_size{")).isEqualTo(3 * bytesIn);
        assertThat(sum(TRAFFIC + "replicationbytesin_total ")).isEqualTo(2 * bytesIn);
        assertThat(sum(TRAFFIC + "replicationbytesout_total ")).isEqualTo(2 * bytesIn);
        assertThat(sum(TRAFFIC + "bytesout_total ")).isZero();
        assertThat(sum("kafka_network_requestmetrics_requests_total{request=\"FetchConsumer\"")).isZero();
        assertThat(sum("kafka_network_requestmetrics_requests_total{request=\"FetchFollower\"")).isPositive();
        assertThat(sum("kafka_cluster_partition_replicascount{")).isEqualTo(12);
        assertThat(sum("kafka_topic_partition_current_offset{")).isEqualTo(9);
        assertThat(sum(CONTROLLER + "activebrokercount ")).isEqualTo(3);
        assertThat(sum(CONTROLLER + "preferredreplicaimbalancecount ")).isZero();
        assertThat(value(1, "kafka_server_socket_server_metrics_connection_count{listener=\"PLAINTEXT\"}")).isPositive();
        assertThat(scrape(1)).anyMatch(line -> line.startsWith("kafka_network_socketserver_networkprocessoravgidle_percent "))
                .anyMatch(line -> line.startsWith("kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent "));
    }

    private void lagCoversPartitionsLedElsewhere() throws Exception {
        get(broker(1).operations().groups().setOffsets(ANNA, GROUP,
                IntStream.range(0, 3).mapToObj(partition -> new NewOffset("orders", partition, 1)).toList(), Members.NEW_GROUP));
        Wait.until("a lag of 2 in each partition", () -> sum("kafka_consumergroup_lag{consumergroup=\"" + GROUP + "\"") == 6);
        assertThat(sum("kafka_consumergroup_current_offset{")).isEqualTo(3);
        brokers.awaitInSync();
    }

    private void theLossOfABrokerIsVisibleAndLeavesOthersReady() throws Exception {
        Wait.until("brokers 1 and 2 are ready", () -> isReady(1) && isReady(2));
        brokers.stop(3);
        ReplicationStatus expected = new ReplicationStatus(List.of(3), List.of(new Partition("single", 0)), List.of(new Partition("pair", 0)),
                List.of(new Partition("__consumer_offsets", 0), new Partition("orders", 0), new Partition("orders", 1), new Partition("orders", 2),
                        new Partition("pair", 0)), List.of());
        for (int id : List.of(1, 2)) {
            Wait.until("broker " + id + " reports " + expected, () -> replication(id).equals(expected));
            assertThat(readiness(id)).allSatisfy((name, check) -> assertThat(check.up()).as("%s: %s", name, check).isTrue());
        }
        Wait.until("the controller reports the loss", () -> sum(CONTROLLER + "fencedbrokercount ") == 1);
        assertThat(sum(CONTROLLER + "offlinepartitionscount ")).as("once in the cluster").isEqualTo(1);
        assertThat(sum("kafka_cluster_partition_underminisr{")).isEqualTo(1);
        assertThat(sum("kafka_cluster_partition_atminisr{")).isEqualTo(4);
        assertThat(sum("kafka_topic_partition_under_replicated_partition{")).isEqualTo(5);
    }

    private void theReturnOfTheBrokerClearsIt() throws Exception {
        brokers.start(3);
        Wait.until("broker 3 is ready", () -> isReady(3));
        assertThat(broker(3).metadata().newest().topic("orders").partitions()).allMatch(partition -> partition.isr().contains(3));
        Wait.until("nothing is wrong", () -> replication(1).equals(new ReplicationStatus(List.of(), List.of(), List.of(), List.of(), List.of())));
        Wait.until("the leaders have counted the changes", () -> sum(REPLICA_MANAGER + "isrshrinks_total ") >= 5
                && sum(REPLICA_MANAGER + "isrexpands_total ") >= 5);
        assertThat(scrape(3)).contains("kafka_server_replicafetchermanager_maxlag{clientId=\"Replica\"} 0.0");
        assertThat(List.of(1, 2, 3)).allMatch(id -> scrape(id).contains("kafka_controller_controllerstats_uncleanleaderelections_total 0.0"));
    }

    private void theLossOfTheDatabaseIsVisibleAndLeavesBrokersReady() throws Exception {
        List<InMemoryMetadataStore> stores = brokers.runningBrokers().stream()
                .map(each -> (InMemoryMetadataStore) each.broker().environment().store().get()).toList();
        stores.forEach(store -> store.failWith(new IllegalStateException("Verbindung zurückgesetzt")));
        Wait.until("all heartbeats fail", () -> sum("milena_metadata_heartbeat_failing ") == 3);
        Wait.until("the cause is known", () -> broker(1).report().heartbeatFailure().orElse("").equals("Verbindung zurückgesetzt"));
        assertThat(List.of(1, 2, 3)).allMatch(this::isReady);
        stores.forEach(store -> store.failWith(null));
        Wait.until("heartbeats succeed again", () -> sum("milena_metadata_heartbeat_failing ") == 0);
    }

    private Broker broker(int id) {
        return brokers.broker(id).broker();
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private ReplicationStatus replication(int id) {
        return get(broker(id).operations().brokers().replication(ANNA));
    }

    private Map<String, Check> readiness(int id) {
        BrokerStatus status = new BrokerStatus();
        broker(id).report().register(status);
        return status.readiness();
    }

    private boolean isReady(int id) {
        return readiness(id).values().stream().allMatch(Check::up);
    }

    private List<String> scrape(int id) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            broker(id).metrics().scrape(out, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    /** The sum of one broker's series that start with the prefix. */
    private double value(int id, String prefix) {
        return scrape(id).stream().filter(line -> line.startsWith(prefix))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    /** The same over all running brokers. */
    private double sum(String prefix) {
        return IntStream.of(1, 2, 3).filter(id -> brokers.broker(id) != null).mapToDouble(id -> value(id, prefix)).sum();
    }
}
