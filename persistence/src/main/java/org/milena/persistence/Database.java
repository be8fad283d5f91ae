package org.milena.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.EntityTransaction;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import javax.naming.NamingException;
import javax.sql.DataSource;

/**
 * The metadata database, open. Threads may share it; every call blocks, and commits a transaction of its own. On PostgreSQL every
 * call has {@linkplain Deadlines a deadline}, and runs only on a writable server.
 *
 * <p>With a data source of the server, call it on a thread that has no JTA transaction: the server would enlist the connection.
 */
public final class Database implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Database.class.getName());

    /** A host that boots starts its servers side by side. */
    private static final long PATIENCE_MS = 30_000;

    /**
     * Within the transaction: a pooler may give each to another session, and refuses settings at the start of a connection. A process that
     * stands still in the middle loses its transaction, as others may wait for what it has locked.
     */
    private static final String SAFELY = "select set_config('synchronous_commit', 'on', true), "
        + "set_config('idle_in_transaction_session_timeout', '5s', true)";

    private final DatabaseSettings settings;
    /** Milena's own connections, or the data source of the server. */
    private final DataSource pool;
    private final ConnectionGuard guard;
    private final DataSource dataSource;
    /** For heartbeats and health checks. */
    private final DataSource probes;
    private final EntityManagerFactory factory;
    /** Held for writing while H2's file is rewritten. */
    private final ReadWriteLock atWork = new ReentrantReadWriteLock();
    private final boolean h2;
    private final Heartbeat heartbeat;

    private Database(DatabaseSettings settings, DataSource pool, Deadlines deadlines, ThreadFactory threads) throws SQLException {
        this.settings = settings;
        this.pool = pool;
        guard = new ConnectionGuard(pool, toString(), deadlines, threads);
        try {
            boolean ownH2 = settings.url() != null && settings.url().startsWith("jdbc:h2:");
            PersistenceUnit.Product product = product(ownH2 ? pool : guard.forUse(Deadlines.Use.TRANSACTION));
            h2 = product.name().equals("H2");
            dataSource = sourceFor(Deadlines.Use.TRANSACTION);
            probes = sourceFor(Deadlines.Use.PROBE);
            Migrations.run(dataSource, sourceFor(Deadlines.Use.MIGRATION), Database.class.getClassLoader());
            factory = PersistenceUnit.createFactory(dataSource, product);
        } catch (SQLException | RuntimeException | Error e) {
            guard.close();
            throw e;
        }
        heartbeat = new Heartbeat(probes);
    }

    /** H2 is a file in this process: it has no standby and no socket. */
    private DataSource sourceFor(Deadlines.Use use) {
        return h2 ? pool : guard.forUse(use);
    }

    /**
     * Opens the database, creates or migrates its schema. One that can't be reached yet, or is just starting, is waited for.
     *
     * @throws DatabaseException the message names the database and the cause
     */
    public static Database open(DatabaseSettings settings) {
        long began = System.nanoTime();
        for (boolean said = false; ; said = true) {
            try {
                return openNow(settings, ConnectionGuard::newThread);
            } catch (DatabaseException e) {
                if (!ConnectionFailure.isTransient(e) || System.nanoTime() - began > TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS)) {
                    throw e;
                }
                if (!said) {
                    LOG.log(System.Logger.Level.INFO, "{0}; trying again for {1} s", e.getMessage(), PATIENCE_MS / 1000);
                }
            }
            ServerDataSource.pause();
        }
    }

    /** One attempt. */
    static Database openNow(DatabaseSettings settings, ThreadFactory threads) {
        try {
            return openOn(settings.jndiName() == null ? new Connections(settings) : ServerDataSource.lookup(settings.jndiName(), PATIENCE_MS),
                settings, Deadlines.DEFAULT, threads);
        } catch (NamingException e) {
            throw new DatabaseException("No data source is bound to " + settings.jndiName() + " on this server", e);
        } catch (DatabaseException e) {
            throw e;
        } catch (SQLException | RuntimeException | Error e) { // an Error too: libraries meet other versions of themselves on a server
            throw new DatabaseException("The metadata database (" + describe(settings) + ") can't be opened: " + Redaction.of(rootMessage(e))
                + wayOut(e), Redaction.of(e));
        }
    }

    /** Closes {@code pool} if it is Milena's own and the database cannot be opened. */
    static Database openOn(DataSource pool, DatabaseSettings settings, Deadlines deadlines, ThreadFactory threads) throws SQLException {
        try {
            return new Database(settings, pool, deadlines, threads);
        } catch (SQLException | RuntimeException | Error e) {
            closeOwned(pool);
            throw e;
        }
    }

    /** Runs {@code work} in a new transaction and commits it. The entities it returns are detached. */
    public <T> T call(Function<EntityManager, T> work) {
        atWork.readLock().lock();
        try {
            return transaction(work);
        } finally {
            atWork.readLock().unlock();
        }
    }

    private <T> T transaction(Function<EntityManager, T> work) {
        try (EntityManager entities = factory.createEntityManager()) {
            EntityTransaction transaction = entities.getTransaction();
            transaction.begin();
            try {
                T result = work.apply(entities);
                transaction.commit();
                return result;
            } catch (RuntimeException | Error e) {
                try {
                    if (transaction.isActive()) {
                        transaction.rollback();
                    }
                } catch (RuntimeException connectionLost) {
                    e.addSuppressed(connectionLost);
                }
                throw e;
            }
        }
    }

    /**
     * As {@link #call}, and the change is on disk before this returns: for numbers that must never be handed out twice, not even
     * after a power cut.
     */
    public <T> T callDurably(Function<EntityManager, T> work) {
        if (h2) {
            T result;
            atWork.readLock().lock();
            try {
                result = transaction(work);
                execute(dataSource, "CHECKPOINT SYNC");
            } finally {
                atWork.readLock().unlock();
            }
            cleanFile();
            return result;
        }
        return call(entities -> {
            entities.createNativeQuery(SAFELY).getSingleResult();
            return work.apply(entities);
        });
    }

    /** H2 may trip over a commit while it moves what is in its file. Where somebody is at work the next change sees to it. */
    private void cleanFile() {
        if (pool instanceof Connections own && atWork.writeLock().tryLock()) {
            try {
                own.cleanFile();
            } finally {
                atWork.writeLock().unlock();
            }
        }
    }

    /**
     * As {@link #call}, for {@code work} that only reads: on PostgreSQL all that it sees was so at one moment. H2 shows with each query what has
     * been committed by then.
     */
    public <T> T read(Function<EntityManager, T> work) {
        return call(entities -> {
            if (!h2) {
                entities.createNativeQuery("set transaction isolation level repeatable read, read only").executeUpdate();
            }
            return work.apply(entities);
        });
    }

    /** Whether several brokers can use it at the same time. */
    public boolean isShared() {
        return !h2;
    }

    /**
     * Counts a beat of a member; only where the database {@linkplain #isShared() is shared}.
     *
     * @return empty: this start of the broker is not registered any more
     * @throws DatabaseException the database does not answer
     */
    public Optional<ClusterState> beat(int broker, long incarnation) {
        try {
            return heartbeat.send(broker, incarnation);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /**
     * The number that was taken last from a counter, in one short statement: for what is asked all the time.
     *
     * @return 0 before the first
     * @throws DatabaseException the database does not answer
     */
    public long last(String counter) {
        try (Connection connection = dataSource.getConnection();
             PreparedStatement statement = connection.prepareStatement("select next_value - 1 from milena_counter where name = ?")) {
            statement.setString(1, counter);
            try (ResultSet row = statement.executeQuery()) {
                return row.next() ? row.getLong(1) : 0;
            }
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** @throws DatabaseException the database does not respond in time, or is a read-only PostgreSQL */
    public void ping() {
        execute(probes, "SELECT 1");
    }

    /**
     * Commits a write that changes nothing; only where the database {@linkplain #isShared() is shared}.
     *
     * @throws DatabaseException the database or its synchronous standby does not respond within seconds
     */
    public void confirmCommit() {
        try (Connection connection = probes.getConnection()) {
            Standbys.confirmCommit(connection);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Empty if that cannot be told; only where the database {@linkplain #isShared() is shared}. */
    public Optional<Boolean> hasSynchronousStandby() {
        try (Connection connection = probes.getConnection()) {
            return Standbys.hasSynchronous(connection);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    @Override
    public void close() {
        try {
            PersistenceUnit.close(factory);
        } finally {
            guard.close();
            closeOwned(pool);
        }
    }

    @Override
    public String toString() {
        return describe(settings);
    }

    private static String describe(DatabaseSettings settings) {
        return (settings.url() == null ? settings : DatabaseSettings.url(Redaction.of(settings.url()), null, null)).toString();
    }

    private void execute(DataSource source, String sql) {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private DatabaseException failed(SQLException e) {
        return new DatabaseException("The metadata database (" + this + ") failed: " + Redaction.of(e).getMessage() + noPrimary(e), Redaction.of(e));
    }

    private PersistenceUnit.Product product(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection(); Statement statement = connection.createStatement()) {
            DatabaseMetaData about = connection.getMetaData();
            String name = about.getDatabaseProductName();
            if (name.equals("H2")) {
                statement.execute("SET WRITE_DELAY 0");
            } else if (name.equals("PostgreSQL")) {
                warnIfNotDurable(connection);
            } else {
                throw new SQLException(name + " is not supported; use PostgreSQL, or H2 in a file");
            }
            return new PersistenceUnit.Product(name, about.getDatabaseMajorVersion(), about.getDatabaseMinorVersion());
        }
    }

    /** In a transaction, as all that follows: a pooler that allows none is met here. */
    private void warnIfNotDurable(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (var statement = connection.createStatement(); var rows = statement.executeQuery("SHOW fsync")) {
            if (rows.next() && rows.getString(1).equals("off")) {
                LOG.log(System.Logger.Level.WARNING, "The metadata database ({0}) runs with fsync=off, so a power failure can lose committed "
                        + "metadata. Set fsync=on", this);
            }
        }
        connection.commit();
        connection.setAutoCommit(true);
    }

    private static String wayOut(Throwable error) {
        String message = rootMessage(error).toLowerCase(Locale.ROOT);
        if (message.contains("corrupt")) { // an H2 file that was copied while it was in use, say
            return ". Move the file away: topics and configs are then restored from the log directories, which must all be online";
        }
        return message.contains("statement pooling") ? ". Milena needs transactions: set PgBouncer's pool_mode to transaction or session"
            : noPrimary(error);
    }

    private static String noPrimary(Throwable error) {
        return rootMessage(error).endsWith("targetServerType: primary") ? ". Every server that responds is read-only. "
            + "Promote a standby or turn off default_transaction_read_only" : "";
    }

    private static void closeOwned(DataSource source) {
        if (source instanceof Connections own) {
            own.close();
        }
    }

    private static String rootMessage(Throwable error) {
        Throwable root = error;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }
}
