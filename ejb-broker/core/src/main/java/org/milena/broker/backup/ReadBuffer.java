package org.milena.broker.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.milena.broker.log.LogRead;

/** Memory for one read from a log after the other. A new array for each would be a humongous allocation in G1. One thread uses it at a time. */
final class ReadBuffer {

    private byte[] memory = new byte[0];

    /** The result begins at index 0 of its array, and is valid until the next call. */
    ByteBuffer contentOf(LogRead read) throws IOException {
        if (memory.length < read.sizeInBytes()) {
            memory = new byte[read.sizeInBytes()];
        }
        ByteBuffer content = ByteBuffer.wrap(memory, 0, read.sizeInBytes());
        while (content.hasRemaining()) {
            if (read.read(content, content.position()) <= 0) {
                throw new IOException("A segment ends before its last batch");
            }
        }
        return content.flip();
    }
}
