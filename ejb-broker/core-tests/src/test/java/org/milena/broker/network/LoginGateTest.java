package org.milena.broker.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.HEARTBEAT;
import static org.apache.kafka.common.protocol.ApiKeys.PRODUCE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.authentication.Login;
import org.milena.broker.authentication.Mechanism;
import org.milena.broker.authentication.Step;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.admin.SaslApis;
import org.milena.broker.handler.produce.ProduceApi;
import org.milena.broker.logging.BrokerLoggers;
import org.milena.broker.logging.LogLevel;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.ManualTime;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.testing.TestApis;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.ProveMembershipRequestData;
import org.milena.testing.Wait;

/**
 * The login of a connection, on real sockets and with a clock of the test. Its mechanisms do what their token says, and the TLS handshake of listener
 * PEER is only its event.
 */
class LoginGateTest {

    private static final List<String> LISTENERS = List.of("SASL", "OPEN", "PEER", "TLS");
    private static final int MAX_RECEIVE = 2048;
    private static final long TIMEOUT_MS = 30_000;
    private static final long REAUTH_MS = 600_000;

    private final ManualTime time = new ManualTime();
    private final List<String> produced = new CopyOnWriteArrayList<>();
    private final BlockingQueue<RequestContext> held = new LinkedBlockingQueue<>();
    private final BlockingQueue<CompletableFuture<Step>> slow = new LinkedBlockingQueue<>();
    private final AtomicBoolean revoked = new AtomicBoolean();
    private final List<WireClient> clients = new ArrayList<>();
    private final Logged log = new Logged(Authentication.class.getName());
    private Authentication authentication;
    private EventLoops loops;
    private BrokerServer server;

    private record Scripted(String name, Supplier<Exchange> exchanges) implements Mechanism {
        @Override
        public Exchange begin(Client client) {
            return exchanges.get();
        }
    }

    private CompletableFuture<Step> evaluate(byte[] token) {
        String[] words = new String(token, UTF_8).split(" ");
        CompletableFuture<Step> step = new CompletableFuture<>();
        switch (words[0]) {
            case "user" -> step.complete(success(words[1], words.length > 2 ? time.millis() + Long.parseLong(words[2]) : Login.NEVER));
            case "external" -> step.complete(new Step.Success(null, Login.external(words[1], Login.NEVER)));
            case "more" -> step.complete(new Step.Challenge("challenge".getBytes(UTF_8)));
            case "error" -> step.complete(new Step.ErrorChallenge("json".getBytes(UTF_8), new Step.Refusal("announced", "bad token")));
            case "slow" -> slow.add(step);
            case "fault" -> throw new IllegalStateException("out of order");
            default -> step.complete(new Step.Refusal("wrong", "bad\npassword"));
        }
        return step;
    }

    private Step success(String name, long expiresAtMs) {
        return new Step.Success(new byte[0], new Login(new KafkaPrincipal("User", name), Principal.Source.STORED_USER, expiresAtMs, revoked::get));
    }

