package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.pkitesting.X509Bundle;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** An SSL listener beside a server's plaintext one. It demands BoringSSL, so the deployment fails if the native library cannot be loaded. */
final class TlsPort {

    private final CertificateAuthority authority = new CertificateAuthority();
    private final int port = Ports.reserve();
    private final String host;

    /** Changes the configuration of a server that has not started yet. */
    TlsPort(AppServer server) {
        host = server.bootstrap().split(":")[0];
        X509Bundle certificate = authority.issue("CN=broker", builder -> builder.addSanIpAddress(host));
        server.config().putAll(Map.of("listeners", "PLAINTEXT://" + server.bootstrap() + ",SSL://" + host + ":" + port,
                "milena.tls.provider", "boringssl", "ssl.keystore.key", oneLine(certificate.getPrivateKeyPEM()),
                "ssl.keystore.certificate.chain", oneLine(certificate.getCertificatePathPEM())));
    }

    private static String oneLine(String pem) {
        return pem.replaceAll("\\R", " ");
    }

    Map<String, Object> clientConfig(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.putAll(Map.of("bootstrap.servers", host + ":" + port, "security.protocol", "SSL", "ssl.truststore.type", "PEM",
                "ssl.truststore.certificates", authority.root().getCertificatePEM()));
        return config;
    }

    /** Opens an idle TLS connection, and one that stays in the middle of its handshake. */
    Closeable openConnections() throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {authority.root().toTrustManager()}, null);
        SSLSocket idle = (SSLSocket) context.getSocketFactory().createSocket(host, port);
        idle.setSoTimeout((int) Wait.TIMEOUT.toMillis());
        idle.startHandshake();

        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        Socket handshaking = new Socket(host, port);
        handshaking.setSoTimeout((int) Wait.TIMEOUT.toMillis());
        handshaking.getOutputStream().write(hello.array(), 0, hello.position());
        assertThat(handshaking.getInputStream().read()).as("the first byte of the ServerHello").isNotNegative();
        return () -> {
            handshaking.close();
            idle.close();
        };
    }
}
