package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.milena.client.ConsumedRecord;

/**
 * Pauses one bean while a resource that it uses is unavailable (decision 50). All deliveries pass through {@link #deliver}. During a pause it admits
 * one of them as a probe after each backoff, and the first probe that succeeds ends the pause.
 *
 * <p>A {@linkplain ResourceFailures refusal} never counts as a delivery. A record may cause any other such failure, whose time is charged
 * to the record, whose failures count once they have taken {@code resourceOutageTimeoutMs} (decision 99). During a pause no time is charged twice,
 * so at most one record reaches that limit in each such period. A delivery that waits in vain for the lock of a singleton bean is charged too, but
 * postpones only its own records.
 * Thread-safe. The monitor is not held during a delivery.
 */
final class ResourceOutage {

    private static final Logger LOG = System.getLogger(ResourceOutage.class.getName());

    /** Also how long a probe that has not returned delays the next one. */
    private static final long MAX_PROBE_BACKOFF_MS = 10_000;
    /** The time between failures that are further apart than this and the longest redelivery backoff is not charged. */
    private static final long IDLE_AFTER_MS = 300_000;
    private static final int MAX_TRACKED_RECORDS = 1_000;

    /** A series of failures, of the bean or of one record. */
    private static final class Series {
        private final long firstNanos;
        private long lastNanos;
        /** Of a record: the time of the failures that it may have caused. */
        private long chargedNanos;
        /** Of a record: the time of its refusals since they were last logged. */
        private long refusedNanos;

        private Series(long now) {
            firstNanos = now;
            lastNanos = now;
        }
    }

