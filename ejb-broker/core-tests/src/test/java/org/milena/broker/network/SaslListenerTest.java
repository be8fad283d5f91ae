package org.milena.broker.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.kafka.common.protocol.ApiKeys.API_VERSIONS;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_AUTHENTICATE;
import static org.apache.kafka.common.protocol.ApiKeys.SASL_HANDSHAKE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TokenIssuer;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** A whole broker with SASL listeners: its config keys, its metrics, and Kafka's Java clients with OAUTHBEARER. */
class SaslListenerTest {

    private static final String METRICS = "kafka_server_socket_server_metrics_";
    private static final TokenIssuer ISSUER = new TokenIssuer("key");
    private static final CertificateAuthority CA = new CertificateAuthority();

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;

    /** Gives Kafka's client the token in its JAAS entry. */
    public static final class FixedToken implements AuthenticateCallbackHandler {

        private String token;

        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
            token = (String) entries.get(0).getOptions().get("token");
        }

        @Override
        public void handle(Callback[] callbacks) {
            if (callbacks[0] instanceof OAuthBearerTokenCallback callback) {
                callback.token(new BasicOAuthBearerToken(token, Set.of(), System.currentTimeMillis() + 86_400_000, "client", null));
            }
        }

        @Override
        public void close() {
        }
    }

    @BeforeAll
    static void start() throws IOException {
        Map<String, String> config = ISSUER.brokerConfig(dir.resolve("jwks.json"));
        config.putAll(Map.of("listeners",
                "SASL_SSL://127.0.0.1:0,BRIEF://127.0.0.1:0,STRICT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0,TLS://127.0.0.1:0",
                "listener.security.protocol.map",
                "SASL_SSL:SASL_SSL,BRIEF:SASL_PLAINTEXT,STRICT:SASL_PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,TLS:SASL_SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(CA.issue("CN=broker"), dir.resolve("broker.pem")).toString(),
                "milena.authentication.timeout.ms", "600000",
                "listener.name.brief.oauthbearer.connections.max.reauth.ms", "3000",
                "listener.name.strict.sasl.server.max.receive.size", "1024",
                "listener.name.strict.connection.failed.authentication.delay.ms", "500"));
        List.of("sasl_ssl", "brief", "strict").forEach(name -> config.put("listener.name." + name + ".sasl.enabled.mechanisms", "OAUTHBEARER"));
        broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), config);
        CA.writePemTruststore(dir.resolve("ca.pem"));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void aJwtLogsInOverTlsAndARefusalReachesTheClient() throws Exception {
        try (Admin admin = Admin.create(client("SASL_SSL", ISSUER.token("alice")))) {
            admin.describeCluster().clusterId().get();
            assertThat(broker.broker().monitoring().clients().clients()).flatMap(client -> client.sources())
                    .filteredOn(source -> source.user().equals("alice")).extracting(Source::mechanism).containsOnly("OAUTHBEARER");
        }
        try (Admin admin = Admin.create(client("SASL_SSL", ISSUER.token("alice", claims -> claims.unsetClaim("aud"))))) {
            assertThatThrownBy(() -> admin.describeCluster().clusterId().get()).hasCauseInstanceOf(SaslAuthenticationException.class)
                    .hasMessageContaining("no claim \"aud\"");
        }
        assertThat(metric("successful_authentication_total", "SASL_SSL")).isPositive();
        assertThat(metric("failed_authentication_total", "SASL_SSL")).isPositive();
    }

    @Test
    void aServiceTokenIsABearerTokenUntilItIsRevoked() throws Exception {
        Caller administrator = new Caller("anna", Caller.Origin.CONSOLE, null);
        Users users = broker.broker().access().users();
        String token = users.createToken(administrator, "anna", "orders", null);
        try (Admin admin = Admin.create(client("SASL_SSL", token))) {
            admin.describeCluster().clusterId().get();
            users.revokeToken(administrator, "anna", "orders");
            Wait.until("the connection to close", () -> broker.broker().server().clients().stream().noneMatch(each -> each.user().equals("anna")));
        }
        try (Admin admin = Admin.create(client("SASL_SSL", token))) {
            assertThatThrownBy(() -> admin.describeCluster().clusterId().get()).hasMessageContaining("unknown, revoked or expired");
        }
    }

    /** If the machine stalls, a session expires and the clients reconnect, which changes nothing that is asserted. */
    @Test
    void javaClientsReauthenticateWhileTheyProduceAndConsume() throws Exception {
        Properties properties = client("BRIEF", ISSUER.token("orders"));
        List<Integer> received = new ArrayList<>();
        AtomicInteger sent = new AtomicInteger();
        try (var producer = new KafkaProducer<>(properties, new IntegerSerializer(), new IntegerSerializer());
             var consumer = new KafkaConsumer<>(properties, new IntegerDeserializer(), new IntegerDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            consumer.seek(new TopicPartition("orders", 0), 0);
            Wait.until("re-authentications", () -> {
                producer.send(new ProducerRecord<>("orders", 0, null, sent.getAndIncrement())).get();
                consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(record.value()));
                return metric("successful_reauthentication_total", "BRIEF") >= 3;
            });
            Wait.until("all records", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(record.value()));
                return received.size() >= sent.get();
            });
        }
        assertThat(received).isEqualTo(IntStream.range(0, sent.get()).boxed().toList());
        assertThat(metric("failed_reauthentication_total", "BRIEF")).isZero();
    }

    @Test
    @Proves("connections.max.reauth.ms")
    void theLifetimeIsTheTokensUnlessTheListenerLimitsIt() throws IOException {
        byte[] message = TokenIssuer.initialResponse(ISSUER.token("bob"));
        assertThat(login("BRIEF", message).sessionLifetimeMs()).isEqualTo(3000);
        assertThat(login("STRICT", message).sessionLifetimeMs()).isBetween(80_000_000L, 86_400_000L);
    }

    @Test
    @Proves("sasl.enabled.mechanisms")
    void plainIsADefaultOnlyWithTls() throws Exception {
        assertThat(mechanisms("STRICT")).containsExactly("OAUTHBEARER");
        assertThat(mechanisms("SASL_PLAINTEXT")).containsExactly("SCRAM-SHA-512", "SCRAM-SHA-256");
        try (Admin admin = Admin.create(client("TLS", "unused"))) {
            assertThatThrownBy(() -> admin.describeCluster().clusterId().get()).hasMessageContaining("[SCRAM-SHA-512, SCRAM-SHA-256, PLAIN]");
        }
    }

    @Test
    @Proves({"sasl.server.max.receive.size", "connection.failed.authentication.delay.ms"})
    void aListenerLimitsTheSizeOfALoginAndDelaysItsFailure() throws IOException {
        assertThat(login("BRIEF", new byte[2000]).errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        try (WireClient client = connect(broker, "STRICT")) {
            client.send(ByteBuffer.allocate(4).putInt(0, 2000));
            assertThat(client.closedByServer()).isTrue();
        }
        long start = System.nanoTime();
        assertThat(login("STRICT", new byte[1]).errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(500));
    }

    @Test
    void aFailedTlsHandshakeCountsAsAFailedAuthentication() throws IOException {
        double before = metric("failed_authentication_total", "TLS");
        try (WireClient client = connect(broker, "TLS")) {
            client.send(WireClient.frame(API_VERSIONS, 0, 1, new ApiVersionsRequestData()));
            Wait.until("the failure", () -> metric("failed_authentication_total", "TLS") > before);
        }
    }

    @Test
    @Proves({"milena.max.unauthenticated.connections", "milena.max.unauthenticated.connections.per.ip", "milena.authentication.timeout.ms"})
    void unauthenticatedConnectionsAreLimitedInNumberAndTime() throws IOException {
        for (String limit : List.of("milena.max.unauthenticated.connections", "milena.max.unauthenticated.connections.per.ip")) {
            AtomicLong ahead = new AtomicLong();
            BrokerClock clock = new BrokerClock() {
                @Override
                public long millis() {
                    return System.currentTimeMillis();
                }

                @Override
                public long nanoTime() {
                    return ahead.get();
                }
            };
            try (EmbeddedBroker small = EmbeddedBroker.start(dir.resolve(limit), new InMemoryMetadataStore(),
                    Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", limit, "1", "milena.authentication.timeout.ms", "1000"), Thread::new, clock);
                 WireClient first = connect(small, "SASL_PLAINTEXT")) {
                first.call(API_VERSIONS, 0, new ApiVersionsRequestData());
                try (WireClient second = connect(small, "SASL_PLAINTEXT")) {
                    assertThat(second.closedByServer()).isTrue();
                }
                ahead.set(Duration.ofMillis(1001).toNanos());
                assertThat(first.closedByServer()).isTrue();
                Wait.until("the place to be free", () -> small.broker().server().connectionCount() == 0);
                try (WireClient third = connect(small, "SASL_PLAINTEXT")) {
                    third.call(API_VERSIONS, 0, new ApiVersionsRequestData());
                }
            }
        }
    }

    private static Properties client(String listener, String token) {
        return broker.properties("bootstrap.servers", broker.bootstrap(listener), "sasl.mechanism", "OAUTHBEARER",
                "security.protocol", listener.equals("BRIEF") ? "SASL_PLAINTEXT" : "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.location", dir.resolve("ca.pem").toString(),
                "sasl.login.callback.handler.class", FixedToken.class.getName(),
                "sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required token=\"" + token + "\";");
    }

    private static WireClient connect(EmbeddedBroker target, String listener) throws IOException {
        return new WireClient(Integer.parseInt(target.bootstrap(listener).split(":")[1])).patience((int) Wait.TIMEOUT.toMillis());
    }

    private static List<String> mechanisms(String listener) throws IOException {
        try (WireClient client = connect(broker, listener)) {
            return ((SaslHandshakeResponseData) client.call(SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("?"))).mechanisms();
        }
    }

    private static SaslAuthenticateResponseData login(String listener, byte[] message) throws IOException {
        try (WireClient client = connect(broker, listener)) {
            client.call(SASL_HANDSHAKE, 1, new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"));
            return (SaslAuthenticateResponseData) client.call(SASL_AUTHENTICATE, 2, new SaslAuthenticateRequestData().setAuthBytes(message));
        }
    }

    private static double metric(String name, String listener) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        broker.broker().metrics().scrape(text, null);
        String series = METRICS + name + "{listener=\"" + listener + "\"} ";
        return text.toString(UTF_8).lines().filter(line -> line.startsWith(series))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length()))).findAny().orElseThrow();
    }
}
