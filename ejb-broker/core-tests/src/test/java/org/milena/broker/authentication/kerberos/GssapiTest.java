package org.milena.broker.authentication.kerberos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.network.Authentication;
import org.milena.broker.network.ConnectedClient;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.Logged;
import org.milena.testing.CheapJvm;
import org.milena.testing.SecondTier;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Kdc;

/** Real clients with tickets of a real KDC. The broker's JVM has no Kerberos configuration. */
@SecondTier
class GssapiTest {

    private static final String SERVICE = "kafka/localhost@" + Kdc.REALM;

    @TempDir
    static Path dir;

    private static Kdc kdc;
    private static EmbeddedBroker broker;
    private static Path serviceKeytab;
    private static Path aliceKeytab;

    /** JAAS is configured as in a Kafka file, and KEYS with the simple keys. STALE has a key that the KDC does not use. */
    @BeforeAll
    static void start() throws IOException {
        kdc = new Kdc(dir.resolve("kdc"));
        serviceKeytab = kdc.addPrincipal("kafka/localhost");
        aliceKeytab = kdc.addPrincipal("alice");
        broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Map.of(
                "listeners", "JAAS://127.0.0.1:0,KEYS://127.0.0.1:0,STALE://127.0.0.1:0",
                "advertised.listeners", "JAAS://localhost:0,KEYS://localhost:0,STALE://localhost:0",
                "listener.security.protocol.map", "JAAS:SASL_PLAINTEXT,KEYS:SASL_PLAINTEXT,STALE:SASL_PLAINTEXT",
                "sasl.kerberos.service.name", "kafka",
                "listener.name.jaas.gssapi.sasl.jaas.config", "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true "
                        + "keyTab=\"" + serviceKeytab + "\" principal=\"" + SERVICE + "\";",
                "listener.name.keys.milena.kerberos.keytab", serviceKeytab.toString(),
                "listener.name.keys.milena.kerberos.principal", SERVICE,
                "listener.name.keys.sasl.kerberos.principal.to.local.rules", "RULE:[2:$1-$2](etl-.*)s/-/./U",
                "listener.name.stale.milena.kerberos.keytab", kdc.addPrincipal("kafka/elsewhere").toString(),
                "listener.name.stale.milena.kerberos.principal", "kafka/elsewhere@" + Kdc.REALM));
    }

    @AfterAll
    static void stop() {
        if (broker != null) {
            broker.close();
        }
        if (kdc != null) {
            kdc.close();
        }
    }

    @Test
    @Proves({"milena.kerberos.keytab", "milena.kerberos.principal", "sasl.kerberos.principal.to.local.rules"})
    void theJavaClientLogsInUnderItsMappedName() {
        String etlKeytab = kdc.addPrincipal("etl/host1").toString();
        List<String> command = CheapJvm.command("-Djava.security.krb5.conf=" + kdc.krb5Conf(), "-cp", System.getProperty("java.class.path"),
                KerberosClient.class.getName(),
                address("JAAS"), "alice", aliceKeytab.toString(),
                address("KEYS"), "etl/host1", etlKeytab,
                address("KEYS"), "alice", aliceKeytab.toString(),
                address("STALE"), "alice", aliceKeytab.toString());
        try (Logged log = new Logged(Authentication.class.getName()); ExternalProcess client = ExternalProcess.start(command, Map.of())) {
            client.await("four logins", ExternalProcess.PATIENCE, lines -> lines.size() == 4);
            assertThat(client.out()).containsExactly("logged in", "logged in",
                    "Authentication failed: the broker has no rule that maps alice@MILENA.TEST to a user name",
                    "Authentication failed due to invalid credentials with SASL mechanism GSSAPI");
            assertThat(broker.broker().server().clients()).extracting(ConnectedClient::listener, ConnectedClient::user, ConnectedClient::mechanism)
                    .contains(tuple("JAAS", "alice", "GSSAPI"), tuple("KEYS", "ETL.HOST1", "GSSAPI"));
            assertThat(log.messages()).anyMatch(line -> line.startsWith("Failed authentication on listener STALE from 127.0.0.1 with GSSAPI: "));
        }
        assertThat(System.getProperties().stringPropertyNames()).noneMatch(name -> name.contains("krb5") || name.contains("security.auth"));
    }

    @Test
    void theTicketNamesThePrincipalWhateverTheAuthorizationId() {
        kdc.kinit("alice", aliceKeytab);
        List<String> command = CheapJvm.command("-Djava.security.krb5.conf=" + kdc.krb5Conf(), "-Djavax.security.auth.useSubjectCredsOnly=false",
                "-cp", System.getProperty("java.class.path"), AuthorizationIdClient.class.getName(), SERVICE, serviceKeytab.toString());
        try (ExternalProcess client = ExternalProcess.start(command, kdc.environment())) {
            assertThat(client.awaitSuccess(ExternalProcess.PATIENCE)).hasSameSizeAs(AuthorizationIdClient.IDS).containsOnly("User:alice");
        }
    }

    @Test
    void kcatLogsIn() {
        kdc.kinit("alice", aliceKeytab);
        List<String> command = List.of(Kdc.require("kcat"), "-L", "-m", "120", "-b", address("JAAS"), "-X", "security.protocol=SASL_PLAINTEXT",
                "-X", "broker.address.family=v4", "-X", "sasl.kerberos.min.time.before.relogin=0");
        try (ExternalProcess kcat = ExternalProcess.start(command, kdc.environment())) {
            assertThat(kcat.awaitSuccess(ExternalProcess.PATIENCE)).anyMatch(line -> line.contains("broker 1 at " + address("JAAS")));
        }
    }

    @Test
    @Proves("sasl.kerberos.service.name")
    void anIncompleteConfigurationIsRefused() {
        assertThat(mechanism("sasl.kerberos.service.name", "kafka").name()).isEqualTo("GSSAPI");
        assertThatThrownBy(() -> mechanism("sasl.kerberos.service.name", "milena")).hasMessageContaining("sasl.kerberos.service.name = milena");
        assertThatThrownBy(() -> mechanism("milena.kerberos.keytab", aliceKeytab.toString())).hasMessageContaining("finds no key of " + SERVICE);
        assertThatThrownBy(() -> mechanism("milena.kerberos.keytab", dir.resolve("absent").toString())).hasMessageContaining("finds no key");
        assertThatThrownBy(() -> mechanism("sasl.kerberos.principal.to.local.rules", "RULE:oops")).hasMessageContaining("principal.to.local.rules");
        assertThatThrownBy(() -> mechanism("sasl.jaas.config", "Krb5LoginModule required principal=\"kafka/b@C\";"))
                .hasMessageContaining("different values");
    }

    private static GssapiMechanism mechanism(String key, String value) {
        Map<String, String> config = new HashMap<>(Map.of("milena.data.dir", dir.toString(), "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
                "milena.kerberos.keytab", serviceKeytab.toString(), "milena.kerberos.principal", SERVICE));
        config.put(key, value);
        return new GssapiMechanism(BrokerConfig.of(config).listenerConfigs().get(0).forMechanism("GSSAPI"), Runnable::run);
    }

    private static String address(String listener) {
        return broker.bootstrap(listener).replace("127.0.0.1", "localhost");
    }
}
