package org.milena.broker.network;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.log.DirectoryExecutor;

/** Accepts connections and keeps them: limits, idle time, orderly end. */
public final class BrokerServer implements Server {

    private static final Logger LOG = System.getLogger(BrokerServer.class.getName());
    private static final int BAD_INPUT_LINES_A_MINUTE = 30;
    private static final long SWEEP_MS = 1_000;
    /** A client whose machine lost power is missed after a minute: what it holds, others may need. The JDK's names of options; not every system has them. */
    private static final Map<String, Integer> KEEP_ALIVE = Map.of("TCP_KEEPIDLE", 30, "TCP_KEEPINTERVAL", 10, "TCP_KEEPCOUNT", 3);
    /** A client that reads nothing for so long, while its requests wait and others wait for their memory, is taken for stuck. */
    private static final long UNREAD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final NetworkConfig config;
    private final EventLoops loops;
    private final ConnectionPolicies policies;
    private final RequestListener metrics;
    private final RequestDispatcher dispatcher;
    private final RequestMemory memory;
    private final ConnectionLimits limits;
    private final PooledByteBufAllocator allocator;
    private final AtomicLong connectionNumber = new AtomicLong();
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final RequestLog requestLog = new RequestLog();
    private final OpenSockets sockets = new OpenSockets();
    private final List<Channel> bound = new ArrayList<>();
    private ScheduledFuture<?> sweeper;
    private long badInputMinute;
    private int badInputs;
    private volatile boolean stopped;

    /**
     * @param directories     the data loops, one entry a log directory
     * @param descriptorsLeft see {@link ConnectionLimits}
     */
    public BrokerServer(NetworkConfig config, EventLoops loops, List<DirectoryExecutor> directories, ApiRegistry registry,
                        ConnectionPolicies policies, RequestListener metrics, BooleanSupplier descriptorsLeft) {
        this.config = config;
        this.policies = policies;
        this.loops = loops;
        this.metrics = metrics;
        this.memory = new RequestMemory(Math.min(config.queuedRequestBytes(), PlatformDependent.maxDirectMemory() / 3));
        this.limits = new ConnectionLimits(config.maxConnections(), config.maxConnectionsPerIp(), descriptorsLeft, policies.throttler());
        this.allocator = new PooledByteBufAllocator(true);
        List<EventLoops.DataLoops> data = directories.stream().map(EventLoops.DataLoops.class::cast).toList();
        // With several directories nobody knows which of them a connection will touch next, and one that lived with a directory
        // would stall with it. So it stays where nothing stalls, and every directory's threads are asked.
        this.dispatcher = new RequestDispatcher(registry, (connection, reads) -> data.size() == 1 ? data.get(0).nextFor(connection, reads) : null);
    }

    @Override
    public void start() throws IOException {
        try {
            bindAll();
        } finally {
            NettyTraces.removeFromThisThread();
        }
    }

    private void bindAll() throws IOException {
        for (NetworkConfig.Endpoint endpoint : config.listeners()) {
            InetSocketAddress address = endpoint.host() == null || endpoint.host().isEmpty()
                    ? new InetSocketAddress(endpoint.port()) : new InetSocketAddress(endpoint.host(), endpoint.port());
            var bind = bootstrap(endpoint).bind(address).awaitUninterruptibly();
            if (!bind.isSuccess()) {
                close();
                throw new IOException("Listener " + endpoint.name() + " can't be bound to " + address + ": "
                        + bind.cause().getMessage(), bind.cause());
            }
            bound.add(bind.channel());
        }
        long period = Math.max(100, Math.min(config.maxIdleMs() / 2, SWEEP_MS));
        sweeper = loops.control().next().scheduleAtFixedRate(this::sweep, period, period, TimeUnit.MILLISECONDS);
    }

