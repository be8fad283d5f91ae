package org.milena.broker.handler.fetch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.milena.broker.log.LentBytes;
import org.milena.broker.log.LogRead;

/** Records in memory, which count towards the {@link CopyBudget} until they are sent. */
public final class CopiedRead implements LogRead {

    private final long startOffset;
    private final LentBytes bytes;
    private final boolean more;
    private final CopyBudget.Share share;

    /** @param original what the bytes were copied from */
    public CopiedRead(LogRead original, LentBytes bytes, CopyBudget.Share share) {
        this.share = share;
        this.startOffset = original.startOffset();
        this.bytes = bytes;
        this.more = original.more();
    }

    @Override
    public int sizeInBytes() {
        return bytes.size();
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public boolean more() {
        return more;
    }

    @Override
    public int read(ByteBuffer into, long position) {
        return bytes.read(into, (int) position);
    }

    @Override
    public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
        long written = bytes.writeTo(target, (int) position, (int) length);
        if (written > 0) {
            share.progress();
        }
        return written;
    }

    @Override
    public void release() {
        bytes.release();
        share.release();
    }

    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("sent by the network layer");
    }
}
