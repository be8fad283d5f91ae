package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import java.util.function.LongFunction;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Whole batches from remote storage, in memory.
 *
 * @param nextOffset the offset after the last batch
 * @param aborted    the aborted transactions that overlap these batches
 */
public record RemoteRead(LentBytes bytes, long startOffset, long nextOffset, List<AbortedTransaction> aborted) implements LogRead {

    /** The first batch is larger than the reader allows. */
    public static RemoteRead tooLarge(long offset) {
        return new RemoteRead(LentBytes.of(ByteBuffer.allocate(0)), offset, offset, List.of());
    }

    /**
     * Selects the batches with offsets from {@code from} on and below {@code end}. Returns null if there are none.
     *
     * @param batches      are released, either at once or with the result
     * @param abortedBelow the aborted transactions from {@code from} on and below an offset
     */
    public static RemoteRead select(LentBytes batches, long from, long end, int maxBytes, boolean minOneBatch,
                                    LongFunction<List<AbortedTransaction>> abortedBelow) {
        RemoteRead read = null;
        try {
            read = find(batches, from, end, maxBytes, minOneBatch, abortedBelow);
            return read;
        } finally {
            if (read == null || read.sizeInBytes() == 0) {
                batches.release();
            }
        }
    }

    private static RemoteRead find(LentBytes batches, long from, long end, int maxBytes, boolean minOneBatch,
                                   LongFunction<List<AbortedTransaction>> abortedBelow) {
        ByteBuffer header = ByteBuffer.allocate(BatchHeader.WALK_BYTES);
        int start = 0;
        int length = 0;
        long startOffset = -1;
        long nextOffset = -1;
        while (batches.read(header.clear(), start + length) > 0) {
            int size = BatchHeader.size(header, 0);
            if (size <= BatchHeader.MAGIC || size > batches.size() - start - length) {
                throw new CorruptRecordException("A remote batch near offset " + from + " has the impossible size " + size);
            }
            long lastOffset = BatchHeader.lastOffset(header, 0);
            if (lastOffset < from) {
                start += size;
                continue;
            }
            if (lastOffset >= end) {
                break;
            }
            if (size > maxBytes - length && (length > 0 || !minOneBatch)) {
                if (length == 0) {
                    return tooLarge(from);
                }
                break;
            }
            startOffset = length == 0 ? BatchHeader.baseOffset(header, 0) : startOffset;
            nextOffset = lastOffset + 1;
            length += size;
        }
        return length == 0 ? null : new RemoteRead(batches.slice(start, length), startOffset, nextOffset, abortedBelow.apply(nextOffset));
    }

    @Override
    public int sizeInBytes() {
        return bytes.size();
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
        return bytes.read(into, (int) position);
    }

    @Override
    public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
        return bytes.writeTo(target, (int) position, (int) Math.min(length, bytes.size()));
    }

    @Override
    public void release() {
        bytes.release();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        return MemoryRecords.readableRecords(bytes.copy()).toSend();
    }
}
