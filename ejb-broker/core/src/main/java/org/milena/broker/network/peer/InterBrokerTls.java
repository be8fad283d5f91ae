package org.milena.broker.network.peer;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.milena.broker.network.tls.InterBrokerAcceptor;
import org.milena.broker.network.tls.NativeCalls;
import org.milena.broker.network.tls.TlsProvider;

/**
 * Both ends of TLS between brokers. As a server this broker presents its {@link BrokerKey}; as a client it accepts only the certificate that the
 * other broker has registered. Contexts are created on first use, so a cluster without TLS has none. Thread-safe.
 */
public final class InterBrokerTls implements InterBrokerAcceptor, AutoCloseable {

    private record Pinned(String fingerprint, SslContext context) {
    }

    private final BrokerKey key = new BrokerKey();
    private final TlsProvider provider;
    private final Map<Integer, Pinned> clients = new HashMap<>();
    private SslContext server;
    private boolean closed;

    public InterBrokerTls(TlsProvider provider) {
        this.provider = provider;
    }

    String fingerprint() {
        return key.fingerprint();
    }

    @Override
    public synchronized SslHandler newHandler(ByteBufAllocator allocator) {
        requireOpen();
        if (server == null) {
            server = build(SslContextBuilder.forServer(key.privateKey(), key.certificate()));
        }
        return server.newHandler(allocator);
    }

    /** The client side of a connection. It writes nothing before the pin is verified. The caller limits the time for the handshake. */
    synchronized SslHandler newClientHandler(ByteBufAllocator allocator, int broker, String fingerprint) {
        requireOpen();
        Pinned pinned = clients.get(broker);
        if (pinned == null || !pinned.fingerprint().equals(fingerprint)) {
            pinned = new Pinned(fingerprint,
                    build(SslContextBuilder.forClient().trustManager(new PinnedCertificate(fingerprint)).endpointIdentificationAlgorithm(null)));
            Pinned former = clients.put(broker, pinned);
            if (former != null) {
                ReferenceCountUtil.release(former.context()); // Open connections have their own references.
            }
        }
        SslHandler handler = pinned.context().newHandler(allocator);
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(SERVER_NAME)));
        handler.engine().setSSLParameters(parameters);
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    private SslContext build(SslContextBuilder builder) {
        try {
            return provider.configure(builder).protocols("TLSv1.3").build();
        } catch (SSLException e) {
            throw new IllegalStateException("Cannot set up TLS between brokers: " + e.getMessage(), e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw PeerClient.shutdownError();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (server != null || !clients.isEmpty()) {
            NativeCalls.run(() -> {
                clients.values().forEach(pinned -> ReferenceCountUtil.release(pinned.context()));
                ReferenceCountUtil.release(server);
            });
        }
        clients.clear();
        server = null;
    }
}
