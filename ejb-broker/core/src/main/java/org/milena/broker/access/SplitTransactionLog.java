package org.milena.broker.access;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.Page;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.handler.audit.SplitEntries;
import org.milena.broker.time.BrokerClock;

/**
 * Logs, counts and lists split transactions. They are stored in the audit trail, which all brokers share and which survives restarts. Thread-safe.
 *
 * <p>A first report is logged and counted without waiting for the metadata database, which may have failed together with the application's.
 * A repeat that this broker does not remember is looked up in the trail first, because another broker or an earlier run may have recorded it.
 */
public final class SplitTransactionLog implements SplitTransactions {

    /** Bounds the list, the remembered reports and the pending lookups. */
    static final int MAX_REPORTS = 1_000;

    /** Pruning does not change the trail's last id, so a cached list also expires. */
    private static final long CACHE_MS = TimeUnit.MINUTES.toMillis(10);
    private static final Logger LOG = System.getLogger(SplitTransactionLog.class.getName());

    private final AccessStore store;
    private final StoredAudit trail;
    private final Authorizer authorizer;
    private final Executor lookups;
    private final BrokerClock clock;
    private final AtomicLong count = new AtomicLong();
    /** The latest reports that are known to be recorded, oldest first. Guarded by this. */
    private final Set<Key> recorded = new LinkedHashSet<>();
    /** The repeats whose lookup is pending. Guarded by this. */
    private final Set<Key> lookingUp = new HashSet<>();
    private volatile Cached cached;

    /** What a report and its repeats have in common. */
    private record Key(String xid, String details) {

        static Key of(Entry entry) {
            return new Key(entry.subject(), entry.after());
        }
    }

    private record Cached(long lastAuditId, long expiresMs, List<Split> splits) {
    }

    /** @param lookups may block on the store */
    SplitTransactionLog(AccessStore store, StoredAudit trail, Authorizer authorizer, Executor lookups, BrokerClock clock) {
        this.store = store;
        this.trail = trail;
        this.authorizer = authorizer;
        this.lookups = lookups;
        this.clock = clock;
    }

    /** The split transactions that this broker has recorded since its start. */
    public long count() {
        return count.get();
    }

    /**
     * Records a report unless it is recorded already. Does not block.
     *
     * @param report   an entry of {@link SplitEntries}
     * @param repeated whether this or another broker may have recorded it already
     * @return false if that is not known yet, so that the client must repeat the report
     */
    public synchronized boolean record(Entry report, boolean repeated) {
        Key key = Key.of(report);
        if (!repeated || recorded.contains(key)) {
            recordOnce(report);
            return true;
        }
        if (lookingUp.size() < MAX_REPORTS && lookingUp.add(key)) {
            try {
                lookups.execute(() -> recordUnlessStored(report));
            } catch (RejectedExecutionException shuttingDown) {
                lookingUp.remove(key);
            }
        }
        return false;
    }

    private void recordUnlessStored(Entry report) {
        try {
            trail.write();
            if (read(report.subject()).containsKey(Key.of(report))) {
                remember(report);
            } else {
                recordOnce(report);
            }
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, () -> "The repeated report of split transaction " + report.subject() + " waits for the metadata database", e);
        } finally {
            synchronized (this) {
                lookingUp.remove(Key.of(report));
            }
        }
    }

    /** The cause is not logged, because it can quote users' data. */
    private synchronized void recordOnce(Entry report) {
        if (!remember(report)) {
            return;
        }
        Split split = SplitEntries.toSplit(report).orElseThrow();
        trail.add(List.of(new AuditedChange(report, null, null)));
        LOG.log(Level.WARNING, "Transaction " + split.xid() + " of " + split.server() + " is split: Milena's branch "
                + (split.committed() ? "committed" : "rolled back") + ", but another resource failed to do the same. Source: " + split.source()
                + ". Records: " + split.records() + ". The topics and that resource may disagree. "
                + "Find the cause on the console's Transactions page, and follow docs/operate/data-sources.md#a-split-transaction");
        count.incrementAndGet();
    }

    /** Returns whether the report was unknown. */
    private synchronized boolean remember(Entry report) {
        boolean added = recorded.add(Key.of(report));
        if (recorded.size() > MAX_REPORTS) {
            recorded.remove(recorded.iterator().next());
        }
        return added;
    }

    @Override
    public Page<Split> list(Caller caller, ListQuery query) {
        Authorization user = new Authorization(authorizer, Principal.of(caller));
        Decision decision = user.authorize(Operation.MONITOR, Resource.CLUSTER);
        if (!decision.isAllowed()) {
            throw AccessErrors.refused(decision.error(), decision.reason());
        }
        if (user.nameLimits() != NameLimits.NONE) { // a report's texts can name any topic or group
            return new Page<>(List.of(), 0);
        }
        boolean seesCause = user.allows(Operation.READ, Resource.all(ResourceType.TOPIC));
        String search = query.search().toLowerCase(Locale.ROOT);
        List<Split> matching = latest().stream().filter(split -> matches(split, search)).toList();
        Stream<Split> page = matching.stream().skip(query.from()).limit(query.size());
        return new Page<>(page.map(split -> seesCause ? split : split.withoutCause()).toList(), matching.size());
    }

    private static boolean matches(Split split, String search) {
        return Stream.of(split.xid(), split.server(), split.source(), split.records())
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    /** A search scans the trail, so its result is cached until an entry is added. */
    private List<Split> latest() {
        try {
            trail.write();
            long lastAuditId = store.lastAuditId();
            Cached known = cached;
            if (known == null || known.lastAuditId() != lastAuditId || clock.millis() >= known.expiresMs()) {
                known = new Cached(lastAuditId, clock.millis() + CACHE_MS, List.copyOf(read(SplitEntries.OPERATION).values()));
                cached = known;
            }
            return known.splits();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "Split transactions cannot be read from the metadata database", e);
            throw new OperationException(Errors.BROKER_NOT_AVAILABLE.code(), Errors.BROKER_NOT_AVAILABLE.name(), /* retriable */ true,
                    "Split transactions cannot be listed, because the metadata database is unavailable");
        }
    }

    /** Returns the latest stored reports that match the text, newest first. Entries of other operations can match too, and are skipped. */
    private Map<Key, Split> read(String text) {
        Map<Key, Split> splits = new LinkedHashMap<>();
        long before = Long.MAX_VALUE;
        List<Entry> entries;
        do {
            entries = store.searchAudit(new Query(text, null, null, before, MAX_REPORTS));
            for (Entry entry : entries) {
                before = entry.id();
                if (splits.size() < MAX_REPORTS) {
                    SplitEntries.toSplit(entry).ifPresent(split -> splits.putIfAbsent(Key.of(entry), split));
                }
            }
        } while (entries.size() == MAX_REPORTS && splits.size() < MAX_REPORTS);
        return splits;
    }
}
