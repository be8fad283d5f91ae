package org.milena.broker.network.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.network.tls.TlsServer.CA;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.logging.Level;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.config.Proves;
import org.milena.broker.testing.Logged;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Which clients a listener accepts, under which principal, and what it reports about the others. */
@SecondTier
class HandshakeTest {

    private static final String PROVIDER = "milena.tls.provider";
    private static final String TRUSTED = "ssl.truststore.certificates";
    private static final String ROOT = CA.root().getCertificatePEM();
    private static final X509Bundle ALICE = CA.issue("CN=Alice,OU=Sales");

    private static void assertClosed(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }

    @Test
    void plaintextClientsOnATlsPortAreClosedAndLoggedOnceAMinute() throws Exception {
        try (TlsServer server = new TlsServer(); Logged logged = new Logged(HandshakeFailures.class.getName())) {
            for (int i = 1; i <= 4; i++) {
                server.advance(Duration.ofSeconds(20));
                try (Socket socket = server.connectPlain()) {
                    assertThatIOException().isThrownBy(() -> TlsServer.principal(socket));
                }
                server.awaitFailures("plaintext-client", i);
            }
            assertThat(logged.messages()).hasSize(2)
                    .allMatch(line -> line.contains("to listener SSL: the client does not use TLS. Set security.protocol=SSL in the client."));
            assertThat(logged.messages().get(1)).endsWith("2 similar failures were not logged.");
        }
    }

    @Test
    void aTlsClientOnAPlaintextPortIsClosedAndLogged() throws Exception {
        try (TlsServer server = new TlsServer("listeners", "PLAINTEXT://127.0.0.1:0"); Logged logged = new Logged(HandshakeFailures.class.getName());
             Socket plain = server.connectPlain()) {
            assertThatIOException().isThrownBy(server::presented);
            server.awaitFailures("tls-client", 1);
            assertThat(logged.messages()).singleElement().asString().contains("the client uses TLS, but the listener does not");
            assertThat(TlsServer.principal(plain)).isEqualTo("ANONYMOUS");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAINTEXT", "SSL"})
    void theInterBrokerServerNameSelectsTheBrokersOwnKeys(String listener) throws Exception {
        SslContext own = TlsProvider.JDK.configure(SslContextBuilder.forServer(CA.issue("CN=peer").toKeyManagerFactory())).build();
        try (TlsServer clustered = new TlsServer(Optional.of(own::newHandler), "listeners", listener + "://127.0.0.1:0");
             TlsServer standalone = new TlsServer("listeners", listener + "://127.0.0.1:0");
             SSLSocket accepted = clustered.connect(); SSLSocket refused = standalone.connect()) {
            SSLParameters parameters = accepted.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(InterBrokerAcceptor.SERVER_NAME)));
            accepted.setSSLParameters(parameters);
            refused.setSSLParameters(parameters);
            assertThat(accepted.getSession().getPeerPrincipal().getName()).isEqualTo("CN=peer");
            assertThatIOException().isThrownBy(refused::startHandshake);
            standalone.awaitFailures("protocol", 1);
        }
    }

    @Test
    void aHandshakeIsLimitedInTime() throws Exception {
        try (TlsServer server = new TlsServer("milena.authentication.timeout.ms", "1"); Socket silent = server.connectPlain()) {
            assertClosed(silent);
            server.awaitFailures("timeout", 1);
        }
    }

