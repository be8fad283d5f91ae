package org.milena.client;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** An input stream over data that is decompressed block by block. Only the block that is being read is held in memory. */
final class BlockStream extends InputStream {

    /** Supplies the decompressed blocks in order. */
    @FunctionalInterface
    interface BlockSource {
        /** Returns the next block, or null after the last one. */
        ByteBuffer next() throws IOException;
    }

    private final BlockSource blocks;
    private ByteBuffer block = ByteBuffer.allocate(0);

    BlockStream(BlockSource blocks) {
        this.blocks = blocks;
    }

    @Override
    public int read() throws IOException {
        return isAtEnd() ? -1 : block.get() & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (isAtEnd()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(buffer, offset, count);
        return count;
    }

    private boolean isAtEnd() throws IOException {
        while (block != null && !block.hasRemaining()) {
            block = blocks.next();
        }
        return block == null;
    }
}