    @BeforeEach
    void start() throws IOException {
        ApiRegistry registry = new ApiRegistry()
                .register(TestApis.api(API_VERSIONS, (context, request) -> context.reply(new ApiVersionsResponseData())))
                .register(TestApis.api(HEARTBEAT, (context, request) -> held.add(context)))
                .register(TestApis.<ProveMembershipRequestData>api(ApiSpec.of(PrivateApiKey.PROVE_MEMBERSHIP),
                AccessRule.onCluster(Operation.CONNECT),
                        this::prove))
                .register(ProduceApi.of((context, request) -> {
                    produced.add(context.principal().getName());
                    context.reply(new ProduceResponseData());
                }));
        SaslApis.register(registry);
        List<Mechanism> mechanisms = List.of(new Scripted("LASTING", () -> this::evaluate), new Scripted("EXPIRING", () -> this::evaluate));
        authentication = new Authentication(Map.of("SASL", new LoginPolicy(false, mechanisms, Map.of("EXPIRING", REAUTH_MS), MAX_RECEIVE, 0),
                "TLS", new LoginPolicy(true, List.of(), Map.of(), MAX_RECEIVE, 0)), new Authentication.Limits(100, 100, TIMEOUT_MS), time);
        Encryption encryption = (channel, listener) -> channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext context) {
                context.fireChannelActive();
                if (listener.equals("PEER")) {
                    context.fireUserEventTriggered(new Encryption.Established(null, true));
                }
            }
        });
        loops = new EventLoops(Thread::new, 1);
        NetworkConfig config = new NetworkConfig(LISTENERS.stream().map(name -> new NetworkConfig.Endpoint(name, "127.0.0.1", 0)).toList(), 1 << 20,
                8 << 20, 1000, 1000, 600_000, -1, -1, 50, 8);
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry,
                new ConnectionPolicies(encryption, authentication, Throttler.NONE), RequestListener.NONE, () -> true);
        server.start();
    }

    /** Correlation id 1 stands for a valid proof. */
    private void prove(RequestContext context, ProveMembershipRequestData request) {
        if (context.correlationId() == 1) {
            context.admitMember(2);
        }
        context.reply(request);
    }

    @AfterEach
    void stop() throws IOException {
        log.close();
        try {
            for (WireClient client : clients) {
                client.close();
            }
            held.forEach(RequestContext::noReply);
            time.advance(TIMEOUT_MS + 1);
            Wait.until("nothing to be held", () -> server.connectionCount() == 0 && authentication.unauthenticatedCount() == 0
                    && server.requestMemoryInUse() == 0);
        } finally {
            server.close();
            loops.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aClientLogsInAndIsServedUnderItsName(int version) throws IOException {
        WireClient client = connect("SASL");
        client.call(API_VERSIONS, 0, new ApiVersionsRequestData());
        assertThat(handshake(client, "EXPIRING").mechanisms()).containsExactly("LASTING", "EXPIRING");
        assertThat(authenticate(client, "more").authBytes()).asString(UTF_8).isEqualTo("challenge");
        SaslAuthenticateResponseData last = (SaslAuthenticateResponseData) client.call(SASL_AUTHENTICATE, version, token("user alice"));
        assertThat(last.sessionLifetimeMs()).isEqualTo(version == 0 ? 0 : REAUTH_MS);
        client.call(API_VERSIONS, 0, new ApiVersionsRequestData());
        client.call(PRODUCE, 3, produce().setTransactionalId("x".repeat(MAX_RECEIVE)));
        assertThat(produced).containsExactly("alice");
        assertThat(server.clients()).extracting(ConnectedClient::mechanism).containsExactly("EXPIRING");
        assertThat(List.of(count(LoginEvent.AUTHENTICATED), count(LoginEvent.AUTHENTICATED_WITHOUT_REAUTH)))
                .containsExactly(1L, version == 0 ? 1L : 0);
    }

    @Test
    void afterHandshakeVersionZeroTokensAreBareFramesAndTheSessionStillExpires() throws IOException {
        WireClient client = bare("more");
        assertThat(client.receive().array()).asString(UTF_8).isEqualTo("challenge");
        sendBare(client, "user alice");
        assertThat(client.receive().remaining()).isZero();
        client.call(PRODUCE, 3, produce());

        WireClient withoutLastToken = bare("external bob");
        withoutLastToken.call(PRODUCE, 3, produce());
        assertThat(bare("\0\0wrong").closedByServer()).isTrue();

        time.advance(REAUTH_MS);
        assertClosedBy(client, produceFrame());
        assertThat(produced).containsExactly("alice", "bob");
    }

    @Test
    void aFailureGetsKafkasErrorOneLogLineAndAClosedConnection() throws IOException {
        WireClient unknown = connect("SASL");
        SaslHandshakeResponseData refusal = handshake(unknown, "OTHER");
        assertThat(refusal.errorCode()).isEqualTo(Errors.UNSUPPORTED_SASL_MECHANISM.code());
        assertThat(refusal.mechanisms()).containsExactly("LASTING", "EXPIRING");
        assertThat(unknown.closedByServer()).isTrue();

        WireClient wrong = begin("LASTING");
        assertRefused(wrong, authenticate(wrong, "guess"), "wrong");

        WireClient announced = begin("LASTING");
        assertThat(authenticate(announced, "error").authBytes()).asString(UTF_8).isEqualTo("json");
        assertRefused(announced, authenticate(announced, "user alice"), "announced");

        assertClosedBy(begin("LASTING"), WireClient.frame(SASL_AUTHENTICATE, 1, 1, token("fault")));
        assertThat(count(LoginEvent.FAILED)).isEqualTo(4);
        assertThat(log.messages()).hasSize(4)
                .contains("Failed authentication on listener SASL from 127.0.0.1 with LASTING: bad?password. The connection is closed.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureIsLoggedAndCountedAfterTheClientHasLeft(boolean announced) throws Exception {
        WireClient client = bare("slow");
        CompletableFuture<Step> check = slow.take();
        client.close();
        Wait.until("the connection to be closed", () -> server.connectionCount() == 0);
        Step.Refusal refusal = new Step.Refusal("wrong", "wrong password");
        check.complete(announced ? new Step.ErrorChallenge(new byte[0], refusal) : refusal);
        Wait.until("the log line", () -> !log.messages().isEmpty());
        assertThat(log.messages()).singleElement().asString().startsWith("Failed authentication").contains("wrong password");
        assertThat(count(LoginEvent.FAILED)).isEqualTo(1);
    }

    @Test
    void theRequestLogHasOneLinePerRequestAtDebugAndNoContents() throws IOException {
        String name = "org.milena.broker.network.RequestLog";
        try (BrokerLoggers loggers = new BrokerLoggers()) {
            assertThat(loggers.levels()).containsKey(name);
            try (Logged requests = new Logged(name)) {
                WireClient client = login("LASTING", "user al\nice");
                assertThat(requests.messages()).isEmpty();
                loggers.set(name, LogLevel.DEBUG);
                authenticate(client, "secret");
                ByteBuffer frame = WireClient.frame(PRODUCE, 3, 12345, produce().setTransactionalId("secret"));
                client.send(frame.put(14, (byte) '\n')); // the first character of the client id
                client.receive(PRODUCE, 3, 12345);
                assertThat(requests.messages()).hasSize(2).noneMatch(line -> line.contains("secret"));
                assertThat(requests.messages().get(0)).contains(" ms with error ILLEGAL_SASL_STATE: ");
                assertThat(requests.messages().get(1)).matches("(?i)Completed request Produce v3 in [\\d.]+ ms: correlation id 12345, listener SASL, "
                        + "address 127.0.0.1, connection \\S+, principal User:al\\?ice, client id \\?.*");
                WireClient broker = connect("PEER");
                broker.send(proof(1));
                broker.receive();
                assertThat(requests.messages()).as("a private API").hasSize(3).last().asString().contains("listener PEER");
            }
        }
    }

    @Test
    void theLogOfFailuresIsRateLimited() throws IOException {
        for (int i = 0; i < 35; i++) {
            assertClosedBy(connect("SASL"), produceFrame());
        }
        assertThat(log.messages()).hasSize(30).allMatch(line -> line.contains("unexpected Produce request before the SASL handshake"));
        time.advance(60_000);
        assertClosedBy(connect("SASL"), produceFrame());
        assertThat(log.messages()).hasSize(31);
    }

    @Test
    void nothingElseIsAdmittedBeforeTheLogin() throws IOException {
        assertClosedBy(connect("SASL"), WireClient.frame(SASL_AUTHENTICATE, 1, 1, token("user alice")));
        assertClosedBy(connect("SASL"), ByteBuffer.allocate(4).putInt(0, MAX_RECEIVE + 1));
        assertClosedBy(connect("SASL"), ByteBuffer.allocate(4));
        assertClosedBy(connect("TLS"), produceFrame());
        assertClosedBy(begin("LASTING"), produceFrame());
        assertClosedBy(begin("LASTING"), proof(1));
        assertClosedBy(begin("LASTING"), handshakeFrame("LASTING"));
        WireClient twice = connect("SASL");
        twice.send(WireClient.frame(API_VERSIONS, 3, 1, new ApiVersionsRequestData()).putShort(6, (short) 99));
        assertThat(((ApiVersionsResponseData) twice.receive(API_VERSIONS, 0, 1)).errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
        twice.call(API_VERSIONS, 0, new ApiVersionsRequestData());
        assertClosedBy(twice, WireClient.frame(API_VERSIONS, 0, 1, new ApiVersionsRequestData()));
        assertThat(produced).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPipelinedRequestWaitsForTheOutcomeOfTheLogin(boolean succeeds) throws Exception {
        WireClient client = connect("SASL");
        client.send(ByteBuffer.allocate(1000).put(handshakeFrame("LASTING")).put(WireClient.frame(SASL_AUTHENTICATE, 1, 2, token("slow")))
                .put(produceFrame()).flip());
        client.receive(SASL_HANDSHAKE, 1, 1);
        slow.take().complete(succeeds ? success("alice", Login.NEVER) : new Step.Refusal("wrong", "wrong"));
        client.receive(SASL_AUTHENTICATE, 1, 2);
        assertThat(client.closedByServer()).isEqualTo(!succeeds);
        assertThat(produced).isEqualTo(succeeds ? List.of("alice") : List.of());
    }

    @Test
    void saslRequestsOutsideALoginGetIllegalSaslState() throws IOException {
        for (WireClient client : List.of(connect("OPEN"), login("LASTING", "user alice"))) {
            assertThat(handshake(client, "LASTING").errorCode()).isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
            assertThat(authenticate(client, "user bob").errorCode()).isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
            client.call(PRODUCE, 3, produce());
        }
        assertThat(produced).containsExactly("ANONYMOUS", "alice");
    }

    @Test
    void theLifetimeIsTheSmallerOfTheConfigAndTheCredentialAndNeverZero() throws IOException {
        assertThat(authenticate(begin("LASTING"), "user a").sessionLifetimeMs()).isZero();
        assertThat(authenticate(begin("LASTING"), "user a 900000").sessionLifetimeMs()).isEqualTo(900_000);
        assertThat(authenticate(begin("EXPIRING"), "user a 900000").sessionLifetimeMs()).isEqualTo(REAUTH_MS);
        assertThat(authenticate(begin("EXPIRING"), "user a 5000").sessionLifetimeMs()).isEqualTo(5000);
        assertThat(authenticate(begin("LASTING"), "user a -5000").sessionLifetimeMs()).isEqualTo(1);
    }

    @Test
    void aConnectionOnADataLoopReauthenticatesWithARequestInFlight() throws Exception {
        WireClient client = login("EXPIRING", "user alice");
        client.call(PRODUCE, 3, produce());
        time.advance(REAUTH_MS - 1);
        client.send(ByteBuffer.allocate(1000).put(WireClient.frame(HEARTBEAT, 0, 0, new HeartbeatRequestData())).put(handshakeFrame("EXPIRING"))
                .put(WireClient.frame(SASL_AUTHENTICATE, 1, 2, token("user alice"))).put(produceFrame()).flip());
        held.take().reply(new HeartbeatResponseData());
        client.receive(HEARTBEAT, 0, 0);
        client.receive(SASL_HANDSHAKE, 1, 1);
        assertThat(((SaslAuthenticateResponseData) client.receive(SASL_AUTHENTICATE, 1, 2)).sessionLifetimeMs()).isEqualTo(REAUTH_MS);
        client.receive(PRODUCE, 3, 3);

        assertThat(handshake(client, "EXPIRING").errorCode()).as("within a second").isEqualTo(Errors.ILLEGAL_SASL_STATE.code());
        time.advance(2 * REAUTH_MS);
        assertThat(handshake(client, "EXPIRING").errorCode()).as("after the expiry").isZero();
        authenticate(client, "user alice");
        client.call(PRODUCE, 3, produce());
        assertThat(produced).containsExactly("alice", "alice", "alice");
        assertThat(count(LoginEvent.REAUTHENTICATED)).isEqualTo(2);
    }

    @Test
    void anExpiredSessionStillGetsTheResponsesToEarlierRequests() throws Exception {
        WireClient client = login("EXPIRING", "user alice");
        client.send(WireClient.frame(HEARTBEAT, 0, 0, new HeartbeatRequestData()));
        RequestContext inFlight = held.take();
        time.advance(REAUTH_MS);
        client.send(produceFrame());
        Wait.until("the expiry", () -> count(LoginEvent.EXPIRED) == 1);
        inFlight.reply(new HeartbeatResponseData());
        client.receive(HEARTBEAT, 0, 0);
        assertThat(client.closedByServer()).isTrue();
        assertThat(produced).isEmpty();
    }

    @Test
    void aReauthenticationMustKeepMechanismAndPrincipal() throws IOException {
        for (List<String> change : List.of(List.of("LASTING", "user alice", "mechanism"), List.of("EXPIRING", "user bob", "principal"),
                List.of("EXPIRING", "external alice", "principal"), List.of("EXPIRING", "guess", "wrong"))) {
            WireClient client = login("EXPIRING", "user alice");
            handshake(client, change.get(0));
            assertRefused(client, authenticate(client, change.get(1)), change.get(2));
        }
        assertThat(count(LoginEvent.REAUTHENTICATION_FAILED)).isEqualTo(4);
    }

    @Test
    void aLoginThatTakesTooLongIsClosed() throws Exception {
        WireClient loggedIn = login("LASTING", "user alice");
        WireClient reauthenticating = login("EXPIRING", "user alice");
        handshake(reauthenticating, "EXPIRING");
        List<WireClient> late = List.of(connect("SASL"), connect("TLS"), connect("PEER"), begin("LASTING"), bare("slow"), reauthenticating);
        Wait.until("all to be counted", () -> authentication.unauthenticatedCount() == 5);
        time.advance(TIMEOUT_MS + 1);
        for (WireClient client : late) {
            assertThat(client.closedByServer()).isTrue();
        }
        loggedIn.call(PRODUCE, 3, produce());
    }

    @Test
    void aRevokedLoginIsClosedWithoutARequest() throws IOException {
        WireClient client = login("LASTING", "user alice");
        WireClient other = login("LASTING", "external bob");
        client.call(PRODUCE, 3, produce());
        revoked.set(true);
        assertThat(client.closedByServer()).isTrue();
        other.call(PRODUCE, 3, produce());
        assertThat(count(LoginEvent.REVOKED)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SASL", "PEER"})
    void aBrokerNeedsOnlyItsProofAndNeverExpires(String listener) throws IOException {
        WireClient unproved = connect(listener);
        unproved.send(proof(0));
        unproved.receive();
        assertClosedBy(unproved, produceFrame());
        WireClient persistent = connect(listener);
        for (int i = 0; i < 6; i++) {
            persistent.send(proof(0));
            persistent.receive();
        }
        assertClosedBy(persistent, proof(1));
        assertClosedBy(connect("PEER"), handshakeFrame("LASTING"));
        assertThat(produced).isEmpty();

        WireClient broker = connect(listener);
        broker.call(API_VERSIONS, 0, new ApiVersionsRequestData());
        broker.send(proof(1));
        broker.receive();
        time.advance(2 * REAUTH_MS);
        server.sweep(System.nanoTime());
        broker.call(PRODUCE, 3, produce().setTransactionalId("x".repeat(2 * LoginGate.MAX_PROOF_BYTES)));
        assertThat(produced).hasSize(1);
    }

    @Test
    void aConnectionInTheSameJvmNeedsNoLogin() throws Exception {
        FrameChannel channel = server.connectInVm(() -> { });
        channel.ask(produceFrame().position(4)).get();
        channel.close();
        assertThat(produced).hasSize(1);
    }

    // ---- the client's side

    private WireClient connect(String listener) throws IOException {
        WireClient client = new WireClient(server.addresses().get(LISTENERS.indexOf(listener)).getPort()).patience((int) Wait.TIMEOUT.toMillis());
        clients.add(client);
        return client;
    }

    private WireClient begin(String mechanism) throws IOException {
        WireClient client = connect("SASL");
        assertThat(handshake(client, mechanism).errorCode()).isZero();
        return client;
    }

    private WireClient login(String mechanism, String token) throws IOException {
        WireClient client = begin(mechanism);
        assertThat(authenticate(client, token).errorCode()).isZero();
        return client;
    }

    private WireClient bare(String token) throws IOException {
        WireClient client = connect("SASL");
        client.call(SASL_HANDSHAKE, 0, new SaslHandshakeRequestData().setMechanism("EXPIRING"));
        sendBare(client, token);
        return client;
    }

    private static void sendBare(WireClient client, String token) throws IOException {
        client.send(ByteBuffer.allocate(4 + token.length()).putInt(token.length()).put(token.getBytes(UTF_8)).flip());
    }

    private static SaslHandshakeResponseData handshake(WireClient client, String mechanism) throws IOException {
        client.send(handshakeFrame(mechanism));
        return (SaslHandshakeResponseData) client.receive(SASL_HANDSHAKE, 1, 1);
    }

    private static ByteBuffer handshakeFrame(String mechanism) {
        return WireClient.frame(SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequestData().setMechanism(mechanism));
    }

    private static SaslAuthenticateResponseData authenticate(WireClient client, String token) throws IOException {
        return (SaslAuthenticateResponseData) client.call(SASL_AUTHENTICATE, 2, token(token));
    }

    private static SaslAuthenticateRequestData token(String token) {
        return new SaslAuthenticateRequestData().setAuthBytes(token.getBytes(UTF_8));
    }

    private static ProduceRequestData produce() {
        return new ProduceRequestData().setAcks((short) 1);
    }

    private static ByteBuffer produceFrame() {
        return WireClient.frame(PRODUCE, 3, 3, produce());
    }

    private static ByteBuffer proof(int correlationId) {
        return PrivateMessages.frame(new ProveMembershipRequestData().setCaller(2).setProof(new byte[32]), correlationId);
    }

    private static void assertClosedBy(WireClient client, ByteBuffer frame) throws IOException {
        client.send(frame);
        assertThat(client.closedByServer()).isTrue();
    }

    private static void assertRefused(WireClient client, SaslAuthenticateResponseData response, String message) throws IOException {
        assertThat(response.errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        assertThat(response.errorMessage()).contains(message);
        assertThat(client.closedByServer()).isTrue();
    }

    private long count(LoginEvent event) {
        return authentication.count("SASL", event);
    }
}
