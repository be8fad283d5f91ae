package org.milena.tests.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.security.Acl;
import org.milena.broker.api.security.AclMode;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.Denial;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;
import org.milena.tests.broker.Cluster;

/**
 * Three embedded brokers go from no ACLs through shadow mode to enforcement under load, with every logger at its finest level. Then everything they
 * have written is searched for secrets. {@link SecuringClusterTest} does this with application servers and restarts.
 */
@Isolated("changes the level of every logger")
class EnforcingUnderLoadTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, null);
    private static final String SECURITY = "org.apache.kafka.common.security.";

    private final CertificateAuthority authority = new CertificateAuthority();
    private final Secrets secrets = new Secrets();
    private final List<Broker> brokers = new ArrayList<>();
    @TempDir
    private Path dir;

    @Test
    void noSendFailsAndNoSecretIsWritten() throws Exception {
        Path log = dir.resolve("finest.log");
        try (FinestLog finest = new FinestLog(log); AutoCloseable cluster = () -> brokers.forEach(Broker::close)) {
            startBrokers();
            Users users = brokers.get(0).access().users();
            String password = secrets.add("password", users.createApplicationUser(ANNA, "billing", null));
            Map<String, Object> billing = login("SCRAM-SHA-512", "billing", password);
            try (Admin admin = Admin.create(login("PLAIN", "anna", secrets.add("token", users.createToken(ANNA, "anna", "ci", null))));
                 Application application = new Application()) {
                Wait.until("all brokers are known", () -> brokers.stream().allMatch(broker -> broker.metadata().image().brokers().size() == 3));
                Cluster.get(admin.createTopics(List.of(Application.topic())).all());
                application.deploy(billing);
                grantInShadowMode(application, billing);
                setMode(AclMode.ENFORCE);
                application.awaitProgress();
                application.verify();
                useOtherCredentials(admin);
                secrets.assertAbsentFromBrokerConfigs(admin);
            }
            for (Broker broker : brokers) {
                ByteArrayOutputStream metrics = new ByteArrayOutputStream();
                broker.metrics().scrape(metrics, null);
                secrets.assertAbsentFrom("the metrics", metrics.toString(StandardCharsets.UTF_8));
            }
            secrets.assertAbsentFrom("the audit", Wait.forValue("the audit", () -> brokers.get(0).access().trail()
                    .search(ANNA, new AuditTrail.Query("", null, null, Long.MAX_VALUE, 100)).toString(), audit -> audit.contains("iterations=4096")));
        }
        assertThat(Files.readString(log, StandardCharsets.ISO_8859_1).contains(Level.FINEST.getLocalizedName())).isTrue();
        secrets.assertAbsentFromFiles(log);
        secrets.assertAbsentFromFiles(dir.resolve("data"));
    }

    /** They share their users, as over one database. */
    private void startBrokers() {
        authority.writePemTruststore(dir.resolve("ca.pem"));
        Path keystore = CertificateAuthority.writePkcs12Keystore(authority.issue("CN=broker"), dir.resolve("broker.p12"));
        InMemoryMetadataStore metadata = new InMemoryMetadataStore();
        FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
        for (String id : List.of("1", "2", "3")) {
            BrokerConfig config = BrokerConfig.of(Map.of("node.id", id, "milena.data.dir", dir.resolve("data").resolve(id).toString(),
                    "listeners", "SASL_SSL://127.0.0.1:0", "group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "3",
                    "ssl.keystore.location", keystore.toString(), "ssl.keystore.password", secrets.add("keystore", CertificateAuthority.PASSWORD),
                    "listener.name.sasl_ssl.plain.sasl.jaas.config",
                    SECURITY + "plain.PlainLoginModule required user_inline=\"" + secrets.add("inline", "inline-in-the-jaas-entry") + "\";"));
            InMemoryMetadataStore store = metadata.forAnother();
            Broker broker = new Broker(new BrokerEnvironment(config, new JvmPlatform(Thread::new, BrokerClock.SYSTEM, new NioDisk()), () -> store,
                    () -> Optional.of(store), null));
            brokers.add(broker);
            EmbeddedBroker.startAllStages(broker, users);
        }
    }

    private void grantInShadowMode(Application application, Map<String, Object> login) {
        AclOperations acls = brokers.get(1).operations().acls();
        setMode(AclMode.SHADOW);
        application.awaitProgress();
        assertThat(denials()).isNotEmpty().noneMatch(Denial::enforced);
        Wait.until("no denial is listed after a restart of the application", () -> {
            List<Acl> missing = denials().stream().map(denial -> denial.verdict().grant()).distinct().toList();
            if (!missing.isEmpty()) {
                acls.create(ANNA, missing).toCompletableFuture().join();
            }
            application.deploy(login);
            return denials().isEmpty();
        });
    }

    private List<Denial> denials() {
        return brokers.get(1).operations().acls().denials(ANNA).toCompletableFuture().join().denials();
    }

    private void setMode(AclMode mode) {
        brokers.get(2).operations().acls().setMode(ANNA, mode).toCompletableFuture().join();
        Wait.until("every broker has the mode", () -> brokers.stream().allMatch(broker -> broker.access().authorizer().policy().mode() == mode));
    }

    /** The remaining ways in which a password reaches a broker. */
    private void useOtherCredentials(Admin admin) {
        String password = secrets.add("set by the admin API", "set-by-the-admin-api");
        Cluster.get(admin.alterUserScramCredentials(List.of(
                new UserScramCredentialUpsertion("reporter", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), password))).all());
        assertRefused(login("PLAIN", "reporter", password), TopicAuthorizationException.class);
        assertRefused(login("PLAIN", "inline", "inline-in-the-jaas-entry"), TopicAuthorizationException.class);
        assertRefused(login("PLAIN", "reporter", secrets.add("wrong", "a-mistyped-password")), SaslAuthenticationException.class);
    }

    private static void assertRefused(Map<String, Object> login, Class<? extends Exception> error) {
        try (Admin client = Admin.create(login)) {
            assertThatThrownBy(() -> Cluster.get(client.describeTopics(List.of(Application.TOPIC)).allTopicNames())).isInstanceOf(error);
        }
    }

    private Map<String, Object> login(String mechanism, String user, String password) {
        String module = SECURITY + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
        return Map.of("bootstrap.servers", "127.0.0.1:" + brokers.get(0).server().addresses().get(0).getPort(), "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.location", dir.resolve("ca.pem").toString(), "sasl.mechanism", mechanism,
                "sasl.jaas.config", module + " required username=\"" + user + "\" password=\"" + password + "\";");
    }
}
