package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Whole batches from remote storage, on the heap.
 *
 * @param bytes      from position 0 to the limit; never modified
 * @param nextOffset the offset after the last batch
 * @param aborted    the aborted transactions that overlap these batches
 */
public record RemoteRead(ByteBuffer bytes, long startOffset, long nextOffset, List<AbortedTransaction> aborted) implements LogRead {

    /** The first batch is larger than the reader allows. */
    public static RemoteRead tooLarge(long offset) {
        return new RemoteRead(ByteBuffer.allocate(0), offset, offset, List.of());
    }

    @Override
    public int sizeInBytes() {
        return bytes.limit();
    }

    @Override
    public long endOffset(long bound) {
        return Math.min(bound, nextOffset);
    }

    /** Always true, so that no fetch waits for new records while it has old ones to read. */
    @Override
    public boolean more() {
        return true;
    }

    @Override
    public int read(ByteBuffer into, long position) {
        int length = Math.max(0, Math.min(into.remaining(), bytes.limit() - (int) position));
        if (length > 0) {
            into.put(bytes.slice((int) position, length));
        }
        return length;
    }

    @Override
    public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
        return target.write(bytes.slice((int) position, (int) Math.min(length, bytes.limit() - position)));
    }

    @Override
    public void release() {
        // It holds no file.
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        return MemoryRecords.readableRecords(bytes.duplicate()).toSend();
    }
}
