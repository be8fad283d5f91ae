package org.milena.web.overview;

import org.milena.broker.api.Monitoring.Disk;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * Builds the warnings about a log directory that is full. The "reserve" is the free space in bytes below which the broker rejects writes from
 * producers (see {@link DiskReserve}), or 0 if it is unknown.
 */
public final class DiskAdvice {

    private DiskAdvice() {
    }

    /** Returns the warning for a disk of this broker. */
    public static String fullWarning(Disk disk, long reserve) {
        return Texts.of("Overview", "disk.full", disk.path(), Format.bytes(disk.usableBytes())) + thresholds(reserve);
    }

    /** States the thresholds. The broker accepts writes again only when the reserve plus an eighth is free, so that its state does not flap. */
    static String thresholds(long reserve) {
        return reserve == 0 ? "" : " " + Texts.of("Overview", "disk.limit", Format.bytes(reserve), Format.bytes(reserve + reserve / 8));
    }
}
