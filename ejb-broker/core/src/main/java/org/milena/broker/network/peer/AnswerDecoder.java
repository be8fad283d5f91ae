package org.milena.broker.network.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** Splits what another broker sends into responses. Each is gathered in its own buffer, of which the records of a Fetch are slices. */
final class AnswerDecoder extends ChannelInboundHandlerAdapter {

    private final ByteBuffer size = ByteBuffer.allocate(Integer.BYTES);
    private final IntFunction<ByteBuffer> allocator;
    private int largest;
    private ByteBuffer answer;
    private boolean stopped;

    /** @param largest answer that is taken, without its size, in bytes */
    AnswerDecoder(int largest, IntFunction<ByteBuffer> allocator) {
        this.largest = largest;
        this.allocator = allocator;
    }

    /** Discards all further input, so that the buffer of an incomplete response can be reused. */
    void stop() {
        stopped = true;
    }

    void accept(int bytes) {
        largest = bytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
        ByteBuf in = (ByteBuf) message;
        try {
            while (!stopped && (in.isReadable() || answer != null && !answer.hasRemaining())) {
                if (answer == null) {
                    fill(size, in);
                    if (!size.hasRemaining()) {
                        answer = allocator.apply(announced());
                        size.clear();
                    }
                } else {
                    fill(answer, in);
                    if (!answer.hasRemaining()) {
                        ByteBuffer whole = answer.flip();
                        answer = null;
                        context.fireChannelRead(whole);
                    }
                }
            }
        } finally {
            in.release();
        }
    }

    private int announced() throws IOException {
        int bytes = size.getInt(0);
        if (bytes < 0 || bytes > largest) {
            throw new IOException("the response size of " + bytes + " bytes is negative or exceeds the limit of " + largest + " bytes");
        }
        return bytes;
    }

    private static void fill(ByteBuffer target, ByteBuf in) {
        int limit = target.limit();
        target.limit(target.position() + Math.min(target.remaining(), in.readableBytes()));
        in.readBytes(target);
        target.limit(limit);
    }
}
