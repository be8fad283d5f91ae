package org.milena.broker.remote;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.objects.ObjectContent;

/**
 * A closed segment, or its end, as the content of an object. The segment is read twice: once to verify and index its batches, and once for the
 * upload, which fails if the bytes have changed. A damaged segment thus never replaces the sound copies of other replicas.
 */
final class SegmentObject implements ObjectContent {

    private final ClosedSegment segment;
    private final int firstPosition;
    private final RemoteSegment entry;
    private final byte[] index;
    private final byte[] snapshot;

    /**
     * Blocks on the disk.
     *
     * @param from     the first offset to upload. Replicas roll at different offsets, so it may be inside the segment
     * @param isWanted checked for each chunk
     */
    SegmentObject(ClosedSegment segment, long from, int leaderEpoch, long objectId, BooleanSupplier isWanted) throws IOException {
        this.segment = segment;
        firstPosition = segment.position(from);
        int length = segment.size() - firstPosition;
        Indexer indexer = new Indexer(from);
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(length, SegmentIndex.CHUNK_BYTES));
        while (indexer.position < length) {
            if (!isWanted.getAsBoolean()) {
                throw new IOException("The upload of " + segment + " was cancelled");
            }
            indexer.addChunk(readChunk(buffer, indexer.position, length - indexer.position));
        }
        if (segment.isDense() && indexer.nextOffset < segment.endOffset()) {
            throw damaged(length, "it ends at offset " + indexer.nextOffset);
        }
        segment.verify();
        index = indexer.builder.build(segment.aborted(from));
        snapshot = segment.producerSnapshot();
        entry = new RemoteSegment(from, segment.endOffset(), leaderEpoch, objectId, length, RemoteSegment.Part.of(index),
                RemoteSegment.Part.of(snapshot), indexer.maxTimestamp, indexer.maxTimestamp >= 0 ? indexer.maxTimestamp : segment.modifiedMs());
    }

    /** Returns a buffer that has at least the whole first batch. */
    private ByteBuffer readChunk(ByteBuffer buffer, int position, int remaining) throws IOException {
        segment.read(buffer.clear().limit(Math.min(buffer.capacity(), remaining)), firstPosition + position);
        long size = remaining < Records.LOG_OVERHEAD ? -1 : (long) Records.LOG_OVERHEAD + buffer.getInt(Records.SIZE_OFFSET);
        if (size <= Records.LOG_OVERHEAD || size > remaining) {
            throw damaged(position, "no whole batch begins there");
        }
        if (size <= buffer.limit()) {
            return buffer.flip();
        }
        ByteBuffer large = ByteBuffer.allocate((int) size);
        segment.read(large, firstPosition + position);
        return large.flip();
    }

    private IOException damaged(int position, String what) {
        segment.suspect();
        return new IOException("Segment " + segment + " is damaged at position " + (firstPosition + position) + " (" + what
                + "), so it is not uploaded until it is repaired. If there is no other replica, delete the records up to the segment's end");
    }

    /** Verifies the batches, and divides them into blocks and chunks. */
    private final class Indexer {

        private final SegmentIndex.Builder builder = new SegmentIndex.Builder();
        private long nextOffset;
        private int position;
        private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
        private int blockPosition;
        private long blockTimestamp = RecordBatch.NO_TIMESTAMP;

        Indexer(long from) {
            nextOffset = from;
        }

        void addChunk(ByteBuffer buffer) throws IOException {
            int start = position;
            try {
                for (RecordBatch batch : MemoryRecords.readableRecords(buffer).batches()) {
                    String violation = segment.violation(buffer, position - start, nextOffset);
                    if (violation != null) {
                        throw damaged(position, violation);
                    }
                    add(batch);
                }
            } catch (KafkaException e) {
                throw damaged(position, e.getMessage());
            }
            if (position == start) {
                throw damaged(position, "no whole batch begins there");
            }
            endBlock();
            builder.endChunk(Checksums.of(buffer.array(), position - start));
        }

        private void add(RecordBatch batch) throws IOException {
            batch.ensureValid();
            if (batch.lastOffset() < nextOffset || batch.lastOffset() >= segment.endOffset()) {
                throw damaged(position, "a batch ends at offset " + batch.lastOffset());
            }
            nextOffset = batch.lastOffset() + 1;
            position += batch.sizeInBytes();
            if (!Integer.valueOf(0).equals(batch.countOrNull())) { // compaction keeps the timestamp of a batch that it has emptied
                blockTimestamp = Math.max(blockTimestamp, batch.maxTimestamp());
            }
            if (position - blockPosition >= SegmentIndex.BLOCK_BYTES) {
                endBlock();
            }
        }

        private void endBlock() {
            if (position > blockPosition) {
                builder.addBlock(nextOffset, position, blockTimestamp);
                maxTimestamp = Math.max(maxTimestamp, blockTimestamp);
                blockPosition = position;
                blockTimestamp = RecordBatch.NO_TIMESTAMP;
            }
        }
    }

    RemoteSegment entry() {
        return entry;
    }

    @Override
    public long length() {
        return entry.objectBytes();
    }

    @Override
    public boolean isLarge() {
        return true;
    }

    @Override
    public InputStream open() {
        return new SequenceInputStream(Collections.enumeration(
                List.of(new RecordStream(), new ByteArrayInputStream(index), new ByteArrayInputStream(snapshot))));
    }

    /** Reads the batches again, and compares each chunk with its checksum. */
    private final class RecordStream extends InputStream {

        private final SegmentIndex chunks = new SegmentIndex(index);
        private final CRC32C crc = new CRC32C();
        private int chunk;
        private int position;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (chunk == chunks.chunks()) {
                return -1;
            }
            int end = chunks.chunkPosition(chunk + 1);
            int count = Math.min(length, end - position);
            segment.read(ByteBuffer.wrap(into, offset, count), firstPosition + position);
            crc.update(into, offset, count);
            position += count;
            if (position == end) {
                if ((int) crc.getValue() != chunks.chunkChecksum(chunk++)) {
                    throw new IOException("Segment " + segment + " has changed during its upload");
                }
                crc.reset();
            }
            return count;
        }
    }
}
