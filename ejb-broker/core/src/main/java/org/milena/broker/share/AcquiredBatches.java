package org.milena.broker.share;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.RemoteRead;

/** The batches that contain the records of an {@link Acquisition}: a part of a segment, which can be sent without a copy. Not thread-safe. */
public final class AcquiredBatches implements LogRead {

    /** Sending this many bytes in vain is cheaper than a copy. */
    private static final int TOLERATED_BYTES = 8 * 1024;

    private final LogRead read;
    private final int start;
    private final int length;
    private final long usedBytes;
    private final List<AcquiredRecords> acquired;

    /** @param usedBytes an estimate of what {@link #copyAcquired} would return */
    AcquiredBatches(LogRead read, int start, int length, long usedBytes, List<AcquiredRecords> acquired) {
        this.read = read;
        this.start = start;
        this.length = length;
        this.usedBytes = usedBytes;
        this.acquired = acquired;
    }

    /** Whether most of the bytes are records that were not acquired, and that {@link #copyAcquired} would leave out. */
    public boolean isMostlyUnused() {
        return length - usedBytes > Math.max(TOLERATED_BYTES, usedBytes);
    }

    /** Whether they are part of a read from remote storage, which stays in memory until the release. */
    public boolean isRemote() {
        return read instanceof RemoteRead;
    }

    /** Copies the batches to the heap. Blocks on the disk. */
    public ByteBuffer copyAcquired() throws IOException {
        ByteBuffer bytes = BatchScanner.readFully(read, ByteBuffer.allocate(length), start).flip();
        return isMostlyUnused() ? BatchTrimmer.trim(bytes, acquired) : bytes;
    }

    @Override
    public int sizeInBytes() {
        return length;
    }

    @Override
    public long startOffset() {
        return acquired.get(0).firstOffset();
    }

    @Override
    public boolean more() {
        return start + length < read.sizeInBytes() || read.more();
    }

    @Override
    public int read(ByteBuffer into, long position) throws IOException {
        int limit = into.limit();
        into.limit(into.position() + (int) Math.min(into.remaining(), length - position));
        try {
            return read.read(into, start + position);
        } finally {
            into.limit(limit);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return read.transferTo(start + position, Math.min(count, length - position), target);
    }

    @Override
    public void release() {
        read.release();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("The network layer sends the batches");
    }
}