    @Test
    void aClientHelloIsLimitedInSize() throws Exception {
        ByteBuffer tinyRecords = ByteBuffer.allocate(40_000).put(new byte[] {0x16, 3, 1, 0, 4, 1, 0, 0x70, 0});
        while (tinyRecords.remaining() >= 6) {
            tinyRecords.put(new byte[] {0x16, 3, 1, 0, 1, 0});
        }
        try (TlsServer server = new TlsServer(); Socket announcing = server.connectPlain(); Socket padding = server.connectPlain()) {
            announcing.getOutputStream().write(new byte[] {0x16, 3, 1, 0, 4, 1, 0x7f, 0, 0});
            padding.getOutputStream().write(tinyRecords.array(), 0, ClientHelloRouter.MAX_HELLO_BYTES + 1);
            assertClosed(announcing);
            assertClosed(padding);
            server.awaitFailures("protocol", 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"boringssl", "jdk"})
    void damagedHellosHarmNoOtherClientAndLogNoError(String provider) throws Exception {
        Random random = new Random(30);
        byte[] hello = TlsServer.clientHello();
        try (TlsServer server = new TlsServer(PROVIDER, provider); Logged logged = new Logged("org.milena.broker.network")) {
            for (int i = 0; i < 60; i++) {
                byte[] damaged = hello.clone();
                damaged[random.nextInt(i % 2 == 0 ? 12 : damaged.length)] = (byte) random.nextInt();
                try (Socket socket = server.connectPlain()) {
                    socket.getOutputStream().write(damaged, 0, i % 5 == 0 ? random.nextInt(damaged.length) : damaged.length);
                    socket.shutdownOutput();
                    assertClosed(socket);
                }
            }
            assertThat(server.presented()).isEqualTo("CN=broker");
            Wait.until("all are closed", () -> server.server().connectionCount() == 0);
            assertThat(logged.levels()).allMatch(level -> level.intValue() <= Level.INFO.intValue());
        }
    }

    @ParameterizedTest
    @CsvSource({"boringssl, TLSv1.3", "boringssl, TLSv1.2", "jdk, TLSv1.3", "jdk, TLSv1.2"})
    @Proves({"ssl.client.auth", TRUSTED})
    void aTrustedCertificateNamesThePrincipalInResumedSessionsToo(String provider, String protocol) throws Exception {
        String[] settings = {PROVIDER, provider, "ssl.enabled.protocols", protocol, TRUSTED, ROOT, "ssl.client.auth", "requested"};
        try (TlsServer server = new TlsServer(settings)) {
            SSLContext client = TlsServer.client(ALICE);
            for (int i = 0; i < 3; i++) {
                try (SSLSocket socket = server.connect(client)) {
                    assertThat(TlsServer.principal(socket)).isEqualTo("CN=Alice,OU=Sales");
                }
            }
            assertThat(server.principalOf(null)).isEqualTo("ANONYMOUS");
            // The other authority has the same name, so the client does present this certificate.
            assertThatIOException().isThrownBy(() -> server.principalOf(new CertificateAuthority().issue("CN=Mallory")));
            server.awaitFailures("certificate", 1);
        }
        settings[settings.length - 1] = "required";
        try (TlsServer server = new TlsServer(settings)) {
            assertThatIOException().isThrownBy(() -> server.principalOf(null));
            server.awaitFailures("certificate", 1);
        }
    }

    @Test
    void aSaslListenerFollowsOnlyItsOwnClientAuthAndTakesNoPrincipalFromIt() throws Exception {
        String listeners = "SASL_SSL://127.0.0.1:0";
        try (TlsServer common = new TlsServer("listeners", listeners, TRUSTED, ROOT, "ssl.client.auth", "required");
             TlsServer own = new TlsServer("listeners", listeners, TRUSTED, ROOT, "listener.name.sasl_ssl.ssl.client.auth", "required")) {
            assertThat(common.principalOf(null)).isEqualTo("ANONYMOUS");
            assertThatIOException().isThrownBy(() -> own.principalOf(null));
            assertThat(own.principalOf(ALICE)).isEqualTo("ANONYMOUS");
        }
    }

    @Test
    @Proves("ssl.principal.mapping.rules")
    void mappingRulesNameThePrincipalAndRefuseOtherSubjects() throws Exception {
        try (TlsServer server = new TlsServer(TRUSTED, ROOT, "ssl.client.auth", "required",
                "ssl.principal.mapping.rules", "RULE:^CN=(.*?),OU=Other$/$1/U, RULE:^CN=(.*?),OU=Sales$/$1@sales/L")) {
            assertThat(server.principalOf(ALICE)).isEqualTo("alice@sales");
            assertThatIOException().isThrownBy(() -> server.principalOf(CA.issue("CN=Bob")));
            server.awaitFailures("principal", 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RULE:(/x/", "RULE:a/b", "nonsense", "RULE:a/b/,nonsense", "DEFAULT,RULE:a", "RULE:((a{1000}){1000}){1000}/x/"})
    void badMappingRulesStopTheStart(String rules) {
        assertThatThrownBy(() -> new TlsServer("ssl.principal.mapping.rules", rules)).isInstanceOf(ConfigException.class)
                .hasMessageContaining("ssl.principal.mapping.rules");
    }

    @ParameterizedTest
    @ValueSource(strings = {"boringssl", "jdk"})
    @Proves("ssl.enabled.protocols")
    void tls12HasOnlyModernCiphersAndNoRenegotiation(String provider) throws Exception {
        try (TlsServer server = new TlsServer(PROVIDER, provider, "ssl.enabled.protocols", "TLSv1.2,TLSv1.1");
             Logged logged = new Logged("org.milena.broker.network"); SSLSocket socket = server.connect(); SSLSocket cbc = server.connect()) {
            TlsServer.principal(socket);
            assertThat(socket.getSession().getCipherSuite()).isEqualTo("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
            assertThatIOException().isThrownBy(() -> {
                socket.startHandshake();
                TlsServer.principal(socket);
            });
            cbc.setEnabledCipherSuites(new String[] {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256"});
            assertThatIOException().isThrownBy(cbc::startHandshake);
            server.awaitFailures("protocol", 1);
            assertThat(logged.levels()).doesNotContain(Level.SEVERE);
        }
    }

    @Test
    @Proves("ssl.cipher.suites")
    void aListOfCipherSuitesIsFollowedInTls13Too() throws Exception {
        try (TlsServer server = new TlsServer("ssl.cipher.suites", "TLS_CHACHA20_POLY1305_SHA256"); SSLSocket socket = server.connect()) {
            assertThat(socket.getSession().getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
        }
    }

    @ParameterizedTest
    @CsvSource({"milena.tls.provider, auto, BoringSSL", "milena.tls.provider, jdk, the JDK", "ssl.provider, SunJSSE, the JDK",
        "ssl.secure.random.implementation, SHA1PRNG, the JDK", "ssl.keymanager.algorithm, PKIX, BoringSSL",
        "ssl.trustmanager.algorithm, SunX509, BoringSSL", "ssl.protocol, TLS, BoringSSL", "ssl.endpoint.identification.algorithm, '', BoringSSL",
        "ssl.engine.factory.class, org.apache.kafka.common.security.ssl.DefaultSslEngineFactory, BoringSSL",
        "principal.builder.class, org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder, BoringSSL"})
    @Proves({PROVIDER, "ssl.provider", "ssl.secure.random.implementation", "ssl.keymanager.algorithm", "ssl.trustmanager.algorithm", "ssl.protocol",
        "ssl.endpoint.identification.algorithm", "ssl.engine.factory.class", "principal.builder.class"})
    void aSupportedValueWorksAndAnotherStopsTheStart(String key, String value, String implementation) throws Exception {
        try (Logged logged = new Logged(TlsListener.class.getName());
             TlsServer server = new TlsServer(key, value, TRUSTED, ROOT, "ssl.client.auth", "required")) {
            assertThat(server.principalOf(ALICE)).isEqualTo("CN=Alice,OU=Sales");
            assertThat(logged.messages()).singleElement().asString().contains("uses TLS by " + implementation);
        }
        assertThatThrownBy(() -> new TlsServer(key, "other")).isInstanceOf(ConfigException.class).hasMessageContaining(key);
    }

    @Test
    void configsThatCannotBeFollowedStopTheStart() {
        assertThatThrownBy(() -> new TlsServer("ssl.cipher.suites", "TLS_TYPO")).hasMessageContainingAll("ssl.cipher.suites", "TLS_TYPO");
        assertThatThrownBy(() -> new TlsServer("listeners", "PLAINTEXT://127.0.0.1:0", "listener.name.plaintext.ssl.client.auth", "required"))
                .hasMessageStartingWith("listener.name.plaintext.ssl.client.auth would have no effect");
        assertThatThrownBy(() -> new TlsServer("ssl.enabled.protocols", "TLSv1.1")).hasMessageContaining("must include TLSv1.2 or TLSv1.3");
        assertThatThrownBy(() -> new TlsServer(PROVIDER, "boringssl", "ssl.provider", "SunJSSE"))
                .hasMessageStartingWith("ssl.provider needs the JDK");
    }

    @Test
    void theUnencryptedAlertOfAnOpenSslClientCountsAsARejectedCertificate() throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer sent = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), sent);
        try (TlsServer server = new TlsServer(); Socket socket = server.connectPlain()) {
            socket.getOutputStream().write(sent.array(), 0, sent.position());
            assertThat(socket.getInputStream().read()).as("the first byte of the ServerHello record").isEqualTo(22);
            socket.getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 2, 48}); // a fatal alert: unknown_ca
            server.awaitFailures("certificate", 1);
        }
    }
}
