package org.milena.broker.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.authorizer.Principal;

/**
 * The broker's door for other deployments of the same server (decision 6). Of JDK types only, so that none of the two needs a class
 * of the other: {@code apply(node, closed)} gives a connection to the broker with this {@code node.id} (any, if it is null). One to another
 * broker is {@linkplain Relays relayed}; where that is not possible, the result is null and the caller opens a socket.
 * The connection takes requests and gives answers as Kafka frames without their size, is thread-safe, and is
 * closed as an {@link AutoCloseable}. {@code closed} is run once, on a thread of the broker, when it is closed by whichever side: it must not block, and is there
 * to drop the reference, which keeps the broker's class loader alive.
 *
 * <p>What is asked of a broker that has stopped fails with an {@link IOException}.
 */
public final class InVmAccess implements BiFunction<Integer, Runnable, Function<ByteBuffer, CompletionStage<ByteBuffer>>> {

    /** The listener name of an application's connection, local or relayed. It is no real listener's, because those are in upper case. */
    static final String LISTENER = "application";

    private static final KafkaPrincipal APPLICATION = new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "(application)");

    private final BrokerServer server;
    private final int nodeId;
    private final Relays relays;

    public InVmAccess(BrokerServer server, int nodeId) {
        this(server, nodeId, Relays.NONE);
    }

    private InVmAccess(BrokerServer server, int nodeId, Relays relays) {
        this.server = server;
        this.nodeId = nodeId;
        this.relays = relays;
    }

    /** The same access, which also connects to the other brokers of the cluster. */
    public InVmAccess with(Relays toOthers) {
        return new InVmAccess(server, nodeId, toOthers);
    }

    /** The principal of an application's connection. It is trusted for its origin; a client that authenticates under the same name is not. */
    static Principal principal(InetAddress host) {
        return new Principal(APPLICATION, host, Principal.Origin.APPLICATION, Principal.Source.NONE);
    }

    /** @throws UncheckedIOException if this broker has stopped, or the requested one is offline */
    @Override
    public Function<ByteBuffer, CompletionStage<ByteBuffer>> apply(Integer node, Runnable closed) {
        try {
            return node == null || node == nodeId ? new InVmConnection(server.connectInVm(closed)) : relays.relay(node, closed);
        } catch (IOException e) {
            throw new UncheckedIOException("No connection " + (node == null || node == nodeId ? "to" : "through") + " Milena in this server: "
                    + e.getMessage(), e);
        }
    }

    private static final class InVmConnection implements Function<ByteBuffer, CompletionStage<ByteBuffer>>, AutoCloseable {

        private final FrameChannel channel;
        private volatile boolean closed;

        private InVmConnection(FrameChannel channel) {
            this.channel = channel;
        }

        @Override
        public CompletableFuture<ByteBuffer> apply(ByteBuffer frame) {
            return closed ? CompletableFuture.failedFuture(new IOException("The connection to Milena in this server is closed")) : channel.ask(frame);
        }

        @Override
        public void close() {
            closed = true;
            channel.close();
        }
    }
}
