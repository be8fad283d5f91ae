package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.cluster.PendingCommits.Commit;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.health.PendingCommitReports;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.SkippingClock;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.MessageLimits;
import org.milena.testing.FakeGuard;
import org.milena.testing.Wait;

/** A guard's pending commits reach the list, the metrics and the health of every broker, and leave them when they are done or not repeated. */
class PendingCommitReporterTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final String SERVER = "web-1";
    private static final String COUNT = "milena_transaction_pending_commits{server=\"web-1\"} ";
    private static final String AGE = "milena_transaction_oldest_pending_commit_seconds{server=\"web-1\"} ";
    private static final long HOUR_MS = 3_600_000;

    @TempDir
    Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final SkippingClock clock = new SkippingClock();
    private final FakeGuard guard = new FakeGuard();
    private final List<EmbeddedBroker> brokers = new ArrayList<>();
    private final List<Cluster> clusters = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        guard.close();
        clusters.forEach(Cluster::close);
        brokers.forEach(EmbeddedBroker::close);
    }

    private EmbeddedBroker start() {
        EmbeddedBroker broker = EmbeddedBroker.start(dir, store, Map.of(), Thread::new, clock);
        brokers.add(broker);
        return broker;
    }

    private Cluster connect(Dialer dialer) {
        Cluster cluster = new Cluster(dialer, ClientConfig.DEFAULT);
        clusters.add(cluster);
        return cluster;
    }

    private static PendingCommitReporter reporter(String server, Cluster cluster) {
        return new PendingCommitReporter(server, action -> action.accept(cluster));
    }

    private void addPending() {
        guard.addPending("1:0a:0b", "db-1/orders", System.currentTimeMillis() - HOUR_MS, "card 4711");
    }

    private static PendingCommits listed(EmbeddedBroker broker) {
        return broker.broker().operations().cluster().pendingCommits(ANNA).toCompletableFuture().join();
    }

    private static String scrape(EmbeddedBroker broker) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(out, "text/plain");
        return out.toString(StandardCharsets.UTF_8);
    }

    private static double gauge(EmbeddedBroker broker, String series) throws IOException {
        String line = scrape(broker).lines().filter(each -> each.startsWith(series)).findFirst().orElseThrow();
        return Double.parseDouble(line.substring(series.length()));
    }

    private static Check health(EmbeddedBroker broker) {
        BrokerStatus status = new BrokerStatus();
        broker.broker().report().register(status);
        return status.readiness().get(CheckNames.TRANSACTIONS);
    }

    private static void assertNoReport(EmbeddedBroker broker) throws IOException {
        assertThat(listed(broker)).isEqualTo(PendingCommits.NONE);
        assertThat(scrape(broker)).doesNotContain("pending_commit");
        assertThat(health(broker)).isEqualTo(Check.up(Map.of()));
    }

    @ParameterizedTest
    @EnumSource
    void aCommitIsShownUntilItIsDoneAndOnlyThenIsAClientUsed(Way way) throws Exception {
        EmbeddedBroker broker = start();
        clock.skip(5 * HOUR_MS); // the clocks need not agree
        Cluster cluster = connect(way.to(broker));
        AtomicInteger uses = new AtomicInteger();
        PendingCommitReporter reporter = new PendingCommitReporter(SERVER, action -> {
            uses.incrementAndGet();
            action.accept(cluster);
        });
        reporter.poll();
        assertThat(uses).hasValue(0);

        addPending();
        reporter.poll();
        assertThat(listed(broker).ofTransaction("1:0a:ff")).singleElement().usingRecursiveComparison().ignoringFields("since")
                .isEqualTo(new Commit(SERVER, "1:0a:0b", "db-1/orders", Instant.EPOCH, "card 4711"));
        assertThat(listed(broker).ofTransaction("1:0a0a:0b")).isEmpty();
        assertThat(listed(broker).matching("4711")).as("a search does not reveal the cause").isEmpty();
        assertThat(gauge(broker, COUNT)).isOne();
        assertThat(gauge(broker, AGE)).isBetween(3_599.0, 3_900.0);
        assertThat(health(broker).up()).isTrue();
        assertThat(health(broker).data().get(Check.WARNING)).contains(SERVER).doesNotContain("4711", "db-1");

        guard.completeAll();
        reporter.poll();
        reporter.poll();
        assertNoReport(broker);
        assertThat(uses).hasValue(2);
    }

    @Test
    void theReportOfAServerThatIsGoneExpires() throws Exception {
        EmbeddedBroker broker = start();
        addPending();
        reporter(SERVER, connect(Way.SOCKET.to(broker))).poll();
        assertThat(listed(broker).commits()).hasSize(1);

        clock.skip(PendingCommitReports.EXPIRY_MS);

        assertNoReport(broker);
    }

    @Test
    void allCommitsAreCountedAndTheOldestDescribed() throws Exception {
        EmbeddedBroker broker = start();
        int total = MessageLimits.PENDING_COMMITS + 7;
        for (int i = 1; i <= total; i++) {
            guard.addPending("1:" + i + ":", "db-1/orders", System.currentTimeMillis() - i * HOUR_MS, "😀".repeat(50_000));
        }

        reporter(SERVER, connect(Way.SOCKET.to(broker))).poll();

        assertThat(gauge(broker, COUNT)).isEqualTo(total);
        assertThat(listed(broker).omitted()).isEqualTo(7);
        assertThat(listed(broker).commits()).hasSize(MessageLimits.PENDING_COMMITS).first().extracting(Commit::xid, Commit::cause)
                .containsExactly("1:" + total + ":", "😀".repeat(499) + "…");
    }

    @Test
    void aCommitIsListedOnceUnderManyNamesAndTheirNumberIsLimited() throws Exception {
        EmbeddedBroker broker = start();
        Cluster cluster = connect(Way.SOCKET.to(broker));
        addPending();
        for (int i = 0; i < PendingCommitReports.MAX_SERVERS; i++) {
            reporter("web-" + i, cluster).poll();
        }
        assertThat(listed(broker).commits()).hasSize(1);

        try (Logged log = new Logged(PendingCommitReporter.class.getName())) {
            reporter(SERVER, cluster).poll();
            reporter("one-more", cluster).poll();
            assertThat(log.messages()).singleElement().asString().contains("one-more", "POLICY_VIOLATION");
        }
        assertThat(scrape(broker)).contains(COUNT).doesNotContain("one-more");
    }

    @Test
    void aReportNeedsTheAclOfXaRequests() throws Exception {
        EmbeddedBroker broker = start();
        AclOperations acls = broker.broker().operations().acls();
        acls.create(ANNA, List.of(allow(Acl.Operation.DESCRIBE))).toCompletableFuture().join();
        acls.setMode(ANNA, AclMode.ENFORCE).toCompletableFuture().join();
        PendingCommitReporter reporter = reporter(SERVER, connect(Way.SOCKET.to(broker)));
        addPending();

        try (Logged log = new Logged(PendingCommitReporter.class.getName())) {
            reporter.poll();
            assertThat(log.messages()).singleElement().asString().contains("TRANSACTIONAL_ID_AUTHORIZATION_FAILED");
        }
        assertNoReport(broker);

        acls.create(ANNA, List.of(allow(Acl.Operation.WRITE))).toCompletableFuture().join();
        reporter.poll();
        assertThat(listed(broker).commits()).hasSize(1);
    }

    private static Acl allow(Acl.Operation operation) {
        return Acl.allow("User:ANONYMOUS", operation, Acl.ResourceType.TRANSACTIONAL_ID, Acl.PatternType.LITERAL, SERVER);
    }

    @Test
    void aBrokerThatDoesNotListTheApiGetsNoReport() throws Exception {
        EmbeddedBroker broker = start();
        Cluster old = connect(new Tampering(Way.SOCKET.to(broker)) {
            @Override
            CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport to) {
                boolean isApiVersions = Tampering.key(frame) == ApiKeys.API_VERSIONS.id;
                return isApiVersions ? to.send(frame).thenApply(PendingCommitReporterTest::withoutTheApi) : to.send(frame);
            }
        });
        addPending();

        try (Logged log = new Logged(PendingCommitReporter.class.getName())) {
            reporter(SERVER, old).poll();
            assertThat(log.messages()).noneMatch(message -> message.contains("could not be reported"));
        }
        assertNoReport(broker);
    }

    private static ByteBuffer withoutTheApi(ByteBuffer response) {
        int correlationId = response.getInt();
        ApiVersionsResponseData versions = new ApiVersionsResponseData(new ByteBufferAccessor(response), (short) 3);
        assertThat(versions.apiKeys().removeIf(api -> api.apiKey() == PrivateApiKey.REPORT_PENDING_COMMITS.id())).isTrue();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(versions, (short) 3).buffer();
        return ByteBuffer.allocate(Integer.BYTES + body.remaining()).putInt(correlationId).put(body).flip();
    }

    @Test
    void everyBrokerOfAClusterShowsACommitAlsoAfterOneHasStopped() {
        for (String id : List.of("1", "2", "3")) {
            brokers.add(EmbeddedBroker.startMember(dir.resolve(id), store.forAnother(), Map.of("node.id", id, "milena.segment.cache.bytes", "0")));
        }
        PendingCommitReporter reporter = reporter(SERVER, connect(Way.IN_VM.to(brokers.get(2))));
        addPending();
        Wait.untilAsserted("the report", () -> {
            reporter.poll();
            assertThat(brokers).allSatisfy(broker -> assertThat(listed(broker).commits()).hasSize(1));
        });

        brokers.remove(0).close();
        guard.addPending("1:0c:0b", "db-1/orders", 0, "");

        Wait.untilAsserted("the next report", () -> {
            reporter.poll();
            assertThat(brokers).allSatisfy(broker -> assertThat(listed(broker).commits()).hasSize(2));
        });
    }
}
