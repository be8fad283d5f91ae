package org.milena.broker.remote;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** Spaces out the transfers to or from the bucket so that they keep to a byte rate (KIP-956). Thread-safe; nothing blocks. */
public final class TransferPace {

    /** A transfer looks at the rate at least this often while it waits, because an operator may raise it. */
    private static final long MAX_DELAY_MS = 1_000;
    private static final double MILLIS_PER_SECOND = 1_000;

    private record Waiting(long bytes, CompletableFuture<Void> turn) {
    }

    private final LongSupplier bytesPerSecond;
    private final Timer timer;
    private final BrokerClock clock;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    /** The bytes that have been transferred ahead of the rate. */
    private double debt;
    private long lastMs;
    private boolean isScheduled;

    /** @param bytesPerSecond {@link Long#MAX_VALUE} for no limit */
    public TransferPace(LongSupplier bytesPerSecond, Timer timer, BrokerClock clock) {
        this.bytesPerSecond = bytesPerSecond;
        this.timer = timer;
        this.clock = clock;
        this.lastMs = clock.monotonicMillis();
    }

    boolean isLimited() {
        return bytesPerSecond.getAsLong() != Long.MAX_VALUE;
    }

    /** Completes when the earlier transfers are paid for. */
    public CompletableFuture<Void> turn(long bytes) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        synchronized (this) {
            waiting.add(new Waiting(bytes, turn));
        }
        proceed(false);
        return turn;
    }

    private void proceed(boolean isTimer) {
        List<Waiting> due = new ArrayList<>();
        synchronized (this) {
            if (isTimer) {
                isScheduled = false;
            }
            long rate = bytesPerSecond.getAsLong();
            long nowMs = clock.monotonicMillis();
            debt = rate == Long.MAX_VALUE ? 0 : Math.max(0, debt - (nowMs - lastMs) / MILLIS_PER_SECOND * rate);
            lastMs = nowMs;
            while (debt <= 0 && !waiting.isEmpty()) {
                Waiting next = waiting.remove();
                due.add(next);
                debt = rate == Long.MAX_VALUE ? 0 : next.bytes();
            }
            if (!waiting.isEmpty() && !isScheduled) {
                isScheduled = true;
                timer.schedule(Math.min(MAX_DELAY_MS, (long) Math.ceil(debt / rate * MILLIS_PER_SECOND)), () -> proceed(true));
            }
        }
        due.forEach(each -> each.turn().complete(null));
    }
}
