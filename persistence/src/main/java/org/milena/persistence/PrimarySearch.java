package org.milena.persistence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Opens connections to the primary among several PostgreSQL hosts, by trying them in parallel.
 *
 * <p>The driver tries one host after the other, within one {@code connectTimeout} for all of them. A silent host, such as one in a lost zone, uses
 * that up and leaves a millisecond for each further host. The driver also skips a standby for {@code hostRecheckSeconds} after its promotion.
 *
 * <p>Once another host is the primary, the connections to a failed host are aborted, so that their statements do not wait for their deadlines.
 *
 * <p>Thread-safe. One search runs at a time, with a thread for each host, so waiting callers do not multiply the load on the standbys.
 */
final class PrimarySearch implements ConnectionPool.Opener {

    /** Connects to one host, and fails unless it is writable. */
    interface HostOpener {
        Connection open(String url) throws SQLException;
    }

    private static final System.Logger LOG = System.getLogger(PrimarySearch.class.getName());

    /** The head start of the last primary, and the pause before a host that has refused is tried again while another one is silent. */
    private static final long PAUSE_MS = 400;

    private record Found(String url, Connection connection) {
    }

    private final List<String> urls;
    private final HostOpener opener;
    /** The connections that may still be open, each with the URL of its host. */
    private final Map<Connection, String> opened = new ConcurrentHashMap<>();
    /** The hosts whose last attempt has failed. */
    private final Set<String> failedHosts = ConcurrentHashMap.newKeySet();
    private volatile String primary;
    private volatile SQLException lastFailure;

    /** @param urls one for each host */
    PrimarySearch(List<String> urls, HostOpener opener) {
        this.urls = urls;
        this.opener = opener;
        this.primary = urls.get(0);
    }

    /** Fails when every host has failed once. A caller that has waited for a failed search shares its failure. */
    @Override
    public Connection open() throws SQLException {
        SQLException earlierFailure = lastFailure;
        synchronized (this) {
            if (lastFailure != earlierFailure) {
                throw new SQLException(lastFailure.getMessage(), lastFailure.getSQLState(), lastFailure);
            }
            Found found = search();
            if (!found.url().equals(primary)) {
                LOG.log(System.Logger.Level.INFO, "The primary of the metadata database is {0}", Redaction.of(found.url()));
            }
            primary = found.url();
            dropObsoleteConnections();
            opened.put(found.connection(), found.url());
            return found.connection();
        }
    }

    private Found search() throws SQLException {
        CompletableFuture<Found> result = new CompletableFuture<>();
        Map<String, SQLException> failures = new ConcurrentHashMap<>();
        for (String url : urls) {
            Thread thread = ConnectionGuard.newThread(() -> tryHost(url, result, failures));
            thread.setUncaughtExceptionHandler((ended, error) -> result.completeExceptionally(error));
            thread.start();
        }
        try {
            return result.get();
        } catch (ExecutionException e) {
            lastFailure = e.getCause() instanceof SQLException sql ? sql : new SQLException(e.getCause().toString(), e.getCause());
            throw lastFailure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            if (!result.cancel(false)) {
                result.thenAccept(found -> Abort.now(found.connection()));
            }
            throw new SQLException("The search for the primary was interrupted", Loan.CONNECTION_FAILURE, e);
        }
    }

    private void tryHost(String url, CompletableFuture<Found> result, Map<String, SQLException> failures) {
        if (!url.equals(primary)) {
            pause(result);
        }
        while (!result.isDone()) {
            try {
                Connection connection = opener.open(url);
                failedHosts.remove(url);
                if (!result.complete(new Found(url, connection))) {
                    connection.close();
                }
            } catch (SQLException e) {
                failedHosts.add(url);
                dropObsoleteConnections();
                failures.put(url, e);
                if (failures.size() == urls.size()) {
                    result.completeExceptionally(mostInformative(failures.values()));
                }
                pause(result);
            }
        }
    }

    private static void pause(CompletableFuture<Found> result) {
        result.handle((found, error) -> true).completeOnTimeout(false, PAUSE_MS, TimeUnit.MILLISECONDS).join();
    }

    /** A permanent refusal, such as of the password; otherwise a server's response, which has no I/O error as its cause. */
    private static SQLException mostInformative(Collection<SQLException> failures) {
        return failures.stream()
            .min(Comparator.<SQLException, Boolean>comparing(ConnectionFailure::isTransient).thenComparing(failure -> failure.getCause() != null))
            .orElseThrow();
    }

    private void dropObsoleteConnections() {
        opened.forEach((connection, url) -> {
            boolean isReplaced = !url.equals(primary) && failedHosts.contains(url);
            if (isReplaced) {
                Abort.now(connection);
            }
        });
        opened.keySet().removeIf(PrimarySearch::isClosed);
    }

    private static boolean isClosed(Connection connection) {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }
}
