package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TieredStorageStatus.Alert;
import org.milena.broker.api.operation.TieredStorageStatus.BrokerStorage;
import org.milena.broker.api.operation.TieredStorageStatus.PartitionStorage;
import org.milena.broker.api.operation.TieredStorageStatus.ProblemKind;
import org.milena.broker.api.operation.TieredStorageStatus.Usage;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.SkippingClock;
import org.milena.broker.testing.Tiering;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.Wait;

/** Tests what the metrics, the health check and the console's operations report of tiered storage. */
class TieredMonitoringTest {

    private static final Caller CALLER = new Caller("test", Caller.Origin.APPLICATION, null);
    private static final String KAFKA = "kafka_server_brokertopicmetrics_remote";
    private static final String ORDERS = "{topic=\"orders\"}";
    private static final long CACHE_MS = 2_000;

    @TempDir
    Path dir;

    private final InMemoryMetadataStore database = new InMemoryMetadataStore();
    private final SkippingClock clock = new SkippingClock();

    private EmbeddedBroker start(Map<String, String> configs) {
        return EmbeddedBroker.start(dir.resolve("data"), database, configs, Thread::new, clock);
    }

    private static TieredTopic create(EmbeddedBroker broker, String... configs) throws Exception {
        return new TieredTopic(broker.properties(), "orders").create(List.of(broker.broker().config().get().nodeId()), configs);
    }

    private static TieredStorageStatus status(EmbeddedBroker broker, NameLimits limits) {
        return broker.broker().operations().topics().tieredStorage(CALLER, limits).toCompletableFuture().join();
    }

    private TieredStorageStatus freshStatus(EmbeddedBroker broker) {
        clock.skip(CACHE_MS);
        return status(broker, NameLimits.NONE);
    }

    private static TopicOverview summary(EmbeddedBroker broker, String topic) {
        return broker.broker().operations().topics().summary(CALLER, topic).toCompletableFuture().join();
    }

