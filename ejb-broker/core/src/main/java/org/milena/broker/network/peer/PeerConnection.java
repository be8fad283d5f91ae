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
 * One connection to another broker: it is opened, both sides prove that they belong to the cluster, then requests go out as they come, and answers
 * belong to them in their order. When it ends, so does all that is under way on it. It is not opened again.
 */
final class PeerConnection extends ChannelInboundHandlerAdapter {

    /** How it ended. */
    enum Ended {
        /** Nobody listens there. */
        REFUSED,
        /** There was no connection for another reason. */
        UNREACHABLE,
        /** Who listens there is not the broker that was meant. */
        UNPROVED,
        /** After it had been proved. */
        BROKEN,
        /** By this broker. */
        CLOSED
    }

    private enum State {
        OPENING, PROVING, READY, ENDED
    }

    private final Peer peer;
    private final Lane lane;
    private final AnswerDecoder decoder = new AnswerDecoder(Introduction.LARGEST_RESPONSE, this::allocateResponse);
    /** Until the connection is proved. */
    private final Deque<Call<?>> waiting = new ArrayDeque<>();
    private final Deque<Call<?>> underWay = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private State state = State.OPENING;
    /** Null until it connects. */
    private Route route;
    private Channel channel;
    /** Once it is proved. */
    private ApiVersionCollection served;
    /** Once it has ended. */
    private RuntimeException failure;
    private long usedNanos = System.nanoTime();

    PeerConnection(Peer peer, Lane lane) {
        this.peer = peer;
        this.lane = lane;
    }

    Lane lane() {
        return lane;
    }

    int load() {
        return waiting.size() + underWay.size();
    }

    /** Whether it is in plaintext although a new connection would be encrypted. */
    boolean isOutdated() {
        return route != null && peer.isOutdated(route);
    }

    boolean isProved() {
        return state == State.READY;
    }

    boolean isEncrypted() {
        return route != null && route.isEncrypted();
    }

    long usedNanos() {
        return usedNanos;
    }

    void send(Call<?> call) {
        usedNanos = System.nanoTime();
        switch (state) {
            case READY -> write(call);
            case ENDED -> call.fail(failure);
            default -> waiting.add(call);
        }
    }

    private void write(Call<?> call) {
        PrivateApiKey api = PrivateApiKey.forId(call.key());
        if (api != null && api.isOptional() && served.find(call.key()) == null) { // it would close the connection
            call.fail(new UnsupportedVersionException("The release of broker " + peer.id() + " does not support " + call.name()));
            return;
        }
        underWay.add(call);
        boolean inEnvelope = call.envelope() != null && served.find(PrivateApiKey.ENVELOPE.id()) != null;
        channel.writeAndFlush(Unpooled.wrappedBuffer(inEnvelope ? call.envelope() : call.frame()), channel.voidPromise());
    }

    /** What was not sent has not been carried out; behind an answer that doesn't come there is no other. */
    void failOverdue(long now) {
        while (!waiting.isEmpty() && now - waiting.peek().due() > 0) {
            waiting.poll().fail(new TimeoutException("The connection to broker " + peer.id() + " timed out"));
        }
        if (!underWay.isEmpty() && now - underWay.peek().due() > 0) {
            end(state == State.PROVING ? Ended.UNREACHABLE : Ended.CLOSED,
                    new TimeoutException("Broker " + peer.id() + " did not respond to " + underWay.peek().name() + " in time"));
        }
    }

    // ---- the way to a connection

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
            end(Ended.UNREACHABLE, new IOException("it is offline"));
            return;
        }
        ChannelFuture connecting = PeerSockets.connect(peer, route, decoder, this);
        channel = connecting.channel();
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                prove();
            } else {
                boolean refused = done.cause() instanceof ConnectException && !(done.cause() instanceof ConnectTimeoutException);
                end(refused ? Ended.REFUSED : Ended.UNREACHABLE, done.cause());
            }
        });
    }

    private void prove() {
        if (state != State.OPENING) {
            return;
        }
        state = State.PROVING;
        Introduction.of(peer.client(), route).run(this::write).whenComplete((versions, error) -> {
            if (state != State.PROVING) {
                return;
            }
            if (error != null) {
                end(Ended.UNPROVED, error.getCause() == null ? error : error.getCause());
                return;
            }
            state = State.READY;
            served = versions.apiKeys();
            decoder.accept(peer.client().settings().maxAnswerBytes());
            peer.proved();
            waiting.forEach(this::write);
            waiting.clear();
        });
    }

    // ---- answers

    private ByteBuffer allocateResponse(int bytes) {
        Call<?> call = underWay.peek();
        return call == null || call.consumed() == null ? ByteBuffer.allocate(bytes) : peer.client().fetchBuffers().allocate(bytes, call.consumed());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state == State.ENDED) {
            return;
        }
        Call<?> call = underWay.poll();
        if (call == null) {
            end(Ended.BROKEN, new IOException("it sent a response that belongs to no request"));
            return;
        }
        usedNanos = System.nanoTime();
        try {
            call.answered((ByteBuffer) message);
        } catch (RuntimeException e) {
            call.fail(new NetworkException("Broker " + peer.id() + " gave an answer to " + call.name() + " that can't be read: " + e, e));
            end(state == State.PROVING ? Ended.UNPROVED : Ended.BROKEN, e);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (state != State.READY && (cause instanceof SSLException || cause.getCause() instanceof SSLException)) {
            end(Ended.UNPROVED, new IOException("the TLS handshake failed (" + cause.getMessage() + "). The process at its address does not have the "
                    + "key that the broker registered. Unless it has just restarted, check its advertised.listeners and the network", cause));
        } else {
            end(state == State.PROVING ? Ended.UNREACHABLE : Ended.BROKEN, cause);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end(state == State.PROVING ? Ended.UNREACHABLE : Ended.BROKEN, new IOException("it closed the connection"));
    }

    // ---- the end

    /** On the event loop. */
    CompletableFuture<Void> close() {
        end(Ended.CLOSED, null);
        return closed;
    }

    private void end(Ended how, Throwable why) {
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
        failure = why instanceof TimeoutException late ? late : why == null ? PeerClient.stopped()
                : new NetworkException("The connection to broker " + peer.id() + " is closed: " + why.getMessage(), why);
        underWay.forEach(call -> call.fail(failure));
        waiting.forEach(call -> call.fail(failure));
        peer.ended(this, how, why);
    }
}