    private ServerBootstrap bootstrap(NetworkConfig.Endpoint endpoint) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(loops.control(), loops.control())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, config.backlog())
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.ALLOCATOR, allocator)
                .childOption(ChannelOption.RECVBUF_ALLOCATOR, new ReceiveBuffers(memory))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.AUTO_READ, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(256 * 1024, 1024 * 1024));
        keepAlive(bootstrap);
        if (config.sendBufferBytes() > 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, config.sendBufferBytes());
        }
        if (config.receiveBufferBytes() > 0) {
            bootstrap.childOption(ChannelOption.SO_RCVBUF, config.receiveBufferBytes());
        }
        return bootstrap.childHandler(new ChannelInitializer<SocketChannel>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                if (!sockets.track(channel)) {
                    channel.close();
                    return;
                }
                policies.encryption().install(channel, endpoint.name());
                FrameDecoder decoder = new FrameDecoder(config.maxRequestBytes(), memory, System::nanoTime);
                channel.pipeline().addLast(decoder, new Connection(BrokerServer.this, endpoint.name(), decoder));
            }
        });
    }

    @SuppressWarnings("unchecked")
    private static void keepAlive(ServerBootstrap bootstrap) throws IOException {
        try (java.nio.channels.SocketChannel any = java.nio.channels.SocketChannel.open()) {
            any.supportedOptions().stream().filter(option -> KEEP_ALIVE.containsKey(option.name())).forEach(option ->
                    bootstrap.childOption(NioChannelOption.of((SocketOption<Integer>) option), KEEP_ALIVE.get(option.name())));
        }
    }

    /**
     * A connection of a client in this VM: it belongs to no listener, and has the principal of applications.
     *
     * @param closed run on an event loop, once, when the connection is closed by whichever side
     * @throws IOException the server is stopped
     */
    FrameChannel connectInVm(Runnable closed) throws IOException {
        try {
            FrameChannel channel = new FrameChannel(config.maxRequestBytes());
            FrameDecoder decoder = new FrameDecoder(config.maxRequestBytes(), memory, System::nanoTime);
            channel.config().setAllocator(allocator);
            channel.pipeline().addLast(decoder, new Connection(this, InVmAccess.LISTENER, decoder));
            channel.closeFuture().addListener(done -> closed.run());
            if (!stopped && loops.control().register(channel).awaitUninterruptibly().isSuccess()) {
                return channel;
            }
            throw new IOException("the broker has stopped");
        } finally {
            NettyTraces.removeFromThisThread(); // a thread of the server, in another application's request
        }
    }

    @Override
    public InVmAccess inVmAccess(int nodeId) {
        return new InVmAccess(this, nodeId);
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return bound.stream().map(c -> (InetSocketAddress) c.localAddress()).toList();
    }

    @Override
    public int connectionCount() {
        return limits.count();
    }

    @Override
    public long connectionsSoFar() {
        return connectionNumber.get();
    }

    @Override
    public List<ConnectedClient> clients() {
        return connections.stream().map(Connection::client).toList();
    }

    @Override
    public void limitConnections(int max, int maxPerIp) {
        int excess = limits.change(max, maxPerIp);
        if (excess == 0) {
            return;
        }
        LOG.log(Level.INFO, "max.connections was lowered to {0}: closing the {1} connections that have been idle the longest",
                String.valueOf(max), String.valueOf(excess));
        Map<Connection, Long> lastActive = new HashMap<>();
        connections.forEach(connection -> lastActive.put(connection, connection.lastActivityNanos()));
        long now = System.nanoTime();
        lastActive.entrySet().stream().sorted(Comparator.comparingLong(entry -> entry.getValue() - now)).limit(excess).forEach(entry -> {
            metrics.connectionRejected("max.connections");
            entry.getKey().close();
        });
    }

    @Override
    public long directMemory() {
        return allocator.metric().usedDirectMemory();
    }

    @Override
    public long directMemoryInUse() {
        return allocator.pinnedDirectMemory();
    }

    @Override
    public long requestMemoryInUse() {
        return memory.used();
    }

    /** Every second or so. */
    /** Netty ends a task that throws once. */
    private void sweep() {
        try {
            sweep(System.nanoTime());
        } catch (RuntimeException | Error e) {
            LOG.log(System.Logger.Level.ERROR, "The check for idle connections failed", e);
        }
    }

    void sweep(long now) {
        long maxIdle = TimeUnit.MILLISECONDS.toNanos(config.maxIdleMs());
        boolean shortage = memory.shortage() != 0;
        for (Connection connection : connections) {
            connection.enforceLoginLimits();
            long active = connection.lastActivityNanos();
            if (now - active > maxIdle && connection.member() < 0) { // members close theirs themselves, and take an end for a failure
                connection.closeUnlessActive(active, null);
            } else if (shortage && connection.heldUpByClient() && now - active > UNREAD_NANOS) {
                connection.closeUnlessActive(active, "the client is not reading its responses, and other connections are waiting for the memory of "
                        + "its requests");
            } else if (shortage) {
                connection.judge();
            }
        }
    }

    /** Closes listeners and connections, and waits until the sockets' handlers are removed. The event loops keep running. */
    @Override
    public void close() {
        stopped = true;
        if (sweeper != null) {
            sweeper.cancel(false);
        }
        bound.forEach(c -> c.close().awaitUninterruptibly(10, TimeUnit.SECONDS));
        bound.clear();
        connections.forEach(Connection::close);
        sockets.closeAll();
        NettyTraces.removeFromThisThread();
    }

    /** The channels that are open now: for this package's tests, which look at their options. */
    List<Channel> channels() {
        return connections.stream().map(Connection::channel).toList();
    }

    // ---- for connections

    NetworkConfig config() {
        return config;
    }

    ConnectionPolicies policies() {
        return policies;
    }

    RequestLog requestLog() {
        return requestLog;
    }

    RequestDispatcher dispatcher() {
        return dispatcher;
    }

    RequestMemory memory() {
        return memory;
    }

    RequestListener metrics() {
        return metrics;
    }

    /** INFO a few times a minute, else DEBUG: a port scanner must not fill the server's log. */
    synchronized Level levelForBadInput() {
        long minute = System.nanoTime() / TimeUnit.MINUTES.toNanos(1);
        if (minute != badInputMinute) {
            badInputMinute = minute;
            badInputs = 0;
        }
        return ++badInputs <= BAD_INPUT_LINES_A_MINUTE ? Level.INFO : Level.DEBUG;
    }

    long nextConnectionNumber() {
        return connectionNumber.getAndIncrement();
    }

    /** False when the connection is to be closed. */
    boolean admit(Connection connection, InetAddress address) {
        String refused = limits.admit(connection, address);
        if (refused != null) {
            metrics.connectionRejected(refused);
            LOG.log(Level.DEBUG, () -> "Refused connection " + connection.id() + ": " + refused);
            return false;
        }
        connections.add(connection);
        metrics.connectionOpened();
        return !stopped; // else close() may have missed it
    }

    void closed(Connection connection, InetAddress address) {
        if (connections.remove(connection)) {
            limits.left(connection, address);
            metrics.connectionClosed();
        }
    }
}
