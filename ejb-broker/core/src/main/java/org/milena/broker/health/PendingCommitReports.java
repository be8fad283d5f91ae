package org.milena.broker.health;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.cluster.PendingCommits.Commit;
import org.milena.broker.time.BrokerClock;

/**
 * The latest report of each application server that has pending commits, in memory. The servers report to every broker (decision 100).
 * At the limit, new servers are refused and known ones are still updated, so no client can evict another's report. Thread-safe; never blocks.
 */
public final class PendingCommitReports {

    /** A server reports every 5 seconds, plus the time that it waits for brokers that hang. */
    public static final long EXPIRY_MS = 35_000;
    public static final int MAX_SERVERS = 200;

    private final BrokerClock clock;
    private final Map<String, Entry> servers = new TreeMap<>();

    /** @param expiresMs on the monotonic clock */
    private record Entry(PendingCommits report, long expiresMs) {
    }

    public PendingCommitReports(BrokerClock clock) {
        this.clock = clock;
    }

    /**
     * Replaces a server's report, or removes it if the new one is empty.
     *
     * @return false if too many other servers have a report
     */
    public synchronized boolean report(String server, PendingCommits report) {
        removeExpired();
        servers.remove(server);
        if (report.commits().isEmpty()) {
            return true;
        }
        if (servers.size() >= MAX_SERVERS) {
            return false;
        }
        servers.put(server, new Entry(report, clock.monotonicMillis() + EXPIRY_MS));
        return true;
    }

    /** Returns the current reports, none of which is empty. */
    public synchronized SortedMap<String, PendingCommits> byServer() {
        removeExpired();
        SortedMap<String, PendingCommits> reports = new TreeMap<>();
        servers.forEach((server, entry) -> reports.put(server, entry.report()));
        return reports;
    }

    private void removeExpired() {
        long nowMs = clock.monotonicMillis();
        servers.values().removeIf(entry -> nowMs >= entry.expiresMs());
    }

    /** Returns each commit once, although a server with several resource managers reports it under each name. */
    public PendingCommits all() {
        Map<List<String>, Commit> distinct = new LinkedHashMap<>();
        long omitted = 0;
        for (PendingCommits report : byServer().values()) {
            report.commits().forEach(commit -> distinct.putIfAbsent(List.of(commit.xid(), commit.database()), commit));
            omitted += report.omitted();
        }
        List<Commit> oldestFirst = distinct.values().stream().sorted(Comparator.comparing(Commit::since)).toList();
        return new PendingCommits(oldestFirst, (int) Math.min(omitted, Integer.MAX_VALUE));
    }

    /** Always up, because a restart would not help. Health needs no login, so the warning names neither a database nor a cause. */
    public Check check() {
        SortedMap<String, PendingCommits> reports = byServer();
        if (reports.isEmpty()) {
            return Check.up(Map.of());
        }
        String names = String.join(", ", reports.keySet());
        String warning = "Database commits are pending on " + names + ", so their rows stay locked and their records invisible. "
                + "The console's Transactions page has the cause";
        return new Check(true, Map.of(Check.WARNING, warning), List.of(new HealthWarning(HealthWarning.Code.PENDING_COMMITS, names)));
    }
}
