package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command with a generated CA. The acceptance test starts real servers with its result. */
class SecureCommandTest {

    private TestBase base;

    @BeforeEach
    void createBase(@TempDir Path directory) throws IOException {
        base = new TestBase(directory.resolve("my base"));
    }

    @Test
    void kafkaReadsAnyPasswordFromTheClientConfig() throws Exception {
        base.write("milena.properties", "listeners=PLAINTEXT://127.0.0.1:9092\nmilena.admin.password=pä$$ \"w\\\\n';d\n");
        assertThat(base.secure("--port", 9093, "--show-password")).contains(base.read("security/admin.properties"));
        Properties client = new Properties();
        client.load(new ByteArrayInputStream(Files.readAllBytes(base.path.resolve("security/admin.properties"))));

        JaasContext login = JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(client.getProperty("sasl.jaas.config"))));
        assertThat(login.configurationEntries().get(0).getOptions().get("password")).isEqualTo(base.configs().get("milena.admin.password"));
        assertThat(client).containsEntry("bootstrap.servers", "127.0.0.1:9093");
    }

    @Test
    void editsAServerEnvInItsOwnEncoding() throws Exception {
        Path file = Files.writeString(base.path.resolve("server.env"), "\ufeffMILENA_WEB_ADDRESS=127.0.0.1\r\n", StandardCharsets.UTF_16LE);
        base.secure("--host", "192.0.2.1");

        assertThat(Files.readString(file, StandardCharsets.UTF_16LE)).isEqualTo("\ufeffMILENA_WEB_ADDRESS=0.0.0.0\r\n");
    }

    @Test
    void opensOnlyEncryptedPortsAndKeepsSecretsPrivate() throws Exception {
        base.variables.put("MILENA_PORT_OFFSET", "100");
        String output = base.secure("--host", "bücher.test,192.0.2.1");

        assertThat(base.configs()).containsEntry("listeners", "SASL_SSL://0.0.0.0:9092").containsEntry("milena.acl.mode", "enforce")
                .containsEntry("advertised.listeners", "SASL_SSL://xn--bcher-kva.test:9092").containsEntry("milena.metrics.login", "true")
                .containsEntry("milena.sql.advertised.url", "https://xn--bcher-kva.test:8543/milena-sql");
        assertThat(base.read("server.env")).contains("MILENA_WEB_ADDRESS=0.0.0.0\n");
        assertThat(base.read(TestBase.XML)).contains("<https-listener", "max-post-size=\"99\"", "for large uploads", "enable-http2=\"false\"")
                .doesNotContain("<http-listener");
        String password = base.configs().getProperty("milena.admin.password");
        assertThat(output).doesNotContain(password);
        assertThat(base.files().values()).filteredOn(file -> file.contains(password) || file.contains("PRIVATE KEY")).hasSize(7)
                .allMatch(file -> file.startsWith("rw-------"));
        KeyStore trusted = KeyStore.getInstance(base.path.resolve("wildfly/configuration/milena-truststore.jks").toFile(), (char[]) null);
        assertThat(trusted.getCertificateAlias(PemFiles.certificates(base.path.resolve("security/ca.pem")).get(0))).isNotNull();
        assertThat(trusted.size()).as("with the JVM's authorities").isGreaterThan(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void keepsTheOperatorsConfigsAndComments(Charset charset) throws IOException {
        String before = "\ufeff# Grüße, Åsa: C:\\\r\n";
        String after = "#listeners=old\r\nbroker.rack = a\\\r\n  listeners=b\r\nnum.partitions: 3\\";
        Path file = Files.writeString(base.path.resolve("linked"), before + "milena.listeners = PLAINTEXT://\\\r\n  :19092\r\n" + after, charset);
        Files.delete(base.path.resolve("milena.properties"));
        Files.createSymbolicLink(base.path.resolve("milena.properties"), file);
        base.secure("--host", "broker.test");
        assertThat(Files.readString(file, charset)).startsWith(before + "milena.listeners=SASL_SSL://0.0.0.0:19092\r\n" + after);
    }

    @Test
    void convertsEveryListener() throws Exception {
        base.write("milena.properties", """
                listeners=EXTERNAL://:9092,PLAINTEXT://192.0.2.1:19092
                advertised.listeners=EXTERNAL://kafka.test:443,PLAINTEXT://inside.test:19092
                inter.broker.listener.name=PLAINTEXT
                sasl.enabled.mechanisms=SCRAM-SHA-256
                """);
        assertThat(base.secure()).contains("bootstrap.servers=kafka.test:443", "sasl.mechanism=SCRAM-SHA-256");
        assertThat(base.configs()).containsEntry("listeners", "EXTERNAL://0.0.0.0:9092,SASL_SSL://192.0.2.1:19092")
                .containsEntry("listener.security.protocol.map", "EXTERNAL:SASL_SSL,SASL_SSL:SASL_SSL")
                .containsEntry("inter.broker.listener.name", "SASL_SSL");
        assertThat(Host.namedBy(base.certificate())).hasToString("[kafka.test, inside.test]");
    }

    @Test
    void aSecondRunChangesNothingAndARenewalOnlyTheCertificate() throws Exception {
        base.secure("--host", "broker.test,192.0.2.1", "--bind", "127.0.0.1");
        base.write("meta.properties", "");
        Map<Path, String> first = base.files();
        first.keySet().removeIf(file -> file.toString().endsWith(".jks")); // they contain a timestamp
        base.secure();
        assertThat(base.files()).containsAllEntriesOf(first);

        base.now = base.now.plus(Duration.ofDays(800));
        assertThat(base.refusal()).contains("expired", "--renew");
        base.secure("--renew");
        first.remove(base.path.resolve("security/broker.pem"));
        assertThat(base.files()).containsAllEntriesOf(first).doesNotContainKey(base.path.resolve("reset-admin-password"));
        assertThat(base.certificate().getNotAfter()).isAfter(base.now);
        assertThat(Host.namedBy(base.certificate())).hasToString("[broker.test, 192.0.2.1]");
    }

    @Test
    void aLaterRunMovesTheBrokerToAnotherHost() throws Exception {
        base.secure();
        assertThat(base.configs()).containsEntry("listeners", "SASL_SSL://127.0.0.1:9092");
        base.secure("--host", "broker.test");
        assertThat(base.configs()).containsEntry("listeners", "SASL_SSL://0.0.0.0:9092")
                .containsEntry("milena.connect.advertised.url", "https://broker.test:8443/milena-connect");
        assertThat(Host.namedBy(base.certificate())).hasToString("[broker.test]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFurtherBrokerSharesTheAuthorityAndThePassword(boolean forgotToJoin) throws Exception {
        base.secure("--host", "one.test");
        TestBase second = new TestBase(base.path.resolveSibling("second"));
        if (forgotToJoin) {
            second.secure("--host", "two.test");
        }
        assertThat(second.refusal("--join", base.path)).contains("security/cluster");
        second.secure("--host", "two.test", "--join", base.cluster());

        second.certificate().verify(PemFiles.certificates(base.cluster().resolve("ca.pem")).get(0).getPublicKey());
        assertThat(second.configs()).containsEntry("milena.admin.password", base.configs().get("milena.admin.password"));
        assertThat(second.refusal("--renew")).contains("--join");
        second.secure("--renew", "--join", base.cluster());
    }

    @Test
    void aUsedBrokerNeedsAConfirmationAndGetsANewPassword() throws IOException {
        base.write("metadata/milena.mv.db", "");
        assertThat(base.refusal()).contains("--existing-data");
        base.secure("--existing-data");
        assertThat(base.path.resolve("reset-admin-password")).exists();
    }

    @Test
    void aFailedWriteRestoresAllFiles() throws IOException {
        base.write("security/admin-curl.conf/in-the-way", "");
        assertThat(base.refusal("--host", "broker.test")).contains("admin-curl.conf cannot be written");
    }

    @ParameterizedTest
    @CsvSource({
        "server.env,        MILENA_LISTENERS=PLAINTEXT://:9092,                The variable MILENA_LISTENERS would override",
        "server.env,        JAVA_OPTS=-Xmx1g -Dmilena.acl.mode=off,            -Dmilena.acl.mode in JAVA_OPTS would override",
        "server.env,        JAVA_OPTS=-Djboss.bind.address.management=0.0.0.0, would stay open without TLS",
        "server.env,        JAVA_OPTS=-Djboss.bind.address=127.0.0.1,          HTTPS must listen on 0.0.0.0",
        "milena.properties, ssl.keystore.location=/own.p12,                    already configures TLS",
        "milena.properties, milena.admin.password=short,                       at least 8 characters",
        "milena.properties, listeners=9092,                                    is not NAME://host:port"})
    void refusesAConfigurationThatWouldDefeatIt(String file, String line, String cause) throws IOException {
        base.write(file, line);
        assertThat(base.refusal("--host", "broker.test")).contains(cause);
    }

    @Test
    void refusesBadArguments() throws IOException {
        for (String host : List.of("broker.test:9092", "https://broker.test", "*.test", "a_b", "", "300.1.1.1")) {
            assertThat(base.refusal("--host", host)).contains("is not a host name");
        }
        assertThat(base.refusal("--host", "0.0.0.0")).contains("--host");
        assertThat(base.run(2, "--key", "key.pem")).contains("need --cert");
    }
}
