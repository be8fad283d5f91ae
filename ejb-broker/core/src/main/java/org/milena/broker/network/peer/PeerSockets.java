package org.milena.broker.network.peer;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.RejectedExecutionException;
import org.milena.broker.metadata.MetadataImage.Address;

/** Opens and closes the sockets to other brokers, with TLS where the {@link Route} says so. Called on the peer's event loop. */
final class PeerSockets {

    /** Kafka's {@code socket.connection.setup.timeout.ms}. It is below the operating system's timeout, so any other ConnectException is a refusal. */
    static final int CONNECT_MS = 10_000;

    private static final Logger LOG = System.getLogger(PeerSockets.class.getName());

    private PeerSockets() {
    }

    /** The future's channel may be closed at any time, also while its address is being resolved. */
    static ChannelFuture connect(Peer peer, Route route, ChannelHandler... handlers) {
        PeerClient client = peer.client();
        ChannelFuture registered = new Bootstrap().group(peer.loop()).channel(NioSocketChannel.class)
                .option(ChannelOption.ALLOCATOR, client.allocator())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        if (route.isEncrypted()) {
                            opened.pipeline().addLast(client.tls().newClientHandler(opened.alloc(), route.broker(), route.pin()));
                        }
                        opened.pipeline().addLast(handlers);
                    }
                }).register();
        if (registered.cause() != null) {
            return registered;
        }
        ChannelPromise connected = registered.channel().newPromise();
        Address address = route.address();
        if (NetUtil.isValidIpV4Address(address.host()) || NetUtil.isValidIpV6Address(address.host())) {
            connect(new InetSocketAddress(address.host(), address.port()), connected);
        } else {
            try {
                client.dnsExecutor().execute(() -> resolveAndConnect(address, connected));
            } catch (RejectedExecutionException e) {
                connected.tryFailure(e);
            }
        }
        return connected;
    }

    private static void resolveAndConnect(Address address, ChannelPromise connected) {
        InetSocketAddress found = new InetSocketAddress(address.host(), address.port());
        try {
            connected.channel().eventLoop().execute(() -> connect(found, connected));
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "The address of a broker was resolved after this broker had stopped", e);
        }
    }

    private static void connect(InetSocketAddress address, ChannelPromise connected) {
        if (address.isUnresolved()) {
            connected.tryFailure(new UnknownHostException(address.getHostString()));
        } else {
            connected.channel().connect(address, connected);
        }
    }

    /**
     * Closes the socket at once. TLS would first wait for its close_notify to be sent, and an engine that is still waiting when the event loop stops
     * is never released. Frames have a size, so truncation is detected without that alert.
     */
    static ChannelFuture close(Channel channel) {
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        return tls == null ? channel.close() : tls.close();
    }
}
