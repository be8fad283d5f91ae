package org.milena.broker.operation.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.SecurityReport;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerClients;
import org.milena.broker.api.cluster.ClusterMonitoring.BrokerSummary;
import org.milena.broker.api.cluster.ClusterMonitoring.ClusterTransactions;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.HeldPartition;
import org.milena.broker.api.security.RecentDenials;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.cluster.TestGate;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.TestRequest;
import org.milena.broker.handler.transaction.PendingCommitRequests;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.operation.Operations;
import org.milena.broker.operation.statistics.ActivityResponse;
import org.milena.broker.operation.statistics.ActivityResponse.Part;
import org.milena.broker.operation.statistics.ActivitySources;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.statistics.StatisticsSources;
import org.milena.broker.operation.tiered.BrokerShare;
import org.milena.broker.testing.ManualTime;
import org.milena.broker.testing.PreparedBranches;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.protocol.message.DescribeBrokerActivityRequestData;
import org.milena.protocol.message.DescribeBrokerActivityResponseData;
import org.milena.protocol.message.ListBrokerProblemsResponseData;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/**
 * The cluster-wide view of three brokers. Only broker 3 has a TLS listener, which also encrypts the traffic between the brokers. Tests of hung and
 * old brokers use a second view of broker 1, whose connections and time they control.
 */
class ClusterActivityTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);
    private static final Caller SHOP = new Caller("shop", Caller.Origin.CONSOLE, null);
    private static final ListQuery ALL = new ListQuery("", 0, 100);

    private static Brokers brokers;

    private final ManualTime time = new ManualTime();
    private final AtomicInteger requestsToBroker2 = new AtomicInteger();
    private final List<MemberStatus> members = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();

    private enum Fault { HUNG, EARLIER_RELEASE }

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        Path keystore = CertificateAuthority.writePemKeystore(new CertificateAuthority().issue("CN=three"), dir.resolve("key.pem"));
        Map<String, String> plain = Map.of("milena.segment.cache.bytes", "0");
        Map<String, String> tls = Map.of("milena.segment.cache.bytes", "0", "listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0",
                "ssl.keystore.type", "PEM", "ssl.keystore.location", keystore.toString(), "milena.remote.s3.region", "eu-west-1");
        brokers = new Brokers(dir, id -> id == 3 ? tls : plain, new UnsyncedDisk());
        for (int id = 1; id <= 3; id++) {
            broker(id).access().users().save(ANNA, new User("shop", Role.OPERATOR, List.of("shop."), List.of("shop."), false));
        }
        brokers.createTopic("shop.orders");
        brokers.createTopic("payroll");
        try (Admin admin = Admin.create(brokers.properties())) {
            admin.fenceProducers(List.of("creates-the-transaction-log")).all().get();
        }
        brokers.awaitInSync();
    }

    @AfterAll
    static void stop() {
        brokers.close();
    }

    @AfterEach
    void closeResources() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    private static Broker broker(int id) {
        return brokers.broker(id).broker();
    }

    private static ClusterMonitoring view(int id) {
        return broker(id).operations().cluster();
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(Wait.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void aBrokerShowsTheListenersCertificatesAndThroughputOfTheOthers() throws Exception {
        KafkaProducer<String, String> producer = producer();
        producer.send(new ProducerRecord<>("payroll", 2, null, "to broker 3")).get();

        Wait.untilAsserted("the summaries", () -> {
            ByBroker<BrokerSummary> summaries = get(view(1).summaries(SHOP));
            assertThat(summaries.missing()).isEmpty();
            assertThat(summaries.values()).containsOnlyKeys(1, 2, 3);
            assertThat(summaries.values().get(2).certificates()).isEmpty();
            BrokerSummary three = summaries.values().get(3);
            assertThat(three.certificates()).hasSize(1).isEqualTo(broker(3).monitoring().certificates());
            assertThat(three.listeners()).hasSize(2).isEqualTo(new SecurityReport(broker(3)).listeners());
            assertThat(three.traffic()).anyMatch(sample -> sample.records() > 0 && sample.bytesIn() > 0);
        });
        assertThatThrownBy(() -> get(view(1).summaries(new Caller("eve", Caller.Origin.REST, null)))).hasMessageContaining("There is no user eve");
    }

    @Test
    void aBrokerShowsTheConfigWarningsOfTheOthers() throws Exception {
        Wait.untilAsserted("the warnings", () -> {
            ByBroker<List<ConfigWarning>> warnings = get(view(1).configWarnings(SHOP));
            assertThat(warnings.missing()).isEmpty();
            assertThat(warnings.values().get(2)).isEmpty();
            assertThat(warnings.values().get(3)).isEqualTo(get(view(3).configWarnings(SHOP)).values().get(3))
                    .extracting(ConfigWarning::kind, ConfigWarning::key)
                    .containsExactly(tuple(ConfigWarning.Kind.NEEDS_OTHER_KEY, "milena.remote.s3.region"));
        });
        assertThatThrownBy(() -> get(view(1).configWarnings(new Caller("eve", Caller.Origin.REST, null))))
                .hasMessageContaining("There is no user eve");
    }

    @Test
    void aBrokerShowsTheClientsOfTheOthers() throws Exception {
        KafkaProducer<String, String> producer = producer("client.id", "till");
        producer.send(new ProducerRecord<>("payroll", 1, null, "to broker 2")).get();

        Wait.untilAsserted("the client of broker 2", () -> {
            BrokerClients two = get(view(3).clients(ANNA)).values().get(2);
            assertThat(two).isNotNull();
            assertThat(two.connections()).isEqualTo(new SecurityReport(broker(2)).connections()).extracting(Source::clientId).contains("till");
            assertThat(two.libraries().clients()).filteredOn(library -> library.name().equals("apache-kafka-java"))
                    .flatExtracting(Client::sources).extracting(Source::clientId).contains("till");
        });
    }

    @Test
    void aKindOfProblemOfALaterReleaseIsKept() {
        BrokerProblem problem = new BrokerProblem(BrokerProblem.Kind.WAITING_LIMIT, "결제", "jobs", "jobs-0", 7, 5, "x");
        ListBrokerProblemsResponseData response = ProblemMessages.response(List.of(problem, problem));
        response.problems().get(1).setKind("NEW_KIND");

        assertThat(ProblemMessages.problems(response))
                .containsExactly(problem, new BrokerProblem(BrokerProblem.Kind.OTHER, "결제", "jobs", "NEW_KIND", 7, 5, "x"));
    }

    @Test
    void aBrokerWithTooManyProblemsOrThatIsStartingIsMarked() {
        List<BrokerProblem> many = Collections.nCopies(2_000, BrokerProblem.of(BrokerProblem.Kind.CHECK_FAILED).withDetail("x".repeat(40_000)));

        assertThat(ActivityResponse.share(2, ProblemMessages.response(many).gap(), "").missing())
                .containsExactly(new MissingBroker(2, Reason.TRUNCATED));
        assertThat(ActivityResponse.share(2, ProblemMessages.unavailable().gap(), "").missing())
                .containsExactly(new MissingBroker(2, Reason.NO_RESPONSE));
    }

    @Test
    void aClientMayNotSendTheRequest() {
        ApiMessage request = Part.CLIENTS.request();
        Authorization client = new Authorization(Authorizer.ALLOW_ALL, Principal.anonymous(InetAddress.getLoopbackAddress()));
        TestRequest context = new TestRequest(broker(1).apis().of(request).spec(), 0, client, -1);

        new RequestProcessor(broker(1).apis()).process(context, request, (served, authorized) -> served.noReply());

        assertThatThrownBy(context::await).isInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void everyBrokerListsWhatTheCallerMaySeeAndCanAbortIt() throws Exception {
        String visible = begin("shop.visible", 3);
        String hidden = begin("hidden", 2);
        String branch = idAt("branch", 2);
        BranchRequest prepared =
                PreparedBranches.prepare(brokers.broker(2), "payroll", 1, branch, new BranchId(7, new byte[] {1}, new byte[1]), "hr");
        resources.add(() -> PreparedBranches.commit(brokers.broker(2), prepared));

        Wait.untilAsserted("the same transactions as by Kafka's requests", () -> {
            for (Caller caller : List.of(ANNA, SHOP)) {
                ClusterTransactions found = get(view(1).transactions(caller, ALL));
                assertThat(found.missing()).isEmpty();
                assertThat(found.page().entries()).map(CoordinatedTransaction::transaction)
                        .isEqualTo(get(broker(1).operations().transactions().unfinished(caller, ALL)).entries());
            }
            ClusterTransactions all = get(view(1).transactions(ANNA, ALL));
            assertThat(coordinators(all)).isEqualTo(Map.of(visible, 3, hidden, 2, branch, 2));
            assertThat(all.inDoubt()).isEqualTo(1);
            assertThat(get(view(1).transactions(SHOP, ALL)).page().entries()).singleElement().satisfies(own ->
                    assertThat(own.transaction().held()).extracting(HeldPartition::topic).containsExactly("shop.orders"));
        });

        get(broker(1).operations().transactions().abort(ANNA, visible));

        assertThat(get(view(1).transactions(ANNA, new ListQuery(visible, 0, 1))).page().entries())
                .noneMatch(each -> each.transaction().state() == UnfinishedTransaction.State.OPEN);
    }

    @Test
    void aHungBrokerIsMarkedAfterASecondAndTheOthersAreShown() throws Exception {
        String reachable = begin("reachable", 2);
        begin("unreachable", 3);
        ClusterMonitoring view = viewWithBroker3(Fault.HUNG);
        List<MissingBroker> hung = List.of(new MissingBroker(3, Reason.NO_RESPONSE));

        CompletionStage<ByBroker<BrokerSummary>> summaries = view.summaries(ANNA);
        CompletionStage<ByBroker<BrokerClients>> clients = view.clients(ANNA);
        CompletionStage<RecentDenials> denials = view.denials(ANNA);
        CompletionStage<ClusterTransactions> transactions = view.transactions(ANNA, new ListQuery("reachable", 0, 10));
        assertThat(summaries).isNotDone();
        time.advance(1_000);

        assertThat(get(summaries).values()).containsOnlyKeys(1, 2);
        assertThat(List.of(get(summaries).missing(), get(clients).missing(), get(denials).missing(), get(transactions).missing())).containsOnly(hung);
        assertThat(coordinators(get(transactions))).isEqualTo(Map.of(reachable, 2));
        assertThat(get(transactions).page().entries().get(0).transaction().held()).extracting(HeldPartition::topic, held -> held.records() < 0)
                .as("broker 3 leads the partition of payroll").containsExactly(tuple("payroll", true), tuple("shop.orders", false));
    }

    @Test
    void aBrokerOfAnEarlierReleaseIsMarkedButItsTransactionsAndDenialsAreShown() throws Exception {
        String id = begin("earlier", 3);
        ClusterMonitoring view = viewWithBroker3(Fault.EARLIER_RELEASE);

        assertThat(List.of(get(view.summaries(ANNA)).missing(), get(view.clients(ANNA)).missing()))
                .containsOnly(List.of(new MissingBroker(3, Reason.EARLIER_RELEASE)));
        assertThat(get(view.denials(ANNA)).missing()).isEmpty();
        ClusterTransactions transactions = get(view.transactions(ANNA, new ListQuery("earlier", 0, 10)));
        assertThat(transactions.missing()).isEmpty();
        assertThat(coordinators(transactions)).isEqualTo(Map.of(id, 3));
    }

    @Test
    void anOfflineBrokerIsMarkedUnlessItWasShutDown() throws Exception {
        members.add(new MemberStatus(new Member(4, 1, 0, Member.State.ACTIVE, List.of(), null, 1, BrokerSecurity.NONE), false));
        members.add(new MemberStatus(new Member(5, 1, 0, Member.State.STOPPED, List.of(), null, 1, BrokerSecurity.NONE), false));

        assertThat(get(viewWithBroker3(Fault.EARLIER_RELEASE).clients(ANNA)).missing())
                .containsExactly(new MissingBroker(3, Reason.EARLIER_RELEASE), new MissingBroker(4, Reason.OFFLINE));
    }

    /** A private request has no error response, so a failure would close the connection that other requests share. */
    @Test
    void pendingCommitsAreHiddenFromLimitedAndUnknownUsers() throws Exception {
        PendingCommitRequests.send(broker(1).apis(), "web-1");

        assertThat(get(view(1).pendingCommits(ANNA)).commits()).extracting(PendingCommits.Commit::cause).containsExactly(PendingCommitRequests.CAUSE);
        assertThat(get(view(1).pendingCommits(SHOP))).isEqualTo(PendingCommits.NONE);
        assertThatThrownBy(() -> get(view(1).pendingCommits(new Caller("eve", Caller.Origin.REST, null)))).hasMessageContaining("eve");
    }

    @Test
    void aStartingBrokerRespondsAndIsMarked() throws Exception {
        ActivitySources starting = new ActivitySources(() -> {
            throw new BrokerNotAvailableException("The broker is starting");
        }, null, null, null, null);
        PeerStatistics noPeers = new PeerStatistics(null, 2, null, null, null, null, time);
        ClusterActivity activity = new ClusterActivity(2, starting, noPeers, null, null, null, time, List::of);

        for (Part part : List.of(Part.SUMMARY, Part.CLIENTS)) {
            assertThat(ActivityResponse.share(2, get(activity.respond(part.request())).gap(), "nothing"))
                    .isEqualTo(ByBroker.without(List.of(new MissingBroker(2, Reason.NO_RESPONSE))));
        }
    }

    @Test
    void tenPagesCostOneRequestAndNoPageCostsNone() throws Exception {
        ClusterMonitoring view = viewWithBroker3(Fault.HUNG);
        IntStream.range(0, 10).forEach(page -> view.summaries(ANNA));
        time.advance(1_000);
        assertThat(view.remoteChanges()).isCompleted();
        assertThat(requestsToBroker2).hasValue(1);

        time.advance(60_000);
        assertThat(requestsToBroker2).hasValue(1);

        view.summaries(ANNA);
        assertThat(requestsToBroker2).hasValue(2);
    }

    @Test
    void aResponseIsBoundedAndSaysWhenItOmitsClients() {
        List<Source> many = IntStream.range(0, 2_000).mapToObj(i -> new Source(i + "x".repeat(40_000), "192.0.2.1", "app", "SSL", 1)).toList();

        DescribeBrokerActivityResponseData response =
                ActivityMessages.response(new BrokerClients(List.of(), new Clients(many.size(), List.of()), many));

        assertThat(PrivateMessages.bytes(response, 0).remaining())
                .isBetween(ActivityResponse.MAX_ARRAY_BYTES / 2, ActivityResponse.MAX_ARRAY_BYTES + 100);
        ByBroker<BrokerClients> share = ActivityResponse.share(2, response.gap(), ActivityMessages.clients(response));
        assertThat(share.missing()).containsExactly(new MissingBroker(2, Reason.TRUNCATED));
        assertThat(share.values().get(2).libraries().connections()).isEqualTo(2_000);
    }

    @Test
    void samplesAreConvertedToTheClockOfTheReader() {
        BrokerSummary ahead = new BrokerSummary(0, List.of(new Sample(Instant.ofEpochMilli(97_000), 1, 2, 3, 4, 5)), List.of(), List.of());

        assertThat(ActivityMessages.summary(ActivityMessages.response(ahead, 100_000), 10_000).traffic())
                .containsExactly(new Sample(Instant.ofEpochMilli(7_000), 1, 2, 3, 4, 5));
    }

    private static Map<String, Integer> coordinators(ClusterTransactions found) {
        return found.page().entries().stream()
                .collect(Collectors.toMap(each -> each.transaction().transactionalId(), CoordinatedTransaction::coordinator));
    }

    private KafkaProducer<String, String> producer(String... configs) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(brokers.properties(configs), new StringSerializer(), new StringSerializer());
        resources.add(() -> producer.close(Duration.ZERO));
        return producer;
    }

    /** Returns a transactional id that the given broker coordinates. */
    private static String idAt(String prefix, int coordinator) {
        return IntStream.range(0, 100).mapToObj(number -> prefix + "-" + number)
                .filter(id -> brokers.awaitLeader(TransactionTopic.NAME, broker(1).transactions().partitionFor(id)) == coordinator).findFirst()
                .orElseThrow();
    }

    /** Opens a transaction with one record on broker 2 and one on broker 3, and returns its id. It is aborted after the test. */
    private String begin(String prefix, int coordinator) throws Exception {
        String id = idAt(prefix, coordinator);
        KafkaProducer<String, String> producer = producer("transactional.id", id, "transaction.timeout.ms", "600000");
        resources.add(() -> {
            try (Admin admin = Admin.create(brokers.properties())) {
                admin.fenceProducers(List.of(id)).all().get();
            }
        });
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("shop.orders", 1, null, "order")).get();
        producer.send(new ProducerRecord<>("payroll", 2, null, "salary")).get();
        return id;
    }

    /** Returns a view of broker 1 whose requests are served by the other brokers before {@code send} returns, unless they have the fault. */
    private ClusterMonitoring viewWithBroker3(Fault fault) {
        InterBrokerSender peers = new InterBrokerSender() {
            @Override
            public CompletableFuture<ApiMessage> send(int id, ApiKeys api, short version, ApiMessage request) {
                if (id == 3 && fault == Fault.HUNG) {
                    return new CompletableFuture<>();
                }
                Authorization server = new Authorization(Authorizer.ALLOW_ALL, Principal.of(ANNA));
                TestRequest context = new TestRequest(broker(id).apis().of(request).spec(), version, server, 1);
                new RequestProcessor(broker(id).apis()).process(context, request);
                return CompletableFuture.completedFuture(context.await());
            }

            @Override
            public CompletableFuture<ApiMessage> sendPrivate(int id, short version, ApiMessage request) {
                boolean isNew = request instanceof DescribeBrokerActivityRequestData;
                requestsToBroker2.addAndGet(id == 2 && isNew ? 1 : 0);
                return id == 3 && fault == Fault.EARLIER_RELEASE && isNew ? CompletableFuture.failedFuture(new UnsupportedVersionException("0.3"))
                        : send(id, null, version, request);
            }
        };
        Broker local = broker(1);
        StatisticsSources sources = new StatisticsSources(local.replicas(), local.groups(), null, () -> members, null, null, null,
                new TestGate(), null, new ActivitySources(local::monitoring, new SecurityReport(local), local.transactions(), List::of, null));
        Operations operations = new Operations(local.apis(), local.metadata()::image, caller -> NameLimits.NONE, local.config(), () -> Runnable::run,
                Runnable::run, time, time, sources, peers, local.access().authorizer(), () -> CompletableFuture.completedFuture(Set.of()),
                () -> BrokerShare.UNUSED);
        resources.add(operations);
        return operations.cluster();
    }
}
