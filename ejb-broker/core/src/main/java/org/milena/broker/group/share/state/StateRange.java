package org.milena.broker.group.share.state;

/**
 * Consecutive offsets in the same durable state. Acquisitions are not durable, and acknowledged records are not distinguished from archived ones.
 *
 * @param lastOffset    inclusive
 * @param finished      whether the records are acknowledged or archived; otherwise they are available
 * @param deliveryCount how often the records have been delivered; 0 if they are finished
 */
public record StateRange(long firstOffset, long lastOffset, boolean finished, int deliveryCount) {

    public StateRange {
        if (firstOffset < 0 || lastOffset < firstOffset || lastOffset == Long.MAX_VALUE || deliveryCount < 0) {
            throw new IllegalArgumentException("Invalid range " + firstOffset + "-" + lastOffset + " with delivery count " + deliveryCount);
        }
        deliveryCount = finished ? 0 : deliveryCount;
    }

    public static StateRange finished(long firstOffset, long lastOffset) {
        return new StateRange(firstOffset, lastOffset, true, 0);
    }

    public static StateRange available(long firstOffset, long lastOffset, int deliveryCount) {
        return new StateRange(firstOffset, lastOffset, false, deliveryCount);
    }

    public long size() {
        return lastOffset - firstOffset + 1;
    }

    boolean overlaps(StateRange other) {
        return firstOffset <= other.lastOffset && other.firstOffset <= lastOffset;
    }

    StateRange between(long first, long last) {
        return first == firstOffset && last == lastOffset ? this : new StateRange(first, last, finished, deliveryCount);
    }
}
