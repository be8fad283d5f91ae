package org.milena.broker.log;

/**
 * Estimates when a position of a segment was written, counted in the bytes appended to all of the broker's logs. It interpolates between the first
 * append since the broker started and the latest one, as if the segment had received a constant share of the traffic. Thread-safe.
 */
final class AppendHistory {

    private int firstPosition = Integer.MAX_VALUE;
    private long firstCount = -1;
    private int lastPosition = Integer.MAX_VALUE;
    private long lastCount = -1;

    /**
     * An append at or before the latest position follows a truncation, and starts a new history.
     *
     * @param count see {@link LogCache#countAppend}
     */
    synchronized void add(int position, long count) {
        if (position <= lastPosition) {
            firstPosition = position;
            firstCount = count;
        }
        lastPosition = position;
        lastCount = count;
    }

    /** Returns -1 for a position before the first append. */
    synchronized long countAt(int position) {
        if (position < firstPosition) {
            return -1;
        }
        if (position >= lastPosition) {
            return lastCount;
        }
        return firstCount + (long) ((double) (position - firstPosition) / (lastPosition - firstPosition) * (lastCount - firstCount));
    }
}
