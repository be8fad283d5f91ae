package org.milena.broker.network.peer;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ConnectTimeoutException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.milena.broker.network.peer.Call.Lane;
import org.milena.protocol.PrivateApiKey;

/**
 * One connection to another broker. After connecting, both brokers authenticate in a {@link PeerHandshake}. Requests are then pipelined, and
 * responses are matched to them in order. When the connection ends, all its pending requests fail; it is never reopened.
 *
 * <p>Threading: confined to the event loop of its {@link Peer}.
 */
final class PeerConnection extends ChannelInboundHandlerAdapter {

    /** Why a connection has ended. */
    enum EndReason {
        /** Nothing listens on the broker's port. */
        REFUSED,
        /** The connection could not be established for another reason. */
        UNREACHABLE,
        /** The handshake failed: the process at the address is not the expected broker, or it rejected this one. */
        AUTH_FAILED,
        /** The connection failed after the handshake. */
        BROKEN,
        /** This broker closed the connection, which it also does when a request times out or the other broker is offline. */
        CLOSED
    }

    private enum State {
        OPENING, AUTHENTICATING, READY, ENDED
    }

    private final Peer peer;
    /** The class of requests that this connection carries. */
    private final Lane lane;
    private final ResponseDecoder decoder = new ResponseDecoder(PeerHandshake.MAX_RESPONSE_BYTES, this::allocateResponse);
    /** The requests that wait for the handshake to complete. */
    private final Deque<Call<?>> unsent = new ArrayDeque<>();
    private final Deque<Call<?>> inFlight = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private State state = State.OPENING;
    /** The other broker's address and TLS settings. Null until the connection attempt starts. */
    private Route route;
    private Channel channel;
    /** Null until the handshake is complete. */
    private ApiVersionCollection supportedApis;
    /** Null until the connection has ended. */
    private RuntimeException failure;
    private long lastUsedNanos = System.nanoTime();

    PeerConnection(Peer peer, Lane lane) {
        this.peer = peer;
        this.lane = lane;
    }

    Lane lane() {
        return lane;
    }

    int pendingRequests() {
        return unsent.size() + inFlight.size();
    }

    /** Whether this connection is in plaintext although a new one would be encrypted. */
    boolean needsTlsUpgrade() {
        return route != null && peer.needsTlsUpgrade(route);
    }

    boolean isAuthenticated() {
        return state == State.READY;
    }

    boolean isEncrypted() {
        return route != null && route.isEncrypted();
    }

    long lastUsedNanos() {
        return lastUsedNanos;
    }

    void send(Call<?> call) {
        lastUsedNanos = System.nanoTime();
        switch (state) {
            case READY -> write(call);
            case ENDED -> call.fail(failure);
            default -> unsent.add(call);
        }
    }

    private void write(Call<?> call) {
        PrivateApiKey api = PrivateApiKey.forId(call.apiKey());
        // The other broker would close the connection on an API that it does not know.
        if (api != null && api.isOptional() && supportedApis.find(call.apiKey()) == null) {
            call.fail(new UnsupportedVersionException("The release of broker " + peer.id() + " does not support " + call.name()));
            return;
        }
        inFlight.add(call);
        boolean inEnvelope = call.envelope() != null && supportedApis.find(PrivateApiKey.ENVELOPE.id()) != null;
        channel.writeAndFlush(Unpooled.wrappedBuffer(inEnvelope ? call.envelope() : call.frame()), channel.voidPromise());
    }

    /** Fails overdue requests. An unsent one fails alone. An overdue response ends the connection, because no later response can overtake it. */
    void failOverdue(long now) {
        while (!unsent.isEmpty() && now - unsent.peek().deadlineNanos() > 0) {
            unsent.poll().fail(new TimeoutException("The connection to broker " + peer.id() + " timed out"));
        }
        if (!inFlight.isEmpty() && now - inFlight.peek().deadlineNanos() > 0) {
            end(state == State.AUTHENTICATING ? EndReason.UNREACHABLE : EndReason.CLOSED,
                    new TimeoutException("Broker " + peer.id() + " did not respond to " + inFlight.peek().name() + " in time"));
        }
    }

