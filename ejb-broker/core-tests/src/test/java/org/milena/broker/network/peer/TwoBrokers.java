package org.milena.broker.network.peer;

import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.handler.cluster.EnvelopeApi;
import org.milena.broker.handler.member.BrokerAuthenticator;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.network.BrokerServer;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.Encryption;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.NetworkConfig;
import org.milena.broker.network.RequestListener;
import org.milena.broker.network.tls.TlsProvider;
import org.milena.broker.testing.TestApis;
import org.milena.broker.time.BrokerClock;

/** The peer client of broker 1, and a server as broker 2 that leaves the responses to Heartbeat and Produce to the test. */
final class TwoBrokers implements AutoCloseable {

    static final int CALLER = 1;
    static final int CALLED = 2;
    static final int MAX_REQUEST = 1 << 20;
    static final String CLUSTER = "a-cluster";
    static final byte[] SECRET = "the cluster's secret".getBytes(StandardCharsets.UTF_8);

    final BlockingQueue<RequestContext> received = new LinkedBlockingQueue<>();
    final InterBrokerTls calledTls;
    final BrokerServer server;
    final PeerClient peers;
    volatile boolean acceptsPlaintext = true;

    private final EventLoops loops = new EventLoops(Thread::new, 1);
    private volatile MetadataImage image;

    /** Broker 2 has the listeners PLAIN and TLS, and is registered with the second. */
    TwoBrokers(TlsProvider provider) throws IOException {
        this(provider, List.of(SECRET));
    }

    TwoBrokers(TlsProvider provider, List<byte[]> callerSecrets) throws IOException {
        calledTls = new InterBrokerTls(provider);
        ApiRegistry registry = new ApiRegistry(Authorizer.ALLOW_ALL, new AuditLog());
        registry.register(new BrokerAuthenticator(CALLED, () -> CLUSTER, SECRET, calledTls.fingerprint(), caller -> acceptsPlaintext,
                BrokerClock.SYSTEM).api())
                .register(EnvelopeApi.api())
                .register(TestApis.api(ApiKeys.API_VERSIONS, (context, request) -> context.reply(versions(registry))))
                .register(TestApis.api(ApiKeys.HEARTBEAT, (context, request) -> received.add(context)))
                .register(TestApis.api(ApiKeys.PRODUCE, (context, request) -> received.add(context)));
        NetworkConfig config = new NetworkConfig(
                List.of(new NetworkConfig.Endpoint("PLAIN", "127.0.0.1", 0), new NetworkConfig.Endpoint("TLS", "127.0.0.1", 0)),
                MAX_REQUEST, 8 << 20, Integer.MAX_VALUE, Integer.MAX_VALUE, 600_000, -1, 64 * 1024, 50, 4);
        ConnectionPolicies open = ConnectionPolicies.OPEN;
        server = new BrokerServer(config, loops, List.of(loops.newDirectoryLoops(1, 0)), registry,
                new ConnectionPolicies(this::encrypt, open.authentication(), open.throttler()), RequestListener.NONE, () -> true);
        server.start();
        register(tlsPort(), security(true));
        peers = new PeerClient(new PeerClient.Settings(CALLER, "INTERNAL", false, MAX_REQUEST), loops, Runnable::run, () -> image, callerSecrets,
                new InterBrokerTls(provider), broker -> { });
    }

    private void encrypt(SocketChannel channel, String listener) {
        if (listener.equals("TLS")) {
            SslHandler handler = calledTls.newHandler(channel.alloc());
            channel.pipeline().addLast(handler);
            handler.handshakeFuture().addListener(done -> channel.pipeline().fireUserEventTriggered(new Encryption.Established(null, true)));
        }
    }

    private static ApiVersionsResponseData versions(ApiRegistry registry) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        registry.all().forEach(api -> response.apiKeys().add(new ApiVersion().setApiKey(api.spec().id())));
        return response;
    }

    int plainPort() {
        return server.addresses().get(0).getPort();
    }

    int tlsPort() {
        return server.addresses().get(1).getPort();
    }

    BrokerSecurity security(boolean requiresTls) {
        return new BrokerSecurity(calledTls.fingerprint(), "INTERNAL", requiresTls, !requiresTls);
    }

    /** Sets what broker 1 knows of broker 2, and of further brokers. */
    void register(int port, BrokerSecurity security, BrokerImage... others) {
        BrokerImage called = new BrokerImage(CALLED, List.of(new Address("INTERNAL", "127.0.0.1", port)), null, 1, security);
        image = new MetadataImage(1, CLUSTER, CALLED, Stream.concat(Stream.of(called), Stream.of(others)).toList(),
                Map.of(), Map.of(), Map.of(), Map.of());
    }

    /** Broker 1 learns that broker 2 is offline, although that has closed no connection. */
    void markOffline() {
        image = new MetadataImage(2, CLUSTER, CALLER, List.of(), Map.of(), Map.of(), Map.of(), Map.of());
    }

    @Override
    public void close() throws InterruptedException {
        server.close();
        peers.close();
        calledTls.close();
        loops.close();
    }
}
