package org.milena.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.transaction.xa.Xid;

/**
 * The commits of a transaction's guarded databases, which precede that of Milena's branch (decision 97). So a consumer that gets a record finds
 * its row, and a group's offset advances only when the rows of the delivery are visible. Thread-safe.
 */
final class DatabaseCommits {

    /** How long the first commit holds up its transaction, as with the guard itself. */
    private static final long FIRST_WAIT_MS = 30_000;
    /** Recovery has one thread for all transactions. */
    private static final long RECOVERY_WAIT_MS = 5_000;

    private final CompletableFuture<Void> done;
    private final long waitUntilNanos;

    /** @param waitMs includes the time that {@code start} takes, which makes the first attempts */
    DatabaseCommits(Supplier<CompletableFuture<Void>> start, long waitMs) {
        this.waitUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        this.done = start.get();
    }

    /** Begins them, because the transaction manager has decided to commit. */
    @FunctionalInterface
    interface Starter {

        Starter GUARDS = (xid, recovered) ->
                new DatabaseCommits(() -> DatabaseGuards.commit(xid, recovered), recovered ? RECOVERY_WAIT_MS : FIRST_WAIT_MS);

        /** @param recovered whether another process or deployment has prepared the transaction */
        DatabaseCommits start(Xid xid, boolean recovered);
    }

    /**
     * Returns whether they are done. On Payara it waits without a limit, because Payara drops its decision if a commit fails. Ignores interrupts
     * for the same reason.
     */
    boolean await() {
        if (done.isDone()) {
            return true;
        }
        CompletableFuture<Boolean> result = done.thenApply(nothing -> true);
        boolean isPayara = System.getProperty("com.sun.aas.instanceRoot") != null;
        return isPayara ? result.join() : result.completeOnTimeout(false, waitUntilNanos - System.nanoTime(), TimeUnit.NANOSECONDS).join();
    }

    /** Runs the action when they are done, usually on a thread of the guard. */
    void whenDone(Runnable action) {
        done.thenRun(action);
    }
}
