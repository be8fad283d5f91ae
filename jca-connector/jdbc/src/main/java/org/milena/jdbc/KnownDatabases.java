package org.milena.jdbc;

import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.milena.jdbc.Database.Login;

/**
 * The databases in which a recovered transaction may have a branch, and which of them are worth waiting for.
 *
 * <p>A server does not tell a driver that a data source was removed. So one counts as deployed while it has an open connection, or while the
 * server keeps failing to open one. Thread-safe.
 */
final class KnownDatabases {

    /** Longer than two periods of WildFly's recovery, each of which requests a connection. */
    static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final String INVALID_AUTHORIZATION_CLASS = "28";
    /** No such database in PostgreSQL, no right to connect to it, and either in MariaDB. */
    private static final Set<String> REFUSED_DATABASE = Set.of("3D000", "42501", "42000");

    /** How the server uses one login. */
    private static final class Use {

        private final Set<Object> connections = Collections.newSetFromMap(new WeakHashMap<>());
        private Database database;
        /** Whether the latest request for a connection is running or has failed. */
        private boolean isRequested;
        private long requestedNanos;
    }

    private final Map<Login, Use> uses = new HashMap<>();
    private final LongSupplier nanoClock;

    KnownDatabases(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    synchronized void requested(Database database) {
        Use use = useOf(database);
        use.isRequested = true;
        use.requestedNanos = nanoClock.getAsLong();
    }

    synchronized void opened(Database database, Object connection) {
        Use use = useOf(database);
        use.isRequested = false;
        use.connections.add(connection);
    }

    synchronized void closed(Database database, Object connection) {
        Use use = uses.get(database.login());
        if (use != null) {
            use.connections.remove(connection);
        }
    }

    private Use useOf(Database database) {
        Use use = uses.computeIfAbsent(database.login(), login -> new Use());
        use.database = database;
        return use;
    }

    /** Notes a failed connection, and returns whether a later one may succeed for a data source that is still deployed. */
    synchronized boolean failed(Database database, Throwable failure) {
        Use use = uses.get(database.login());
        if (use == null) {
            return false;
        }
        if (!use.connections.isEmpty()) {
            return !isRefusal(failure);
        }
        boolean isRetried = use.isRequested && nanoClock.getAsLong() - use.requestedNanos < RETRY_NANOS;
        if (isRefusal(failure) || !isRetried) {
            uses.remove(database.login());
            return false;
        }
        return true;
    }

    synchronized List<Database> writable() {
        return uses.values().stream().map(use -> use.database).filter(Database::mayWrite).toList();
    }

    private static boolean isRefusal(Throwable failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            String state = each instanceof SQLException sql ? String.valueOf(sql.getSQLState()) : "";
            if (state.startsWith(INVALID_AUTHORIZATION_CLASS) || REFUSED_DATABASE.contains(state)) {
                return true;
            }
        }
        return false;
    }
}
