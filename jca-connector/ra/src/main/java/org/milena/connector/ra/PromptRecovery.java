package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;
import org.milena.common.retry.Backoff;

/**
 * Triggers recovery in the application server's transaction manager as soon as the broker is available, if a previous run of this server left XA
 * branches in doubt. Their partitions are blocked until they are recovered. On its own, the transaction manager runs a recovery pass only every few
 * minutes, and must see a branch in two passes before it completes the branch. Thread-safe.
 */
final class PromptRecovery implements AutoCloseable {

    /** Starts recovery passes of a transaction manager. */
    interface RecoveryTrigger {

        /**
         * Starts a pass over all resources of the server, like a periodic one. The future completes when that pass ends, or when a pass that was
         * already running ends.
         */
        Future<?> startPass();

        /** Returns how long to wait after a pass before the next one can complete the branches that the first has found. */
        long pauseMs() throws ReflectiveOperationException;
    }

    private static final Logger LOG = System.getLogger(PromptRecovery.class.getName());

    /**
     * The number of passes that run with the shortest pause: one that may have been running when the broker became available, one that finds the
     * branches, one that completes them, and one spare.
     */
    private static final int PROMPT_PASSES = 4;
    /** The pauses between the passes after the first {@link #PROMPT_PASSES}. */
    private static final Backoff BACKOFF = new Backoff(10_000, 80_000);
    /** Branches that are still in doubt after this many passes have another problem, and are left to periodic recovery. */
    private static final int MAX_PASSES = 8;
    /**
     * The pause before a failed request is retried, and between checks for {@link #close}. It is short because an unanswered request has already
     * taken seconds.
     */
    private static final long POLL_INTERVAL_MS = 500;
    /** The longer pause after an authentication or authorization failure, because the broker logs each one. */
    private static final long DENIED_PAUSE_MS = 5_000;

    private final RecoveryTrigger trigger;
    private final Executor threads;
    /** By resource manager, the broker client from the latest call of {@link #recoverInBackground}. */
    private final Map<ResourceManager, Cluster> newestClients = new ConcurrentHashMap<>();
    /** By resource manager, the client that replaces the original one after a request has failed. It is taken from {@link #newestClients}. */
    private final Map<ResourceManager, Cluster> replacements = new ConcurrentHashMap<>();
    private boolean closed;

    PromptRecovery(RecoveryTrigger trigger, Executor threads) {
        this.trigger = trigger;
        this.threads = threads;
    }

    /**
     * Starts recovery in the background, once for each resource manager. A later call for the same manager only records its client. Recovery switches
     * to that client if a request fails, because a redeployment may have corrected the credentials.
     *
     * @param cluster the client, which must remain open until {@link #close}
     */
    void recoverInBackground(ResourceManager manager, Cluster cluster) {
        synchronized (this) {
            if (closed || newestClients.put(manager, cluster) != null) {
                return;
            }
        }
        try {
            threads.execute(() -> recover(manager, cluster));
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "No thread is available to recover the in-doubt XA branches of " + manager.name() + " now. The transaction "
                    + "manager's periodic recovery will complete them", e);
        }
    }

    private void recover(ResourceManager manager, Cluster cluster) {
        try {
            int initialCount = countInDoubt(manager, cluster);
            if (initialCount == 0) {
                return;
            }
            LOG.log(Level.INFO, "A previous run of this server left {1} XA branch(es) of {0} in doubt. Recovery has been requested from the "
                    + "transaction manager; their partitions are blocked until it completes", manager.name(), initialCount);
            int remaining = initialCount;
            for (int pass = 1; remaining > 0 && pass <= MAX_PASSES; pass++) {
                if (pass > 1) {
                    pause(pass <= PROMPT_PASSES ? trigger.pauseMs() : BACKOFF.delayMs(pass - PROMPT_PASSES - 1));
                }
                if (isClosed()) {
                    return;
                }
                waitFor(trigger.startPass());
                remaining = countInDoubt(manager, cluster);
            }
            if (isClosed()) {
                return;
            }
            if (remaining == 0) {
                LOG.log(Level.INFO, "No XA branch of {0} is in doubt any longer", manager.name());
                recoverOtherResources(initialCount);
            } else {
                LOG.log(Level.WARNING, "{2} XA branch(es) of {0} are still in doubt after {1} recovery passes, so their partitions remain blocked. "
                        + "The transaction manager keeps retrying; check its log for the cause. milena-transactions.jar lists the branches and can "
                        + "commit or roll them back", manager.name(), MAX_PASSES, remaining);
            }
        } catch (ReflectiveOperationException | ExecutionException | RuntimeException e) {
            if (!isClosed()) { // After close, the server may be stopping and may already have stopped its transaction manager.
                LOG.log(Level.WARNING, "Immediate recovery could not be requested from the transaction manager. Its periodic recovery completes "
                        + "in-doubt branches a few minutes after a crash", e);
            }
        }
    }

    /**
     * Runs extra passes so that the database branches of the recovered transactions are completed too. The H2 database completes only one branch per
     * pass, so each transaction after the first needs another pass. Meanwhile, the records of those transactions are already being redelivered.
     * Without the extra passes, the deliveries would wait for rows that the in-doubt database branches still lock, and would use up their delivery
     * attempts before the next periodic pass.
     */
    private void recoverOtherResources(int transactions) throws ReflectiveOperationException, ExecutionException {
        for (int pass = 1; pass < Math.min(transactions, MAX_PASSES); pass++) {
            pause(trigger.pauseMs());
            if (isClosed()) {
                return;
            }
            waitFor(trigger.startPass());
        }
    }

    private void waitFor(Future<?> pass) throws ExecutionException {
        while (!isClosed()) {
            try {
                pass.get(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                // The pass is still running. Keep waiting unless this instance has been closed.
            } catch (InterruptedException e) {
                LOG.log(Level.DEBUG, "Interrupted while waiting for a recovery pass; the pass continues", e);
            }
        }
    }

    /**
     * Returns the number of branches that previous runs left in doubt, retrying until the broker responds. Returns 0 if the broker does not support
     * the request or this instance is closed.
     */
    private int countInDoubt(ResourceManager manager, Cluster cluster) {
        while (!isClosed()) {
            try {
                return manager.leftInDoubt(replacements.getOrDefault(manager, cluster)).size();
            } catch (ClientException e) {
                LOG.log(Level.DEBUG, "The in-doubt XA branches of " + manager.name() + " cannot be listed yet", e);
                if (e.error() == Errors.UNSUPPORTED_VERSION) {
                    return 0;
                }
                pause(e.isAccessFailure() ? DENIED_PAUSE_MS : POLL_INTERVAL_MS);
                replacements.put(manager, newestClients.get(manager));
            }
        }
        return 0;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized void pause(long millis) {
        long deadline = System.nanoTime() + millis * 1_000_000;
        try {
            for (long remainingMs = millis; remainingMs > 0 && !closed; remainingMs = (deadline - System.nanoTime()) / 1_000_000) {
                wait(remainingMs);
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "Interrupted during the pause between recovery passes", e);
        }
    }

    /** Stops starting recovery passes. A pass that is already running continues. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
