package org.milena.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.milena.broker.network.tls.TlsServer.BROKER;
import static org.milena.broker.network.tls.TlsServer.CA;
import static org.milena.testing.CertificateAuthority.writePemKeystore;

import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.IntStream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.Monitoring.Certificate;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.testing.Logged;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;

/** A running listener follows its files and its dynamic config, and warns before its certificate expires. */
@SecondTier
class ReloadTest {

    private static final String LOCATION = "ssl.keystore.location";
    private static final String DYNAMIC = "listener.name.ssl." + LOCATION;
    private static final X509Bundle RENEWED = CA.issue("CN=renewed");

    private final Logged logged = new Logged(TlsListeners.class.getPackageName());

    @TempDir
    Path dir;

    @AfterEach
    void stopLogging() {
        logged.close();
    }

    private List<String> warnings() {
        return messagesAt(Level.WARNING);
    }

    private List<String> messagesAt(Level level) {
        return IntStream.range(0, logged.messages().size()).filter(i -> logged.levels().get(i) == level).mapToObj(logged.messages()::get).toList();
    }

    @Test
    void aFileThatIsBeingWrittenIsLeftAloneAndOpenConnectionsContinue() throws Exception {
        Path file = writePemKeystore(BROKER, dir.resolve("broker.pem"));
        try (TlsServer server = new TlsServer(LOCATION, file.toString()); SSLSocket open = server.connect()) {
            TlsServer.principal(open);
            Files.writeString(file, RENEWED.getPrivateKeyPEM());
            server.poll(1);
            writePemKeystore(RENEWED, file);
            server.poll(2);
            assertThat(server.presented()).isEqualTo("CN=renewed");
            assertThat(TlsServer.principal(open)).isEqualTo("ANONYMOUS");
            assertThat(warnings()).isEmpty();
        }
    }

    @Test
    void separateFilesAreLoadedWhenBothHaveBeenRenewed() throws Exception {
        Path chain = Files.writeString(dir.resolve("tls.crt"), BROKER.getCertificatePathPEM());
        Path key = Files.writeString(dir.resolve("tls.key"), BROKER.getPrivateKeyPEM());
        try (TlsServer server = new TlsServer(LOCATION, chain.toString(), "ssl.key.location", key.toString())) {
            Files.writeString(chain, RENEWED.getCertificatePathPEM());
            server.poll(2);
            assertThat(server.presented()).isEqualTo("CN=broker");
            Files.writeString(key, RENEWED.getPrivateKeyPEM());
            server.poll(2);
            assertThat(server.presented()).isEqualTo("CN=renewed");
        }
    }

    @Test
    void aBadKeystoreIsLoggedOnceAndDoesNotHoldUpANewTruststore() throws Exception {
        Path file = writePemKeystore(BROKER, dir.resolve("broker.pem"));
        Path trusted = CA.writePemTruststore(dir.resolve("ca.pem"));
        try (TlsServer server = new TlsServer(LOCATION, file.toString(), "ssl.truststore.location", trusted.toString(),
                "ssl.client.auth", "requested")) {
            assertThat(server.principalOf(RENEWED)).isEqualTo("CN=renewed");
            Files.writeString(file, BROKER.getPrivateKeyPEM() + RENEWED.getCertificatePathPEM());
            new CertificateAuthority().writePemTruststore(trusted);
            server.poll(25);
            assertThat(server.presented()).isEqualTo("CN=broker");
            assertThatIOException().isThrownBy(() -> server.principalOf(RENEWED));
            assertThat(warnings()).singleElement().asString().contains(file.toString(), "does not match", "keeps its current certificates");
            assertThat(server.tls.certificates()).extracting(Certificate::reloadFailed).containsExactly(true);
            writePemKeystore(RENEWED, file);
            server.poll(2);
            assertThat(server.tls.certificates()).extracting(Certificate::reloadFailed).containsExactly(false);
        }
    }

    @Test
    void aCertificateThatIsNotValidYetIsLoadedWhenItIs() throws Exception {
        Path file = writePemKeystore(BROKER, dir.resolve("broker.pem"));
        try (TlsServer server = new TlsServer(LOCATION, file.toString())) {
            writePemKeystore(CA.issue("CN=early", builder -> builder.notBefore(Instant.now().plus(Duration.ofDays(1)))), file);
            server.poll(2);
            assertThat(server.tls.certificates()).extracting(Certificate::subject).containsExactly("CN=broker");
            server.advance(Duration.ofDays(2));
            server.poll(10);
            assertThat(server.tls.certificates()).extracting(Certificate::subject).containsExactly("CN=early");
        }
    }

    @Test
    void aReplacedFileThatDropsANameIsUsedWithAWarning() throws Exception {
        Path file = writePemKeystore(CA.issue("CN=old", builder -> builder.addSanDnsName("kept").addSanDnsName("lost")), dir.resolve("broker.pem"));
        try (TlsServer server = new TlsServer(LOCATION, file.toString())) {
            writePemKeystore(CA.issue("CN=new", builder -> builder.addSanDnsName("kept")), file);
            server.poll(3);
            assertThat(server.tls.certificates()).extracting(Certificate::subject).containsExactly("CN=new");
            assertThat(warnings()).singleElement().asString().contains("no longer has the names [lost]", file.toString());
            assertThat(logged.messages()).anyMatch(line -> line.contains("has a new certificate. Its certificate CN=new is valid until"));
        }
    }

