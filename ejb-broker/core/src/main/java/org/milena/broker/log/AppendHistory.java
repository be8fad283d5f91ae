package org.milena.broker.log;

/**
 * Estimates when a position of a segment was written, counted in the bytes appended to all of the broker's logs. It interpolates between the first
 * and the latest append, as if the segment had received a constant share of the traffic. Immutable.
 *
 * @param firstPosition of the first append since the broker started
 * @param firstCount    see {@link LogCache#countAppend}
 */
record AppendHistory(int firstPosition, long firstCount, int lastPosition, long lastCount) {

    static final AppendHistory NONE = new AppendHistory(Integer.MAX_VALUE, -1, Integer.MAX_VALUE, -1);

    /** An append at or before the latest position follows a truncation, and starts a new history. */
    AppendHistory with(int position, long count) {
        return position <= lastPosition ? new AppendHistory(position, count, position, count)
                : new AppendHistory(firstPosition, firstCount, position, count);
    }

    /** Returns -1 for a position before the first append. */
    long countAt(int position) {
        if (position < firstPosition) {
            return -1;
        }
        if (position >= lastPosition) {
            return lastCount;
        }
        return firstCount + (long) ((double) (position - firstPosition) / (lastPosition - firstPosition) * (lastCount - firstCount));
    }
}
