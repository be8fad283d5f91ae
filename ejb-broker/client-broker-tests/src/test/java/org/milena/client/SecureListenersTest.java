package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.security.SecurityConfig;
import org.milena.connector.OutboundRecord;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** The client against each kind of listener, configured rightly and wrongly. */
class SecureListenersTest {

    private static final String PASSWORD = "pässword, of shop";
    private static final String PLAIN_USERS = "org.apache.kafka.common.security.plain.PlainLoginModule required user_root=\"root-secret\";";
    private static final ClientConfig CONFIG = new ClientConfig("c", 30_000, 30_000, 10, 300_000, 1_000_000);
    private static final CertificateAuthority AUTHORITY = new CertificateAuthority();
    private static final Map<String, String> ADDRESSES = new HashMap<>();

    @TempDir
    static Path dir;
    private static EmbeddedBroker broker;
    private static Admin admin;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();

    @BeforeAll
    static void start() throws Exception {
        List<String> names = List.of("PLAINTEXT", "SSL", "MISNAMED", "SASL_SSL", "SASL_PLAINTEXT", "EXPIRING");
        names.forEach(name -> ADDRESSES.put(name, "127.0.0.1:" + Ports.reserve()));
        Map<String, String> config = new HashMap<>(Map.of("ssl.keystore.type", "PEM", "ssl.truststore.type", "PEM",
                "listeners", String.join(",", names.stream().map(name -> name + "://" + ADDRESSES.get(name)).toList()),
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,SSL:SSL,MISNAMED:SSL,SASL_SSL:SASL_SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,EXPIRING:SASL_PLAINTEXT",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(AUTHORITY.issue("CN=broker"), dir.resolve("broker.pem")).toString(),
                "ssl.truststore.location", AUTHORITY.writePemTruststore(dir.resolve("ca.pem")).toString(),
                "listener.name.ssl.ssl.client.auth", "required", "sasl.enabled.mechanisms", "PLAIN", "super.users", "User:root",
                "listener.name.sasl_ssl.sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512"));
        config.put("listener.name.misnamed.ssl.keystore.location", CertificateAuthority.writePemKeystore(
                AUTHORITY.issue("CN=other", builder -> builder.addSanDnsName("other.example")), dir.resolve("other.pem")).toString());
        config.put("listener.name.expiring.plain.connections.max.reauth.ms", "1000");
        List.of("sasl_ssl", "sasl_plaintext", "expiring")
                .forEach(name -> config.put("listener.name." + name + ".plain.sasl.jaas.config", PLAIN_USERS));
        broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), config);
        admin = Admin.create(Map.of("bootstrap.servers", ADDRESSES.get("SASL_PLAINTEXT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", "org.apache.kafka.common.security.plain.PlainLoginModule required username=root password=\"root-secret\";"));
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("shop", new ScramCredentialInfo(mechanism, 4096), PASSWORD)))
                    .all().get();
        }
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @AfterEach
    void closeClients() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private Cluster client(String listener, Map<String, String> security) {
        return client(listener, security, CONFIG);
    }

    private Cluster client(String listener, Map<String, String> security, ClientConfig config) {
        SocketIo sockets = new SocketIo(Endpoint.parse(ADDRESSES.get(listener)), task -> new Thread(task).start(), SecurityConfig.of(security));
        Cluster cluster = new Cluster(new Dialer() {
            @Override
            public List<Endpoint> bootstrap() {
                return sockets.bootstrap();
            }

            @Override
            public Transport open(Endpoint endpoint) throws IOException {
                connections.incrementAndGet();
                return sockets.open(endpoint);
            }

            @Override
            public SaslLogin login() {
                return sockets.login();
            }
        }, config);
        opened.addAll(List.of(cluster, sockets));
        return cluster;
    }

    private static Map<String, String> tls(String... more) {
        Map<String, String> config = new HashMap<>(Map.of("security.protocol", "SSL", "ssl.truststore.type", "PEM",
                "ssl.truststore.location", dir.resolve("ca.pem").toString()));
        for (int i = 0; i < more.length; i += 2) {
            config.put(more[i], more[i + 1]);
        }
        return config;
    }

    private static Map<String, String> scram(String mechanism, String password) {
        return tls("security.protocol", "SASL_SSL", "sasl.mechanism", mechanism, "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"shop\" password=\"" + password + "\";");
    }

    private static Map<String, String> root(String mechanism) {
        return Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism, "sasl.username", "root", "sasl.password", "root-secret");
    }

    /** Large enough for many TLS records, and to fill a socket's buffer. */
    private static void assertSends(Cluster cluster) throws ClientException {
        List<OutboundRecord> records = List.of(OutboundRecord.to("t").value(new byte[900_000]), OutboundRecord.to("t").value("small"));
        assertThat(new Producer(cluster).send(records)).hasSize(2).doesNotContainNull();
    }

    private static ClientException failure(Cluster cluster) {
        return catchThrowableOfType(ClientException.class, () -> cluster.nodeIds(Deadline.after(30_000)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void clientCertificateInPem(String protocol) throws Exception {
        Path keystore = CertificateAuthority.writePemKeystore(AUTHORITY.issue("CN=shop"), dir.resolve("shop.pem"));
        assertSends(client("SSL", tls("ssl.keystore.type", "PEM", "ssl.keystore.location", keystore.toString(), "ssl.enabled.protocols", protocol)));
    }

    @Test
    void clientCertificateInSeparateFilesWithTheAuthorityFirst() throws Exception {
        X509Bundle shop = AUTHORITY.issue("CN=shop");
        Path chain = Files.writeString(dir.resolve("tls.crt"), AUTHORITY.root().getCertificatePEM() + shop.getCertificatePEM());
        Path key = Files.writeString(dir.resolve("tls.key"), shop.getPrivateKeyPEM());
        assertSends(client("SSL", tls("ssl.keystore.location", chain.toString(), "ssl.key.location", key.toString())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PKCS12", "JKS"})
    void clientCertificateInAKeystore(String type) throws Exception {
        Path keystore = CertificateAuthority.writePkcs12Keystore(AUTHORITY.issue("CN=shop"), dir.resolve("shop.p12"));
        assertSends(client("SSL", tls("ssl.keystore.type", type, "ssl.keystore.location", keystore.toString(),
                "ssl.keystore.password", CertificateAuthority.PASSWORD)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCRAM-SHA-256", "SCRAM-SHA-512"})
    void scramOverTls(String mechanism) throws Exception {
        assertSends(client("SASL_SSL", scram(mechanism, PASSWORD)));
    }

    @Test
    void aWrongPasswordIsNamedAndNotRetriedByTheSend() {
        Producer producer = new Producer(client("SASL_SSL", scram("SCRAM-SHA-256", "wrong-secret")));
        ClientException failure = catchThrowableOfType(ClientException.class, () -> producer.send(List.of(OutboundRecord.to("t").value("v"))));
        assertThat(failure).hasMessageContaining("Check the password of user shop").hasMessageNotContaining("wrong-secret");
        assertThat(failure.error()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
        assertThat(failure.isAccessFailure()).isTrue();
        assertThat(connections).hasValue(1);
    }

    @Test
    void certificateProblemsAreNamed() throws Exception {
        assertThat(failure(client("SASL_SSL", Map.of("security.protocol", "SSL")))).hasMessageContaining("not trusted")
                .matches(ClientException::isAccessFailure);
        assertThat(failure(client("MISNAMED", tls()))).hasMessageContaining("not valid for this host name");
        assertThat(failure(client("SSL", tls()))).hasMessageContaining("client certificate");
        assertSends(client("MISNAMED", tls("ssl.endpoint.identification.algorithm", "")));
    }

    @Test
    void protocolMismatchesAreNamed() {
        assertThat(failure(client("SSL", Map.of()))).hasMessageContaining("security.protocol to SSL or SASL_SSL");
        assertThat(failure(client("PLAINTEXT", tls()))).hasMessageContaining("security.protocol to PLAINTEXT or SASL_PLAINTEXT");
        assertThat(failure(client("SASL_PLAINTEXT", Map.of()))).hasMessageContaining("requires a login");
        assertThat(failure(client("PLAINTEXT", root("PLAIN")))).hasMessageContaining("does not use SASL");
        assertThat(failure(client("SASL_PLAINTEXT", root("SCRAM-SHA-256")))).hasMessageContaining("sasl.mechanism to one of [PLAIN]");
    }

    @Test
    void sendsOutliveTheirLogins() throws Exception {
        Producer producer = new Producer(client("EXPIRING", root("PLAIN")));
        List<Long> offsets = new ArrayList<>();
        while (connections.get() < 5) {
            offsets.add(producer.send(List.of(OutboundRecord.to("expiring").partition(0).value("v"))).get(0).offset());
        }
        assertThat(offsets).doesNotHaveDuplicates().endsWith(offsets.size() - 1L);
    }

    @Test
    void throttlingMovesTheDeadlineOfASendAndSparesOtherRequests() throws Exception {
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "throttled")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 10_000.0))))).all().get();
        Cluster cluster = client("PLAINTEXT", Map.of(), new ClientConfig("throttled", 30_000, 30_000, 10, 300_000, 1_000_000));
        Producer producer = new Producer(cluster);
        List<OutboundRecord> records = List.of(OutboundRecord.to("throttled").partition(0).value(new byte[15_000]));
        Deadline deadline = Deadline.after(30_000);
        Wait.until("a send that waits for the quota", () -> {
            new Delivery(cluster, producer, deadline).deliver(records);
            assertThat(cluster.any(deadline).isThrottled()).isFalse();
            return deadline.throttledNanos() > 0;
        });
    }
}
