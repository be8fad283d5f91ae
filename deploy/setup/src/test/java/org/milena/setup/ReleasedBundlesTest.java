package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Works with what release 0.5 wrote: the directory of {@code cluster create} for three brokers, and the base of the first after
 * {@code init --bundle}. The fixture comes from {@code write-release-data} in {@code ejb-broker/ejb}. Its certificates expire, so the commands'
 * clocks count from the day on which it was written.
 */
class ReleasedBundlesTest {

    private TestCluster cluster;
    private TestBase releasedBase;
    private TestBase newBase;

    @BeforeEach
    void unpack(@TempDir Path directory) throws IOException {
        cluster = new TestCluster(directory.resolve("cluster"));
        releasedBase = new TestBase(directory.resolve("base"));
        newBase = new TestBase(directory.resolve("new base"));
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(Path.of("src/test/resources/release/format-6-bundles.zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Instant now = cluster.bundle("one.test").descriptor().issued().plus(Duration.ofDays(100));
        cluster.now = now;
        releasedBase.now = now;
        newBase.now = now;
    }

    @Test
    void aReleasedBundleFillsANewBase() throws IOException {
        assertThat(newBase.apply(0, cluster.file("two.test_9192"))).contains("is now broker 2 (two.test:9192)", "in zone b");

        assertThat(newBase.configs()).containsEntry("advertised.listeners", "SASL_SSL://two.test:9192").containsEntry("node.id", "2")
                .containsEntry("broker.rack", "b").containsEntry("milena.admin.password", cluster.read("admin-password").strip());
        assertThat(newBase.read("server.env")).contains("MILENA_PORT_OFFSET=100\n");
        assertThat(newBase.read("wildfly/tx-node-id")).startsWith(cluster.bundle("one.test").descriptor().cluster() + "-2-");
        assertJoinsTheReleasedBroker(newBase);
    }

    /** A service unit or a container passes the bundle at every start. */
    @Test
    void aReleasedBaseStartsWithItsBundle() throws IOException {
        Map<Path, String> before = releasedBase.files();

        assertThat(releasedBase.apply(0, cluster.file("one.test"))).isEmpty();
        assertThat(releasedBase.files()).isEqualTo(before);
    }

    @Test
    void aReleasedClusterGainsABroker() throws IOException {
        cluster.run("add", "--broker four.test=a");

        assertThat(newBase.apply(0, cluster.file("four.test"))).contains("is now broker 4");
        assertJoinsTheReleasedBroker(newBase);
    }

    @Test
    void aReleasedBaseTakesARenewedCertificate() throws Exception {
        X509Certificate released = releasedBase.certificate();
        Properties configs = releasedBase.configs();
        cluster.run("renew", "");

        releasedBase.apply(0, cluster.file("one.test"));

        assertThat(releasedBase.certificate().getNotAfter()).isAfter(released.getNotAfter());
        releasedBase.certificate().verify(PemFiles.certificates(releasedBase.path.resolve("security/ca.pem")).get(0).getPublicKey());
        assertThat(releasedBase.configs()).isEqualTo(configs);
    }

    private void assertJoinsTheReleasedBroker(TestBase base) throws IOException {
        Properties released = releasedBase.configs();
        for (String key : new String[] {"milena.datasource.user", "milena.datasource.password", "milena.acl.mode", "num.partitions"}) {
            assertThat(base.configs().getProperty(key)).as(key).isNotNull().isEqualTo(released.getProperty(key));
        }
        assertThat(base.configs().getProperty("milena.datasource.url")).contains("db1.test", "db2.test:5433");
        assertThat(base.read("security/ca.pem")).isEqualTo(releasedBase.read("security/ca.pem"));
        assertThat(base.read("security/database-ca.pem")).isEqualTo(releasedBase.read("security/database-ca.pem"));
    }
}
