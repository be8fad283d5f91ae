package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreArchive;
import org.milena.tests.store.StoreClient;

/**
 * The server of the CDI store is halted before and after a commit decision. The store uses PostgreSQL, and a remote broker with TLS, logins and ACLs
 * that only its own MicroProfile Config names.
 */
@LongRun
class StoreRecoveryIT {

    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @AutoClose
    private static StoreClient store;
    @AutoClose
    private static AppServer server;
    @AutoClose
    private static EmbeddedBroker broker;
    @AutoClose
    private static PostgreSql postgreSql;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        postgreSql = PostgreSql.startOrSkip();
        Path clientConfig = startBroker(directory);
        Database database = Database.of(postgreSql);
        server = Servers.dedicated("store-recovery");
        Byteman.install(server);
        server.jvmOptions().addAll(List.of("-Djboss.tx.node.id=store", "-Dmilena.connector.server.name=store"));
        server.addDriver(database.driver(), database.driver().getFileName().toString());
        server.start();
        server.administer(database.script(server.directory()));
        server.deploy(Servers.RAR);
        Servers.deploy(server, StoreArchive.store(AppServer.isWildFly() ? "java:/jdbc/orders" : "jdbc/orders",
                "milena.connector.client.config.file=" + clientConfig, "milena.connector.listener.Echo.call.readiness=true"));
        store = new StoreClient(server, broker.bootstrap());
        store.assertBookedOnce("first", store.sendAll("store-entries", "first", 1));
    }

    /** Returns the store's client config. The test itself uses a plain listener, as a super user. */
    private static Path startBroker(Path directory) throws Exception {
        CertificateAuthority authority = new CertificateAuthority();
        Path keystore = CertificateAuthority.writePemKeystore(authority.issue("CN=broker"), directory.resolve("broker.pem"));
        broker = EmbeddedBroker.start(directory.resolve("broker"), new InMemoryMetadataStore(), Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,SASL_SSL://127.0.0.1:0", "ssl.keystore.type", "PEM",
                "ssl.keystore.location", keystore.toString(), "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_ssl.plain.sasl.jaas.config", LOGIN + "user_store=\"secret\" user_root=\"root-secret\";",
                "milena.acl.mode", "enforce", "super.users", "User:root;User:ANONYMOUS"));
        Path trusted = authority.writePemTruststore(directory.resolve("ca.pem"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap("SASL_SSL"), "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.location", trusted.toString(), "sasl.mechanism", "PLAIN",
                "sasl.jaas.config", LOGIN + "username=root password=\"root-secret\";"))) {
            admin.createAcls(Stream.of(allow(ResourceType.TOPIC, "READ", "WRITE", "CREATE", "DESCRIBE_CONFIGS"),
                    allow(ResourceType.GROUP, "READ", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"), allow(ResourceType.TRANSACTIONAL_ID, "WRITE"))
                    .flatMap(acls -> acls).toList()).all().get();
        }
        return Files.writeString(directory.resolve("client.properties"), """
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                sasl.mechanism=PLAIN
                sasl.jaas.config=%susername="store" password="secret";
                """.formatted(broker.bootstrap("SASL_SSL"), trusted, LOGIN));
    }

    private static Stream<AclBinding> allow(ResourceType type, String... operations) {
        return Stream.of(operations).map(operation -> new AclBinding(new ResourcePattern(type, "store", PatternType.PREFIXED),
                new AccessControlEntry("User:store", "*", AclOperation.valueOf(operation), AclPermissionType.ALLOW)));
    }

    private static void restart() throws Exception {
        server.launch();
        server.await("the store", () -> {
            try {
                return server.get("/store/listeners/Store.paid/status").statusCode() == 200;
            } catch (IOException notListening) {
                return false;
            }
        });
    }

    private static void awaitRecovery() {
        server.await("the end of all branches", () -> Database.inDoubt(postgreSql) == 0);
    }

    @Test
    void readinessFollowsAListenerThatAsksForIt() throws Exception {
        store.send(new ProducerRecord<>("store-calls", "valid"));
        awaitReadiness("OUTAGE", 503);
        store.get("listeners/Echo.call/repair");
        awaitReadiness("RUNNING", 200);

        server.undeploy("milena-connector.rar");
        try {
            awaitReadiness("STOPPED", 503);
        } finally {
            server.deploy(Servers.RAR);
        }
        awaitReadiness("RUNNING", 200);
    }

    private static void awaitReadiness(String state, int status) throws Exception {
        store.awaitState("Echo.call", state);
        if (!AppServer.isWildFly()) { // WildFly's standalone.xml has no MicroProfile Health
            assertThat(server.get("/health/ready").statusCode()).as(state).isEqualTo(status);
        }
    }

    @ParameterizedTest
    @CsvSource({"store-entries, BEFORE_DECISION", "store-entries, AFTER_DECISION", "store-jobs, BEFORE_DECISION", "store-jobs, AFTER_DECISION"})
    void aListenerLeavesOneRowForEachRecord(String topic, Point point) throws Exception {
        String prefix = topic + "-" + point + "-";
        List<String> values = new ArrayList<>();
        Byteman.haltAt(point, 3, server, () -> values.addAll(store.sendAll(topic, prefix, 12)));
        assertThat(Database.inDoubt(postgreSql)).isPositive();
        restart();

        awaitRecovery();
        store.assertBookedOnce(prefix, values);
    }

    @ParameterizedTest
    @EnumSource(names = {"BEFORE_DECISION", "AFTER_DECISION"})
    void aSenderLeavesRowAndRecordOrNeither(Point point) throws Exception {
        Byteman.haltAt(point, 1, server, () -> {
            try {
                throw new AssertionError("The server responded: " + server.get("/store/place/" + point + "/plain").body());
            } catch (IOException | InterruptedException halted) {
                assertThat(halted).isInstanceOf(IOException.class);
            }
        });
        restart();
        awaitRecovery();
        String later = "later-" + point.ordinal();
        store.get("place/" + later + "/plain");

        long expected = point == Point.AFTER_DECISION ? 1 : 0;
        assertThat(store.get("purchases").lines().filter(row -> row.startsWith(point + ":")).count()).isEqualTo(expected);
        server.await("the end of the broker's branch", () -> {
            try (Admin admin = Admin.create(broker.properties())) {
                return admin.listTransactions().all().get().stream().allMatch(each -> each.state().name().matches("EMPTY|COMPLETE_.*"));
            }
        });
        List<ConsumerRecord<String, String>> records = store.awaitRecords("store-purchases", List.of("{\"id\":\"" + later + "\",\"payments\":0}"));
        assertThat(records.stream().filter(record -> record.key().equals(point.name())).count()).isEqualTo(expected);
    }
}
