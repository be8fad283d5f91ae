package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a bundle does to a base. */
class BundleCommandTest {

    private static final String XA_NAME = "wildfly/tx-node-id";
    private static final String ONE_BROKER = "--broker one.test=a --database db";

    private static TestCluster cluster;
    private static Path bundle;

    private Path directory;
    private TestBase base;

    @BeforeAll
    static void createCluster(@TempDir Path shared) {
        cluster = new TestCluster(shared.resolve("cluster"));
        cluster.run("create", "--broker one.test=a --broker one.test:9192=b --database db --database-ca src/test/resources/pem/root.crt");
        bundle = cluster.file("one.test_9192");
    }

    @BeforeEach
    void createBase(@TempDir Path temporary) throws IOException {
        directory = temporary;
        base = new TestBase(directory.resolve("my base"));
    }

    @Test
    void fillsAnUnusedBaseAndKeepsItsOwnConfigs() throws Exception {
        base.write("milena.properties", base.read("milena.properties") + "log.dirs=/data\n");

        assertThat(base.apply(0, bundle)).contains("is now broker 2").doesNotContain("Note:");
        assertThat(base.configs()).containsEntry("listeners", "SASL_SSL://0.0.0.0:9192").containsEntry("log.dirs", "/data")
                .containsEntry("advertised.listeners", "SASL_SSL://one.test:9192").containsEntry("milena.acl.mode", "enforce")
                .containsEntry("node.id", "2").containsEntry("broker.rack", "b")
                .containsEntry("milena.admin.password", cluster.read("admin-password").strip())
                .containsEntry("milena.sql.advertised.url", "https://one.test:8543/milena-sql");
        assertThat(base.read("server.env")).contains("MILENA_PORT_OFFSET=100\n", "MILENA_WEB_ADDRESS=0.0.0.0\n");
        assertThat(base.read("security/ca.pem")).isEqualTo(cluster.read("ca.pem"));
        assertThat(base.read("security/database-ca.pem")).isEqualTo(cluster.read("database-ca.pem"));
        assertThat(base.cluster().resolve("ca-key.pem")).doesNotExist();
        assertThat(base.refusal("--renew")).contains("bin/milena cluster renew");
    }

    @Test
    void theSameBundleUndoesNoEdit() throws Exception {
        base.apply(0, bundle);
        base.secure("--host", "broker.test", "--cert", "src/test/resources/pem/self-signed.crt", "--key", "src/test/resources/pem/ec.key",
                "--ca", "src/test/resources/pem/self-signed.crt");
        base.write("milena.properties", base.read("milena.properties").replace("broker.rack=b", "broker.rack=c"));
        base.write("logs/meta.properties", "");
        Map<Path, String> edited = base.files();
        base.running = true;
        base.now = base.now.plus(Duration.ofDays(1000));

        assertThat(base.apply(0, bundle)).isEmpty();
        assertThat(base.files()).isEqualTo(edited);
    }

    @Test
    void completesARunThatWasKilledBeforeItsLastFile() throws Exception {
        base.apply(0, bundle);
        String configs = base.read("milena.properties");
        String name = base.read(XA_NAME);
        Files.delete(base.path.resolve("bundle.properties"));

        base.apply(0, bundle);
        assertThat(base.read("milena.properties")).isEqualTo(configs);
        assertThat(base.read(XA_NAME)).isEqualTo(name);
    }

    @Test
    void everyNewTransactionLogGetsANameOfItsOwn() throws Exception {
        TestBase replacement = new TestBase(directory.resolve("replacement"));
        base.apply(0, bundle);
        replacement.apply(0, bundle);

        assertThat(base.read(XA_NAME)).matches("\\p{XDigit}{8}-2-\\p{XDigit}{8}\n").isNotEqualTo(replacement.read(XA_NAME));
    }

    @Test
    void aRestoredTransactionLogKeepsItsName() throws Exception {
        base.write("wildfly/data/tx-object-store/log", "");
        base.write(XA_NAME, "earlier\n");
        base.apply(0, bundle);

        assertThat(base.read(XA_NAME)).isEqualTo("earlier\n");
    }

