package org.milena.web.overview;

import org.milena.broker.api.Monitoring.Disk;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * Builds the warnings about a log directory that is full or nearly full. The "reserve" is the free space in bytes below which the broker rejects
 * writes from producers (see {@link DiskReserve}).
 */
public final class DiskAdvice {

    /** A disk is nearly full if less than this fraction of it is free. */
    private static final double MIN_FREE_FRACTION = 0.1;
    /** A disk is also nearly full if less than this multiple of the reserve is free, because a tenth of a small disk may be less than the reserve. */
    private static final int RESERVE_MULTIPLE = 3;

    private DiskAdvice() {
    }

    /**
     * Whether the disk is nearly full but still accepts writes from producers.
     *
     * @param reserve see {@link #fullWarning}
     */
    static boolean isNearlyFull(Disk disk, long reserve) {
        return disk.problem() == null && disk.totalBytes() > 0 && disk.usableBytes() >= 0
                && (disk.usableBytes() < disk.totalBytes() * MIN_FREE_FRACTION || disk.usableBytes() / RESERVE_MULTIPLE < reserve);
    }

    /**
     * Returns the warning for a disk that is nearly full.
     *
     * @param reserve see {@link #fullWarning}
     */
    static String nearlyFullWarning(Disk disk, long reserve) {
        return Texts.of("Overview", "disk", disk.path(), Format.bytes(disk.usableBytes())) + thresholdText(reserve);
    }

    /**
     * Returns the warning for a disk that is full.
     *
     * @param reserve the free space in bytes below which the broker rejects writes from producers; 0 if it is unknown
     */
    public static String fullWarning(Disk disk, long reserve) {
        return Texts.of("Overview", "disk.full", disk.path(), Format.bytes(disk.usableBytes())) + thresholdText(reserve);
    }

    /** States the thresholds. The broker accepts writes again only when the reserve plus an eighth is free, so that its state does not flap. */
    private static String thresholdText(long reserve) {
        return reserve == 0 ? "" : " " + Texts.of("Overview", "disk.limit", Format.bytes(reserve), Format.bytes(reserve + reserve / 8));
    }
}
