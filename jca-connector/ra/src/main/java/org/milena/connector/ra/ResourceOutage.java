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
 * <p>Such failures do not count as deliveries until the outage, or the failures of one record, have lasted for {@code resourceOutageTimeoutMs}.
 * The same holds for a delivery that waits in vain for the lock of a singleton bean, but that postpones only its own records.
 * Thread-safe. The monitor is not held during a delivery.
 */
final class ResourceOutage {

    private static final Logger LOG = System.getLogger(ResourceOutage.class.getName());

    /** Also how long a probe that has not returned delays the next one. */
    private static final long MAX_PROBE_BACKOFF_MS = 10_000;
    /** Failures that are further apart than this and the longest redelivery backoff belong to different outages. */
    private static final long UNRELATED_AFTER_MS = 300_000;
    private static final int MAX_TRACKED_RECORDS = 1_000;

    /** A series of failures, of the bean or of one record. */
    private static final class Series {
        private final long firstNanos;
        private long lastNanos;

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
    /** Null while resources are available. It outlasts the pause if it exceeds the timeout. */
    private Series outage;
    /** Null unless the bean is paused. */
    private volatile String reason;
    private volatile long nextProbeNanos;
    private int backoffs;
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
        Series ofRecord = extend(byRecord.get(record.toString()), begunNanos, nanoClock.getAsLong());
        byRecord.put(record.toString(), ofRecord);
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
        Series earlier = byRecord.get(record.toString());
        Series ofRecord = extend(earlier, begunNanos, now);
        byRecord.put(record.toString(), ofRecord);
        if (outage == null && ofRecord == earlier) { // other records have succeeded since, so only this one waits
            return isOverdue(ofRecord) ? outcome : new Outcome(Outcome.Kind.PREVENTED, outcome.cause());
        }
        Series before = outage;
        outage = extend(before, begunNanos, now);
        if (isOverdue(outage)) {
            if (isPaused()) {
                LOG.log(Level.ERROR, "A resource of group " + groupId() + " is still unavailable after resourceOutageTimeoutMs ("
                        + config.resourceOutageTimeoutMs() + "). Failed deliveries count again. Restore the resource, and replay the dead letters",
                        outcome.cause());
            }
            reason = null;
            return outcome;
        }
        if (outage != before) {
            backoffs = 0;
            LOG.log(Level.WARNING, "Deliveries to group " + groupId() + " are paused, because a resource is unavailable: " + evidence
                    + ". They resume when a retry succeeds. Such failures do not count as deliveries for " + config.resourceOutageTimeoutMs()
                    + " ms (resourceOutageTimeoutMs)", outcome.cause());
        }
        if (outage != before || isProbe) {
            long backoffMs = Math.max(config.clientConfig().retryBackoffMs(), config.redeliveryDelayMs(++backoffs));
            nextProbeNanos = now + TimeUnit.MILLISECONDS.toNanos(Math.min(MAX_PROBE_BACKOFF_MS, backoffMs));
        }
        reason = evidence.toString();
        return isOverdue(ofRecord) ? outcome : new Outcome(Outcome.Kind.PAUSED, outcome.cause());
    }

    /** Adds a failure to the series, which may be null, or begins a new one. */
    private Series extend(Series series, long begunNanos, long now) {
        if (series == null || TimeUnit.NANOSECONDS.toMillis(begunNanos - series.lastNanos) > UNRELATED_AFTER_MS + config.redeliveryBackoffMaxMs()) {
            return new Series(now);
        }
        series.lastNanos = now;
        return series;
    }

    private boolean isOverdue(Series series) {
        return TimeUnit.NANOSECONDS.toMillis(series.lastNanos - series.firstNanos) >= config.resourceOutageTimeoutMs();
    }

    private String groupId() {
        return config.consumer().groupId();
    }
}
