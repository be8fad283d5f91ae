package org.milena.broker;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.milena.broker.time.Timer;

/**
 * Runs a chain of actions, each of which schedules the next, on the thread that calls {@link #runAll}. A broker that stops needs this: an
 * application server that is shutting down creates no more threads.
 */
final class CallingThreadTimer implements Timer {

    private record Delayed(long delayMs, Runnable action) {
    }

    private final Queue<Delayed> pending = new ArrayDeque<>();

    @Override
    public Task schedule(long delayMs, Runnable action) {
        Delayed delayed = new Delayed(delayMs, action);
        pending.add(delayed);
        return () -> pending.remove(delayed);
    }

    /** Returns when no action is left, or when the thread is interrupted during a delay. */
    void runAll() {
        try {
            for (Delayed next = pending.poll(); next != null; next = pending.poll()) {
                TimeUnit.MILLISECONDS.sleep(next.delayMs);
                next.action.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