    @Test
    void kubernetesSwapsALink() throws Exception {
        writePemKeystore(BROKER, Files.createDirectory(dir.resolve("..1")).resolve("tls.pem"));
        writePemKeystore(RENEWED, Files.createDirectory(dir.resolve("..2")).resolve("tls.pem"));
        Path data = Files.createSymbolicLink(dir.resolve("..data"), Path.of("..1"));
        Path file = Files.createSymbolicLink(dir.resolve("tls.pem"), Path.of("..data", "tls.pem"));
        try (TlsServer server = new TlsServer(LOCATION, file.toString())) {
            server.setDynamic(Map.of(DYNAMIC, file.toString()));
            server.poll(2);
            Files.move(Files.createSymbolicLink(dir.resolve("..data_tmp"), Path.of("..2")), data, StandardCopyOption.ATOMIC_MOVE);
            server.poll(2);
            assertThat(server.presented()).isEqualTo("CN=renewed");
            assertThat(warnings()).isEmpty();
        }
    }

    @Test
    void aDynamicKeystoreElsewhereIsNeverUsedAndTheConfiguredOneStillReloads() throws Exception {
        Path file = writePemKeystore(BROKER, Files.createDirectory(dir.resolve("certs")).resolve("broker.pem"));
        Path outside = writePemKeystore(CA.issue("CN=outside"), dir.resolve("outside.pem"));
        List<Path> paths = List.of(outside, file.resolveSibling("../outside.pem"), Files.createSymbolicLink(file.resolveSibling("link"), outside));
        try (TlsServer server = new TlsServer(LOCATION, file.toString(), "ssl.allow.dn.changes", "true")) {
            for (Path path : paths) {
                server.setDynamic(Map.of(DYNAMIC, path.toString()));
                server.poll(3);
            }
            assertThat(server.presented()).isEqualTo("CN=broker");
            assertThat(warnings()).hasSize(3).allMatch(line -> line.contains("not a file in the directory of the configured keystore"));
            writePemKeystore(RENEWED, file);
            server.poll(2);
            assertThat(server.presented()).isEqualTo("CN=renewed");
        }
    }

    @Test
    @Proves({"ssl.allow.dn.changes", "ssl.allow.san.changes"})
    void aDynamicKeystoreMustKeepTheNamesUnlessChangesAreAllowed() throws Exception {
        String file = writePemKeystore(BROKER, dir.resolve("broker.pem")).toString();
        Path next = writePemKeystore(CA.issue("CN=other", builder -> builder.addSanDnsName("localhost")), dir.resolve("next.pem"));
        for (List<String> allowed : List.of(List.of("false", "true"), List.of("true", "false"), List.of("true", "true"))) {
            try (TlsServer server = new TlsServer(LOCATION, file, "ssl.allow.dn.changes", allowed.get(0), "ssl.allow.san.changes", allowed.get(1))) {
                server.setDynamic(Map.of(DYNAMIC, next.toString()));
                server.poll(2);
                assertThat(server.presented()).isEqualTo(allowed.contains("false") ? "CN=broker" : "CN=other");
                server.setDynamic(Map.of("max.connections", "10"));
                server.poll(2);
                assertThat(server.presented()).isEqualTo("CN=broker");
            }
        }
        assertThat(warnings()).satisfiesExactly(first -> assertThat(first).contains("ssl.allow.dn.changes is false"),
                second -> assertThat(second).contains("ssl.allow.san.changes is false"));
    }

    @Test
    void aStartComparesADynamicKeystoreWithTheConfiguredOneIfThatIsUsable() throws Exception {
        Path file = writePemKeystore(BROKER, dir.resolve("broker.pem"));
        Path next = writePemKeystore(RENEWED, dir.resolve("next.pem"));
        BrokerConfig configured = TlsServer.config(LOCATION, file.toString());
        CurrentBrokerConfig current = new CurrentBrokerConfig(configured);
        current.changed(MetadataImages.empty(""),
                new MetadataImage(1, "", 1, List.of(), Map.of(), Map.of(), Map.of("1", Map.of(DYNAMIC, next.toString())), Map.of()));

        try (TlsListener listener = new TlsListener(configured.listenerConfigs().get(0), current.get(), BrokerClock.SYSTEM)) {
            assertThat(listener.certificate().subject()).isEqualTo("CN=broker");
            assertThat(warnings()).singleElement().asString().contains("ssl.allow.dn.changes is false", "Correct or delete the dynamic config");
        }
        Files.writeString(file, "unusable");
        try (TlsListener listener = new TlsListener(configured.listenerConfigs().get(0), current.get(), BrokerClock.SYSTEM)) {
            assertThat(listener.certificate().subject()).isEqualTo("CN=renewed");
        }
    }

    @Test
    void expiryIsAnnouncedOnceADayAndThenAnErrorEveryHour() throws Exception {
        try (TlsServer server = new TlsServer()) {
            server.advance(Duration.ofDays(330));
            server.poll(1);
            assertThat(warnings()).isEmpty();
            server.advance(Duration.ofDays(10));
            server.poll(3);
            assertThat(warnings()).singleElement().asString().contains("of listener SSL expires at");
            server.advance(Duration.ofDays(30));
            server.poll(3);
            assertThat(messagesAt(Level.SEVERE)).singleElement().asString().contains("expired at");
            server.advance(Duration.ofHours(1));
            server.poll(3);
            assertThat(messagesAt(Level.SEVERE)).hasSize(2);
        }
    }
}
