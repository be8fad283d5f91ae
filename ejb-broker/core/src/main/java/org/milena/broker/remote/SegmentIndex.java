package org.milena.broker.remote;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.milena.broker.log.ClosedSegment;

/**
 * The index of a remote segment. A <em>block</em> is a run of whole batches of about {@value #BLOCK_BYTES} bytes, with its end offset and largest
 * timestamp. A <em>chunk</em> is a run of whole blocks of up to {@value #CHUNK_BYTES} bytes, with a checksum: the unit of downloads and caching. The
 * index also lists every aborted transaction that overlaps the segment. Immutable, and searched in its stored form.
 */
final class SegmentIndex {

    static final int BLOCK_BYTES = 64 << 10;
    /** Just below 4 MiB, so that a chunk's array and its header fill whole regions of the G1 collector. A larger batch is a chunk by itself. */
    static final int CHUNK_BYTES = (4 << 20) - 64;

    /** The numbers of blocks, chunks and aborted transactions. */
    private static final int HEADER = 12;
    /** End offset, end position, largest timestamp. */
    private static final int BLOCK = 20;
    /** The number of blocks up to its end, checksum. */
    private static final int CHUNK = 8;
    /** Producer id, first offset, offset of the marker. */
    private static final int ABORTED = 24;

    /** Collects the blocks and chunks in their order. */
    static final class Builder {

        private final ByteArrayOutputStream blocks = new ByteArrayOutputStream();
        private final ByteArrayOutputStream chunks = new ByteArrayOutputStream();

        void addBlock(long endOffset, int endPosition, long maxTimestamp) {
            blocks.writeBytes(ByteBuffer.allocate(BLOCK).putLong(endOffset).putInt(endPosition).putLong(maxTimestamp).array());
        }

        /** The chunk consists of the blocks since the previous one. */
        void endChunk(int checksum) {
            chunks.writeBytes(ByteBuffer.allocate(CHUNK).putInt(blocks.size() / BLOCK).putInt(checksum).array());
        }

        byte[] build(List<ClosedSegment.Aborted> aborted) {
            ByteBuffer out = ByteBuffer.allocate(HEADER + blocks.size() + chunks.size() + aborted.size() * ABORTED);
            out.putInt(blocks.size() / BLOCK).putInt(chunks.size() / CHUNK).putInt(aborted.size());
            out.put(blocks.toByteArray()).put(chunks.toByteArray());
            aborted.forEach(each -> out.putLong(each.producerId()).putLong(each.firstOffset()).putLong(each.lastOffset()));
            return out.array();
        }
    }

    private final ByteBuffer bytes;
    private final int blocks;
    private final int chunks;

    /** @param stored has been verified by its checksum */
    SegmentIndex(byte[] stored) {
        bytes = ByteBuffer.wrap(stored);
        blocks = bytes.getInt(0);
        chunks = bytes.getInt(Integer.BYTES);
    }

    int sizeInBytes() {
        return bytes.capacity();
    }

    int blocks() {
        return blocks;
    }

    int chunks() {
        return chunks;
    }

    /** The first block that has a batch which reaches this offset; {@link #blocks} if there is none. */
    int blockOf(long offset) {
        return firstAbove(blocks, block -> bytes.getLong(HEADER + block * BLOCK), offset);
    }

    /** Where a block begins. For {@link #blocks}, where the records end. */
    int position(int block) {
        return block == 0 ? 0 : bytes.getInt(HEADER + (block - 1) * BLOCK + Long.BYTES);
    }

    long maxTimestamp(int block) {
        return bytes.getLong(HEADER + block * BLOCK + Long.BYTES + Integer.BYTES);
    }

    int chunkOf(int block) {
        return firstAbove(chunks, chunk -> firstBlock(chunk + 1), block);
    }

    /** For {@link #chunks}, the result is {@link #blocks}. */
    int firstBlock(int chunk) {
        return chunk == 0 ? 0 : bytes.getInt(HEADER + blocks * BLOCK + (chunk - 1) * CHUNK);
    }

    int chunkPosition(int chunk) {
        return position(firstBlock(chunk));
    }

    int chunkLength(int chunk) {
        return chunkPosition(chunk + 1) - chunkPosition(chunk);
    }

    int chunkChecksum(int chunk) {
        return bytes.getInt(HEADER + blocks * BLOCK + chunk * CHUNK + Integer.BYTES);
    }

    /** The aborted transactions that overlap the offsets from {@code from} on and below {@code end}. */
    List<ClosedSegment.Aborted> aborted(long from, long end) {
        int start = HEADER + blocks * BLOCK + chunks * CHUNK;
        int count = bytes.getInt(2 * Integer.BYTES);
        List<ClosedSegment.Aborted> found = new ArrayList<>(0);
        for (int i = firstAbove(count, each -> bytes.getLong(start + each * ABORTED + 2 * Long.BYTES), from - 1); i < count; i++) {
            int at = start + i * ABORTED;
            if (bytes.getLong(at + Long.BYTES) < end) {
                found.add(new ClosedSegment.Aborted(bytes.getLong(at), bytes.getLong(at + Long.BYTES), bytes.getLong(at + 2 * Long.BYTES)));
            }
        }
        return found;
    }

    /** The first index whose value is above the target; {@code count} if there is none. The values ascend. */
    static int firstAbove(int count, IntToLongFunction values, long target) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = low + high >>> 1;
            if (values.applyAsLong(middle) <= target) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
