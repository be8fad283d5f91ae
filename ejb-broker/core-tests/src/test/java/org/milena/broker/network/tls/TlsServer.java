package org.milena.broker.network.tls;

import io.netty.pkitesting.X509Bundle;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.network.BrokerServer;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.NetworkConfig;
import org.milena.broker.network.RequestListener;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.TestApis;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.CertificateAuthority;
import org.milena.testing.Wait;

/** The network layer alone with one listener, SSL by default, on the test's clock. Its response to ListGroups names the client's principal. */
public final class TlsServer implements AutoCloseable {

    public static final CertificateAuthority CA = new CertificateAuthority();
    public static final X509Bundle BROKER = CA.issue("CN=broker");

    final TlsListeners tls;
    private final AtomicLong advancedMs = new AtomicLong();
    private final CurrentBrokerConfig config;
    private final ApiRegistry registry = new ApiRegistry().register(TestApis.api(ApiKeys.LIST_GROUPS, (context, request) -> context.reply(
            new ListGroupsResponseData().setGroups(List.of(
                    new ListGroupsResponseData.ListedGroup().setGroupId(context.authorization().principal().name()))))));
    private final EventLoops loops;
    private final BrokerServer server;

    /** @param settings key, value, key, value. Without a keystore among them, the listener has the certificate {@link #BROKER} */
    public TlsServer(String... settings) throws IOException {
        this(Optional.empty(), settings);
    }

    TlsServer(Optional<InterBrokerAcceptor> interBroker, String... settings) throws IOException {
        config = new CurrentBrokerConfig(config(settings));
        long start = System.currentTimeMillis();
        tls = new TlsListeners(config, interBroker, new BrokerClock() {
            @Override
            public long millis() {
                return start + advancedMs.get();
            }

            @Override
            public long nanoTime() {
                return advancedMs.get() * 1_000_000;
            }
        });
        loops = new EventLoops(Thread::new, 1);
        NetworkConfig network = new NetworkConfig(List.of(new NetworkConfig.Endpoint(config.get().listeners().get(0).name(), "127.0.0.1", 0)),
                1 << 20, 2 << 20, Integer.MAX_VALUE, Integer.MAX_VALUE, 600_000, 8192, -1, 50, 20);
        server = new BrokerServer(network, loops, List.of(loops.newDirectoryLoops(1, 0)), registry,
                new ConnectionPolicies(tls, ConnectionPolicies.OPEN.authentication(), ConnectionPolicies.OPEN.throttler()), RequestListener.NONE,
                () -> true);
        server.start();
    }

    static BrokerConfig config(String... settings) {
        Map<String, String> all = new HashMap<>(Map.of("listeners", "SSL://127.0.0.1:0", "milena.authentication.timeout.ms", "600000"));
        for (int i = 0; i < settings.length; i += 2) {
            all.put(settings[i], settings[i + 1]);
        }
        if (all.get("listeners").contains("SSL")
                && all.keySet().stream().noneMatch(key -> key.endsWith("ssl.keystore.location") || key.endsWith("ssl.keystore.key"))) {
            all.putAll(Map.of("ssl.keystore.key", BROKER.getPrivateKeyPEM(), "ssl.keystore.certificate.chain", BROKER.getCertificatePathPEM()));
        }
        return BrokerConfig.of(all);
    }

    public BrokerServer server() {
        return server;
    }

    public ApiRegistry registry() {
        return registry;
    }

    int port() {
        return server.addresses().get(0).getPort();
    }

    void advance(Duration time) {
        advancedMs.addAndGet(time.toMillis());
    }

    /** Does what the broker does in so many seconds. */
    public void poll(int times) {
        for (int i = 0; i < times; i++) {
            tls.reloadOn(Runnable::run).run();
        }
    }

    /** Without the validation of the controller. */
    void setDynamic(Map<String, String> dynamic) {
        config.changed(MetadataImages.empty(""), new MetadataImage(1, "", 1, List.of(), Map.of(), Map.of(), Map.of("1", dynamic), Map.of()));
    }

    Map<String, Long> failures() {
        return tls.failures().stream().collect(Collectors.toMap(TlsListeners.FailureCount::reason, TlsListeners.FailureCount::count));
    }

    void awaitFailures(String reason, long count) {
        Wait.forValue(count + " failures for " + reason, this::failures, Map.of(reason, count)::equals);
    }

    /** @param certificate null for a client without one */
    static SSLContext client(X509Bundle certificate) throws GeneralSecurityException {
        KeyManager[] keys = certificate == null ? null : certificate.toKeyManagerFactory().getKeyManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys, new TrustManager[] {CA.root().toTrustManager()}, null);
        return context;
    }

    /** The handshake has not started yet. */
    SSLSocket connect(SSLContext client) throws IOException {
        return (SSLSocket) client.getSocketFactory().createSocket(connectPlain(), "localhost", port(), true);
    }

    public SSLSocket connect() throws GeneralSecurityException, IOException {
        return connect(client(null));
    }

    public Socket connectPlain() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
        socket.setSoTimeout((int) Wait.TIMEOUT.toMillis());
        socket.setTcpNoDelay(true);
        return socket;
    }

    /** The subject of the certificate that a new connection is shown. */
    String presented() throws GeneralSecurityException, IOException {
        try (SSLSocket socket = connect()) {
            principal(socket);
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    /** The principal of a new connection with this certificate. */
    String principalOf(X509Bundle certificate) throws GeneralSecurityException, IOException {
        try (SSLSocket socket = connect(client(certificate))) {
            return principal(socket);
        }
    }

    public static String principal(Socket socket) throws IOException {
        socket.getOutputStream().write(WireClient.frame(ApiKeys.LIST_GROUPS, 0, 1, new ListGroupsRequestData()).array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt())).position(Integer.BYTES);
        return new ListGroupsResponseData(new ByteBufferAccessor(response), (short) 0).groups().get(0).groupId();
    }

    public static byte[] clientHello() throws GeneralSecurityException, IOException {
        SSLEngine engine = client(null).createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        byte[] bytes = new byte[hello.position()];
        hello.flip().get(bytes);
        return bytes;
    }

    /** In the order of a broker. */
    @Override
    public void close() {
        server.close();
        tls.close();
        loops.close();
    }
}