    @Test
    void refusesAnotherBrokerAndAnotherCluster() throws Exception {
        TestCluster other = new TestCluster(directory.resolve("other"));
        other.run("create", ONE_BROKER);
        base.apply(0, cluster.file("one.test"));

        assertThat(base.apply(1, bundle)).contains("belongs to broker 1", "the bundle of broker 2");
        assertThat(base.apply(1, other.file("one.test"))).contains("of cluster " + other.bundle("one.test").descriptor().cluster());
    }

    @Test
    void refusesABaseThatHasRunOrHasAnotherCa() throws Exception {
        Path data = base.write("logs/meta.properties", "");
        assertThat(base.apply(1, bundle)).contains("without a bundle");

        Files.delete(data);
        base.secure();
        assertThat(base.apply(1, bundle)).contains("without a bundle");
    }

    @Test
    void refusesWhatWouldOverrideTheBundle() throws Exception {
        base.variables.put("MILENA_NODE_ID", "7");
        assertThat(base.apply(1, bundle)).contains("MILENA_NODE_ID");

        base.variables.clear();
        base.variables.put("MILENA_PORT_OFFSET", "0");
        assertThat(base.apply(1, bundle)).contains("needs the port offset 100");

        base.variables.clear();
        base.write("milena.properties", "milena.node.id=7\nmilena.datasource.password=secret\n");
        assertThat(base.apply(1, bundle)).contains("[milena.datasource.password, node.id]").doesNotContain("secret");
    }

    @Test
    void refusesADamagedOrExpiredBundle() throws Exception {
        byte[] content = Files.readAllBytes(bundle);
        Path damaged = directory.resolve("damaged.zip");
        for (int length : new int[] {0, 20, content.length / 2}) {
            assertThat(base.apply(1, Files.write(damaged, Arrays.copyOf(content, length)))).contains("is not a complete bundle");
        }
        content[100] ^= 1;
        assertThat(base.apply(1, Files.write(damaged, content))).contains("is not a complete bundle");

        base.now = base.now.plus(Duration.ofDays(731));
        assertThat(base.apply(1, bundle)).contains("expired", "cluster renew");
    }

    @Test
    void aLaterBundleReplacesOnlyTheCertificate() throws Exception {
        TestCluster own = new TestCluster(directory.resolve("own"));
        own.run("create", ONE_BROKER);
        Path first = Files.copy(own.file("one.test"), directory.resolve("first.zip"));
        base.apply(0, first);
        base.write("milena.properties", "# edited\n");
        X509Certificate expired = base.certificate();
        own.now = own.now.plus(Duration.ofDays(800));
        base.now = own.now;
        own.run("renew", "");

        base.running = true;
        assertThat(base.apply(1, own.file("one.test"))).contains("Stop it first");
        base.running = false;
        base.apply(0, own.file("one.test"));
        assertThat(base.apply(0, first)).contains("is ignored");

        assertThat(base.certificate().getNotAfter()).isAfter(expired.getNotAfter());
        KeyStore https = KeyStore.getInstance(base.path.resolve("wildfly/configuration/milena-keystore.jks").toFile(), (char[]) null);
        assertThat(https.getCertificate("milena")).isEqualTo(base.certificate());
        assertThat(base.read("milena.properties")).isEqualTo("# edited\n");

        Files.writeString(base.path.resolve("security/broker.pem"), Files.readString(Path.of("src/test/resources/pem/self-signed.crt")));
        own.now = own.now.plusSeconds(1);
        own.run("renew", "");
        assertThat(base.apply(1, own.file("one.test"))).contains("has another CA");
    }

    @Test
    void oneIpv6AddressTurnsIpv6OnForAllBrokers() throws Exception {
        TestCluster own = new TestCluster(directory.resolve("own"));
        assertThat(own.run("create", "--broker one.test=a --broker [2001:db8::2]:9192=b --database db")).contains("librdkafka may reject");
        TestBase second = new TestBase(directory.resolve("second"));
        base.apply(0, own.file("one.test"));
        second.apply(0, own.file("2001_db8_0_0_0_0_0_2_9192"));

        assertThat(base.read("server.env")).contains("MILENA_WEB_ADDRESS=0:0:0:0:0:0:0:0\n");
        assertThat(second.configs()).containsEntry("advertised.listeners", "SASL_SSL://[2001:db8:0:0:0:0:0:2]:9192");
    }
}
