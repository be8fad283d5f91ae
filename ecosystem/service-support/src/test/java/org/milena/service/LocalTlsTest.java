package org.milena.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.pkitesting.X509Bundle;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;

/** A certificate that the JVM does not trust is accepted from this server, and from no other. */
class LocalTlsTest {

    private final CertificateProbe probe = new CertificateProbe("/milena-connect");
    private final List<String> logins = new CopyOnWriteArrayList<>();
    private final int port = Ports.reserve();
    private final URI url = URI.create("https://127.0.0.1:" + port + "/milena/registry");
    private HttpsServer server;

    @BeforeEach
    void install() {
        LocalTls.use(probe);
    }

    @AfterEach
    void stop() {
        server.stop(0);
        LocalTls.use(null);
    }

    @Test
    void thisServerIsTrustedAlsoAfterARenewal() throws Exception {
        for (int round = 0; round < 2; round++) {
            X509Certificate certificate = serve(probe::arrived);
            assertThat(ServiceRequests.send("GET", url, "login", null).status()).isEqualTo(204);
            assertThat(LocalTls.certificate(url).orElseThrow()).contains(Base64.getMimeEncoder().encodeToString(certificate.getEncoded()));
        }
        assertThat(logins).hasSize(2);
    }

    @Test
    void anotherServerOnThePortGetsNoLogin() throws Exception {
        serve(probe::arrived);
        assertThat(LocalTls.context(url)).isPresent();
        serve((id, from) -> { });
        assertRefused();
    }

    @Test
    void aProbeThatArrivesFromAnotherSocketProvesNothing() throws Exception {
        serve((id, from) -> probe.arrived(id, new InetSocketAddress(from.getAddress(), from.getPort() - 1)));
        assertThat(LocalTls.context(url)).isEmpty();
        assertRefused();
    }

    private void assertRefused() {
        assertThatThrownBy(() -> ServiceRequests.send("GET", url, "login", null)).isInstanceOf(SSLHandshakeException.class);
        assertThat(logins).isEmpty();
    }

    /** Replaces the server by one with a new certificate. */
    private X509Certificate serve(BiConsumer<String, InetSocketAddress> onProbe) throws Exception {
        if (server != null) {
            server.stop(0);
        }
        X509Bundle issued = new CertificateAuthority().issue("CN=milena.example", builder -> builder.addSanDnsName("milena.example"));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(issued.toKeyManagerFactory().getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(url.getHost(), port), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(request -> new Thread(request).start()); // a probe arrives during another handshake
        server.createContext("/", exchange -> {
            try (exchange) {
                logins.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
                Optional.ofNullable(exchange.getRequestHeaders().getFirst(CertificateProbe.HEADER))
                        .ifPresent(id -> onProbe.accept(id, exchange.getRemoteAddress()));
                exchange.getResponseHeaders().set("Connection", "close");
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        return issued.getCertificate();
    }
}
