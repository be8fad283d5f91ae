package org.milena.broker.share;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.milena.broker.config.QueueOptions;
import org.milena.common.LogThrottle;
import org.milena.protocol.DeliveryTime;

/** Logs what an operator must know about the waiting records of one share-partition, at most once a minute. Not thread-safe. */
final class WaitingWarnings {

    private static final Logger LOG = System.getLogger(WaitingWarnings.class.getName());

    private final Object sharePartition;
    private final LogThrottle throttle = new LogThrottle(Duration.ofMinutes(1));
    private long skipped;
    private long selectorFailures;
    private int withoutValidTime;

    /** @param skipped the count in the stored state, of which an earlier leader has warned */
    WaitingWarnings(Object sharePartition, long skipped) {
        this.sharePartition = sharePartition;
        this.skipped = skipped;
    }

    void check(WaitingStatistics now, QueueOptions options, long nowMs) {
        if (!throttle.isDue(nowMs)) {
            return;
        }
        if (now.skipped() > skipped) {
            warn(nowMs, (now.skipped() - skipped) + " offsets of " + sharePartition + " were deleted before they were processed. To keep records "
                    + "until the group has finished them, name it in the topic's milena.retention.groups.");
        }
        if (now.limitReached()) {
            warn(nowMs, "More than " + now.limit() + " records of " + sharePartition + " are waiting (" + now.forTime() + " for their time, "
                    + now.forKey() + " for their key, " + now.forMember() + " for a member), which slows or stops the delivery of later ones. Raise "
                    + (now.limit() < options.maxWaiting() ? "the broker's " + QueueOptions.MAX_WAITING_BYTES
                    : "the group's " + QueueOptions.MAX_WAITING_RECORDS) + ", or add partitions.");
        }
        if (now.withoutValidTime() > withoutValidTime) {
            warn(nowMs, now.withoutValidTime() + " records of " + sharePartition + " have a header " + DeliveryTime.HEADER + " that is neither "
                    + "milliseconds since 1970 nor an ISO 8601 time. They wait until an operator delivers them or moves them to the dead letters.");
        }
        if (now.selectorFailures() > selectorFailures) {
            warn(nowMs, "A selector has exceeded its limits on " + (now.selectorFailures() - selectorFailures) + " records of " + sharePartition
                    + ". They are left for other members. Simplify the selector, or shorten the headers.");
        }
        skipped = now.skipped();
        selectorFailures = now.selectorFailures();
        withoutValidTime = now.withoutValidTime();
    }

    private void warn(long nowMs, String message) {
        throttle.startInterval(nowMs);
        LOG.log(Level.WARNING, message);
    }
}
