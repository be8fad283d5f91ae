package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.group.listener.ListenerRegistry;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.SkippingClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.testing.Wait;

/** A listener's reports reach its group's coordinator, and never disturb the client that sends them. */
class ListenerReporterTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final int TIMEOUT_MS = 30_000;
    private static final ListenerReport REPORT = new ListenerReport("shop", "web-1", "paid", "Orders.paid", "STUCK", "No stock", 1_000, 7, 3, 1, 250);
    private static final GroupListener STORED = new GroupListener("shop", "web-1", "paid", "Orders.paid", "STUCK", "No stock",
            Instant.ofEpochMilli(1_000), 7, 3, 1, Duration.ofMillis(250));

    @TempDir
    Path dir;
    private final SkippingClock clock = new SkippingClock();
    private final List<EmbeddedBroker> brokers = new ArrayList<>();
    private final List<Short> sent = new CopyOnWriteArrayList<>();
    private Cluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
        brokers.forEach(EmbeddedBroker::close);
    }

    /** The first lookup of a coordinator creates the offsets topic, so that a report needs one attempt. */
    private EmbeddedBroker start() {
        EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of(), Thread::new, clock);
        brokers.add(broker);
        assertThat(listeners(broker)).isEmpty();
        return broker;
    }

    private ListenerReporter reporter(Dialer dialer) {
        return reporter(dialer, (frame, broker) -> broker.send(frame));
    }

    private ListenerReporter reporter(Dialer dialer, BiFunction<ByteBuffer, Transport, CompletionStage<ByteBuffer>> network) {
        cluster = new Cluster(new Tampering(dialer) {
            @Override
            CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport broker) {
                sent.add(key(frame));
                return network.apply(frame, broker);
            }
        }, ClientConfig.DEFAULT);
        return new ListenerReporter(cluster, "g");
    }

    private static List<GroupListener> listeners(EmbeddedBroker broker) {
        return broker.broker().operations().groups().listeners(ANNA, "g").toCompletableFuture().join();
    }

    private static List<String> metrics(EmbeddedBroker broker) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("milena_group_listener_")).toList();
    }

    /** Each connection begins with one ApiVersions request. */
    private void assertNoConnectionWasReplaced() throws ClientException {
        cluster.groupCoordinator("g", Deadline.after(TIMEOUT_MS));
        assertThat(sent).as("one connection to the bootstrap address and one to the coordinator")
                .filteredOn(key -> key == ApiKeys.API_VERSIONS.id).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void aReportIsShownAndExportedUntilItIsWithdrawnOrExpires(Way way) throws IOException {
        EmbeddedBroker broker = start();
        cluster = new Cluster(way.to(broker), ClientConfig.DEFAULT);
        ListenerReporter reporter = new ListenerReporter(cluster, "g");

        assertThat(reporter.report(REPORT, TIMEOUT_MS)).isTrue();
        assertThat(listeners(broker)).containsExactly(STORED);
        String labels = "{application=\"shop\",group=\"g\",listener=\"paid\",server=\"web-1\"";
        assertThat(metrics(broker)).containsExactlyInAnyOrder("milena_group_listener_state" + labels + ",state=\"STUCK\"} 1.0",
                "milena_group_listener_processed_records_total" + labels + "} 7.0",
                "milena_group_listener_failed_deliveries_total" + labels + "} 3.0",
                "milena_group_listener_dead_letters_total" + labels + "} 1.0",
                "milena_group_listener_processing_seconds_total" + labels + "} 0.25");

        reporter.withdraw(REPORT, TIMEOUT_MS);
        assertThat(listeners(broker)).isEmpty();

        assertThat(reporter.report(REPORT, TIMEOUT_MS)).isTrue();
        clock.skip(ListenerRegistry.EXPIRY_MS);
        Wait.until("the report has expired", () -> listeners(broker).isEmpty());
        assertThat(metrics(broker)).isEmpty();
    }

    @Test
    void longTextsAreTruncatedBetweenCharacters() {
        EmbeddedBroker broker = start();
        String text = "😀".repeat(50_000);

        assertThat(reporter(Way.SOCKET.to(broker)).report(new ListenerReport(text, null, text, text, "LATER", text, 1, 0, 0, 0, 0), TIMEOUT_MS))
                .isTrue();
        assertThat(listeners(broker)).singleElement().extracting(GroupListener::name, GroupListener::server, GroupListener::state,
                GroupListener::lastError).containsExactly("😀".repeat(127) + "…", "", "LATER", "😀".repeat(499) + "…");
    }

    @Test
    void aReportNeedsReadOnTheGroupAndARefusalClosesNoConnection() throws Exception {
        EmbeddedBroker broker = start();
        AclOperations acls = broker.broker().operations().acls();
        acls.create(ANNA, List.of(allow(Acl.Operation.DESCRIBE))).toCompletableFuture().join();
        acls.setMode(ANNA, AclMode.ENFORCE).toCompletableFuture().join();
        ListenerReporter reporter = reporter(Way.SOCKET.to(broker));

        assertThat(reporter.report(REPORT, TIMEOUT_MS)).isFalse();
        assertThat(sent).contains(PrivateApiKey.REPORT_LISTENER.id());
        assertThat(listeners(broker)).isEmpty();

        acls.create(ANNA, List.of(allow(Acl.Operation.READ))).toCompletableFuture().join();
        assertThat(reporter.report(REPORT, TIMEOUT_MS)).isTrue();
        assertNoConnectionWasReplaced();
    }

    private static Acl allow(Acl.Operation operation) {
        return Acl.allow("User:ANONYMOUS", operation, Acl.ResourceType.GROUP, Acl.PatternType.LITERAL, "g");
    }

    @Test
    void nothingIsSentToABrokerThatDoesNotListTheApi() throws Exception {
        ListenerReporter reporter = reporter(Way.SOCKET.to(start()), (frame, broker) -> Tampering.key(frame) == ApiKeys.API_VERSIONS.id
                ? broker.send(frame).thenApply(ListenerReporterTest::withoutTheApi) : broker.send(frame));

        assertThat(reporter.report(REPORT, TIMEOUT_MS)).isFalse();
        reporter.withdraw(REPORT, TIMEOUT_MS);
        assertThat(sent).doesNotContain(PrivateApiKey.REPORT_LISTENER.id()).containsOnlyOnce(ApiKeys.FIND_COORDINATOR.id);
        assertNoConnectionWasReplaced();
    }

    private static ByteBuffer withoutTheApi(ByteBuffer response) {
        int correlationId = response.getInt();
        ApiVersionsResponseData versions = new ApiVersionsResponseData(new ByteBufferAccessor(response), (short) 3);
        assertThat(versions.apiKeys().removeIf(api -> api.apiKey() == PrivateApiKey.REPORT_LISTENER.id())).isTrue();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(versions, (short) 3).buffer();
        return ByteBuffer.allocate(Integer.BYTES + body.remaining()).putInt(correlationId).put(body).flip();
    }

    @Test
    void aReportWithoutAResponseEndsAtItsTimeoutAndHoldsUpNoOtherRequest() throws Exception {
        ListenerReporter reporter = reporter(Way.SOCKET.to(start()), (frame, broker) ->
                Tampering.key(frame) == PrivateApiKey.REPORT_LISTENER.id() ? new CompletableFuture<>() : broker.send(frame));
        BrokerConnection used = cluster.membershipCoordinator("g", Deadline.after(TIMEOUT_MS));

        assertThat(reporter.report(REPORT, 50)).isFalse();
        assertThat(used.isOpen()).as("open, so request.timeout.ms has not passed").isTrue();
        assertThat(used.underWay()).isOne();
        assertThat(cluster.membershipCoordinator("g", Deadline.after(TIMEOUT_MS)).underWay()).isZero();
    }

    @Test
    void anUnreachableBrokerOrAClosedClientCausesNoException() {
        ListenerReporter reporter = reporter(Way.NO_SOCKETS);
        assertThat(reporter.report(REPORT, TIMEOUT_MS)).isFalse();
        cluster.close();
        reporter.withdraw(REPORT, TIMEOUT_MS);
    }

    @Test
    void everyBrokerShowsAReportAndOnlyTheCoordinatorExportsIt() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        for (String id : List.of("1", "2")) {
            brokers.add(EmbeddedBroker.startMember(dir.resolve(id), store.forAnother(),
                    Map.of("node.id", id, "offsets.topic.replication.factor", "1", "milena.segment.cache.bytes", "0")));
        }
        Wait.until("both brokers", () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().brokers().size() == 2));
        ListenerReporter reporter = reporter(Way.SOCKET.to(brokers.get(0)));

        Wait.until("the report arrives", () -> reporter.report(REPORT, TIMEOUT_MS));
        for (EmbeddedBroker broker : brokers) {
            assertThat(listeners(broker)).containsExactly(STORED);
        }
        assertThat(List.of(metrics(brokers.get(0)).size(), metrics(brokers.get(1)).size())).containsExactlyInAnyOrder(0, 5);
    }
}
