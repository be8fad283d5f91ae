package org.milena.broker.network.peer;

import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.PeerListener;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.network.DirectMemory;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.tls.InterBrokerAcceptor;

/**
 * The network client for requests to the other brokers of the cluster. It keeps one {@link Peer} per broker, and each peer is confined to one
 * event loop, so no locks are needed. Any thread may send requests.
 */
public final class PeerClient implements InterBrokerSender, PeerLinks, AutoCloseable {

    private static final Logger LOG = System.getLogger(PeerClient.class.getName());

    /** Kafka's default {@code request.timeout.ms}: longer than a request waits at the receiver, and no longer than clients wait. */
    static final long REQUEST_TIMEOUT_MS = 30_000;

    /** By how much a response may exceed the largest record batch. It leaves room for a Fetch's other partitions and for all non-record fields. */
    private static final int RESPONSE_OVERHEAD_BYTES = 16 << 20;
    static final int MAX_ARRAY_SIZE = Integer.MAX_VALUE - 8;

    /**
     * The configuration of the client.
     *
     * @param self             this broker's id
     * @param listener         the name of this broker's inter-broker listener. Another broker is reached at its listener of the same name or, if it
     *                         has none, at its own inter-broker listener
     * @param requiresTls      whether this broker encrypts its connections regardless of whether the other brokers require it
     * @param maxRequestBytes  {@code socket.request.max.bytes}. No record batch is larger, so a response is at most 16 MiB larger. Each Fetch in
     *                         flight may hold one such response in memory
     * @param requestTimeoutMs how long to wait for a response
     */
    public record Settings(int self, String listener, boolean requiresTls, int maxRequestBytes, long requestTimeoutMs) {

        public Settings(int self, String listener, boolean requiresTls, int maxRequestBytes) {
            this(self, listener, requiresTls, maxRequestBytes, REQUEST_TIMEOUT_MS);
        }

        int maxResponseBytes() {
            return (int) Math.min(MAX_ARRAY_SIZE, (long) maxRequestBytes + RESPONSE_OVERHEAD_BYTES);
        }
    }

    private final Settings settings;
    private final EventLoops loops;
    private final Executor dnsExecutor;
    private final Supplier<MetadataImage> image;
    private final List<byte[]> secrets;
    private final InterBrokerTls tls;
    private final PeerListener listener;
    private final PooledByteBufAllocator allocator = new PooledByteBufAllocator(/* preferDirect */ true);
    /** Fetch responses may use a sixteenth of the JVM's direct memory. Responses beyond that go to the heap. */
    private final FetchBuffers fetchBuffers = new FetchBuffers(DirectMemory.max() / 16);
    private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * @param dnsExecutor resolves host names, and may block; not used for IP addresses
     * @param image       supplies the current metadata image
     * @param secrets     see {@link org.milena.broker.cluster.MemberStore#secrets}
     * @param tls         is closed with this client
     */
    public PeerClient(Settings settings, EventLoops loops, Executor dnsExecutor, Supplier<MetadataImage> image, List<byte[]> secrets,
                      InterBrokerTls tls, PeerListener listener) {
        this.settings = settings;
        this.loops = loops;
        this.dnsExecutor = dnsExecutor;
        this.image = image;
        this.secrets = secrets.stream().map(byte[]::clone).toList();
        this.tls = tls;
        this.listener = listener;
    }

    @Override
    public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
        return send(broker, deadline -> Call.of(api, version, request, deadline));
    }

    @Override
    public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
        return send(broker, deadline -> Call.of(version, request, deadline));
    }

    @Override
    public CompletableFuture<ApiMessage> fetch(int broker, short version, FetchRequestData request, CompletionStage<?> consumed) {
        return send(broker, deadline -> Call.of(ApiKeys.FETCH, version, request, deadline).pooledUntil(consumed));
    }

    @Override
    public InterBrokerSender onBehalfOf(Principal principal) {
        return new InterBrokerSender() {
            @Override
            public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
                return PeerClient.this.send(broker, deadline -> Call.of(api, version, request, deadline).onBehalfOf(principal));
            }

            @Override
            public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
                return PeerClient.this.send(broker, deadline -> Call.of(version, request, deadline).onBehalfOf(principal));
            }
        };
    }

    private <T> CompletableFuture<T> send(int broker, LongFunction<Call<T>> encode) {
        Call<T> call;
        try {
            call = encode.apply(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.requestTimeoutMs()));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        try {
            peer(broker).send(call);
        } catch (RejectedExecutionException e) {
            call.fail(shutdownError());
        }
        return call.response();
    }

    private Peer peer(int broker) {
        return peers.computeIfAbsent(broker, id -> new Peer(this, id, loops.control().next()));
    }

    /**
     * Opens a {@link RelayedConnection}, which carries the requests of an application in this server to another broker.
     *
     * @return null if the other broker's release accepts no such connections; the application then opens an ordinary socket
     * @throws IOException if this broker has stopped, or the other one is offline. Returning null for an offline broker would be wrong: if that
     *                     broker came back meanwhile, the application would be anonymous on its ordinary socket
     */
    @Override
    public Function<ByteBuffer, CompletionStage<ByteBuffer>> relay(int broker, Runnable onClose) throws IOException {
        Route route = route(broker);
        if (closed || route == null) {
            throw new IOException(closed ? "the broker has stopped" : "broker " + broker + " is offline");
        }
        try {
            return route.security().hasKey() ? peer(broker).relay(route, onClose) : null;
        } catch (RejectedExecutionException e) {
            throw new IOException("the broker has stopped", e);
        }
    }

    @Override
    public String fingerprint() {
        return tls.fingerprint();
    }

    @Override
    public InterBrokerAcceptor acceptor() {
        return tls;
    }

    @Override
    public Map<Integer, Boolean> encryption() {
        return peers.values().stream().filter(peer -> peer.protection() != null && route(peer.id()) != null)
                .collect(Collectors.toMap(Peer::id, peer -> peer.protection() == Peer.Protection.ENCRYPTED));
    }

    /** Closes all connections and fails their pending requests. Must be called before the event loops are closed, and not on one of them. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        CompletableFuture<?>[] closing = peers.values().stream().map(Peer::close).toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(closing).get(10, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.WARNING, "Connections to other brokers did not close in time; they are closed when the event loops stop", e);
        } finally {
            tls.close();
        }
    }

    static NetworkException shutdownError() {
        return new NetworkException("This broker is stopping");
    }

    // ---- for peers and their connections

    boolean isClosed() {
        return closed;
    }

    Settings settings() {
        return settings;
    }

    Executor dnsExecutor() {
        return dnsExecutor;
    }

    String clusterId() {
        return image.get().clusterId();
    }

    /** Returns the address and TLS settings with which to connect to the broker; null while it is offline. */
    Route route(int broker) {
        return Route.to(broker, settings, image.get());
    }

    InterBrokerTls tls() {
        return tls;
    }

    List<byte[]> secrets() {
        return secrets;
    }

    PeerListener listener() {
        return listener;
    }

    PooledByteBufAllocator allocator() {
        return allocator;
    }

    FetchBuffers fetchBuffers() {
        return fetchBuffers;
    }
}
