package org.milena.broker.log;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Rewrites the batches of a recovery point for a new topic in the running cluster. Their producers may still be running, and a log would take their
 * next batches for duplicates or for out of order. So each producer id gets a bit that no issued id has.
 */
public final class RestoredBatches {

    private static final long RESTORED_PRODUCER = 1L << 62;
    private static final int LENGTH = 8;
    private static final int ATTRIBUTES = 21;
    private static final int PRODUCER_ID = 43;
    private static final int COUNT = 57;
    private static final int TRANSACTIONAL = 0x10;

    private RestoredBatches() {
    }

    public static boolean isRestoredProducer(long producerId) {
        return producerId >= RESTORED_PRODUCER;
    }

    public static long originalProducerId(long producerId) {
        return producerId & ~RESTORED_PRODUCER;
    }

    /** Changes the buffer's batches in place. */
    public static void adopt(ByteBuffer batches, int leaderEpoch) {
        for (int at = batches.position(); at < batches.limit(); at += BatchHeader.size(batches, at)) {
            batches.putInt(at + BatchHeader.LEADER_EPOCH, leaderEpoch);
            long producerId = BatchHeader.producerId(batches, at);
            if (producerId >= 0) {
                seal(batches.putLong(at + PRODUCER_ID, producerId | RESTORED_PRODUCER), at);
            }
        }
    }

    /**
     * Returns the batches of a remote segment that begin before an offset. Their transactions are decided, but a leader that has skipped to the end
     * of an object lacks the markers beyond it. So no batch of the result depends on such a marker: committed ones cease to be transactional, and
     * aborted ones lose their records if the marker is not before {@code endOffset}.
     */
    public static ByteBuffer decided(ByteBuffer batches, List<ClosedSegment.Aborted> aborted, long endOffset) {
        Map<Long, List<ClosedSegment.Aborted>> byProducer = aborted.stream().collect(Collectors.groupingBy(ClosedSegment.Aborted::producerId));
        ByteBuffer out = ByteBuffer.allocate(batches.remaining());
        for (int at = batches.position(); at < batches.limit(); at += BatchHeader.size(batches, at)) {
            long offset = BatchHeader.baseOffset(batches, at);
            if (offset >= endOffset) {
                break;
            }
            int start = out.position();
            out.put(batches.slice(at, BatchHeader.size(batches, at)));
            if (BatchHeader.transactional(batches, at) && !BatchHeader.control(batches, at)) {
                long abortOffset = byProducer.getOrDefault(BatchHeader.producerId(batches, at), List.of()).stream()
                        .filter(each -> each.firstOffset() <= offset && offset <= each.lastOffset()).mapToLong(ClosedSegment.Aborted::lastOffset)
                        .findAny().orElse(-1);
                if (abortOffset < 0) {
                    seal(out.putShort(start + ATTRIBUTES, (short) (out.getShort(start + ATTRIBUTES) & ~TRANSACTIONAL)), start);
                } else if (abortOffset >= endOffset) {
                    out.putInt(start + LENGTH, BatchHeader.SIZE - BatchHeader.LOG_OVERHEAD).putShort(start + ATTRIBUTES, (short) 0);
                    seal(out.putInt(start + COUNT, 0).position(start + BatchHeader.SIZE), start);
                }
            }
        }
        return out.flip();
    }

    /** A batch without records, as compaction leaves them. It moves an empty log's end, on the followers too. */
    public static ByteBuffer emptyAt(long offset) {
        ByteBuffer batch = ByteBuffer.allocate(BatchHeader.SIZE);
        DefaultRecordBatch.writeEmptyHeader(batch, RecordBatch.CURRENT_MAGIC_VALUE, RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH,
                RecordBatch.NO_SEQUENCE, offset, offset, RecordBatch.NO_PARTITION_LEADER_EPOCH, TimestampType.CREATE_TIME, RecordBatch.NO_TIMESTAMP,
                false, false);
        return batch.flip();
    }

    private static void seal(ByteBuffer batches, int at) {
        CRC32C crc = new CRC32C();
        crc.update(batches.slice(at + ATTRIBUTES, BatchHeader.size(batches, at) - ATTRIBUTES));
        batches.putInt(at + BatchHeader.CRC, (int) crc.getValue());
    }
}
