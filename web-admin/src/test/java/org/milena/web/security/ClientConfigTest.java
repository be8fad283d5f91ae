package org.milena.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.web.security.TypedTest.assertRefused;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;
import org.milena.testing.process.ExternalProcess;

/** The generated configuration is read back by Kafka's own parser and by a shell. */
class ClientConfigTest {

    private static final String USER = "CN=Köln 하늘,O=\"a\\b\"; it's $HOME `x` #1";
    private static final List<Listener> LISTENERS = List.of(
            new Listener("OPEN", "PLAINTEXT", List.of(), ClientAuth.NONE, null, List.of("a:9092")),
            new Listener("SECURE", "SASL_SSL", List.of("SCRAM-SHA-512", "PLAIN", "OAUTHBEARER", "GSSAPI"), ClientAuth.NONE, "kafka",
                    List.of("a:9093", "[::1]:9093")),
            new Listener("MUTUAL", "SSL", List.of(), ClientAuth.REQUIRED, null, List.of("a:9094")));

    @ParameterizedTest
    @CsvSource({"scram_sha_512,username", "plain,username", "oauthbearer,clientId", "gssapi,principal"})
    void kafkaReadsTheUserBack(String mechanism, String option) throws IOException {
        Properties config = new Properties();
        config.load(new ByteArrayInputStream(ClientConfig.of(LISTENERS, "secure", mechanism, USER).java().getBytes(StandardCharsets.UTF_8)));
        assertThat(AdminClientConfig.configNames()).containsAll(config.stringPropertyNames());
        JaasContext jaas = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(config.getProperty("sasl.jaas.config"))));
        assertThat(jaas.configurationEntries().get(0).getOptions().get(option)).isEqualTo(USER);
    }

    @Test
    void aShellPassesEachValueAsOneArgument(@TempDir Path directory) throws IOException {
        Path script = Files.writeString(directory.resolve("command"),
                "kcat() { printf '%s\\n' \"$@\"; }\n" + ClientConfig.of(LISTENERS, null, null, USER).kcat());
        try (ExternalProcess shell = ExternalProcess.start(List.of("sh", script.toString()), Map.of())) {
            assertThat(shell.awaitSuccess(ExternalProcess.PATIENCE)).containsExactly("-L", "-b", "a:9093,[::1]:9093", "-X",
                    "security.protocol=SASL_SSL", "-X", "ssl.ca.location=<ca.pem>", "-X", "sasl.mechanism=SCRAM-SHA-512", "-X",
                    "sasl.username=" + USER, "-X", "sasl.password=<password>");
        }
    }

    @Test
    void writesOnlyWhatTheListenerNeeds() {
        assertThat(ClientConfig.of(LISTENERS, "OPEN", "", "kim").java()).isEqualTo("bootstrap.servers=a:9092\nsecurity.protocol=PLAINTEXT\n");
        ClientConfig mutual = ClientConfig.of(LISTENERS, "MUTUAL", "", "kim");
        assertThat(mutual.java()).contains("ssl.keystore.location=").doesNotContain("sasl");
        assertThat(mutual.librdkafka()).contains("ssl.certificate.location=", "ssl.key.location=").doesNotContain("sasl");
    }

    @Test
    void librdkafkaGetsNoKerberosPrincipalThatAShellWouldInterpret() {
        assertThat(ClientConfig.of(LISTENERS, "SECURE", "GSSAPI", "User:app/host@EXAMPLE.COM").librdkafka())
                .contains("sasl.kerberos.principal=app/host@EXAMPLE.COM\n");
        assertThat(ClientConfig.of(LISTENERS, "SECURE", "GSSAPI", USER).librdkafka()).contains("sasl.kerberos.principal=<principal>\n");
    }

    @Test
    void refusesWhatTheListenersDoNotOffer() {
        assertRefused("listener", "OPEN, SECURE, MUTUAL", () -> ClientConfig.of(LISTENERS, "x", null, "kim"));
        assertRefused("mechanism", "SCRAM-SHA-512, PLAIN", () -> ClientConfig.of(LISTENERS, "SECURE", "SCRAM-SHA-256", "kim"));
        assertRefused("mechanism", "does not use SASL", () -> ClientConfig.of(LISTENERS, "OPEN", "PLAIN", "kim"));
        assertRefused("user", "line breaks", () -> ClientConfig.of(LISTENERS, "SECURE", null, "kim\nplugin.library.paths=x"));
    }
}
