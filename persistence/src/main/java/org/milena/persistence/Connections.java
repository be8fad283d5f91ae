package org.milena.persistence;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;

/**
 * Connections to a database of our own. {@linkplain ConnectionPool A few} to PostgreSQL are kept open, because an idle broker polls it all the
 * time; {@link ConnectionGuard} validates them before each use.
 *
 * <p>An H2 database is opened by its first connection and closed with its last; one is therefore kept until {@link #close()}, and
 * {@linkplain ConnectionPool a few more} for use.
 *
 * <p>Thread-safe.
 */
final class Connections implements PlainDataSource, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    /** The changes of topics, the producer ids and the health check may want one each at the same time. */
    private static final int KEPT_TO_H2 = 3;
    /** For the heartbeat and one other caller. All brokers of a cluster count towards max_connections. */
    private static final int KEPT_TO_POSTGRESQL = 2;

    private final java.sql.Driver driver;
    private final String url;
    private final Properties properties = new Properties();
    private final boolean h2;
    /** Null for H2. */
    private final PostgreSqlUrl postgreSql;
    /** To H2, until it is closed; guarded by this. */
    private Connection keptOpen;
    /** To PostgreSQL, or to the same open H2 database; replaced only while holding this. */
    private volatile ConnectionPool kept;
    /** Of the same; null where it is another process's. Guarded by this. */
    private H2File file;

    Connections(DatabaseSettings settings) throws SQLException {
        h2 = settings.url().startsWith("jdbc:h2:");
        postgreSql = h2 ? null : new PostgreSqlUrl(settings);
        // Without a delay every commit is written before it returns; H2's own default loses the last half second of a
        // halted process. The shutdown hook is ours to avoid: it would hold our class loader until the server ends.
        url = h2 ? ChunkSyncFilePath.url(settings.url()) + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0" : postgreSql.url();
        driver = h2 ? org.h2.Driver.load() : new org.postgresql.Driver();
        if (h2) {
            unregisterH2();
        } else {
            unregisterPostgreSql();
        }
        if (settings.user() != null) {
            properties.setProperty("user", settings.user());
        }
        if (settings.password() != null) {
            properties.setProperty("password", settings.password());
        }
        if (!h2) {
            properties.putAll(postgreSql.properties());
            List<String> hosts = postgreSql.urlsOfHosts();
            ConnectionPool.Opener opener = hosts.size() > 1 ? new PrimarySearch(hosts, this::connectToPostgreSql) : () -> connectToPostgreSql(url);
            kept = new ConnectionPool(opener, KEPT_TO_POSTGRESQL);
        }
        try {
            if (h2) {
                openH2();
            }
        } catch (SQLException e) {
            unregisterDrivers();
            throw e;
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        return h2 ? connectToH2() : kept.borrow();
    }

    private Connection connectToPostgreSql(String hostUrl) throws SQLException {
        Connection connection = connect(hostUrl);
        if (!postgreSql.setsSocketTimeout()) {
            connection.setNetworkTimeout(Runnable::run, 0); // each loan sets its own
        }
        return connection;
    }

    private Connection connect(String target) throws SQLException {
        Connection connection = driver.connect(target, properties);
        if (connection == null) {
            throw new SQLException("no driver for " + Redaction.of(target));
        }
        return connection;
    }

    private void openH2() throws SQLException {
        keptOpen = connect(url);
        kept = new ConnectionPool(() -> connect(url), KEPT_TO_H2);
        file = H2File.of(keptOpen);
    }

    /**
     * H2 closes its file when it can't write, because the disk is full, say. It is opened again here: there may be space now. Left to itself, H2
     * would do so too late, and from then on for each connection anew, with the file unlocked in between.
     */
    private synchronized Connection connectToH2() throws SQLException {
        if (keptOpen == null) {
            throw new SQLException("The metadata database is closed");
        }
        try {
            execute("SELECT 1");
            return kept.borrow();
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.WARNING, "Opening the metadata database again: " + Redaction.of(e).getMessage());
            letGo();
            openH2();
            return kept.borrow();
        }
    }

    /** What is left of a transaction in the closed file can make H2 forget that the new one is open; nobody could open it any more. */
    private void letGo() {
        kept.abandon();
        try (Connection closing = keptOpen) {
            execute("SHUTDOWN IMMEDIATELY");
        } catch (SQLException e) {
            // it was closed already
        }
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = keptOpen.createStatement()) {
            statement.execute(sql);
        }
    }

    /** After a change that is on disk. It stands whatever happens here; the next one meets what is wrong with the file. */
    synchronized void cleanFile() {
        if (keptOpen != null && file != null) {
            try {
                file.compactIfNeeded();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "The file of the metadata database could not be compacted, so it keeps growing. Check its disk",
                        e);
            }
        }
    }

    /** Closes an H2 file at once, with its lock, whoever still holds a connection. */
    @Override
    public synchronized void close() {
        try {
            if (keptOpen != null) {
                kept.abandon();
                execute("SHUTDOWN");
            } else if (!h2) {
                kept.close();
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.WARNING, "Closing the metadata database: " + Redaction.of(e).getMessage());
        } finally {
            keptOpen = null;
            unregisterDrivers();
        }
    }

    /**
     * Drivers register themselves with the JVM when their classes load. Left there, they would hold our class loader; and whoever asks the JVM for drivers
     * gets those of the same names registered that his own class loader sees. The one that we don't use is loaded here, so that it does not happen later.
     */
    private static void unregisterDrivers() {
        unregisterH2();
        unregisterPostgreSql();
    }

    private static void unregisterH2() {
        org.h2.Driver.unload();
    }

    private static void unregisterPostgreSql() {
        try {
            if (org.postgresql.Driver.isRegistered()) {
                org.postgresql.Driver.deregister();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
