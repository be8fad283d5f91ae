package org.milena.records;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;

/**
 * Runs and retains the record searches of this application server; see {@link Search}. Thread-safe.
 *
 * <p>{@value #MAX_CONCURRENT} searches run at a time, on dedicated threads. While other searches are queued, a running search yields its thread after
 * a time slice of a few seconds, so that a short search never waits for a scan of a terabyte. A search continues if its user leaves the page. Once it
 * has ended, it is removed ten minutes after the last access, or earlier if the limits on memory or on searches per user require it.
 */
public final class Searches implements AutoCloseable {

    static final int MAX_CONCURRENT = 2;
    static final int MAX_UNFINISHED = 20;
    private static final int MAX_PER_USER = 5;
    private static final int MAX_BYTES = 128 << 20;
    private static final long RETENTION_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final long TIME_SLICE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long CLEANUP_INTERVAL_SECONDS = 60;
    private static final System.Logger LOG = System.getLogger(Searches.class.getName());

    private final RecordOperations records;
    private final TopicOperations topics;
    private final ContentReader reader;
    private final ScanThrottle throttle;
    private final LongSupplier nanoTime;
    private final ScheduledThreadPoolExecutor threads;
    /** The retained searches by id, oldest first. */
    private final Map<String, Entry> searches = new LinkedHashMap<>();
    /** The searches that are waiting for a thread, in queue order. */
    private final List<Search> waiting = new ArrayList<>();
    private boolean cleanupScheduled;

    /** A search and the time at which its user last accessed it. */
    private static final class Entry {
        private final Search search;
        private long lastAccessNanos;

        Entry(Search search, long lastAccessNanos) {
            this.search = search;
            this.lastAccessNanos = lastAccessNanos;
        }
    }

    /** @param threadFactory the application server's thread factory, whose threads may call the broker */
    public Searches(RecordOperations records, TopicOperations topics, ContentReader reader, ThreadFactory threadFactory) {
        this(records, topics, reader, threadFactory, ScanThrottle.QUARTER_DUTY_CYCLE, System::nanoTime);
    }

    Searches(RecordOperations records, TopicOperations topics, ContentReader reader, ThreadFactory threadFactory, ScanThrottle throttle,
             LongSupplier nanoTime) {
        this.records = records;
        this.topics = topics;
        this.reader = reader;
        this.throttle = throttle;
        this.nanoTime = nanoTime;
        this.threads = new ScheduledThreadPoolExecutor(MAX_CONCURRENT, threadFactory);
        this.threads.setKeepAliveTime(10, TimeUnit.SECONDS);
        this.threads.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts a search, or queues it if all threads are busy. If the user already has {@value #MAX_PER_USER} searches, the oldest one is cancelled and
     * removed.
     *
     * @throws ExpressionException if the filter's expression is invalid
     * @throws TooManySearchesException       if too many searches are running or queued
     */
    public Search start(Caller caller, SearchQuery query) throws ExpressionException {
        Search search = new Search(caller.name(), query, new RecordSource(records, topics, caller, query.topic()), reader, Instant.now());
        synchronized (this) {
            makeRoom(caller.name());
            searches.put(search.id(), new Entry(search, nanoTime.getAsLong()));
            waiting.add(search);
            threads.execute(() -> advance(search));
            if (!cleanupScheduled) {
                cleanupScheduled = true;
                threads.schedule(this::cleanUp, CLEANUP_INTERVAL_SECONDS, TimeUnit.SECONDS);
            }
        }
        return search;
    }

    /** Returns the search with this id if it belongs to the user, and restarts its retention period. */
    public synchronized Optional<Search> find(String user, String id) {
        return Optional.ofNullable(searches.get(id)).filter(entry -> entry.search.user().equals(user)).map(this::touch);
    }

    /** Returns the user's latest retained search with an equal query, and restarts its retention period. */
    public synchronized Optional<Search> find(String user, SearchQuery query) {
        return searches.values().stream().filter(entry -> entry.search.user().equals(user) && entry.search.query().equals(query))
                .reduce((earlier, later) -> later).map(this::touch);
    }

    private Search touch(Entry entry) {
        entry.lastAccessNanos = nanoTime.getAsLong();
        return entry.search;
    }

    /** Returns the position of a search in the queue, starting at 1; 0 if the search is not queued. */
    public synchronized int queuePosition(Search search) {
        return waiting.indexOf(search) + 1;
    }

    private void makeRoom(String user) {
        List<Search> userSearches = searches.values().stream().map(entry -> entry.search).filter(search -> search.user().equals(user)).toList();
        Search replaced = userSearches.size() >= MAX_PER_USER ? userSearches.get(0) : null;
        if (searches.values().stream().filter(entry -> entry.search != replaced && !entry.search.state().isTerminal()).count() >= MAX_UNFINISHED) {
            throw new TooManySearchesException(MAX_UNFINISHED + " searches are already running or queued. Wait for one to finish, or cancel one");
        }
        if (replaced != null) {
            remove(replaced);
        }
        List<Search> finished =
                new ArrayList<>(searches.values().stream().map(entry -> entry.search).filter(search -> search.state().isTerminal()).toList());
        while (!finished.isEmpty() && searches.values().stream().mapToLong(entry -> entry.search.heapBytes()).sum() > MAX_BYTES) {
            remove(finished.remove(0));
        }
    }

    private void remove(Search search) {
        search.cancel();
        searches.remove(search.id());
    }

    private void advance(Search search) {
        synchronized (this) {
            waiting.remove(search);
        }
        long startNanos = nanoTime.getAsLong();
        try {
            if (search.runUntilYield(() -> isAnyWaiting() && nanoTime.getAsLong() - startNanos > TIME_SLICE_NANOS, throttle, nanoTime)) {
                requeue(search);
            }
        } catch (InterruptedException e) {
            search.cancel();
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "A search in topic " + search.query().topic() + " failed. Its results are incomplete", e);
            search.fail(e.toString());
        }
    }

    private synchronized boolean isAnyWaiting() {
        return !waiting.isEmpty();
    }

    private synchronized void requeue(Search search) {
        if (!threads.isShutdown()) {
            waiting.add(search);
            threads.execute(() -> advance(search));
        }
    }

    private synchronized void cleanUp() {
        removeExpired();
        cleanupScheduled = !searches.isEmpty() && !threads.isShutdown();
        if (cleanupScheduled) {
            threads.schedule(this::cleanUp, CLEANUP_INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Removes the searches that have ended and have not been accessed during the retention period. */
    synchronized void removeExpired() {
        searches.values().stream().filter(entry -> entry.search.state().isTerminal()
                && nanoTime.getAsLong() - entry.lastAccessNanos > RETENTION_NANOS)
                .map(entry -> entry.search).toList().forEach(this::remove);
    }

    /** Cancels all searches, and waits for their threads. */
    @Override
    public void close() {
        synchronized (this) {
            searches.values().forEach(entry -> entry.search.cancel());
            threads.shutdownNow();
        }
        try {
            if (!threads.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.log(System.Logger.Level.WARNING, "A message search did not stop within 10 s of shutdown. It ends when its fetch times out");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
