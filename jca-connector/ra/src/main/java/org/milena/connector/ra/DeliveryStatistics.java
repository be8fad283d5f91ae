package org.milena.connector.ra;

import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Counts the deliveries to one bean or listener, and remembers its last failure. It may outlast several activations. Thread-safe. */
final class DeliveryStatistics {

    /** Most obstacles have passed before this many attempts in a row are postponed. */
    private static final int BLOCKED_AFTER = 5;

    /** Only the text is kept, because an exception refers to the application's classes. */
    record Failure(String message, Instant time) {
    }

    private final LongAdder processedRecords = new LongAdder();
    private final LongAdder failedDeliveries = new LongAdder();
    private final LongAdder deadLetters = new LongAdder();
    private final LongAdder processingNanos = new LongAdder();
    private final Map<Thread, Long> begunNanos = new ConcurrentHashMap<>();
    private final AtomicInteger postponements = new AtomicInteger();
    private volatile boolean retrying;
    private volatile Failure lastFailure;

    /** Makes a delivery of this many records, and counts it. */
    Outcome observe(int records, Supplier<Outcome> delivery) {
        long begun = System.nanoTime();
        begunNanos.put(Thread.currentThread(), begun);
        try {
            Outcome outcome = delivery.get();
            switch (outcome.kind()) {
                case DONE, NOT_COMMITTED -> {
                    completed(records, outcome);
                    progressed();
                }
                case FAILED, UNKNOWN -> {
                    failedDeliveries.increment();
                    postponements.set(0);
                    retrying = true;
                    failed(outcome.cause());
                }
                default -> failed(outcome.cause());
            }
            return outcome;
        } finally {
            begunNanos.remove(Thread.currentThread());
            processingNanos.add(System.nanoTime() - begun);
        }
    }

    private void completed(int records, Outcome outcome) {
        boolean split = outcome.kind() == Outcome.Kind.DONE && outcome.cause() != null;
        if (split) {
            failedDeliveries.increment();
            failed(outcome.cause());
        } else {
            processedRecords.add(records);
        }
    }

    /** An attempt could not be made, for a reason other than its record. */
    void postponed(Throwable cause) {
        postponements.incrementAndGet();
        failed(cause);
    }

    /** @param cause null if it is unknown */
    void deadLettered(Throwable cause) {
        deadLetters.increment();
        progressed();
        failed(cause);
    }

    /** @param cause null is ignored */
    void failed(Throwable cause) {
        if (cause != null) {
            String type = cause.getClass().getName();
            String message = DeadLetters.message(cause);
            lastFailure = new Failure(message.equals(type) ? type : type + ": " + message, Instant.now());
        }
    }

    /** Also when earlier failures no longer say anything, as in a new activation. */
    void progressed() {
        postponements.set(0);
        retrying = false;
    }

    boolean isRetrying() {
        return retrying;
    }

    /** Whether attempts keep being postponed. */
    boolean isPostponed() {
        return postponements.get() >= BLOCKED_AFTER;
    }

    /** Whether a delivery in progress has been running for longer than this. */
    boolean hasDeliveryLongerThan(long limitMs) {
        long now = System.nanoTime();
        return begunNanos.values().stream().anyMatch(begun -> TimeUnit.NANOSECONDS.toMillis(now - begun) > limitMs);
    }

    /** Null if nothing has failed. */
    Failure lastFailure() {
        return lastFailure;
    }

    long processedRecords() {
        return processedRecords.sum();
    }

    long failedDeliveries() {
        return failedDeliveries.sum();
    }

    long deadLetters() {
        return deadLetters.sum();
    }

    long processingTimeMs() {
        return TimeUnit.NANOSECONDS.toMillis(processingNanos.sum());
    }
}
