package org.milena.broker.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;

/**
 * Compares the segment cache with the segment files by reading a whole log in two ways. A read into memory uses the cache, and a transfer to a socket
 * uses the file while the page cache is warm.
 */
public final class CachedBytes {

    private CachedBytes() {
    }

    /** Returns the number of bytes compared. */
    public static long assertEqualToFiles(PartitionLog log) {
        long bytes = 0;
        long end = log.logEndOffset();
        for (long next = log.localStartOffset(); next < end;) {
            LogRead read = log.read(next, Integer.MAX_VALUE, end, true);
            try {
                ByteBuffer copied = ByteBuffer.allocate(read.sizeInBytes());
                read.read(copied, 0);
                assertThat(copied.flip().mismatch(ByteBuffer.wrap(readViaTransferTo(read))))
                        .as("the first byte in which cache and file of %s differ, from offset %d", log.topicPartition(), next).isEqualTo(-1);
                bytes += read.sizeInBytes();
                next = read.sizeInBytes() == 0 ? end : read.endOffset(end);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                read.release();
            }
        }
        return bytes;
    }

    private static byte[] readViaTransferTo(LogRead read) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        WritableByteChannel socket = Channels.newChannel(out);
        while (out.size() < read.sizeInBytes()) {
            read.transferTo(out.size(), read.sizeInBytes() - out.size(), socket);
        }
        return out.toByteArray();
    }
}
