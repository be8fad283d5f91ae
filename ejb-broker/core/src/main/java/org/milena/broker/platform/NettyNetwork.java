package org.milena.broker.platform;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.PeerListener;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.InterBrokerConfig;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.network.BrokerServer;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.NetworkConfig;
import org.milena.broker.network.Server;
import org.milena.broker.network.peer.InterBrokerTls;
import org.milena.broker.network.peer.PeerClient;
import org.milena.broker.network.peer.PeerLinks;
import org.milena.broker.network.tls.TlsProvider;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** Netty's event loops and sockets. */
final class NettyNetwork implements Network {

    private final BrokerConfig config;
    private final EventLoops loops;
    private final Threads threads;
    private final BrokerClock clock;
    private final Resources resources;
    private volatile PeerClient peers;

    NettyNetwork(BrokerConfig config, EventLoops loops, Threads threads, BrokerClock clock, Resources resources) {
        this.config = config;
        this.loops = loops;
        this.threads = threads;
        this.clock = clock;
        this.resources = resources;
    }

    @Override
    public Timer timer() {
        return loops.timer();
    }

    @Override
    public Executor controlExecutor() {
        return loops.controlExecutor();
    }

    @Override
    public DirectoryExecutor newDirectoryLoops(int size, int readers) {
        return loops.newDirectoryLoops(size, readers);
    }

    @Override
    public void monitor(Pulse pulse, BrokerMetrics metrics) {
        loops.controlLoops().forEach(pulse::watch);
        metrics.observe(loops, clock);
    }

    @Override
    public InterBrokerSender newPeers(Supplier<MetadataImage> image, List<byte[]> secrets, PeerListener listener) {
        Executor lookups = resources.add("lookups", threads.pool("lookups", 1));
        InterBrokerConfig own = InterBrokerConfig.of(config);
        PeerClient.Settings settings = new PeerClient.Settings(config.nodeId(), own.listener(), own.requiresTls(),
                config.intValue("socket.request.max.bytes"));
        // A broker that encrypts only because another requires it does not load the native library.
        InterBrokerTls tls = new InterBrokerTls(own.requiresTls() ? TlsProvider.of(config) : TlsProvider.JDK);
        peers = resources.add(new PeerClient(settings, loops, lookups, image, secrets, tls, listener));
        return peers;
    }

    @Override
    public Optional<PeerLinks> peerLinks() {
        return Optional.ofNullable(peers);
    }

    @Override
    public Server newServer(BrokerConfig config, List<DirectoryExecutor> directories, ApiRegistry apis, ConnectionPolicies policies,
                            BrokerMetrics metrics, DescriptorBudget descriptors) {
        return resources.add(new BrokerServer(networkConfig(config), loops, directories, apis, policies, metrics, descriptors));
    }

    private static NetworkConfig networkConfig(BrokerConfig config) {
        List<NetworkConfig.Endpoint> endpoints = config.listeners().stream()
                .map(e -> new NetworkConfig.Endpoint(e.name(), e.host(), e.port())).toList();
        long idle = config.longValue("connections.max.idle.ms");
        long queued = config.longValue("queued.max.request.bytes");
        return new NetworkConfig(endpoints, config.intValue("socket.request.max.bytes"), queued < 0 ? Long.MAX_VALUE : queued,
                config.intValue("max.connections"), config.intValue("max.connections.per.ip"), idle < 0 ? Long.MAX_VALUE : idle,
                config.intValue("socket.send.buffer.bytes"), config.intValue("socket.receive.buffer.bytes"),
                config.intValue("socket.listen.backlog.size"), 32);
    }
}
