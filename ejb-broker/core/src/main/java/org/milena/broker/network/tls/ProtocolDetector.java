package org.milena.broker.network.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;
import org.milena.broker.network.tls.HandshakeFailures.Reason;

/**
 * Decides by the first bytes of a socket whether the client speaks TLS, and removes itself. As the size of a Kafka request, the start of a TLS
 * record would mean more than 350 MB, which no client's first request has.
 */
final class ProtocolDetector extends ByteToMessageDecoder {

    private static final int HANDSHAKE_RECORD = 0x16;
    private static final int MAJOR_VERSION = 3;

    private final Port port;

    ProtocolDetector(Port port) {
        this.port = port;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        if (port.tls().isPresent()) { // the handshake's time limit also applies to a client that sends nothing
            ctx.pipeline().addAfter(ctx.name(), null, new Handshake(port));
        }
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        boolean handshakeRecord = in.getByte(in.readerIndex()) == HANDSHAKE_RECORD;
        if (handshakeRecord && in.readableBytes() < 2) {
            return;
        }
        boolean tls = handshakeRecord && in.getByte(in.readerIndex() + 1) == MAJOR_VERSION;
        if (!tls && port.tls().isEmpty()) {
            ctx.pipeline().remove(this);
            return;
        }
        if (port.tls().isEmpty()) {
            ctx.pipeline().addAfter(ctx.name(), null, new Handshake(port));
        }
        Handshake handshake = ctx.pipeline().get(Handshake.class);
        if (tls) {
            ctx.pipeline().replace(this, null, new ClientHelloRouter(handshake));
        } else {
            in.skipBytes(in.readableBytes());
            handshake.fail(Reason.PLAINTEXT_CLIENT, "the client does not use TLS. Set security.protocol=" + port.protocol() + " in the client");
        }
    }
}