    // ---- connecting

    void open(long delayNanos) {
        if (delayNanos > 0) {
            peer.loop().schedule(this::connect, delayNanos, TimeUnit.NANOSECONDS);
        } else {
            connect();
        }
    }

    private void connect() {
        if (state == State.ENDED) {
            return;
        }
        route = peer.client().route(peer.id());
        if (route == null) {
            end(EndReason.UNREACHABLE, new IOException("it is offline"));
            return;
        }
        ChannelFuture connecting = PeerSockets.connect(peer, route, decoder, this);
        channel = connecting.channel();
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                authenticate();
            } else {
                boolean refused = done.cause() instanceof ConnectException && !(done.cause() instanceof ConnectTimeoutException);
                end(refused ? EndReason.REFUSED : EndReason.UNREACHABLE, done.cause());
            }
        });
    }

    private void authenticate() {
        if (state != State.OPENING) {
            return;
        }
        state = State.AUTHENTICATING;
        PeerHandshake.of(peer.client(), route).run(this::write).whenComplete((versions, error) -> {
            if (state != State.AUTHENTICATING) {
                return;
            }
            if (error != null) {
                end(EndReason.AUTH_FAILED, error.getCause() == null ? error : error.getCause());
                return;
            }
            state = State.READY;
            supportedApis = versions.apiKeys();
            decoder.setMaxResponseBytes(peer.client().settings().maxResponseBytes());
            peer.onAuthenticated();
            unsent.forEach(this::write);
            unsent.clear();
        });
    }

    // ---- responses

    private ByteBuffer allocateResponse(int bytes) {
        Call<?> call = inFlight.peek();
        return call == null || call.consumed() == null ? ByteBuffer.allocate(bytes) : peer.client().fetchBuffers().allocate(bytes, call.consumed());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state == State.ENDED) {
            return;
        }
        Call<?> call = inFlight.poll();
        if (call == null) {
            end(EndReason.BROKEN, new IOException("it sent a response that belongs to no request"));
            return;
        }
        lastUsedNanos = System.nanoTime();
        try {
            call.handleResponse((ByteBuffer) message);
        } catch (RuntimeException e) {
            call.fail(new NetworkException("Broker " + peer.id() + " sent a malformed response to " + call.name() + ": " + e, e));
            end(state == State.AUTHENTICATING ? EndReason.AUTH_FAILED : EndReason.BROKEN, e);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (state != State.READY && (cause instanceof SSLException || cause.getCause() instanceof SSLException)) {
            end(EndReason.AUTH_FAILED, new IOException("the TLS handshake failed (" + cause.getMessage()
                    + "). The process at its address does not have the key that the broker registered. "
                    + "Unless it has just restarted, check its advertised.listeners and the network", cause));
        } else {
            end(state == State.AUTHENTICATING ? EndReason.UNREACHABLE : EndReason.BROKEN, cause);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(state == State.AUTHENTICATING ? EndReason.UNREACHABLE : EndReason.BROKEN, new IOException("it closed the connection"));
    }

    // ---- closing

    /** Must be called on the event loop. */
    CompletableFuture<Void> close() {
        end(EndReason.CLOSED, null);
        return closed;
    }

    void closeAsOffline() {
        end(EndReason.CLOSED, new IOException("it is offline"));
    }

    private void end(EndReason reason, Throwable cause) {
        if (state == State.ENDED) {
            return;
        }
        state = State.ENDED;
        decoder.stop();
        if (channel == null) {
            closed.complete(null);
        } else {
            PeerSockets.close(channel).addListener(done -> closed.complete(null));
        }
        failure = cause instanceof TimeoutException timeout ? timeout : cause == null ? PeerClient.shutdownError()
                : new NetworkException("The connection to broker " + peer.id() + " is closed: " + cause.getMessage(), cause);
        inFlight.forEach(call -> call.fail(failure));
        unsent.forEach(call -> call.fail(failure));
        peer.onConnectionEnded(this, reason, cause);
    }
}
