package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** Stored users with Kafka's own client: logins, the SCRAM admin API and links. */
class KafkaPortUsersTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, null);
    private static final ScramCredentialInfo SHA_256 = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 8192);

    @TempDir
    static Path dir;

    private static EmbeddedBroker broker;
    private static Users users;
    private static Admin anna;
    private static Path truststore;

    @BeforeAll
    static void start() {
        CertificateAuthority authority = new CertificateAuthority();
        truststore = authority.writePemTruststore(dir.resolve("ca.pem"));
        broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,SASL_SSL://127.0.0.1:0",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(authority.issue("CN=broker"), dir.resolve("broker.pem")).toString(),
                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"from JAAS\";"));
        users = broker.broker().access().users();
        anna = connect("SCRAM-SHA-512", "anna", users.generatePassword(ANNA, "anna", null));
    }

    @AfterAll
    static void stop() {
        anna.close();
        broker.close();
    }

    private static Admin connect(String mechanism, String name, String password) {
        String module = "org.apache.kafka.common.security." + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrap("SASL_SSL"), "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.location", truststore.toString(), "sasl.mechanism", mechanism,
                "sasl.jaas.config", module + " required username=\"" + name + "\" password=\"" + password + "\";"));
    }

    private static Errors errorOf(KafkaFuture<?> result) throws InterruptedException {
        try {
            result.get();
            return Errors.NONE;
        } catch (ExecutionException e) {
            return Errors.forException(e.getCause());
        }
    }

    private static Errors login(String mechanism, String name, String password) throws InterruptedException {
        try (Admin client = connect(mechanism, name, password)) {
            return errorOf(client.describeCluster().clusterId());
        }
    }

    private static Errors alter(Admin client, UserScramCredentialAlteration... alterations) throws InterruptedException {
        return errorOf(client.alterUserScramCredentials(List.of(alterations)).all());
    }

    @Test
    void aUserLivesFromItsFirstCredentialToItsLast() throws Exception {
        String name = "CN=Jürgen,O=a:b" + "x".repeat(255);
        assertThat(alter(anna, new UserScramCredentialUpsertion(name, SHA_256, "Köln 암호"))).isEqualTo(Errors.NONE);
        assertThat(users.find(name).map(User::role)).contains(Role.NONE);
        assertThat(anna.describeUserScramCredentials().all().get().get(name).credentialInfos()).containsExactly(SHA_256);
        assertThat(login("SCRAM-SHA-256", name, "Köln 암호")).isEqualTo(Errors.NONE);
        assertThat(login("PLAIN", name, "Köln 암호")).isEqualTo(Errors.NONE);
        assertThat(login("PLAIN", name, "a guess")).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);

        assertThat(alter(anna, new UserScramCredentialDeletion(name, SHA_256.mechanism()))).isEqualTo(Errors.NONE);
        assertThat(errorOf(anna.describeUserScramCredentials(List.of(name)).description(name))).isEqualTo(Errors.RESOURCE_NOT_FOUND);
        Wait.untilAsserted("the audit", () -> assertThat(broker.broker().access().trail()
                .search(ANNA, new AuditTrail.Query(name, null, null, Long.MAX_VALUE, 10))).extracting(AuditTrail.Entry::after)
                .containsExactly("delete SCRAM-SHA-256", "set SCRAM-SHA-256, iterations=8192"));
    }

    @Test
    void aUserTwiceInOneRequestIsADuplicate() throws Exception {
        assertThat(alter(anna, new UserScramCredentialUpsertion("twice", SHA_256, "secret"),
                new UserScramCredentialDeletion("twice", ScramMechanism.SCRAM_SHA_512))).isEqualTo(Errors.DUPLICATE_RESOURCE);
        assertThat(users.find("twice")).isEmpty();
        assertThat(errorOf(anna.describeUserScramCredentials(List.of("anna", "anna")).description("anna"))).isEqualTo(Errors.DUPLICATE_RESOURCE);
    }

    @Test
    void neitherAnonymousNorAnApplicationNorAnExpiringTokenSetsACredential() throws Exception {
        try (Admin anonymous = Admin.create(broker.properties());
             Admin application = connect("PLAIN", "app", users.createApplicationUser(ANNA, "app", null));
             Admin expiring = connect("PLAIN", "anna", users.createToken(ANNA, "anna", "day", Instant.now().plus(Duration.ofDays(1))))) {
            for (Admin client : List.of(anonymous, application, expiring)) {
                assertThat(alter(client, new UserScramCredentialUpsertion("eve", SHA_256, "secret"))).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            }
            assertThat(anonymous.describeUserScramCredentials().users().get()).contains("app").doesNotContain("anna");
        }
        assertThat(users.find("eve")).isEmpty();
    }

    @Test
    void aJaasUserHasTheRoleOfItsNamesakeOnlyWhileLinked() throws Exception {
        UserScramCredentialUpsertion upsertion = new UserScramCredentialUpsertion("linked", SHA_256, "secret");
        try (Admin external = connect("PLAIN", "anna", "from JAAS")) {
            assertThat(alter(external, upsertion)).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
            users.setLinked(ANNA, "anna", true);
            assertThat(alter(external, upsertion)).isEqualTo(Errors.NONE);
            users.setLinked(ANNA, "anna", false);
            assertThat(alter(external, upsertion)).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
        }
    }

    @Test
    void deletingAUserClosesItsConnections() throws Exception {
        try (Admin client = connect("SCRAM-SHA-512", "leaving", users.createApplicationUser(ANNA, "leaving", null))) {
            assertThat(errorOf(client.describeCluster().clusterId())).isEqualTo(Errors.NONE);
            users.delete(ANNA, "leaving");
            Wait.until("the client has to log in again", () -> errorOf(client.describeCluster().clusterId()) == Errors.SASL_AUTHENTICATION_FAILED);
        }
    }
}
