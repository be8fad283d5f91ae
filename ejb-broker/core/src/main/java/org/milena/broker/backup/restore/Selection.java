package org.milena.broker.backup.restore;

import org.milena.broker.backup.format.PointId;

/**
 * Which recovery point an operator wants.
 *
 * @param point         null unless it is named
 * @param atMs          the last point whose content, with the outcomes of its XA branches, is from this time or earlier
 * @param allowsPartial also accepts the loss of the records in damaged objects
 */
public record Selection(PointId point, long atMs, boolean allowsPartial) {

    public static final Selection NEWEST = at(Long.MAX_VALUE);

    public static Selection at(long timeMs) {
        return new Selection(null, timeMs, false);
    }

    public static Selection of(PointId point) {
        return new Selection(point, Long.MAX_VALUE, false);
    }

    public boolean isNewest() {
        return point == null && atMs == Long.MAX_VALUE;
    }
}
