package org.milena.jdbc;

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
        uses.values().removeIf(this::isAbandoned);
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

    /** Returns whether the data source is still deployed, and otherwise forgets it. One whose login is refused may be corrected. */
    synchronized boolean isInUse(Database database) {
        Use use = uses.get(database.login());
        if (use != null && use.connections.isEmpty() && !isRetried(use)) {
            uses.remove(database.login());
        }
        return uses.containsKey(database.login());
    }

    private boolean isRetried(Use use) {
        return use.isRequested && nanoClock.getAsLong() - use.requestedNanos < RETRY_NANOS;
    }

    private boolean isAbandoned(Use use) {
        return use.isRequested && use.connections.isEmpty() && !isRetried(use);
    }

    synchronized List<Database> writable() {
        return uses.values().stream().map(use -> use.database).filter(Database::mayWrite).toList();
    }
}
