package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.handler.audit.SplitEntries;

/**
 * The audit trail in the {@link AccessStore}. Entries are queued in memory and written by a background thread, because an event loop must not block
 * on the database. During a database outage up to {@value #MAX_QUEUED} entries are queued; further ones are dropped and appear only in the server
 * log. Thread-safe.
 */
final class StoredAudit implements AuditTrail {

    static final int MAX_QUEUED = 20_000;
    private static final int MAX_BATCH_SIZE = 1_000;
    private static final int MAX_RESULTS = 1_000;
    private static final Logger LOG = System.getLogger(StoredAudit.class.getName());

    private final AccessStore store;
    private final Authorizer authorizer;
    private final Executor writer;
    private final BlockingQueue<AuditedChange> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicBoolean writeScheduled = new AtomicBoolean();
    /** The entries that were taken from the queue and are not written yet. Guarded by this. */
    private final List<AuditedChange> batch = new ArrayList<>();
    /** The most recent stored entries; null if this broker has written an entry since they were read. Guarded by this. */
    private List<AuditedChange> cachedLatest;
    private final AtomicBoolean cacheExpired = new AtomicBoolean();

    /** @param writer a single-threaded executor that may block */
    StoredAudit(AccessStore store, Authorizer authorizer, Executor writer) {
        this.store = store;
        this.authorizer = authorizer;
        this.writer = writer;
    }

    /** Queues the entries and schedules a write. Does not block. */
    void add(List<AuditedChange> changes) {
        changes.forEach(change -> {
            if (!queue.offer(change)) {
                dropped.incrementAndGet();
            }
        });
        if (writeScheduled.compareAndSet(false, true)) {
            try {
                writer.execute(this::write);
            } catch (RejectedExecutionException e) {
                writeScheduled.set(false); // the broker is shutting down, and writes the queued entries one last time
            }
        }
    }

    /** Writes the queued entries. Entries that cannot be stored are retried by the next call. */
    synchronized void write() {
        writeScheduled.set(false);
        while (!batch.isEmpty() || queue.drainTo(batch, MAX_BATCH_SIZE) > 0) {
            try {
                appendBatch();
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "The audit log cannot be written to the metadata database: " + rootCauseMessage(e) + ". "
                        + (batch.size() + queue.size()) + " entries wait in memory and will be retried; the server log has them too");
                return;
            }
        }
        long lost = dropped.getAndSet(0);
        if (lost > 0) {
            LOG.log(Level.WARNING, lost + " audit entries were not stored in the metadata database, because the queue was full. "
                    + "The server log has them");
        }
    }

    /**
     * Appends {@link #batch} to the store. If the database is reachable but rejects the batch, the entries are appended one by one, so that {@link
     * #appendSingle} can repair the entry at fault. If this method throws, the unwritten entries remain in the batch.
     */
    private void appendBatch() {
        try {
            store.appendAudit(batch);
            batch.clear();
            cachedLatest = null;
        } catch (RuntimeException e) {
            store.lastAuditId(); // throws during an outage
            while (!batch.isEmpty()) {
                appendSingle(batch.get(0));
                batch.remove(0);
                cachedLatest = null;
            }
        }
    }

    /**
     * Appends one entry, and retries with its non-ASCII characters escaped if that fails. A database whose encoding is not UTF-8 rejects characters
     * that it lacks, but any database accepts printable ASCII.
     */
    private void appendSingle(AuditedChange change) {
        try {
            store.appendAudit(List.of(change));
        } catch (RuntimeException e) {
            Entry entry = change.entry();
            store.appendAudit(List.of(new AuditedChange(new Entry(entry.id(), entry.at(), escapeNonAscii(entry.user()),
                    escapeNonAscii(entry.address()),
                    escapeNonAscii(entry.origin()), escapeNonAscii(entry.operation()), escapeNonAscii(entry.subject()),
                    escapeNonAscii(entry.before()), escapeNonAscii(entry.after()), escapeNonAscii(entry.result())),
                    escapeNonAscii(change.topic()), escapeNonAscii(change.group()))));
            LOG.log(Level.WARNING, "The metadata database rejected an audit entry for " + entry.operation() + ": " + rootCauseMessage(e)
                    + ". The entry was stored with its non-ASCII characters escaped. Check that the database's encoding is UTF-8");
        }
    }

    /** Skips the outer exceptions, whose messages quote the SQL statement with all its values. */
    private static String rootCauseMessage(Throwable error) {
        return error.getCause() != null ? rootCauseMessage(error.getCause()) : String.valueOf(error.getMessage()).lines().findFirst().orElse("");
    }

    private static String escapeNonAscii(String text) {
        return text == null ? null : text.chars().mapToObj(c -> c >= ' ' && c <= '~' ? Character.toString(c) : String.format("\\u%04x", c))
                .collect(Collectors.joining());
    }

    @Override
    public List<Entry> search(Caller caller, Query query) {
        Decision decision = asUser(caller).authorize(Operation.DESCRIBE, Resource.CLUSTER);
        if (!decision.isAllowed()) {
            throw AccessErrors.refused(decision.error(), decision.reason());
        }
        write();
        return store.searchAudit(new Query(query.text(), query.from(), query.until(), query.before(),
                Math.max(1, Math.min(query.limit(), MAX_RESULTS))));
    }

    @Override
    public List<Entry> latest(Caller caller, int count) {
        Authorization user = asUser(caller);
        if (!user.allows(Operation.MONITOR, Resource.CLUSTER)) {
            return List.of();
        }
        boolean seesAll = user.allows(Operation.DESCRIBE, Resource.CLUSTER);
        NameLimits limits = user.nameLimits();
        return latestEntries().stream().filter(change -> seesAll || isVisible(limits, change)).limit(count).map(AuditedChange::entry).toList();
    }

    /** Authorizes the caller as the console user of the same name. Even a deployed application has only that user's access to the audit trail. */
    private Authorization asUser(Caller caller) {
        return new Authorization(authorizer, Principal.of(new Caller(caller.name(), Caller.Origin.CONSOLE, caller.address())));
    }

    private synchronized List<AuditedChange> latestEntries() {
        write();
        if (cacheExpired.getAndSet(false) || cachedLatest == null) {
            try {
                cachedLatest = store.latestAuditEntries(MAX_RESULTS);
            } catch (RuntimeException e) { // during a database outage, the expired entries are returned
                expireCache();
                if (cachedLatest == null) {
                    throw e;
                }
            }
        }
        return cachedLatest;
    }

    /** Makes the next request for the latest entries read the store, because entries may have been added or deleted there. Does not block. */
    void expireCache() {
        cacheExpired.set(true);
    }

    /**
     * Decides what a caller without DESCRIBE on the cluster sees. Changes to users are always hidden, and so are split transactions, whose cause
     * can quote a record. A user that is limited to some topics or groups sees only the changes to those.
     */
    private static boolean isVisible(NameLimits limits, AuditedChange change) {
        if (change.topic() == null && change.group() == null) {
            String operation = change.entry().operation();
            return limits == NameLimits.NONE && !UserChanges.OPERATIONS.contains(operation) && !operation.equals(SplitEntries.OPERATION);
        }
        return (change.topic() == null || limits.topics().test(change.topic())) && (change.group() == null || limits.groups().test(change.group()));
    }

    /** Deletes the entries older than {@code before}, and the oldest entries in excess of {@code maxEntries}. */
    void prune(Instant before, long maxEntries) {
        store.pruneAudit(before, maxEntries);
        expireCache();
    }
}
