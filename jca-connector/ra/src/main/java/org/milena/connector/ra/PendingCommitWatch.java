package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.milena.client.Cluster;
import org.milena.client.PendingCommitReporter;
import org.milena.client.ResourceManager;

/**
 * Runs a {@link PendingCommitReporter} for each resource manager, from its first use for XA until the adapter stops. A reporter leases a client for
 * each report, because a pool may close its connections while a commit is pending. Thread-safe.
 */
final class PendingCommitWatch implements AutoCloseable {

    private static final Logger LOG = System.getLogger(PendingCommitWatch.class.getName());

    private final Clients clients;
    private final Executor threads;
    /** The settings that each manager has used last, so that a report has current credentials. */
    private final Map<ResourceManager, ClientSettings> latest = new ConcurrentHashMap<>();
    /** Guarded by this, like {@link #closed}. */
    private final List<PendingCommitReporter> reporters = new ArrayList<>();
    private boolean closed;

    PendingCommitWatch(Clients clients, Executor threads) {
        this.clients = clients;
        this.threads = threads;
    }

    /** Costs a map look-up if the manager has used these settings last. */
    void watch(ResourceManager manager, ClientSettings settings) {
        if (latest.get(manager) != settings && latest.put(manager, settings) == null) {
            start(manager);
        }
    }

    private synchronized void start(ResourceManager manager) {
        if (closed) {
            return;
        }
        PendingCommitReporter reporter = new PendingCommitReporter(manager.name(), action -> withClient(manager, action));
        try {
            threads.execute(reporter);
            reporters.add(reporter);
        } catch (RejectedExecutionException | OutOfMemoryError e) { // must not fail the caller's transaction
            latest.remove(manager);
            LOG.log(Level.DEBUG, "No thread is available for the pending commits of " + manager.name() + ". The next transaction tries again", e);
        }
    }

    private void withClient(ResourceManager manager, Consumer<Cluster> action) {
        try (Clients.Lease client = clients.acquire(latest.get(manager))) {
            action.accept(client.cluster());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        for (PendingCommitReporter reporter : reporters) { // no method reference, see Clients.close
            reporter.close();
        }
    }
}
