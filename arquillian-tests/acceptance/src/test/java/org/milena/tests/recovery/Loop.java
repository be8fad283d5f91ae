package org.milena.tests.recovery;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Cluster;

/** Repeats a client's work on a thread of its own, until it fails or is closed. */
final class Loop implements AutoCloseable {

    /** Leaves the processor to the servers. No assertion depends on the rate. */
    private static final long PAUSE_MS = 100;

    /** One round of the work. */
    interface Work {
        void run() throws Exception;
    }

    private final String name;
    private final Runnable closeClient;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger rounds = new AtomicInteger();
    private volatile Throwable failure;

    Loop(String name, Work work, Runnable closeClient) {
        this.name = name;
        this.closeClient = closeClient;
        thread.scheduleWithFixedDelay(() -> {
            try {
                work.run();
                rounds.incrementAndGet();
            } catch (Exception | AssertionError e) {
                failure = e;
                thread.shutdown();
            }
        }, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    /** Fails if the work has. */
    void awaitProgress() {
        int target = rounds.get() + 10;
        Wait.until("the progress of " + name, Cluster.TIMEOUT, () -> {
            if (failure != null) {
                throw new AssertionError(name + " has failed", failure);
            }
            return rounds.get() >= target;
        });
    }

    /** Interrupts the work, whose outcome is then unknown. A failure is expected by now, because the site is lost or fenced. */
    @Override
    public void close() {
        if (failure != null) {
            DisasterRecoveryTest.log(name + " ended with " + failure + (failure.getCause() == null ? "" : ", caused by " + failure.getCause()));
        }
        thread.shutdownNow();
        Wait.until("the end of " + name, thread::isTerminated);
        closeClient.run();
    }
}
