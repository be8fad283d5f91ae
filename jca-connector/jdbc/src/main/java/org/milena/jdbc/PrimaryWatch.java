package org.milena.jdbc;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.postgresql.ds.common.BaseDataSource;

/**
 * Follows the primary among the hosts of a data source. New connections go straight to it, and those to a former or lost primary are aborted.
 *
 * <p>The driver alone does not survive a host that has gone silent. That host uses up the {@code connectTimeout} of all hosts, a statement on it
 * waits without a limit, and a pool's validation takes seconds for each idle connection. An application whose threads all wait in this way opens
 * no new connection, so only a check in the background can notice the failover.
 *
 * <p>Thread-safe. While connections are in use, each host has a daemon thread with a connection of its own. Data sources with the same URL and
 * credentials share them. No I/O is done under this object's lock.
 */
final class PrimaryWatch {

    private static final Logger LOG = System.getLogger(PrimaryWatch.class.getName());

    private static final long CHECK_INTERVAL_MS = 500;
    /** How long a caller waits for a promotion, or for a primary that has missed one check. */
    private static final long PRIMARY_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);
    /** How long the checks continue after the last request for a connection, if none is open. */
    private static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** After this, the primary may have dropped the connections. A statement that waits for its response would never notice that. */
    private static final long UNREACHABLE_NANOS = TimeUnit.MILLISECONDS.toNanos(Session.RESPONSE_TIMEOUT_MS);
    private static final String UNABLE_TO_CONNECT = "08001";
    private static final Set<String> PRIMARY_TARGETS = Set.of("any", "primary", "master");

    private static final Map<Key, PrimaryWatch> WATCHES = new ConcurrentHashMap<>();

    private record Key(String url, String user, String password) {
    }

    private enum State { UNCHECKED, PRIMARY, STANDBY, FAILED }

    /** The result of a host's last check. The failure is null unless the state is FAILED. */
    private record Check(State state, SQLException failure) {

        /** A server that refuses a login has responded. */
        boolean isUnreachable() {
            return failure != null && failure.getCause() instanceof IOException;
        }

        @Override
        public String toString() {
            return failure == null ? "read-only" : Xa.reason(failure);
        }
    }

    private final Key key;
    private final List<PostgreSqlHost> hosts;
    /** Has an entry for each host whose thread runs. */
    private final Map<PostgreSqlHost, Check> checks = new HashMap<>();
    /** The connections to {@link #primary}. */
    private final Map<Connection, Boolean> connections = new WeakHashMap<>();
    /** The last host that was the primary, or null. It is replaced only when it no longer is one, and another host is. */
    private PostgreSqlHost primary;
    private long primaryRespondedNanos;
    private int waitingCallers;
    private long lastRequestNanos;

    private PrimaryWatch(Key key, List<PostgreSqlHost> hosts) {
        this.key = key;
        this.hosts = hosts;
    }

    /** Whether the data source has several hosts, and asks neither for standbys nor for load balancing. */
    static boolean appliesTo(BaseDataSource source) {
        return source.getServerNames().length > 1 && PRIMARY_TARGETS.contains(source.getTargetServerType()) && !source.getLoadBalanceHosts();
    }

    static Connection connect(BaseDataSource source, String user, String password) throws SQLException {
        Key key = new Key(source.getUrl(), user, password);
        return WATCHES.computeIfAbsent(key, absent -> new PrimaryWatch(key, PostgreSqlHost.allOf(source, user, password))).connect();
    }

    /** The last check of the primary may precede a failover, so a host that cannot be reached is followed by a second search. */
    private Connection connect() throws SQLException {
        PostgreSqlHost host = awaitPrimary();
        try {
            return connectTo(host);
        } catch (SQLException e) {
            Check failed = new Check(State.FAILED, e);
            if (!failed.isUnreachable()) {
                throw e;
            }
            doubt(host, failed);
        }
        return connectTo(awaitPrimary());
    }

    private synchronized void doubt(PostgreSqlHost host, Check failed) {
        checks.replace(host, failed);
    }

    private Connection connectTo(PostgreSqlHost host) throws SQLException {
        Connection connection = host.connectToPrimary();
        if (!register(host, connection)) {
            Abort.now(connection);
            throw new SQLException(host + " is no longer the primary", UNABLE_TO_CONNECT);
        }
        return connection;
    }

    private synchronized boolean register(PostgreSqlHost host, Connection connection) {
        if (host != primary) {
            return false;
        }
        connections.put(connection, true);
        startChecks();
        return true;
    }

    private synchronized PostgreSqlHost awaitPrimary() throws SQLException {
        long began = System.nanoTime();
        startChecks();
        waitingCallers++;
        try {
            while (!isPrimary(primary)) {
                boolean allChecked = checks.values().stream().noneMatch(check -> check.state() == State.UNCHECKED);
                if (allChecked && System.nanoTime() - began > PRIMARY_WAIT_NANOS) {
                    throw noPrimary();
                }
                wait(CHECK_INTERVAL_MS);
            }
            return primary;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("The wait for a primary was interrupted", UNABLE_TO_CONNECT, e);
        } finally {
            waitingCallers--;
            lastRequestNanos = System.nanoTime();
        }
    }

    private boolean isPrimary(PostgreSqlHost host) {
        return checks.containsKey(host) && checks.get(host).state() == State.PRIMARY;
    }

    private SQLException noPrimary() {
        String states = hosts.stream().map(host -> host + ": " + checks.get(host)).collect(Collectors.joining("; "));
        // A refused login is the cause only if every host refuses it, because the others may yet become the primary.
        boolean haveAllResponded = checks.values().stream().allMatch(check -> check.failure() != null && !check.isUnreachable());
        SQLException cause = haveAllResponded ? checks.get(hosts.get(0)).failure() : null;
        return new SQLException("No host of PostgreSQL is available as the primary. " + states, UNABLE_TO_CONNECT, cause);
    }

    private void startChecks() {
        for (PostgreSqlHost host : hosts) {
            if (!checks.containsKey(host)) {
                Thread thread = new Thread(null, () -> checkWhileInUse(host), "milena-primary-watch", 0, false);
                thread.setContextClassLoader(PrimaryWatch.class.getClassLoader());
                thread.setDaemon(true);
                thread.start();
                checks.put(host, new Check(State.UNCHECKED, null));
            }
        }
    }

    private void checkWhileInUse(PostgreSqlHost host) {
        try (PostgreSqlHost.Probe probe = host.newProbe()) {
            do {
                record(host, check(probe)).forEach(Abort::now);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(CHECK_INTERVAL_MS));
            } while (continueChecks(host));
        }
    }

    private static Check check(PostgreSqlHost.Probe probe) {
        try {
            return new Check(probe.isWritable() ? State.PRIMARY : State.STANDBY, null);
        } catch (SQLException e) {
            return new Check(State.FAILED, e);
        } catch (RuntimeException | Error e) { // Callers wait for this thread's result, so it must not end.
            return new Check(State.FAILED, new SQLException(e.toString(), e));
        }
    }

    /** Returns the connections to abort: all, if this host has replaced the primary, or is the primary and has been unreachable for too long. */
    private synchronized List<Connection> record(PostgreSqlHost host, Check check) {
        checks.put(host, check);
        notifyAll();
        if (isPrimary(host) && !isPrimary(primary)) {
            primary = host;
            primaryRespondedNanos = System.nanoTime();
            return takeConnections("the primary is now " + host);
        }
        if (host != primary) {
            return List.of();
        }
        if (!check.isUnreachable()) {
            primaryRespondedNanos = System.nanoTime();
        }
        boolean isLost = System.nanoTime() - primaryRespondedNanos > UNREACHABLE_NANOS;
        return isLost ? takeConnections("the primary " + host + " is unreachable") : List.of();
    }

    private List<Connection> takeConnections(String reason) {
        List<Connection> taken = new ArrayList<>(connections.keySet());
        connections.clear();
        if (!taken.isEmpty()) {
            LOG.log(Level.WARNING, "Closing " + taken.size() + " connection(s) to PostgreSQL, because " + reason
                    + ". The statements that wait on them fail");
        }
        return taken;
    }

    private synchronized boolean continueChecks(PostgreSqlHost host) {
        connections.keySet().removeIf(PrimaryWatch::isClosed);
        if (waitingCallers > 0 || !connections.isEmpty() || System.nanoTime() - lastRequestNanos < LINGER_NANOS) {
            return true;
        }
        checks.remove(host);
        if (checks.isEmpty()) {
            WATCHES.remove(key, this);
        }
        return false;
    }

    private static boolean isClosed(Connection connection) {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }
}
