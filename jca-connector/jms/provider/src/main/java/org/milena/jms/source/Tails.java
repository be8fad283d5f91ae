package org.milena.jms.source;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.TailFetcher;
import org.milena.jms.destination.TemporaryDestination;
import org.milena.jms.error.JmsErrors;

/**
 * The plain subscribers and temporary destinations of one client. They all share one {@link TailFetcher} and one thread, which runs only while there
 * are any. Thread-safe.
 */
final class Tails {

    private static final long POLL_MS = 1_000;

    private final Cluster cluster;
    private final Supplier<Cluster> fetchClients;
    private final Executor threads;
    private final JmsCatalog catalog;
    private final Set<TailReceiver> receivers = ConcurrentHashMap.newKeySet();
    private final Object repliesLock = new Object();
    private volatile Replies replies;
    /** This and the fetcher are null until the first tail is opened. */
    private Cluster fetching;
    private TailFetcher fetcher;
    private boolean running;
    private boolean closed;

    Tails(Cluster cluster, Supplier<Cluster> fetchClients, Executor threads, JmsCatalog catalog) {
        this.cluster = cluster;
        this.fetchClients = fetchClients;
        this.threads = threads;
        this.catalog = catalog;
    }

    MessageSource openTopic(JmsDestination topic, Runnable available) throws JMSException {
        LocalQueue queue = new LocalQueue("A subscriber of " + topic.topic(), fetcher()::wake);
        TailReceiver receiver = open(topic.topic(), queue);
        return new LocalSource(queue, receiver, LocalQueue.WHOLE_TOPIC, receipt -> true, available, () -> remove(receiver));
    }

    Replies replies() throws JMSException {
        synchronized (repliesLock) {
            if (replies == null) {
                try {
                    Replies opened = new Replies(catalog.replyTopic().topic(), cluster.config().deliveryTimeoutMs());
                    opened.readFrom(open(opened.topic(), opened));
                    replies = opened;
                } catch (ClientException e) {
                    throw JmsErrors.of(e);
                }
            }
            return replies;
        }
    }

    boolean hasDeleted(TemporaryDestination destination) {
        Replies own = replies;
        return own != null && own.hasDeleted(destination.id());
    }

    private synchronized TailFetcher fetcher() throws JMSException {
        if (closed) {
            throw new JMSException("The client has been closed");
        }
        if (fetcher == null) {
            fetching = fetchClients.get();
            fetcher = new TailFetcher(cluster, fetching);
        }
        return fetcher;
    }

    private TailReceiver open(String topic, TailReceiver.Sink sink) throws JMSException {
        try {
            TailReceiver receiver = new TailReceiver(cluster, topic, sink);
            add(receiver);
            return receiver;
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        } catch (RejectedExecutionException e) {
            throw JmsErrors.caused(new ResourceAllocationException("No thread is available for a consumer"), e);
        }
    }

    private synchronized void add(TailReceiver receiver) throws JMSException {
        TailFetcher shared = fetcher();
        if (!running) {
            threads.execute(() -> run(shared));
            running = true;
        }
        receivers.add(receiver);
        shared.add(receiver.tail());
    }

    private void remove(TailReceiver receiver) {
        receiver.tail().close();
        receivers.remove(receiver);
    }

    private void run(TailFetcher shared) {
        boolean ended = false;
        try {
            long waitMs = 0;
            while (!ended) {
                shared.poll(waitMs);
                waitMs = POLL_MS;
                for (TailReceiver receiver : receivers) {
                    waitMs = Math.min(waitMs, receiver.afterPoll());
                }
                ended = endIfUnused();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (!ended) {
                abandon();
            }
        }
    }

    /** The thread outlasts the last fetch, so that no response stays in memory. */
    private synchronized boolean endIfUnused() {
        running = !closed && !fetcher.isIdle();
        return !running;
    }

    /** The next tail that is opened starts another thread, which also serves the present ones. */
    private synchronized void abandon() {
        running = false;
        receivers.forEach(TailReceiver::abandon);
    }

    synchronized void close() {
        closed = true;
        receivers.forEach(this::remove);
        if (fetcher != null) {
            fetcher.wake();
            fetching.close();
        }
    }
}
