package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Reports the possible losses that no transaction manager asks about. Each is logged once, and listed with the pending commits for an hour, so
 * that the brokers show and alert it. Thread-safe.
 */
final class LossReports {

    /** In place of the Xid, if the transactions are not known. */
    static final String NO_XID = "unknown";

    private static final Logger LOG = System.getLogger(LossReports.class.getName());

    private static final long LISTED_NANOS = TimeUnit.HOURS.toNanos(1);

    private record Key(String xid, String database) {
    }

    private record Report(Map<String, String> entry, long nanos) {
    }

    private final Map<Key, Report> reports = new ConcurrentHashMap<>();

    /** @param details only for the log */
    void report(String xid, Database database, String event, String details) {
        removeExpired();
        String cause = "The outcome is unknown: " + event + ". Check whether the rows exist, and otherwise repeat their changes";
        Map<String, String> entry = Progress.entry(xid, database, System.currentTimeMillis(), cause);
        if (reports.putIfAbsent(new Key(xid, database.name()), new Report(entry, System.nanoTime())) == null) {
            LOG.log(Level.ERROR, "Records may lack their rows in " + database.name() + ". " + cause + details);
        }
    }

    List<Map<String, String>> list() {
        removeExpired();
        return reports.values().stream().map(Report::entry).toList();
    }

    private void removeExpired() {
        reports.values().removeIf(report -> System.nanoTime() - report.nanos() > LISTED_NANOS);
    }
}
