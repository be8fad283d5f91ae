package org.milena.jms;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Uuid;
import org.milena.client.Cluster;
import org.milena.client.PendingCommitReporter;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.SocketIo;
import org.milena.jms.session.JmsClient;

/**
 * The clients of one connection factory. A client outlives its last connection by half a minute, because frameworks open a connection for each
 * message. Its threads are daemons. Thread-safe.
 */
final class SharedClients {

    private static final Logger LOG = System.getLogger(SharedClients.class.getName());

    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final AtomicInteger THREAD_NUMBERS = new AtomicInteger();

    /** A client, and what it runs on. */
    final class Shared {

        private final ClientSettings settings;
        private final ExecutorService threads = Executors.newCachedThreadPool(SharedClients::newThread);
        private final SocketIo sockets;
        private final Cluster cluster;
        private final JmsClient client;
        private final PendingCommitReporter pendingCommits;
        private int users;
        private long unusedSinceNanos;
        private boolean retired;

        private Shared(ClientSettings settings) {
            this.settings = settings;
            this.sockets = new SocketIo(settings.bootstrap(), threads, settings.security());
            this.cluster = openCluster();
            String name = settings.resourceManager() != null ? settings.resourceManager()
                    : settings.config().clientId().replace(ResourceManager.SEPARATOR, "-") + "-" + Uuid.randomUuid();
            ResourceManager manager = new ResourceManager(ServerProcess.current(name), Uuid.randomUuid().toString());
            this.client = new JmsClient(cluster, this::openCluster, threads, () -> manager, settings.transactionTimeoutMs());
            this.pendingCommits = new PendingCommitReporter(name, action -> action.accept(cluster));
        }

        private Cluster openCluster() {
            return Cluster.withoutTopicCreation(sockets, settings.config());
        }

        JmsClient client() {
            return client;
        }

        /** A connection no longer needs it. */
        void release() {
            synchronized (SharedClients.this) {
                if (--users > 0) {
                    return;
                }
                unusedSinceNanos = System.nanoTime();
                if (!retired) {
                    return;
                }
            }
            close();
        }

        /** It takes no more connections, and closes with its last one. Returns whether that has closed already. */
        private boolean retire() {
            retired = true;
            open.remove(settings, this);
            SharedClients.this.notifyAll();
            return users == 0;
        }

        private void closeWhenUnused() {
            synchronized (SharedClients.this) {
                try {
                    while (!retired && (users > 0 || System.nanoTime() - unusedSinceNanos < LINGER_NANOS)) {
                        TimeUnit.NANOSECONDS.timedWait(SharedClients.this, LINGER_NANOS / 2);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                if (retired || !retire()) {
                    return;
                }
            }
            close();
        }

        private void close() {
            pendingCommits.close();
            client.close();
            cluster.close();
            sockets.close();
            threads.shutdown();
        }
    }

    private final Map<ClientSettings, Shared> open = new HashMap<>();
    private boolean warnedOfCredentials;

    private static Thread newThread(Runnable task) {
        Thread thread = new Thread(task, "milena-jms-" + THREAD_NUMBERS.incrementAndGet());
        thread.setDaemon(true);
        thread.setContextClassLoader(SharedClients.class.getClassLoader());
        return thread;
    }

    /** @throws IllegalArgumentException if a file that the security settings name cannot be loaded */
    synchronized Shared acquire(ClientSettings settings) {
        if (settings.ignoresCredentials() && !warnedOfCredentials) {
            warnedOfCredentials = true;
            LOG.log(Level.WARNING, "A user name is given, but the connection factory does not log in, so the broker does not see that user. "
                    + "Set security.protocol and sasl.mechanism in clientConfigFile, or remove the credentials");
        }
        Shared shared = open.get(settings);
        if (shared == null) {
            shared = new Shared(settings);
            open.put(settings, shared);
            shared.threads.execute(shared::closeWhenUnused);
            if (settings.resourceManager() != null) { // required for XA
                shared.threads.execute(shared.pendingCommits);
            }
        }
        shared.users++;
        return shared;
    }

    /** A client that could not log in is not kept, so that wrong passwords leave nothing behind. */
    void discard(Shared shared) {
        synchronized (this) {
            if (shared.retired || shared.users > 0 || !shared.retire()) {
                return;
            }
        }
        shared.close();
    }

    /** Closes the clients without connections now, and the others with their last one. */
    void close() {
        List<Shared> unused;
        synchronized (this) {
            unused = List.copyOf(open.values()).stream().filter(Shared::retire).toList();
        }
        unused.forEach(Shared::close);
    }
}
