package org.milena.broker.log;

/**
 * A part of a segment file that does not hold the batches that were written there. It begins and ends at batch boundaries.
 *
 * @param segment     the base offset of the segment
 * @param endPosition exclusive; equal to {@code position} if batches are missing whose size is not known
 * @param endOffset   exclusive
 */
public record DamagedRange(long segment, int position, int endPosition, long firstOffset, long endOffset, String cause) {

    /** The affected offsets, for an operator. */
    public String offsets() {
        return endOffset - firstOffset > 1 ? "offsets " + firstOffset + " to " + (endOffset - 1) : "offset " + firstOffset;
    }
}
