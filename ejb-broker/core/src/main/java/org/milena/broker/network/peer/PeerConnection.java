package org.milena.broker.network.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersionCollection;
import org.milena.broker.metadata.MetadataImage.Address;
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

    private static final Logger LOG = System.getLogger(PeerConnection.class.getName());

    /** As Kafka's socket.connection.setup.timeout.ms. Below the operating system's own, so that a refusal is the only other thing it can say. */
    private static final int CONNECT_MS = 10_000;
    /** Whoever is there must prove who it is before it may send much. */
    private static final int LARGEST_UNPROVED = 64 * 1024;

    private final Peer peer;
    private final Lane lane;
    private final AnswerDecoder decoder = new AnswerDecoder(LARGEST_UNPROVED);
    /** Until the connection is proved. */
    private final Deque<Call<?>> waiting = new ArrayDeque<>();
    private final Deque<Call<?>> underWay = new ArrayDeque<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private State state = State.OPENING;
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
            call.fail(new UnsupportedVersionException("The release of broker " + peer.id() + " does not serve " + call.name()));
            return;
        }
        underWay.add(call);
        channel.writeAndFlush(Unpooled.wrappedBuffer(call.frame()), channel.voidPromise());
    }

    /** What was not sent has not been carried out; behind an answer that doesn't come there is no other. */
    void failOverdue(long now) {
        while (!waiting.isEmpty() && now - waiting.peek().due() > 0) {
            waiting.poll().fail(new TimeoutException("There was no connection to broker " + peer.id() + " in time"));
        }
        if (!underWay.isEmpty() && now - underWay.peek().due() > 0) {
            end(state == State.PROVING ? Ended.UNREACHABLE : Ended.CLOSED,
                    new TimeoutException("Broker " + peer.id() + " did not answer " + underWay.peek().name() + " in time"));
        }
    }

    // ---- the way to a connection

    void open(long delayNanos) {
        if (delayNanos > 0) {
            peer.loop().schedule(this::lookUp, delayNanos, TimeUnit.NANOSECONDS);
        } else {
            lookUp();
        }
    }

    private void lookUp() {
        if (state == State.ENDED) {
            return;
        }
        Address address = peer.client().address(peer.id());
        if (address == null) {
            end(Ended.UNREACHABLE, new IOException("it is not up"));
        } else if (NetUtil.isValidIpV4Address(address.host()) || NetUtil.isValidIpV6Address(address.host())) {
            connect(new InetSocketAddress(address.host(), address.port()));
        } else {
            try {
                peer.client().lookups().execute(() -> {
                    InetSocketAddress found = new InetSocketAddress(address.host(), address.port());
                    try {
                        peer.loop().execute(() -> connect(found));
                    } catch (RejectedExecutionException e) {
                        LOG.log(Level.DEBUG, "The address of a broker was found when this one had stopped", e);
                    }
                });
            } catch (RejectedExecutionException e) {
                end(Ended.UNREACHABLE, e);
            }
        }
    }

    private void connect(InetSocketAddress address) {
        if (state == State.ENDED) {
            return;
        }
        if (address.isUnresolved()) {
            end(Ended.UNREACHABLE, new UnknownHostException(address.getHostString()));
            return;
        }
        ChannelFuture connecting = new Bootstrap().group(peer.loop()).channel(NioSocketChannel.class).disableResolver()
                .option(ChannelOption.ALLOCATOR, peer.client().allocator())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        opened.pipeline().addLast(decoder, PeerConnection.this);
                    }
                }).connect(address);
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
        Introduction introduction = new Introduction(peer.id(), peer.client().settings().self(), peer.client().clusterId(),
                peer.client().secret(), System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(CONNECT_MS, peer.client().settings().answerMs())));
        introduction.run(this::write).whenComplete((versions, error) -> {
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

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (state == State.ENDED) {
            return;
        }
        Call<?> call = underWay.poll();
        if (call == null) {
            end(Ended.BROKEN, new IOException("It sends what nobody has asked for"));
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
        end(state == State.PROVING ? Ended.UNREACHABLE : Ended.BROKEN, cause);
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
        if (channel == null) {
            closed.complete(null);
        } else {
            channel.close().addListener(done -> closed.complete(null));
        }
        failure = why instanceof TimeoutException late ? late : why == null ? PeerClient.stopped()
                : new NetworkException("There is no connection to broker " + peer.id() + " any more: " + why.getMessage(), why);
        underWay.forEach(call -> call.fail(failure));
        waiting.forEach(call -> call.fail(failure));
        peer.ended(this, how, why);
    }
}
