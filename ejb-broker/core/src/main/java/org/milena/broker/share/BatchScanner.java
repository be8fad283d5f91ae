package org.milena.broker.share;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.validate.BatchCursor;

/** Walks the batch headers of a range of the log. It reads only the header of a large batch, and many small batches at a time. Blocks on the disk. */
final class BatchScanner {

    private static final int SMALL_BATCH_BYTES = 1024;
    private static final int WINDOW_BYTES = 16 * 1024;

    private final LogRead read;
    private ByteBuffer window = ByteBuffer.allocate(BatchCursor.RECORDS_OFFSET).limit(0);
    private int windowPosition;
    private int position;
    private int size;
    private long firstOffset;
    private long lastOffset;
    private int attributes;
    private long producerId;

    /** @param offset from which the range was read */
    BatchScanner(LogRead read, long offset) {
        this.read = read;
        this.lastOffset = offset - 1;
    }

    /** Fills the buffer from a position of the range. */
    static ByteBuffer readFully(LogRead read, ByteBuffer target, int position) throws IOException {
        int start = target.position();
        while (target.hasRemaining()) {
            if (read.read(target, position + target.position() - start) <= 0) {
                throw new IOException("The segment ended " + target.remaining() + " bytes early");
            }
        }
        return target;
    }

    /** Moves to the next batch; false at the end of the range. */
    boolean next() throws IOException {
        position += size;
        int left = read.sizeInBytes() - position;
        if (left == 0) {
            return false;
        }
        if (position + Math.min(left, BatchCursor.RECORDS_OFFSET) > windowPosition + window.limit()) {
            int length = Math.min(left, size > 0 && size < SMALL_BATCH_BYTES ? WINDOW_BYTES : BatchCursor.RECORDS_OFFSET);
            window = readFully(read, window.capacity() < length ? ByteBuffer.allocate(length) : window.clear().limit(length), position);
            windowPosition = position;
        }
        int at = position - windowPosition;
        size = left > BatchCursor.MAGIC_OFFSET ? window.getInt(at + BatchCursor.LENGTH_OFFSET) + BatchCursor.LOG_OVERHEAD : 0;
        if (size <= BatchCursor.MAGIC_OFFSET || size > left) {
            throw corrupt();
        }
        if (read.isCold()) { // A share consumer rejects the records of a batch that it cannot read.
            read.verify(position, size, lastOffset + 1);
        }
        parse(at);
        return true;
    }

    /** A batch of an old message format states only its last offset. */
    private void parse(int at) {
        long previous = lastOffset;
        boolean legacy = window.get(at + BatchCursor.MAGIC_OFFSET) < 2;
        if (!legacy && size < BatchCursor.RECORDS_OFFSET) {
            throw corrupt();
        }
        firstOffset = legacy ? previous + 1 : window.getLong(at);
        lastOffset = window.getLong(at) + (legacy ? 0 : window.getInt(at + BatchCursor.LAST_OFFSET_DELTA_OFFSET));
        attributes = legacy ? BatchCursor.COMPRESSION_MASK : window.getShort(at + BatchCursor.ATTRIBUTES_OFFSET);
        producerId = legacy ? -1 : window.getLong(at + BatchCursor.PRODUCER_ID_OFFSET);
        if (lastOffset <= previous || lastOffset < firstOffset) {
            throw corrupt();
        }
    }

    /** Copies the current batch to the heap. */
    ByteBuffer copy() throws IOException {
        int at = position - windowPosition;
        return at + size <= window.limit() ? ByteBuffer.allocate(size).put(window.slice(at, size)).flip()
                : readFully(read, ByteBuffer.allocate(size), position).flip();
    }

    CorruptRecordException corrupt() {
        return new CorruptRecordException("The header of a batch at or after offset " + read.startOffset() + " is corrupt");
    }

    int position() {
        return position;
    }

    int size() {
        return size;
    }

    long firstOffset() {
        return firstOffset;
    }

    long lastOffset() {
        return lastOffset;
    }

    long producerId() {
        return producerId;
    }

    boolean isControl() {
        return (attributes & BatchCursor.CONTROL_FLAG) != 0;
    }

    boolean isTransactional() {
        return (attributes & BatchCursor.TRANSACTIONAL_FLAG) != 0;
    }

    /** Whether the batch is uncompressed and in the current format, so that records can be cut out of it. */
    boolean isPlain() {
        return (attributes & BatchCursor.COMPRESSION_MASK) == 0;
    }
}
