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
 * Asks the server's transaction manager to recover as soon as the broker is there, if a former run of this server has left XA branches in doubt.
 * Their partitions stand still until then, and by itself a transaction manager looks only every few minutes, and must see a branch twice.
 */
final class PromptRecovery implements AutoCloseable {

    /** A transaction manager that can be asked to recover. */
    interface Passes {

        /** One pass over all that the server has, as the transaction manager makes by itself. Done at its end, or that of one that was under way. */
        Future<?> begin();

        /** After a pass, so long until the next one may end what the first has met. */
        long pauseMs() throws ReflectiveOperationException;
    }

    private static final Logger LOG = System.getLogger(PromptRecovery.class.getName());

    /** One that was under way when the broker came, one that meets the branches, one that ends them, one to spare. */
    private static final int PROMPT_PASSES = 4;
    /** After those the pauses grow from this. */
    private static final Backoff BACKOFF = new Backoff(10_000, 80_000);
    /** Then it is left to the transaction manager's own passes: something else stands in the way. */
    private static final int MOST_PASSES = 8;
    /** A question that is not answered has taken some seconds itself. */
    private static final long ASK_AGAIN_MS = 500;
    /** The broker logs each denial. */
    private static final long DENIED_PAUSE_MS = 5_000;

    private final Passes passes;
    private final Executor threads;
    /** The client of each resource manager's most recently deployed bean. */
    private final Map<ResourceManager, Cluster> newestClients = new ConcurrentHashMap<>();
    /** The client that a recovery uses after its first one has failed. */
    private final Map<ResourceManager, Cluster> replacements = new ConcurrentHashMap<>();
    private boolean closed;

    PromptRecovery(Passes passes, Executor threads) {
        this.passes = passes;
        this.threads = threads;
    }

    /**
     * Recovers once for each resource manager. The client of a later call replaces one that fails, because a redeployment may correct a login.
     *
     * @param cluster open until {@link #close}
     */
    void watch(ResourceManager manager, Cluster cluster) {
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
            int found = inDoubt(manager, cluster);
            if (found == 0) {
                return;
            }
            LOG.log(Level.INFO, "A previous run of this server left {1} XA branch(es) of {0} in doubt. Recovery has been requested from the "
                    + "transaction manager; their partitions are blocked until it completes", manager.name(), found);
            int left = found;
            for (int pass = 1; left > 0 && pass <= MOST_PASSES; pass++) {
                if (pass > 1) {
                    pause(pass <= PROMPT_PASSES ? passes.pauseMs() : BACKOFF.delayMs(pass - PROMPT_PASSES - 1));
                }
                if (isClosed()) {
                    return;
                }
                waitFor(passes.begin());
                left = inDoubt(manager, cluster);
            }
            if (isClosed()) {
                return;
            }
            if (left == 0) {
                LOG.log(Level.INFO, "No XA branch of {0} is in doubt any longer", manager.name());
                recoverOtherResources(found);
            } else {
                LOG.log(Level.WARNING, "{2} XA branch(es) of {0} are still in doubt after {1} recovery passes, so their partitions remain blocked. "
                        + "The transaction manager keeps retrying; check its log for the cause. milena-transactions.jar lists the branches and can "
                        + "commit or roll them back", manager.name(), MOST_PASSES, left);
            }
        } catch (ReflectiveOperationException | ExecutionException | RuntimeException e) {
            if (!isClosed()) { // else the server may be stopping, and its transaction manager before this
                LOG.log(Level.WARNING, "Immediate recovery could not be requested from the transaction manager. Its periodic recovery completes "
                        + "in-doubt branches a few minutes after a crash", e);
            }
        }
    }

    /**
     * Asks for one more pass for each transaction but the first, because H2 ends only one branch in a pass. The records of the others are being
     * delivered again by now: they would wait for their own rows until the next periodic pass, and use up their attempts meanwhile.
     */
    private void recoverOtherResources(int transactions) throws ReflectiveOperationException, ExecutionException {
        for (int pass = 1; pass < Math.min(transactions, MOST_PASSES); pass++) {
            pause(passes.pauseMs());
            if (isClosed()) {
                return;
            }
            waitFor(passes.begin());
        }
    }

    private void waitFor(Future<?> pass) throws ExecutionException {
        while (!isClosed()) {
            try {
                pass.get(ASK_AGAIN_MS, TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException e) {
                // goes on, unless this has been closed meanwhile
            } catch (InterruptedException e) {
                LOG.log(Level.DEBUG, "Interrupted while waiting for a recovery pass; the pass continues", e);
            }
        }
    }

    /** Waits for the broker. @return how many branches of former runs there are; 0 also where nobody will ever tell */
    private int inDoubt(ResourceManager manager, Cluster cluster) {
        while (!isClosed()) {
            try {
                return manager.leftInDoubt(replacements.getOrDefault(manager, cluster)).size();
            } catch (ClientException e) {
                LOG.log(Level.DEBUG, "The in-doubt XA branches of " + manager.name() + " cannot be listed yet", e);
                if (e.error() == Errors.UNSUPPORTED_VERSION) {
                    return 0;
                }
                pause(e.isAccessFailure() ? DENIED_PAUSE_MS : ASK_AGAIN_MS);
                replacements.put(manager, newestClients.get(manager));
            }
        }
        return 0;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized void pause(long millis) {
        long end = System.nanoTime() + millis * 1_000_000;
        try {
            for (long left = millis; left > 0 && !closed; left = (end - System.nanoTime()) / 1_000_000) {
                wait(left);
            }
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "Interrupted during the pause between recovery passes", e);
        }
    }

    /** Nothing more is asked for. A pass that is under way goes on by itself. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
