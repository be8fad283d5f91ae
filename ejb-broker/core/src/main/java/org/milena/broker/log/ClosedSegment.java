package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** A segment that takes no more appends, is on disk, and has only records of decided transactions. Every method may block on the disk. */
public final class ClosedSegment {

    /** An aborted transaction, from its first record to its marker. */
    public record Aborted(long producerId, long firstOffset, long lastOffset) {
    }

    private final SegmentedLog log;
    private final LogSegment segment;
    private final long endOffset;

    ClosedSegment(SegmentedLog log, LogSegment segment, long endOffset) {
        this.log = log;
        this.segment = segment;
        this.endOffset = endOffset;
    }

    public long baseOffset() {
        return segment.baseOffset();
    }

    /** The base offset of the next segment. */
    public long endOffset() {
        return endOffset;
    }

    public int size() {
        return segment.size();
    }

    /** When the segment was last appended to. */
    public long modifiedMs() {
        return segment.modifiedMs();
    }

    /** The position of the first batch that reaches this offset; the size if there is none. */
    public int position(long offset) throws IOException {
        return segment.positionOf(offset);
    }

    /** Fills the buffer from a position of the file. */
    public void read(ByteBuffer into, int position) throws IOException {
        Disk.Handle handle = segment.log().acquire();
        try {
            handle.read(into, position);
        } finally {
            segment.log().release();
        }
        if (into.hasRemaining()) {
            throw new IOException(segment + " is shorter than " + size() + " bytes");
        }
    }

    /** All that overlap the segment from this offset on, including those whose marker is in a later segment. */
    public List<Aborted> aborted(long from) throws IOException {
        return log.reader().overlapping(from, endOffset).stream()
                .map(entry -> new Aborted(entry.producerId(), entry.firstOffset(), entry.lastOffset())).toList();
    }

    /** The producers as of the segment's end, as in a snapshot file. */
    public byte[] producerSnapshot() throws IOException {
        return log.producersAt(endOffset);
    }

    @Override
    public String toString() {
        return segment.toString();
    }
}
