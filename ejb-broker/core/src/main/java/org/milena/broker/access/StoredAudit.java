package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.audit.AuditedChange;

/**
 * The audit in the store. Changes wait in memory for their turn, as an event loop can't wait for a database; while it is down, some
 * thousands. Thread-safe.
 */
final class StoredAudit implements AuditTrail {

    static final int MOST_WAITING = 20_000;
    private static final int MOST_AT_A_TIME = 1_000;
    private static final int MOST_FOUND = 1_000;
    private static final Logger LOG = System.getLogger(StoredAudit.class.getName());

    private final AccessStore store;
    private final Function<String, Optional<User>> users;
    private final Executor writer;
    private final BlockingQueue<AuditedChange> waiting = new LinkedBlockingQueue<>(MOST_WAITING);
    private final AtomicLong missing = new AtomicLong();
    private final AtomicBoolean woken = new AtomicBoolean();
    /** Taken from the queue, and not written yet; guarded by this. */
    private final List<AuditedChange> taken = new ArrayList<>();
    /** Null when something was written since. Guarded by this. */
    private List<AuditedChange> latest;

    /** @param writer of one thread that may wait */
    StoredAudit(AccessStore store, Function<String, Optional<User>> users, Executor writer) {
        this.store = store;
        this.users = users;
        this.writer = writer;
    }

    /** Does not wait. */
    void add(List<AuditedChange> changes) {
        changes.forEach(change -> {
            if (!waiting.offer(change)) {
                missing.incrementAndGet();
            }
        });
        if (woken.compareAndSet(false, true)) {
            try {
                writer.execute(this::write);
            } catch (RejectedExecutionException e) {
                woken.set(false); // the broker stops, and writes what waits once more
            }
        }
    }

    /** Writes what waits; what the store does not take waits for the next time. */
    synchronized void write() {
        woken.set(false);
        while (!taken.isEmpty() || waiting.drainTo(taken, MOST_AT_A_TIME) > 0) {
            try {
                appendTaken();
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "The audit cannot be written to the metadata database: " + cause(e) + ". "
                        + (taken.size() + waiting.size()) + " entries wait in memory and will be retried; the server log has them too");
                return;
            }
        }
        long lost = missing.getAndSet(0);
        if (lost > 0) {
            LOG.log(Level.WARNING, "The audit in the metadata database lacks " + lost
                    + " changes: there were more than it could take. The log has them");
        }
    }

    /** If the database is reachable but rejects the batch, appends entry by entry, so that no entry blocks those behind it. Drops nothing. */
    private void appendTaken() {
        try {
            store.append(taken);
            taken.clear();
            latest = null;
        } catch (RuntimeException e) {
            store.lastAudited(); // throws during an outage
            while (!taken.isEmpty()) {
                appendAlone(taken.get(0));
                taken.remove(0);
                latest = null;
            }
        }
    }

    /** A database whose encoding is not UTF-8 rejects characters that it lacks, but any database accepts printable ASCII. */
    private void appendAlone(AuditedChange change) {
        try {
            store.append(List.of(change));
        } catch (RuntimeException e) {
            Entry entry = change.entry();
            store.append(List.of(new AuditedChange(new Entry(entry.id(), entry.at(), ascii(entry.user()), ascii(entry.address()),
                    ascii(entry.origin()), ascii(entry.operation()), ascii(entry.subject()), ascii(entry.before()), ascii(entry.after()),
                    ascii(entry.result())), ascii(change.topic()), ascii(change.group()))));
            LOG.log(Level.WARNING, "The metadata database rejected an audit entry for " + entry.operation() + ": " + cause(e)
                    + ". The entry was stored with its non-ASCII characters escaped. Check that the database's encoding is UTF-8");
        }
    }

    /** The messages of the outer exceptions quote the statement with all its values. */
    private static String cause(Throwable error) {
        return error.getCause() != null ? cause(error.getCause()) : String.valueOf(error.getMessage()).lines().findFirst().orElse("");
    }

    private static String ascii(String text) {
        return text == null ? null : text.chars().mapToObj(c -> c >= ' ' && c <= '~' ? Character.toString(c) : String.format("\\u%04x", c))
                .collect(Collectors.joining());
    }

    @Override
    public List<Entry> search(Caller caller, Query query) {
        Refusals.checkAdministrator(users.apply(caller.name()), caller);
        write();
        return store.audit(new Query(query.text(), query.from(), query.until(), query.before(), Math.max(1, Math.min(query.limit(), MOST_FOUND))));
    }

    @Override
    public List<Entry> latest(Caller caller, int count) {
        User user = users.apply(caller.name()).orElse(null);
        return user == null ? List.of() : latest().stream().filter(change -> isVisible(user, change)).limit(count).map(AuditedChange::entry).toList();
    }

    private synchronized List<AuditedChange> latest() {
        write();
        if (latest == null) {
            latest = store.latest(MOST_FOUND);
        }
        return latest;
    }

    /** Who manages users sees what happened to them; who is limited, what happened to his topics and groups. */
    private static boolean isVisible(User user, AuditedChange change) {
        if (user.role() == Role.ADMINISTRATOR) {
            return true;
        }
        if (change.topic() == null && change.group() == null) {
            return !user.isLimited() && !UserDirectory.CHANGES.contains(change.entry().operation());
        }
        return (change.topic() == null || user.mayUseTopic(change.topic())) && (change.group() == null || user.mayUseGroup(change.group()));
    }

    void forget(Instant before, long most) {
        store.forgetAudit(before, most);
    }
}
