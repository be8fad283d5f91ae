package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.broker.cluster.Brokers;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** What the console learns about listeners and their clients. */
class SecurityReportTest {

    @TempDir
    Path dir;

    @Test
    void describesEachListenerAsItBehaves() {
        CertificateAuthority authority = new CertificateAuthority();
        Map<String, String> config = Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,SASL_SSL://127.0.0.1:0",
                "ssl.keystore.type", "PEM", "ssl.truststore.type", "PEM", "ssl.client.auth", "required",
                "ssl.keystore.location", CertificateAuthority.writePemKeystore(authority.issue("CN=broker"), dir.resolve("key.pem")).toString(),
                "ssl.truststore.location", authority.writePemTruststore(dir.resolve("ca.pem")).toString());
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), config)) {
            assertThat(new SecurityReport(broker.broker()).listeners()).containsExactly(
                    new Listener("PLAINTEXT", "PLAINTEXT", List.of(), ClientAuth.NONE, null, List.of(broker.bootstrap("PLAINTEXT"))),
                    new Listener("SSL", "SSL", List.of(), ClientAuth.REQUIRED, null, List.of(broker.bootstrap("SSL"))),
                    new Listener("SASL_SSL", "SASL_SSL", List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN"), ClientAuth.NONE, null,
                            List.of(broker.bootstrap("SASL_SSL"))));
        }
    }

    @Test
    void anIpv6AddressIsShownAsClientsNeedIt() {
        Map<String, String> config = Map.of("advertised.listeners", "PLAINTEXT://[::1]:9092");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), config)) {
            assertThat(broker.broker().report().advertised()).containsExactly("[::1]:9092");
            assertThat(new SecurityReport(broker.broker()).listeners().get(0).bootstrapServers()).containsExactly("[::1]:9092");
        }
    }

    @Test
    void inAClusterOtherBrokersAreBootstrapServersButNoClients() throws Exception {
        try (Brokers brokers = new Brokers(dir); Admin client = Admin.create(brokers.broker(1).properties("client.id", "app"))) {
            SecurityReport report = new SecurityReport(brokers.broker(1).broker());
            client.describeCluster().nodes().get();
            Wait.untilAsserted("the connections of brokers and client", () -> {
                assertThat(report.listeners().get(0).bootstrapServers()).hasSize(3).startsWith(brokers.broker(1).bootstrap());
                assertThat(brokers.broker(1).broker().report().advertised()).isEqualTo(report.listeners().get(0).bootstrapServers());
                assertThat(brokers.broker(1).broker().server().clients()).anyMatch(each -> each.software().equals("milena-broker"));
                assertThat(report.connections()).extracting(Source::clientId).containsExactly("app");
            });
        }
    }
}