    private static Map<String, Double> metrics(EmbeddedBroker broker) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith(KAFKA) || line.startsWith("milena_remote_log_"))
                .map(line -> line.split(" ")).collect(Collectors.toMap(words -> words[0], words -> Double.valueOf(words[1])));
    }

    /** Also asserts that the broker is ready and live. */
    private static List<HealthWarning> warnings(EmbeddedBroker broker) {
        BrokerStatus status = new BrokerStatus();
        broker.broker().report().register(status);
        assertThat(status.readiness().values()).allMatch(BrokerStatus.Check::up);
        return status.readiness().get(CheckNames.TOPICS).warnings();
    }

    @Test
    void aBrokerWithoutTieredStorageReportsNothing() throws Exception {
        try (EmbeddedBroker broker = start(Map.of()); TieredTopic topic = create(broker, "remote.storage.enable", "false")) {
            assertThat(metrics(broker)).isEmpty();
            assertThat(status(broker, NameLimits.NONE)).isEqualTo(TieredStorageStatus.UNUSED);
            assertThat(summary(broker, topic.partition.topic()).tiered()).isNull();
            assertThat(warnings(broker)).isEmpty();
        }
    }

    @Test
    void theFiguresFollowSegmentsFromTheBacklogToTheBucketAndOffTheDisk() throws Exception {
        try (EmbeddedBroker broker = start(Tiering.brokerConfigs(dir.resolve("bucket")));
             TieredTopic topic = create(broker, "local.retention.bytes", "1000000000", "remote.copy.lag.bytes", "1000000000",
                     "remote.copy.lag.ms", "-1")) {
            topic.produce(0, 250);
            long size = Tiering.log(broker, topic.partition).size();
            Usage waiting = Wait.forValue("the manifest is read", () -> freshStatus(broker).total(), usage -> usage.lagSegments() >= 0);
            long closed = waiting.lagBytes();
            assertThat(closed).isBetween(2_000_000L, 2L * Tiering.SEGMENT_BYTES);
            assertThat(waiting).isEqualTo(new Usage(size, 0, size, closed, 2));
            assertThat(metrics(broker)).containsEntry(KAFKA + "copylagbytes" + ORDERS, (double) closed).containsEntry(KAFKA + "copylagsegments", 2.0);

            topic.configure("remote.copy.lag.bytes", "0");
            Wait.untilAsserted("uploaded segments count once",
                    () -> assertThat(freshStatus(broker).total()).isEqualTo(new Usage(size, closed, size, 0, 0)));

            topic.configure("remote.copy.lag.bytes", "0", "local.retention.bytes", "1");
            long localStart = Tiering.awaitOffloaded(broker, topic.partition);
            Usage offloaded = new Usage(size - closed, closed, size, 0, 0);
            Wait.untilAsserted("the segments are only remote", () -> assertThat(freshStatus(broker).partitions())
                    .containsExactly(new PartitionStorage("orders", 0, localStart, offloaded, List.of())));
            assertThat(summary(broker, "orders").totalBytes()).isEqualTo(size);

            topic.assertRecords(0, 250);
            Map<String, Double> metrics = metrics(broker);
            for (String labels : List.of("", ORDERS)) {
                assertThat(metrics).containsEntry(KAFKA + "copybytes_total" + labels, (double) closed)
                        .containsEntry(KAFKA + "copyrequests_total" + labels, 2.0).containsEntry(KAFKA + "copyerrors_total" + labels, 0.0)
                        .containsEntry(KAFKA + "logsizebytes" + labels, (double) closed).containsEntry(KAFKA + "logmetadatacount" + labels, 2.0)
                        .containsEntry(KAFKA + "copylagbytes" + labels, 0.0);
                assertThat(metrics.get(KAFKA + "fetchbytes_total" + labels)).isGreaterThanOrEqualTo(closed);
                assertThat(metrics.get("milena_remote_log_download_bytes_total" + labels)).isGreaterThan(closed);
            }
        }
    }

    @Test
    void aDamagedObjectRaisesAnAlertForThoseWhoMaySeeItsTopic() throws Exception {
        Path bucket = dir.resolve("bucket");
        try (EmbeddedBroker broker = start(Tiering.brokerConfigs(bucket)); TieredTopic topic = create(broker)) {
            topic.produce(0, 150);
            Tiering.awaitOffloaded(broker, topic.partition);
            Path object = Tiering.segmentObjects(bucket).get(0);
            Files.write(object, new byte[(int) Files.size(object)]);
            try (var consumer = topic.consumerAt(0)) {
                Wait.until("the damage is found", () -> consumer.poll(Duration.ofMillis(50)).isEmpty() && !warnings(broker).isEmpty());
            }

            TieredStorageStatus status = freshStatus(broker);
            assertThat(status.alerts()).singleElement().satisfies(alert -> {
                assertThat(alert.kind()).isEqualTo(ProblemKind.DAMAGE);
                assertThat(alert.examples()).containsExactly("orders-0");
                assertThat(alert.message()).contains(object.getFileName().toString());
            });
            assertThat(warnings(broker)).containsExactly(new HealthWarning(HealthWarning.Code.TIERED_STORAGE, "damage"));
            assertThat(metrics(broker)).containsEntry("milena_remote_log_partition_problems{kind=\"damage\"}", 1.0);
            TieredStorageStatus hidden = status(broker, new NameLimits(name -> false, group -> true));
            assertThat(hidden.alerts()).isEmpty();
            assertThat(hidden.total()).isEqualTo(Usage.ZERO);
        }
    }

    @Test
    void aWrongBucketAndDisabledStorageAreReportedWithTheirRemedies() throws Exception {
        try (EmbeddedBroker broker = start(Tiering.brokerConfigs(dir.resolve("bucket"))); TieredTopic topic = create(broker)) {
            topic.produce(0, 150);
            Tiering.awaitOffloaded(broker, topic.partition);
        }
        try (EmbeddedBroker broker = start(Tiering.brokerConfigs(dir.resolve("empty")))) {
            Wait.untilAsserted("the alert", () -> assertThat(freshStatus(broker).alerts()).anyMatch(alert -> alert.partitionCount() == 0
                    && alert.kind() == ProblemKind.OWNERSHIP && alert.message().contains("milena.remote.claim=0")));
            assertThat(metrics(broker)).containsEntry("milena_remote_log_broker_problem{kind=\"ownership\"}", 1.0);
            assertThat(warnings(broker)).hasSize(1);
        }
        try (EmbeddedBroker broker = start(Map.of())) {
            Wait.untilAsserted("the alert", () -> assertThat(freshStatus(broker).alerts()).singleElement().extracting(Alert::message).asString()
                    .contains("remote.log.storage.system.enable=true"));
            assertThat(summary(broker, "orders").tiered()).isEqualTo(new Usage(summary(broker, "orders").bytes(), -1, -1, -1, -1));
            assertThat(metrics(broker)).containsEntry("milena_remote_log_broker_problem{kind=\"bucket\"}", 1.0);
        }
    }

    @Test
    void anUnusableBucketRaisesAnAlertUntilItWorksAgain() throws Exception {
        Path bucket = dir.resolve("bucket");
        Map<String, String> configs = Tiering.brokerConfigs(bucket);
        Files.delete(bucket);
        try (EmbeddedBroker broker = start(configs); TieredTopic topic = create(broker)) {
            Wait.until("the failure", () -> broker.broker().remoteLogs().problem().isPresent());
            clock.skip(TieredStorageAlerts.BUCKET_GRACE_MS);
            assertThat(freshStatus(broker).alerts().get(0).message()).contains(bucket.toString());
            assertThat(summary(broker, topic.partition.topic()).tiered().remoteBytes()).as("unknown").isEqualTo(-1);
            assertThat(metrics(broker)).doesNotContainKey(KAFKA + "logsizebytes" + ORDERS);

            Files.createDirectory(bucket);
            Wait.untilAsserted("the alert ends", () -> {
                assertThat(freshStatus(broker)).returns(List.of(), TieredStorageStatus::alerts).returns(Usage.ZERO, TieredStorageStatus::total);
                assertThat(warnings(broker)).isEmpty();
            });
        }
    }

    @Test
    void everyBrokerShowsTheLeadersFiguresAndOnlyTheLeaderExportsThem() throws Exception {
        Map<String, String> configs = Tiering.brokerConfigs(dir.resolve("bucket"), "milena.segment.cache.bytes", "0");
        try (Brokers brokers = new Brokers(dir, id -> configs, new UnsyncedDisk());
             TieredTopic topic = new TieredTopic(brokers.properties(), "orders").create(List.of(2, 3), "min.insync.replicas", "1")) {
            topic.admin.createTopics(List.of(new NewTopic("plain", Map.of(0, List.of(1))))).all().get();
            topic.produce(0, 150);
            List.of(2, 3).forEach(id -> Tiering.awaitOffloaded(brokers.broker(id), topic.partition));
            EmbeddedBroker console = brokers.broker(1);
            Wait.untilAsserted("the figures of the leader", () -> {
                int leader = brokers.awaitLeader("orders", 0);
                long local = Tiering.log(brokers.broker(leader), topic.partition).size();
                long remote = metrics(brokers.broker(leader)).getOrDefault(KAFKA + "logsizebytes" + ORDERS, 0.0).longValue();
                Usage usage = new Usage(local, remote, local + remote, 0, 0);
                assertThat(remote).isGreaterThan(1_000_000);
                assertThat(metrics(brokers.broker(leader == 2 ? 3 : 2))).containsEntry(KAFKA + "logsizebytes", 0.0);
                assertThat(status(console, NameLimits.NONE).brokers()).containsExactlyElementsOf(List.of(1, 2, 3).stream()
                        .map(id -> new BrokerStorage(id, true, id == leader ? usage : Usage.ZERO, null)).toList());
                assertThat(console.broker().operations().topics().overview(CALLER, new TopicQuery(new ListQuery("", 0, 10), TopicQuery.Order.NAME,
                        false, false), NameLimits.NONE).toCompletableFuture().join().entries()).extracting(TopicOverview::name, TopicOverview::tiered)
                        .containsExactly(tuple("orders", usage), tuple("plain", null));
            });
        }
    }
}
