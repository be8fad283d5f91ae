package org.milena.broker.network.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.util.concurrent.Future;
import java.util.List;

/** Waits for the ClientHello, and replaces itself with the TLS handler that the hello's server name selects. */
final class ClientHelloRouter extends AbstractSniHandler<Void> {

    /** Real ones have less than 4 KiB, including post-quantum key shares and a session ticket. */
    static final int MAX_HELLO_BYTES = 32 * 1024;

    private final Handshake handshake;
    private boolean routed;

    ClientHelloRouter(Handshake handshake) {
        super(MAX_HELLO_BYTES, 0);
        this.handshake = handshake;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws Exception {
        if (handshake.hasFailed()) {
            in.skipBytes(in.readableBytes());
            return;
        }
        super.decode(ctx, in, out);
        if (!routed && in.readableBytes() > MAX_HELLO_BYTES) { // the superclass limits the message, but not the records around it
            throw new TooLongFrameException();
        }
    }

    @Override
    protected Future<Void> lookup(ChannelHandlerContext ctx, String serverName) {
        return ctx.executor().newSucceededFuture(null);
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext ctx, String serverName, Future<Void> lookup) {
        routed = true;
        handshake.begin(InterBrokerAcceptor.SERVER_NAME.equals(serverName), this);
    }
}
