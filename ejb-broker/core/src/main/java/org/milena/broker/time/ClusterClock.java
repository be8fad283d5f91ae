package org.milena.broker.time;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * A broker's clock, checked against that of the metadata database. Something is old only if both clocks say so, and so neither can delete it early by
 * being ahead. Between two heartbeats, the database's time is extrapolated with the monotonic clock. Thread-safe.
 */
public final class ClusterClock implements BrokerClock {

    /** Clocks that differ by less are not wrong. */
    public static final long TOLERANCE_MS = 60_000;
    /** A clock that is further behind would stamp records that other brokers delete early. */
    private static final long STAMP_TOLERANCE_MS = 3_600_000;

    private static final System.Logger LOG = System.getLogger(ClusterClock.class.getName());

    private final BrokerClock own;
    /** The database's time minus the monotonic clock; empty while there is no second clock. */
    private volatile OptionalLong reference = OptionalLong.empty();
    private volatile boolean awaitsReference;
    private volatile boolean isReportedWrong;

    public ClusterClock(BrokerClock own) {
        this.own = own;
    }

    @Override
    public long millis() {
        return own.millis();
    }

    @Override
    public long nanoTime() {
        return own.nanoTime();
    }

    @Override
    public long confirmed(long nowMs) {
        if (awaitsReference) {
            return 0;
        }
        OptionalLong known = reference;
        return known.isEmpty() ? nowMs : Math.min(nowMs, known.getAsLong() + own.monotonicMillis() + TOLERANCE_MS);
    }

    @Override
    public long stampMillis() {
        long nowMs = own.millis();
        OptionalLong known = reference;
        long referenceMs = known.isEmpty() ? nowMs : known.getAsLong() + own.monotonicMillis();
        return referenceMs - nowMs > STAMP_TOLERANCE_MS ? referenceMs : nowMs;
    }

    /** This broker joins a cluster. Nothing counts as old until its first heartbeat. */
    public void awaitReference() {
        awaitsReference = true;
    }

    @Override
    public void onHeartbeat(OptionalLong storeTimeMs) {
        storeTimeMs.ifPresent(timeMs -> reference = OptionalLong.of(timeMs - own.monotonicMillis()));
        awaitsReference = false;
        boolean isWrong = isWrong();
        if (isWrong && !isReportedWrong) {
            LOG.log(Level.WARNING, "The clock of this broker is {0} {1} that of the metadata database. Retention follows the earlier of the two. "
                    + "Synchronize both clocks", Duration.ofSeconds(Math.abs(offsetMs()) / 1_000),
                    offsetMs() > 0 ? "ahead of" : "behind");
        } else if (!isWrong && isReportedWrong) {
            LOG.log(Level.INFO, "The clock of this broker agrees with that of the metadata database again");
        }
        isReportedWrong = isWrong;
    }

    /** How far this broker's clock is ahead of the database's; 0 if that is not known. */
    public long offsetMs() {
        OptionalLong known = reference;
        return known.isEmpty() ? 0 : own.millis() - known.getAsLong() - own.monotonicMillis();
    }

    public boolean isWrong() {
        return Math.abs(offsetMs()) > TOLERANCE_MS;
    }
}
