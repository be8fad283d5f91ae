package org.milena.broker.group;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Time, timer and threads that the test moves by hand: nothing happens but by {@link #run} and {@link #advance}. The two clocks have nothing in
 * common but their speed: {@link #setClock} moves the wall clock alone, as an administrator or a time server does.
 */
public final class SimWorld implements BrokerClock, Timer, Executor {

    private record Scheduled(long atMs, long order, Runnable action, boolean[] cancelled) implements Comparable<Scheduled> {
        @Override
        public int compareTo(Scheduled other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(order, other.order);
        }
    }

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final PriorityQueue<Scheduled> timers = new PriorityQueue<>();
    private long nowMs = -5_000_000; // where a monotonic clock begins says nothing
    private long wallMs = 1_700_000_000_000L - nowMs;
    private long order;

    @Override
    public long millis() {
        return wallMs + nowMs;
    }

    @Override
    public long nanoTime() {
        return nowMs * 1_000_000;
    }

    /** Sets the wall clock, forward or back. */
    public void setClock(long byMs) {
        wallMs += byMs;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public Task schedule(long delayMs, Runnable action) {
        boolean[] cancelled = new boolean[1];
        timers.add(new Scheduled(nowMs + delayMs, order++, action, cancelled));
        return () -> cancelled[0] = true;
    }

    /** Runs all tasks that are ready, without moving the clock. */
    public void run() {
        while (!tasks.isEmpty()) {
            tasks.poll().run();
        }
    }

    /** Moves the clock, firing what is due on the way. */
    public void advance(long ms) {
        long end = nowMs + ms;
        run();
        while (!timers.isEmpty() && timers.peek().atMs <= end) {
            Scheduled next = timers.poll();
            nowMs = Math.max(nowMs, next.atMs);
            if (!next.cancelled[0]) {
                next.action.run();
                run();
            }
        }
        nowMs = Math.max(nowMs, end); // A task that blocks has moved the clock itself.
        run();
    }

    /** The value of a future that must be complete by now. */
    public <T> T get(CompletableFuture<T> future) {
        run();
        if (!future.isDone()) {
            throw new AssertionError("Still waiting for an answer");
        }
        return future.join();
    }
}
