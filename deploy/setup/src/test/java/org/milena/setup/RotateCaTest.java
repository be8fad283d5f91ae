package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/milena cluster rotate-ca}, and what its bundles do to a base. */
class RotateCaTest {

    private Path directory;
    private TestCluster cluster;
    private TestBase base;
    private X509Certificate oldRoot;

    @BeforeEach
    void createCluster(@TempDir Path temporary) throws IOException {
        directory = temporary;
        cluster = new TestCluster(directory.resolve("prod"));
        cluster.run("create", "--broker one.test=a --database db");
        base = new TestBase(directory.resolve("base"));
        base.apply(0, cluster.file("one.test"));
        oldRoot = clientsRoots().get(0);
    }

    private List<X509Certificate> clientsRoots() {
        return PemFiles.certificates(cluster.path.resolve("ca.pem"));
    }

    private void run(String command, String options) throws IOException {
        cluster.now = cluster.now.plusSeconds(1);
        cluster.run(command, options);
        base.apply(0, cluster.file("one.test"));
    }

    private void assertBase(TestBase broker, X509Certificate issuer, List<X509Certificate> trusted) throws Exception {
        broker.certificate().verify(issuer.getPublicKey());
        assertThat(PemFiles.certificates(broker.path.resolve("security/ca.pem"))).containsExactlyInAnyOrderElementsOf(trusted);
        KeyStore jvm = KeyStore.getInstance(broker.path.resolve("wildfly/configuration/milena-truststore.jks").toFile(), (char[]) null);
        assertThat(jvm.getCertificateAlias(oldRoot) != null).isEqualTo(trusted.contains(oldRoot));
        for (X509Certificate root : trusted) {
            assertThat(jvm.getCertificateAlias(root)).isNotNull();
        }
    }

    @Test
    void eachStepCanBeRepeatedAndEveryBrokerTrustsTheOthersMeanwhile() throws Exception {
        run("rotate-ca", "--step trust");
        List<X509Certificate> both = clientsRoots();
        assertThat(both).hasSize(2).startsWith(oldRoot);
        run("rotate-ca", "--step trust");
        run("renew", "");
        assertBase(base, oldRoot, both);

        cluster.run("add", "--broker two.test=b");
        TestBase added = new TestBase(directory.resolve("added"));
        added.apply(0, cluster.file("two.test"));
        assertBase(added, oldRoot, both);

        run("rotate-ca", "--step issue");
        run("rotate-ca", "--step issue");
        assertBase(base, both.get(1), both);

        run("rotate-ca", "--step finish");
        assertThat(cluster.refusal("rotate-ca", "--step finish")).contains("No rotation is under way");
        assertBase(base, both.get(1), List.of(both.get(1)));
        assertThat(clientsRoots()).containsExactly(both.get(1));
        assertThat(cluster.path.resolve("next-ca-key.pem")).doesNotExist();
    }

    @Test
    void aStepOutOfOrderChangesNothing() throws IOException {
        assertThat(cluster.refusal("rotate-ca", "--step issue")).contains("Run the step trust first");
        run("rotate-ca", "--step trust");
        assertThat(cluster.refusal("rotate-ca", "--step finish")).contains("Run the step issue first");
        run("rotate-ca", "--step issue");
        assertThat(cluster.refusal("rotate-ca", "--step trust")).contains("Run its step finish first");
    }
}
