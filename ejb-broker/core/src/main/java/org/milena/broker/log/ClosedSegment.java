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
    private final SegmentCheck.Rules rules;

    ClosedSegment(SegmentedLog log, LogSegment segment, long endOffset) {
        this.log = log;
        this.segment = segment;
        this.endOffset = endOffset;
        this.rules = log.integrity().rules(segment);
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
            suspect();
            throw new IOException(segment + " is shorter than " + size() + " bytes");
        }
    }

    /**
     * Checks what the CRC of a batch does not cover: that it has the leader epoch of its offsets, and that no offset before it is missing.
     *
     * @param offset the end of the previous batch, or where the reader began
     * @return what is wrong, or null
     */
    public String violation(ByteBuffer batches, int at, long offset) {
        long baseOffset = BatchHeader.baseOffset(batches, at);
        if (rules.isDense() && BatchHeader.magic(batches, at) == 2 && baseOffset > offset) {
            return "a batch begins at offset " + baseOffset + " where " + offset + " is expected";
        }
        return rules.violation(batches, at);
    }

    /** Compares the whole segment with its checksum. */
    public void verify() throws IOException {
        try {
            log.integrity().verify(segment);
        } catch (DamagedLogException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Whether the segment holds every offset up to its end. */
    public boolean isDense() {
        return rules.isDense();
    }

    /** Has the scrub check the segment at once. */
    public void suspect() {
        segment.log().suspect();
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