    private final InboundConfig config;
    private final FailureRules rules;
    private final LongSupplier nanoClock;
    private final Map<String, Series> byRecord = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Series> eldest) {
            return size() > MAX_TRACKED_RECORDS;
        }
    };
    /** Null unless the bean is paused. */
    private Series outage;
    /** Likewise, for threads without the monitor. */
    private volatile String reason;
    private volatile long nextProbeNanos;
    private int backoffs;
    /** Of the current pause. */
    private boolean refusalLogged;
    private boolean contentionLogged;

    ResourceOutage(InboundConfig config, FailureRules rules, LongSupplier nanoClock) {
        this.config = config;
        this.rules = rules;
        this.nanoClock = nanoClock;
    }

    boolean isPaused() {
        return reason != null;
    }

    /** Why the bean is paused, or null. */
    String reason() {
        return reason;
    }

    /** The time until a delivery is admitted. */
    long nanosToWait() {
        return isPaused() ? Math.max(0, nextProbeNanos - nanoClock.getAsLong()) : 0;
    }

    /** The number of the next probe, from 1; 0 unless the bean is paused. */
    synchronized int nextProbe() {
        return isPaused() ? backoffs : 0;
    }

    /**
     * Makes a delivery if it is admitted. The outcome is PAUSED if it was not, or if its failure pauses the bean.
     *
     * @param first the first record of the delivery
     */
    Outcome deliver(ConsumedRecord first, Supplier<Outcome> delivery) {
        long begunNanos = nanoClock.getAsLong();
        Series probed;
        synchronized (this) {
            if (nanosToWait() > 0) {
                return new Outcome(Outcome.Kind.PAUSED, null);
            }
            probed = outage;
            nextProbeNanos = begunNanos + TimeUnit.MILLISECONDS.toNanos(MAX_PROBE_BACKOFF_MS);
        }
        Outcome outcome = delivery.get();
        boolean failed = outcome.kind() == Outcome.Kind.FAILED || outcome.kind() == Outcome.Kind.UNKNOWN;
        Throwable evidence = failed && config.resourceOutageTimeoutMs() > 0 ? rules.outage(outcome.cause()) : null;
        boolean contended = failed && config.resourceOutageTimeoutMs() > 0 && ResourceFailures.isLockContention(outcome.cause());
        synchronized (this) {
            boolean isProbe = probed != null && probed == outage;
            if (isProbe) {
                nextProbeNanos = nanoClock.getAsLong();
            }
            if (evidence != null) {
                return unavailable(first, outcome, evidence, isProbe, begunNanos);
            }
            if (contended) {
                return lockedOut(first, outcome, begunNanos);
            }
            if (outcome.kind() == Outcome.Kind.DONE || outcome.kind() == Outcome.Kind.NOT_COMMITTED) {
                succeeded(first, isProbe);
            }
            return outcome;
        }
    }

    private void succeeded(ConsumedRecord record, boolean isProbe) {
        if (!byRecord.isEmpty()) {
            byRecord.remove(record.toString());
        }
        if (isProbe) {
            LOG.log(Level.INFO, "Deliveries to group " + groupId() + " have resumed after an outage of "
                    + TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong() - outage.firstNanos) + " s");
            outage = null;
            reason = null;
        }
    }

    /** The bean is not paused, because it is usually its other deliveries that hold the lock. */
    private Outcome lockedOut(ConsumedRecord record, Outcome outcome, long begunNanos) {
        long now = nanoClock.getAsLong();
        Series ofRecord = byRecord.computeIfAbsent(record.toString(), absent -> new Series(now));
        ofRecord.chargedNanos += extend(ofRecord, begunNanos, now);
        if (!contentionLogged) {
            contentionLogged = true;
            LOG.log(Level.WARNING, "A delivery to group " + groupId() + " did not get the lock of a singleton bean in time. It is repeated, and does"
                    + " not count as a delivery. Set maxConcurrency to 1, or give the bean's method @Lock(READ). This is logged once",
                    outcome.cause());
        }
        return isOverdue(ofRecord) ? outcome : new Outcome(Outcome.Kind.PREVENTED, outcome.cause());
    }

    private Outcome unavailable(ConsumedRecord record, Outcome outcome, Throwable evidence, boolean isProbe, long begunNanos) {
        long now = nanoClock.getAsLong();
        boolean failedBefore = byRecord.containsKey(record.toString());
        Series ofRecord = byRecord.computeIfAbsent(record.toString(), absent -> new Series(now));
        long sinceOwnFailure = extend(ofRecord, begunNanos, now);
        long elapsed = outage == null ? sinceOwnFailure : extend(outage, begunNanos, now);
        boolean isRefusal = ResourceFailures.isRefusal(evidence);
        if (isRefusal) {
            remindOfRefusal(record, ofRecord, sinceOwnFailure, evidence);
        } else if (charge(record, ofRecord, elapsed, outcome.cause())) {
            outage = null; // the next record shows whether this one was the cause
            reason = null;
            return outcome;
        }
        if (outage == null && failedBefore) { // other records have succeeded since, so only this one waits
            return new Outcome(Outcome.Kind.PREVENTED, outcome.cause());
        }
        boolean begins = outage == null;
        if (begins) {
            outage = new Series(now);
            backoffs = 0;
        }
        if (begins || (isRefusal && !refusalLogged)) { // an outage often begins with a lost connection, which does not show its cause
            refusalLogged = isRefusal;
            String counting = isRefusal ? "No record causes this failure, so it never counts as a delivery"
                    : "A record may cause this failure, so it counts as a delivery after " + config.resourceOutageTimeoutMs()
                            + " ms (resourceOutageTimeoutMs)";
            LOG.log(Level.WARNING, "Deliveries to group " + groupId() + " are paused, because a resource is unavailable. They resume when a retry"
                    + " succeeds. " + counting + ": " + evidence, outcome.cause());
        }
        if (begins || isProbe) {
            long backoffMs = Math.max(config.clientConfig().retryBackoffMs(), config.redeliveryDelayMs(++backoffs));
            nextProbeNanos = now + TimeUnit.MILLISECONDS.toNanos(Math.min(MAX_PROBE_BACKOFF_MS, backoffMs));
        }
        reason = evidence.toString();
        return new Outcome(Outcome.Kind.PAUSED, outcome.cause());
    }

    /** A record may select its database, and that database may be gone for good. Only the operator knows that. */
    private void remindOfRefusal(ConsumedRecord record, Series ofRecord, long nanos, Throwable evidence) {
        ofRecord.refusedNanos += nanos;
        if (TimeUnit.NANOSECONDS.toMillis(ofRecord.refusedNanos) >= config.resourceOutageTimeoutMs()) {
            ofRecord.refusedNanos = 0;
            LOG.log(Level.ERROR, "A database still refuses the deliveries of " + record + " to group " + groupId() + ", so that record keeps"
                    + " waiting. Restore the database, or redeploy the bean with resourceOutageTimeoutMs=0 to dead-letter what it refuses: "
                    + evidence);
        }
    }

    /** Returns whether the record's failures count from now on. */
    private boolean charge(ConsumedRecord record, Series ofRecord, long nanos, Throwable cause) {
        boolean wasOverdue = isOverdue(ofRecord);
        ofRecord.chargedNanos += nanos;
        if (isOverdue(ofRecord) && !wasOverdue) {
            LOG.log(Level.ERROR, "The deliveries of " + record + " to group " + groupId() + " have failed for resourceOutageTimeoutMs ("
                    + config.resourceOutageTimeoutMs() + ") in a way that the record may cause, so they count from now on. If a resource is at"
                    + " fault, restore it and replay the dead letter", cause);
        }
        return isOverdue(ofRecord);
    }

    /** Adds a failure to the series. Returns the time since the previous one, or 0 if the bean was idle in between. */
    private long extend(Series series, long begunNanos, long now) {
        long previousNanos = series.lastNanos;
        series.lastNanos = now;
        boolean wasIdle = TimeUnit.NANOSECONDS.toMillis(begunNanos - previousNanos) > IDLE_AFTER_MS + config.redeliveryBackoffMaxMs();
        return wasIdle ? 0 : now - previousNanos;
    }

    private boolean isOverdue(Series ofRecord) {
        return TimeUnit.NANOSECONDS.toMillis(ofRecord.chargedNanos) >= config.resourceOutageTimeoutMs();
    }

    private String groupId() {
        return config.consumer().groupId();
    }
}
