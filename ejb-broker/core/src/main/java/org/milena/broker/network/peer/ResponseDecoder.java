package org.milena.broker.network.peer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** Splits the bytes from another broker into responses. Each response gets its own buffer, and the records of a Fetch response are slices of it. */
final class ResponseDecoder extends ChannelInboundHandlerAdapter {

    private final ByteBuffer size = ByteBuffer.allocate(Integer.BYTES);
    private final IntFunction<ByteBuffer> allocator;
    private int maxResponseBytes;
    private ByteBuffer response;
    private boolean stopped;

    /** @param maxResponseBytes the limit for the size of a response, excluding its size prefix */
    ResponseDecoder(int maxResponseBytes, IntFunction<ByteBuffer> allocator) {
        this.maxResponseBytes = maxResponseBytes;
        this.allocator = allocator;
    }

    /** Discards all further input, so that the buffer of an incomplete response can be reused. */
    void stop() {
        stopped = true;
    }

    void setMaxResponseBytes(int bytes) {
        maxResponseBytes = bytes;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
        ByteBuf in = (ByteBuf) message;
        try {
            while (!stopped && (in.isReadable() || response != null && !response.hasRemaining())) {
                if (response == null) {
                    fill(size, in);
                    if (!size.hasRemaining()) {
                        response = allocator.apply(readSize());
                        size.clear();
                    }
                } else {
                    fill(response, in);
                    if (!response.hasRemaining()) {
                        ByteBuffer complete = response.flip();
                        response = null;
                        context.fireChannelRead(complete);
                    }
                }
            }
        } finally {
            in.release();
        }
    }

    private int readSize() throws IOException {
        int bytes = size.getInt(0);
        if (bytes < 0 || bytes > maxResponseBytes) {
            throw new IOException("the response size of " + bytes + " bytes is negative or exceeds the limit of " + maxResponseBytes + " bytes");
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
