package org.milena.jms.source;

import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Gives tasks a thread for each of their turns, and none in between. A turn may last for ever, so no turn waits for others to end: beyond
 * {@link #MAX_AT_ONCE}, further ones only start more slowly. The first thread whose task has to wait stays to start the turns. Thread-safe.
 */
final class Turns {

    /** The result of a task's last turn. */
    static final long END = -1;

    private static final int MAX_AT_ONCE = 320;
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Only one of its turns runs at a time. */
    interface Task {

        /** Returns the nanoseconds until the next turn, or {@link #END}. */
        long takeTurn();

        /** Makes the next turn the last one. */
        void stop();
    }

    /** A task's place in the schedule. */
    final class Ticket {

        private final Task task;
        private long dueNanos;
        private long number;
        private boolean isScheduled;
        private boolean isCalled;

        private Ticket(Task task) {
            this.task = task;
        }

        /** Starts the first turn at once. */
        void start() {
            begin();
            try {
                threads.execute(() -> run(this));
            } catch (RejectedExecutionException e) {
                finish(this, END);
                throw e;
            }
        }

        /** Has a turn begin soon after this call. */
        void call() {
            synchronized (Turns.this) {
                isCalled = true;
                if (isScheduled && dueNanos > now()) {
                    schedule.remove(this);
                    add(this, 0);
                }
            }
        }
    }

    private final Executor threads;
    private final long originNanos = System.nanoTime();
    private final NavigableSet<Ticket> schedule =
            new TreeSet<>(Comparator.<Ticket>comparingLong(ticket -> ticket.dueNanos).thenComparingLong(ticket -> ticket.number));
    /** Changed under the monitor, and read without it. */
    private final AtomicInteger running = new AtomicInteger();
    private long numbers;
    private int runningAtLastStart;
    private long lastStartNanos;
    private boolean hasStarter;

    Turns(Executor threads) {
        this.threads = threads;
    }

    Ticket ticket(Task task) {
        return new Ticket(task);
    }

    /** The number of turns under way. */
    int running() {
        return running.get();
    }

    private long now() {
        return System.nanoTime() - originNanos;
    }

    private void add(Ticket ticket, long delayNanos) {
        ticket.dueNanos = now() + delayNanos;
        ticket.number = numbers++;
        ticket.isScheduled = true;
        schedule.add(ticket);
        notifyAll();
    }

    private synchronized void begin() {
        runningAtLastStart = running.incrementAndGet();
        lastStartNanos = now();
    }

    private void run(Ticket ticket) {
        long delayNanos = END;
        boolean becomesStarter;
        try {
            delayNanos = ticket.task.takeTurn();
        } finally {
            becomesStarter = finish(ticket, delayNanos);
        }
        if (becomesStarter) {
            startTurns();
        }
    }

    /** Returns whether the caller must start the turns from now on. */
    private synchronized boolean finish(Ticket ticket, long delayNanos) {
        running.decrementAndGet();
        notifyAll();
        if (delayNanos == END) {
            return false;
        }
        add(ticket, ticket.isCalled ? 0 : delayNanos);
        boolean isFirst = !hasStarter;
        hasStarter = true;
        return isFirst;
    }

    private void startTurns() {
        try {
            for (Ticket ticket = awaitNext(); ticket != null; ticket = awaitNext()) {
                start(ticket);
            }
        } catch (InterruptedException e) {
            stopAll();
            Thread.currentThread().interrupt();
        }
    }

    private void start(Ticket ticket) {
        try {
            threads.execute(() -> run(ticket));
        } catch (RejectedExecutionException e) {
            finish(ticket, RETRY_NANOS);
        }
    }

    /** Returns null if no task waits. */
    private synchronized Ticket awaitNext() throws InterruptedException {
        while (!schedule.isEmpty()) {
            boolean hasRoom = running.get() < Math.max(MAX_AT_ONCE, runningAtLastStart);
            long waitNanos = Math.max(schedule.first().dueNanos, hasRoom ? 0 : lastStartNanos + STEP_NANOS) - now();
            if (waitNanos <= 0) {
                break;
            }
            TimeUnit.NANOSECONDS.timedWait(this, waitNanos);
        }
        return next();
    }

    private synchronized Ticket next() {
        Ticket ticket = schedule.pollFirst();
        if (ticket == null) {
            hasStarter = false;
        } else {
            ticket.isScheduled = false;
            ticket.isCalled = false;
            begin();
        }
        return ticket;
    }

    /** The owner of the threads is ending them, so the last turns run on this one. */
    private void stopAll() {
        for (Ticket ticket = next(); ticket != null; ticket = next()) {
            ticket.task.stop();
            run(ticket);
        }
    }
}
