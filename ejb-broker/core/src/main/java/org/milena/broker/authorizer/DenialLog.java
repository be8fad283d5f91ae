package org.milena.broker.authorizer;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.milena.broker.api.security.Access;
import org.milena.broker.api.security.Denial;
import org.milena.broker.api.security.Verdict;
import org.milena.broker.time.BrokerClock;

/**
 * Counts, aggregates and logs the denials of one broker. It keeps the {@value #MAX_ENTRIES} accesses that were denied most recently. Each is logged
 * at most once a minute, and all of them in at most {@value #MAX_LINES_PER_MINUTE} lines. Thread-safe.
 */
public final class DenialLog {

    /** The category of the log lines, which have the level INFO. */
    public static final String CATEGORY = "org.milena.authorizer";
    static final int MAX_ENTRIES = 1_000;
    static final int MAX_LINES_PER_MINUTE = 100;

    private static final Logger LOG = System.getLogger(CATEGORY);
    private static final long MINUTE_MS = 60_000;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    /** The arguments of a denied call, with which it can be decided again. */
    record Attempt(Principal principal, Operation operation, Resource resource) {
    }

    private record Key(Access access, boolean enforced) {
    }

    /** @param loggedMinute the minute of the monotonic clock in which the access was last logged */
    private record Entry(Attempt attempt, Denial denial, long loggedMinute) {
    }

    private final BrokerClock clock;
    private final LongAdder enforcedCount = new LongAdder();
    private final LongAdder shadowCount = new LongAdder();
    // Guarded by this.
    private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long minute;
    private int linesInMinute;

    DenialLog(BrokerClock clock) {
        this.clock = clock;
    }

    void record(Attempt attempt, Access access, Verdict verdict, boolean enforced) {
        (enforced ? enforcedCount : shadowCount).increment();
        Denial due = add(attempt, new Key(access, enforced), verdict);
        if (due != null) {
            LOG.log(Level.INFO, UNPRINTABLE.matcher("Principal = " + access.principal() + (enforced ? " is" : " would be") + " Denied operation = "
                    + access.operation() + " from host = " + access.host() + " on resource = " + access.resourceType() + ":LITERAL:"
                    + access.resourceName() + " (count " + due.count() + " since " + due.first() + "). " + verdict.explanation()).replaceAll("?"));
        }
    }

    /** Returns the aggregated denial if it is to be logged now, and otherwise null. */
    private synchronized Denial add(Attempt attempt, Key key, Verdict verdict) {
        long thisMinute = Math.floorDiv(clock.monotonicMillis(), MINUTE_MS);
        if (thisMinute != minute) {
            minute = thisMinute;
            linesInMinute = 0;
        }
        Instant now = Instant.ofEpochMilli(clock.millis());
        Entry known = entries.get(key);
        Denial denial = new Denial(key.access(), verdict, key.enforced(), known == null ? 1 : known.denial().count() + 1,
                known == null ? now : known.denial().first(), now);
        long logged = known == null ? Long.MIN_VALUE : known.loggedMinute();
        boolean isDue = logged != minute && linesInMinute < MAX_LINES_PER_MINUTE;
        entries.put(key, new Entry(attempt, denial, isDue ? minute : logged));
        if (entries.size() > MAX_ENTRIES) {
            entries.remove(entries.keySet().iterator().next());
        }
        linesInMinute += isDue ? 1 : 0;
        return isDue ? denial : null;
    }

    /** The aggregated denials whose latest attempt passes the test, which runs outside the lock. */
    List<Denial> recent(Predicate<Attempt> test) {
        List<Entry> all;
        synchronized (this) {
            all = List.copyOf(entries.values());
        }
        return all.stream().filter(entry -> test.test(entry.attempt())).map(Entry::denial).toList();
    }

    /** The number of denials since the broker started. */
    public long enforcedCount() {
        return enforcedCount.sum();
    }

    /** The number of operations that were served in shadow mode and would have been denied. */
    public long shadowCount() {
        return shadowCount.sum();
    }
}
