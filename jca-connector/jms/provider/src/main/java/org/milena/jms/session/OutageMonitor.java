package org.milena.jms.session;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.milena.client.ClientException;
import org.milena.client.Cluster;

/**
 * Finds out whether a client has an outage, which means that it could reach no broker for {@code delivery.timeout.ms}. Thread-safe.
 *
 * <p>While connections watch it, one thread sends a request for the list of brokers six times in that period, on a connection that the client has
 * anyway. Without a response it tries new connections, so that one broker that hangs is not taken for an outage.
 */
final class OutageMonitor {

    private static final Logger LOG = System.getLogger(OutageMonitor.class.getName());

    private static final int CHECKS_PER_TIMEOUT = 6;
    private static final int CONFIRMATION_MS = 500;

    private final Cluster cluster;
    private final Supplier<Cluster> newClients;
    private final Executor threads;
    private final int intervalMs;
    /** For each watcher, whether it has been notified of the present outage. */
    private final Map<Consumer<ClientException>, Boolean> watchers = new HashMap<>();
    private ClientException outage;
    /** The client with which the thread tries to connect, or null. */
    private Cluster connecting;
    private boolean running;
    private boolean closed;

    OutageMonitor(Cluster cluster, Supplier<Cluster> newClients, Executor threads) {
        this.cluster = cluster;
        this.newClients = newClients;
        this.threads = threads;
        this.intervalMs = Math.max(1, cluster.config().deliveryTimeoutMs() / CHECKS_PER_TIMEOUT);
    }

    /** The failure with which the present outage was found; null if there is none. */
    synchronized ClientException outage() {
        return outage;
    }

    /** Like {@link #outage}, but first gives a broker a moment to respond, so that a caller is not refused after the recovery. */
    ClientException confirmedOutage() {
        if (outage() != null && cluster.responds(CONFIRMATION_MS)) {
            end();
        }
        return outage();
    }

    /** For a new connection. In an outage it makes only one attempt, because pools and health checks queue up behind each other. */
    void awaitBroker() throws ClientException {
        if (outage() != null) {
            checkForRecovery();
            return;
        }
        try {
            cluster.awaitBroker();
        } catch (ClientException e) {
            if (e.isTemporary()) {
                begin(e);
            }
            throw e;
        }
    }

    /** The watcher is called once for each outage, and must not block. */
    synchronized void watch(Consumer<ClientException> watcher) {
        if (!running && !closed) {
            threads.execute(this::run);
            running = true;
        }
        watchers.putIfAbsent(watcher, false);
    }

    /** The thread ends at its next check if this was the last watcher. */
    synchronized void unwatch(Consumer<ClientException> watcher) {
        watchers.remove(watcher);
    }

    private void run() {
        boolean ended = false;
        try {
            while (awaitNextCheck()) {
                check();
            }
            ended = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!ended) {
                synchronized (this) {
                    running = false;
                }
            }
        }
    }

    /** Returns false if the thread is to end. */
    private synchronized boolean awaitNextCheck() throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(intervalMs);
        while (!closed && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        running = !closed && !watchers.isEmpty();
        return running;
    }

    private void check() {
        try {
            if (outage() != null) {
                checkForRecovery();
            } else if (!cluster.responds(intervalMs)) {
                connectAnew();
            }
        } catch (ClientException e) {
            if (e.isTemporary()) {
                begin(e);
                notifyWatchers();
            } else { // a broker has refused the login, which the calls that need a new connection report
                LOG.log(Level.DEBUG, "The check for an outage has failed", e);
            }
        }
    }

    private void connectAnew() throws ClientException {
        try (Cluster fresh = newClients.get()) {
            if (setConnecting(fresh)) {
                fresh.awaitBroker();
            }
        } catch (ClientException e) {
            if (!cluster.responds(intervalMs)) { // only this client knows the brokers that are not among the bootstrap servers
                throw e;
            }
        } finally {
            setConnecting(null);
        }
    }

    /** Returns false if this is closed. */
    private synchronized boolean setConnecting(Cluster fresh) {
        connecting = fresh;
        return !closed;
    }

    /** The client's own connections may be from before the outage, and lead nowhere. */
    private void checkForRecovery() throws ClientException {
        if (!cluster.responds(intervalMs)) {
            try (Cluster fresh = newClients.get()) {
                fresh.check();
            } catch (ClientException e) {
                if (e.isAccessFailure() && !e.isTemporary()) {
                    end();
                }
                throw e;
            }
        }
        end();
    }

    private synchronized void begin(ClientException cause) {
        if (outage == null && !closed) {
            outage = cause;
            LOG.log(Level.WARNING, "JMS connections have an outage. They stay open, and work again when a broker is available. "
                    + cause.getMessage());
        }
    }

    private synchronized void end() {
        if (outage != null) {
            outage = null;
            watchers.replaceAll((watcher, notified) -> false);
            LOG.log(Level.INFO, "The outage of the JMS connections has ended");
        }
    }

    private void notifyWatchers() {
        ClientException cause;
        List<Consumer<ClientException>> due;
        synchronized (this) {
            if (outage == null) {
                return;
            }
            cause = outage;
            due = watchers.keySet().stream().filter(watcher -> !watchers.get(watcher)).toList();
            watchers.replaceAll((watcher, notified) -> true);
        }
        due.forEach(watcher -> watcher.accept(cause));
    }

    synchronized void close() {
        closed = true;
        notifyAll();
        if (connecting != null) {
            connecting.close();
        }
    }
}
