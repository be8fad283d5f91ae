package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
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
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.access.SplitTransactionLog;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.protocol.PrivateApiKey;
import org.milena.testing.Wait;

/** The report of a split transaction reaches a broker, is counted once however often it is repeated, and is listed by every broker. */
class SplitReportsTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final String SERVER = "web-1";
    private static final String METRIC = "milena_transaction_splits_total ";
    private static final SplitTransaction SPLIT = new SplitTransaction("1:0a:0b", true, "Orders.paid", "orders-3 at offset 17", "card 4711", 1_000);

    @TempDir
    Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
    private final AtomicLong nanoTime = new AtomicLong();
    private final ResourceManager manager = new ResourceManager(new ServerProcess(SERVER, "first"), "i", nanoTime::get);
    private final AtomicInteger sent = new AtomicInteger();
    private final List<EmbeddedBroker> brokers = new ArrayList<>();
    private final List<Cluster> clusters = new ArrayList<>();

    @AfterEach
    void stop() {
        clusters.forEach(Cluster::close);
        brokers.forEach(EmbeddedBroker::close);
    }

    private EmbeddedBroker start() {
        EmbeddedBroker broker = EmbeddedBroker.startWithUsers(dir, store, Map.of(), users);
        brokers.add(broker);
        return broker;
    }

    private Cluster connect(Dialer dialer) {
        return connect(dialer, (frame, broker) -> broker.send(frame));
    }

    private Cluster connect(Dialer dialer, BiFunction<ByteBuffer, Transport, CompletionStage<ByteBuffer>> network) {
        Cluster cluster = new Cluster(new Tampering(dialer) {
            @Override
            CompletionStage<ByteBuffer> send(ByteBuffer frame, Transport broker) {
                if (isReport(frame)) {
                    sent.incrementAndGet();
                }
                return network.apply(frame, broker);
            }
        }, ClientConfig.DEFAULT);
        clusters.add(cluster);
        return cluster;
    }

    /** Reports arrive, but their responses do not. */
    private Cluster losingResponses(EmbeddedBroker to) {
        return connect(Way.SOCKET.to(to), (frame, broker) ->
                isReport(frame) ? broker.send(frame).thenCompose(response -> new CompletableFuture<>()) : broker.send(frame));
    }

    private static boolean isReport(ByteBuffer frame) {
        return Tampering.key(frame) == PrivateApiKey.REPORT_SPLIT_TRANSACTION.id();
    }

    private void repeat(Cluster cluster) {
        nanoTime.addAndGet(SplitReports.RETRY_BACKOFF_NANOS);
        manager.settle(cluster);
    }

    private void repeatUntilSent(Cluster cluster) {
        int before = sent.get();
        Wait.until("the report is sent", () -> {
            repeat(cluster);
            return sent.get() > before;
        });
    }

    private void repeatUntilAccepted(Dialer dialer) {
        Cluster cluster = connect(dialer);
        Wait.until("no report is pending", () -> {
            repeat(cluster);
            return !manager.hasPendingReports();
        });
    }

    private static List<Split> listed(EmbeddedBroker broker) {
        return broker.broker().access().splits().list(ANNA, new ListQuery("", 0, ListQuery.MAX_SIZE)).entries();
    }

    private static double counted(EmbeddedBroker broker) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            broker.broker().metrics().scrape(out, "text/plain");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String line = out.toString(StandardCharsets.UTF_8).lines().filter(each -> each.startsWith(METRIC)).findFirst().orElseThrow();
        return Double.parseDouble(line.substring(METRIC.length()));
    }

    @ParameterizedTest
    @EnumSource
    void aReportIsLoggedCountedAndListed(Way way) {
        EmbeddedBroker broker = start();
        assertThat(counted(broker)).isZero();

        try (Logged log = new Logged(SplitTransactionLog.class.getName())) {
            manager.report(connect(way.to(broker)), SPLIT);
            repeatUntilAccepted(way.to(broker));

            assertThat(log.messages()).singleElement().asString().doesNotContain("4711")
                    .contains("1:0a:0b of web-1 is split", "committed", "Orders.paid", "orders-3 at offset 17", "data-sources.md");
        }
        assertThat(counted(broker)).isOne();
        assertThat(listed(broker)).singleElement().usingRecursiveComparison().ignoringFields("reportedAt").isEqualTo(
                new Split(Instant.ofEpochMilli(1_000), null, SERVER, "1:0a:0b", true, "Orders.paid", "orders-3 at offset 17", "card 4711"));
    }

    @Test
    void longTextsAreTruncatedAndMissingOnesAccepted() {
        EmbeddedBroker broker = start();
        String text = "😀".repeat(50_000);

        manager.report(connect(Way.SOCKET.to(broker)), new SplitTransaction(null, false, text, null, text, Long.MAX_VALUE));
        repeatUntilAccepted(Way.SOCKET.to(broker));

        assertThat(listed(broker)).singleElement().extracting(Split::xid, Split::committed, Split::source, Split::records, Split::cause)
                .containsExactly("unknown", false, "😀".repeat(149) + "…", "", "😀".repeat(499) + "…");
    }

    @Test
    void aRepeatAfterALostResponseIsNotCountedEvenByARestartedBroker() {
        EmbeddedBroker first = start();
        Cluster losing = losingResponses(first);
        manager.report(losing, SPLIT);
        Wait.until("the report is counted", () -> {
            repeat(losing);
            return counted(first) > 0;
        });
        repeatUntilSent(losing);
        assertThat(counted(first)).isOne();
        brokers.remove(0).close();

        EmbeddedBroker restarted = start();
        repeatUntilAccepted(Way.SOCKET.to(restarted));

        assertThat(counted(restarted)).isZero();
        assertThat(listed(restarted)).extracting(Split::xid).containsExactly(SPLIT.xid());
    }

    @Test
    void aReportNeedsTheAclOfXaRequestsAndWaitsForIt() throws Exception {
        EmbeddedBroker broker = start();
        AclOperations acls = broker.broker().operations().acls();
        acls.create(ANNA, List.of(allow(Acl.Operation.DESCRIBE))).toCompletableFuture().join();
        acls.setMode(ANNA, AclMode.ENFORCE).toCompletableFuture().join();
        Cluster cluster = connect(Way.SOCKET.to(broker));

        manager.report(cluster, SPLIT);
        repeatUntilSent(cluster);
        assertThat(listed(broker)).isEmpty();
        assertThat(counted(broker)).isZero();

        acls.create(ANNA, List.of(allow(Acl.Operation.WRITE))).toCompletableFuture().join();
        repeatUntilAccepted(Way.SOCKET.to(broker));
        assertThat(counted(broker)).isOne();
    }

    private static Acl allow(Acl.Operation operation) {
        return Acl.allow("User:ANONYMOUS", operation, Acl.ResourceType.TRANSACTIONAL_ID, Acl.PatternType.LITERAL, SERVER);
    }

    @Test
    void aBrokerThatDoesNotListTheApiGetsNothingUntilItIsUpgraded() {
        EmbeddedBroker broker = start();
        Cluster old = connect(Way.SOCKET.to(broker), (frame, to) -> Tampering.key(frame) == ApiKeys.API_VERSIONS.id
                ? to.send(frame).thenApply(SplitReportsTest::withoutTheApi) : to.send(frame));
        Wait.untilAsserted("a coordinator", () -> assertThat(old.transactionCoordinator(SERVER, Deadline.after(30_000)).servesBranches()).isTrue());

        manager.report(old, SPLIT);
        repeat(old);
        assertThat(sent).hasValue(0);

        repeatUntilAccepted(Way.SOCKET.to(broker));
        assertThat(counted(broker)).isOne();
    }

    private static ByteBuffer withoutTheApi(ByteBuffer response) {
        int correlationId = response.getInt();
        ApiVersionsResponseData versions = new ApiVersionsResponseData(new ByteBufferAccessor(response), (short) 3);
        assertThat(versions.apiKeys().removeIf(api -> api.apiKey() == PrivateApiKey.REPORT_SPLIT_TRANSACTION.id())).isTrue();
        ByteBuffer body = MessageUtil.toByteBufferAccessor(versions, (short) 3).buffer();
        return ByteBuffer.allocate(Integer.BYTES + body.remaining()).putInt(correlationId).put(body).flip();
    }

    @Test
    void reportsWaitForABrokerUpToALimitAndAnOverflowIsLogged() {
        Cluster unreachable = connect(Way.NO_SOCKETS);
        unreachable.close();
        try (Logged log = new Logged(SplitReports.class.getName())) {
            for (int i = 0; i <= SplitReports.MAX_PENDING; i++) {
                manager.report(unreachable, new SplitTransaction("xid-" + i, true, "a sender", "", "", i));
            }
            assertThat(log.messages()).singleElement().asString().contains("xid-1000 of web-1 will be missing");
        }
        EmbeddedBroker broker = start();

        manager.settle(connect(Way.SOCKET.to(broker)));
        assertThat(sent).as("before the backoff has passed").hasValue(0);

        repeatUntilAccepted(Way.SOCKET.to(broker));
        assertThat(counted(broker)).isEqualTo(SplitReports.MAX_PENDING);
        assertThat(listed(broker)).hasSize(SplitReports.MAX_PENDING);
    }

    @Test
    void threeBrokersListAReportAndDoNotCountItAgainAfterAFailover() throws Exception {
        for (String id : List.of("1", "2", "3")) {
            brokers.add(EmbeddedBroker.startMemberWithUsers(dir.resolve(id), store.forAnother(),
                    Map.of("node.id", id, "transaction.state.log.replication.factor", "3", "milena.segment.cache.bytes", "0"), users));
        }
        Wait.until("three brokers", () -> brokers.stream().allMatch(broker -> broker.broker().metadata().image().brokers().size() == 3));
        Cluster losing = losingResponses(brokers.get(0));
        manager.report(losing, SPLIT);
        repeatUntilSent(losing);
        Wait.untilAsserted("the report", () -> assertThat(brokers).allSatisfy(broker -> assertThat(listed(broker)).hasSize(1)));
        Wait.untilAsserted("the count", () -> assertThat(brokers).map(SplitReportsTest::counted).containsExactlyInAnyOrder(0.0, 0.0, 1.0));

        EmbeddedBroker coordinator = brokers.stream().filter(broker -> counted(broker) > 0).findFirst().orElseThrow();
        brokers.remove(coordinator);
        coordinator.close();
        repeatUntilAccepted(Way.SOCKET.to(brokers.get(0)));

        assertThat(brokers).map(SplitReportsTest::counted).containsExactly(0.0, 0.0);
        assertThat(brokers).allSatisfy(broker -> assertThat(listed(broker)).hasSize(1));
    }
}
