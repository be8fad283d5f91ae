package org.milena.broker.metrics;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.BranchCoordinator;

/** The branches in doubt: a scrape waits a second for the coordinator, and for a hung one only once. */
public final class BranchesInDoubt {

    private static final long WAIT_MS = 1_000;

    private final BranchCoordinator branches;
    private final BrokerClock clock;
    private CompletableFuture<Void> asked;
    private volatile BranchCoordinator.InDoubt last = new BranchCoordinator.InDoubt(0, -1);

    public BranchesInDoubt(BranchCoordinator branches, BrokerClock clock) {
        this.branches = branches;
        this.clock = clock;
    }

    public double count() {
        ask();
        return last.branches();
    }

    public double oldestSeconds() {
        ask();
        long oldestMs = last.oldestMs();
        return oldestMs < 0 ? 0 : Math.max(0, clock.millis() - oldestMs) / 1_000.0;
    }

    private synchronized void ask() {
        if (asked == null || asked.isDone()) {
            asked = branches.inDoubt().thenAccept(found -> last = found);
            asked.exceptionally(error -> null).completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS).join();
        }
    }
}
