package org.milena.broker.network.peer;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.milena.broker.network.ProduceFrames;

/**
 * The connection of an application in this server to another broker. It has a socket of its own, on which this broker proves that it relays for an
 * application. After that, frames pass unchanged and in order, and the other broker serves them as it would on one of its own in-VM connections.
 *
 * <p>As on any client's socket, a request has no timeout here, and nothing is retried: when either side closes, all pending requests fail. While the
 * socket takes no more, frames wait in the caller's memory.
 *
 * <p>{@link #apply} and {@link #close} may be called from any thread. The rest belongs to the peer's event loop, which also completes the stages.
 */
final class RelayedConnection implements Function<ByteBuffer, CompletionStage<ByteBuffer>>, AutoCloseable {

    /** A request header begins with the API key (int16), its version (int16) and the correlation id (int32). */
    private static final int CORRELATION_ID = 4;
    private static final int SHORTEST_FRAME = 8;

    private record Unsent(ByteBuffer frame, CompletableFuture<ByteBuffer> response) {
    }

    private record InFlight(int correlationId, CompletableFuture<ByteBuffer> response) {
    }

    private final Peer peer;
    private final Route route;
    private final Runnable closed;
    private final ResponseDecoder decoder = new ResponseDecoder(PeerHandshake.MAX_RESPONSE_BYTES, ByteBuffer::allocate);
    private final Queue<Unsent> unsent = new ConcurrentLinkedQueue<>();
    private final Deque<InFlight> inFlight = new ArrayDeque<>();
    /** Set once, when the connection ends. */
    private final AtomicReference<IOException> failure = new AtomicReference<>();
    private Channel channel;
    /** The request of the proof that awaits its response, if any. */
    private Call<?> proving;
    private boolean proved;

    /** @param closed is run once, when the connection has ended */
    RelayedConnection(Peer peer, Route route, Runnable closed) {
        this.peer = peer;
        this.route = route;
        this.closed = closed;
    }

    /** A Produce request with acks=0 has no response: its stage completes with null when the request has been sent. */
    @Override
    public CompletionStage<ByteBuffer> apply(ByteBuffer frame) {
        int limit = peer.client().settings().maxRequestBytes();
        if (frame.remaining() < SHORTEST_FRAME) {
            return CompletableFuture.failedFuture(new IOException("A frame of " + frame.remaining() + " bytes is too short to be a request"));
        }
        if (frame.remaining() > limit) {
            return CompletableFuture.failedFuture(new IOException("A request of " + frame.remaining()
                    + " bytes is larger than socket.request.max.bytes = " + limit));
        }
        Unsent request = new Unsent(frame.slice(), new CompletableFuture<>());
        unsent.add(request);
        if (failure.get() != null || !execute(this::send)) {
            failure.compareAndSet(null, failure(PeerClient.shutdownError()));
            failUnsent();
        }
        return request.response();
    }

    @Override
    public void close() {
        execute(() -> end(new IOException("the application has closed it")));
    }

    /** False if the event loop has stopped, which it does after it has ended this connection. */
    private boolean execute(Runnable task) {
        try {
            peer.loop().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    void open() {
        ChannelFuture connecting = PeerSockets.connect(peer, route, decoder, new Responses());
        channel = connecting.channel();
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                prove();
            } else {
                end(done.cause());
            }
        });
    }

    private void prove() {
        PeerHandshake.of(peer.client(), route).runForApplication(call -> {
            proving = call;
            channel.writeAndFlush(Unpooled.wrappedBuffer(call.frame()), channel.voidPromise());
        }).whenComplete((done, error) -> {
            if (error == null) {
                proved = true;
                decoder.setMaxResponseBytes(PeerClient.MAX_ARRAY_SIZE); // As for a local connection, the application's requests decide on the size.
                send();
            } else {
                end(error.getCause() == null ? error : error.getCause());
            }
        });
    }

    private void send() {
        if (!proved || failure.get() != null) {
            return;
        }
        Unsent next;
        while (channel.isWritable() && (next = unsent.poll()) != null) {
            write(next.frame(), next.response());
        }
        channel.flush();
    }

    private void write(ByteBuffer frame, CompletableFuture<ByteBuffer> response) {
        boolean oneWay = ProduceFrames.expectsNoResponse(frame);
        if (!oneWay) {
            inFlight.add(new InFlight(frame.getInt(CORRELATION_ID), response));
        }
        channel.write(channel.alloc().directBuffer(Integer.BYTES + frame.remaining()).writeInt(frame.remaining()).writeBytes(frame))
                .addListener(written -> {
                    if (!written.isSuccess()) {
                        end(written.cause());
                        response.completeExceptionally(failure.get());
                    } else if (oneWay) {
                        response.complete(null);
                    }
                });
    }

    private void received(ByteBuffer response) {
        if (proving != null) {
            Call<?> call = proving;
            proving = null;
            call.handleResponse(response);
        } else if (!inFlight.isEmpty() && inFlight.peek().correlationId() == response.getInt(0)) {
            inFlight.poll().response().complete(response);
            endIfOutdated();
        } else {
            end(new IOException("it sent a response that belongs to no request"));
        }
    }

    /** Called periodically. */
    void review(long now) {
        if (proving != null && now - proving.deadlineNanos() > 0) {
            end(new IOException("it did not respond to the authentication request in time"));
        } else {
            endIfOutdated();
        }
    }

    /** A plaintext connection ends between two requests once TLS is required. The application then opens a new one. */
    private void endIfOutdated() {
        if (inFlight.isEmpty() && unsent.isEmpty() && peer.needsTlsUpgrade(route)) {
            end(new IOException("it is replaced by an encrypted one"));
        }
    }

    /** The application is notified first, so that a caller whose request fails does not retry on this connection. */
    void end(Throwable cause) {
        if (!failure.compareAndSet(null, failure(cause))) {
            return;
        }
        peer.onRelayEnded(this);
        if (channel != null) {
            PeerSockets.close(channel);
        }
        try {
            closed.run();
        } finally {
            while (!inFlight.isEmpty()) {
                inFlight.poll().response().completeExceptionally(failure.get());
            }
            failUnsent();
        }
    }

    private IOException failure(Throwable cause) {
        return new IOException("The connection to broker " + peer.id() + " through the broker in this server is closed: " + cause.getMessage(),
                cause);
    }

    private void failUnsent() {
        Unsent next;
        while ((next = unsent.poll()) != null) {
            next.response().completeExceptionally(failure.get());
        }
    }

    /** The end of the socket's pipeline. */
    private final class Responses extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (failure.get() == null) {
                received((ByteBuffer) message);
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            if (context.channel().isWritable()) {
                execute(RelayedConnection.this::send); // Not within the flush that has made room.
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            end(cause);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            end(new IOException("the other broker has closed it"));
        }
    }
}
