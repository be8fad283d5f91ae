package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TokenIssuer;
import org.milena.client.security.SecurityConfig;
import org.milena.testing.CheapJvm;
import org.milena.testing.Ports;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.Kdc;

/** Logins with a token and with a keytab. */
class ExternalLoginsTest {

    private static final String LOGGED_IN = "logged in";

    @TempDir
    Path dir;

    private static String logIn(String address, Map<String, String> sasl) {
        Map<String, String> config = new HashMap<>(sasl);
        config.put("security.protocol", "SASL_PLAINTEXT");
        try (SocketIo sockets = new SocketIo(Endpoint.parse(address), task -> new Thread(task).start(), SecurityConfig.of(config));
             Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT)) {
            return Wait.forValue("the outcome of the login", () -> outcome(cluster), outcome -> outcome != null);
        }
    }

    /** Null if the machine was too slow. */
    private static String outcome(Cluster cluster) {
        try {
            cluster.nodeIds(Deadline.after(30_000));
            return LOGGED_IN;
        } catch (ClientException e) {
            return e.isTemporary() ? null : e.getMessage();
        }
    }

    @Test
    void aToken() throws IOException {
        TokenIssuer issuer = new TokenIssuer("key");
        Map<String, String> config = new HashMap<>(issuer.brokerConfig(dir.resolve("jwks.json")));
        config.putAll(Map.of("listeners", "SASL_PLAINTEXT://127.0.0.1:0", "sasl.enabled.mechanisms", "OAUTHBEARER"));
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), config)) {
            assertThat(logIn(broker.bootstrap(), bearer(issuer.token("shop")))).isEqualTo(LOGGED_IN);
            String foreign = issuer.token("shop", claims -> claims.setAudience("another"));
            assertThat(logIn(broker.bootstrap(), bearer(foreign))).contains("OAUTHBEARER login", "audience").doesNotContain(foreign);
        }
    }

    private static Map<String, String> bearer(String token) {
        return Map.of("sasl.mechanism", "OAUTHBEARER", "sasl.oauthbearer.token", token);
    }

    @Test
    @SecondTier
    void aKeytab() throws IOException {
        int port = Ports.reserve();
        try (Kdc kdc = new Kdc(dir.resolve("kdc"));
             EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Map.of(
                     "listeners", "SASL_PLAINTEXT://127.0.0.1:" + port, "sasl.enabled.mechanisms", "GSSAPI",
                     "milena.kerberos.keytab", kdc.addPrincipal("kafka/localhost").toString(),
                     "milena.kerberos.principal", "kafka/localhost@" + Kdc.REALM));
             ExternalProcess client = ExternalProcess.start(CheapJvm.command("-Djava.security.krb5.conf=" + kdc.krb5Conf(), "-cp",
                     System.getProperty("java.class.path"), KerberosClient.class.getName(), "localhost:" + broker.port(),
                     kdc.addPrincipal("shop").toString()), Map.of())) {
            List<String> outcomes = client.awaitSuccess(ExternalProcess.PATIENCE);
            assertThat(outcomes).hasSize(3).startsWith(LOGGED_IN);
            assertThat(outcomes.get(1)).contains("No Kerberos ticket for other");
            assertThat(outcomes.get(2)).contains("Kerberos failed for service unknown/localhost");
        }
    }

    /** Runs in a JVM of its own, since krb5.conf is JVM-wide. */
    static final class KerberosClient {

        private KerberosClient() {
        }

        /** @param args the broker's address and the keytab */
        public static void main(String[] args) {
            for (List<String> login : List.of(List.of("shop", "kafka"), List.of("other", "kafka"), List.of("shop", "unknown"))) {
                System.out.println(logIn(args[0], Map.of("sasl.kerberos.service.name", login.get(1), "sasl.jaas.config",
                        "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true principal=\"%s\" keyTab=\"%s\";"
                                .formatted(login.get(0), args[1]))));
            }
        }
    }
}
