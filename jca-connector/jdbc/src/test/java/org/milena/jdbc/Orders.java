package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.mariadb.jdbc.MariaDbXid;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;
import org.postgresql.xa.PGXADataSource;

/** An application's connection to a table of orders, as a role without privileges. Each transaction inserts one row. */
final class Orders implements AutoCloseable {

    private static final String WAITING = " FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    final XAConnection pooled;
    final Connection connection;
    final XAResource resource;
    /** The latest branch. */
    Xid xid;
    private String id;

    Orders(PGXADataSource source, String url) throws SQLException {
        source.setUrl(url);
        pooled = source.getXAConnection("app", "");
        connection = pooled.getConnection();
        resource = pooled.getXAResource();
    }

    static Orders guarded(PostgreSql... hosts) throws SQLException {
        return new Orders(new GuardedPostgreSqlDataSource(), url(hosts));
    }

    static String url(PostgreSql... hosts) {
        return Arrays.stream(hosts).map(host -> "127.0.0.1:" + host.port()).collect(Collectors.joining(",", "jdbc:postgresql://", "/postgres"));
    }

    static PostgreSql startDatabase() throws Exception {
        PostgreSql database = PostgreSql.startOrSkip();
        sql(database, "CREATE ROLE app LOGIN; CREATE ROLE \"Ten'ant\"; CREATE ROLE clerk; GRANT \"Ten'ant\", clerk TO app;"
                + " CREATE TABLE orders (id text UNIQUE DEFERRABLE INITIALLY DEFERRED); GRANT ALL ON orders TO PUBLIC");
        return database;
    }

    /** Begins a branch, and runs the statements after its INSERT. */
    void work(String... statements) throws SQLException, XAException {
        id = UUID.randomUUID().toString();
        xid = new MariaDbXid(1, id.getBytes(StandardCharsets.US_ASCII), new byte[] {1});
        resource.start(xid, XAResource.TMNOFLAGS);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TRANSACTION READ WRITE; INSERT INTO public.orders VALUES ('" + id + "')");
            for (String each : statements) {
                statement.execute(each);
            }
        } finally {
            resource.end(xid, XAResource.TMSUCCESS);
        }
    }

    void prepare(String... statements) throws SQLException, XAException {
        work(statements);
        resource.prepare(xid);
    }

    /** The transaction manager's commit. */
    Void commit() throws XAException {
        resource.commit(xid, false);
        return null;
    }

    /** The connector's request, with the Xid of its own branch. */
    CompletableFuture<Void> commitForConnector(boolean recovered) {
        return Guard.INSTANCE.apply(new MariaDbXid(1, xid.getGlobalTransactionId(), new byte[] {2}), recovered);
    }

    /** The pending commits of the latest transaction. */
    List<Map<String, String>> pending() {
        String transaction = Xa.text(xid).replaceFirst("[^:]*$", "");
        return Guard.INSTANCE.get().stream().filter(each -> each.get("xid").startsWith(transaction)).toList();
    }

    boolean hasRowIn(PostgreSql database) throws SQLException {
        return sql(database, "SELECT count(*) FROM orders WHERE id = '" + id + "'").equals("1");
    }

    @Override
    public void close() throws SQLException {
        pooled.close();
    }

    /** Runs statements as the superuser, and returns the first value of a query. */
    static String sql(PostgreSql database, String text) throws SQLException {
        try (Connection connection = DriverManager.getConnection(database.url(), database.user(), "")) {
            return sql(connection, text);
        }
    }

    static String sql(Connection connection, String text) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.execute(text) ? statement.getResultSet() : null) {
            return row != null && row.next() ? row.getString(1) : null;
        }
    }

    static int preparedIn(PostgreSql database) throws SQLException {
        return Integer.parseInt(sql(database, "SELECT count(*) FROM pg_prepared_xacts"));
    }

    /** The decision is COMMIT or ROLLBACK. */
    static void completeByHand(PostgreSql database, String decision) throws SQLException {
        sql(database, decision + " PREPARED '" + sql(database, "SELECT gid FROM pg_prepared_xacts") + "'");
    }

    /** Commits wait for a standby only once the checkpointer has read the setting, which a checkpoint ensures. */
    static void requireStandby(PostgreSql database, String names) throws SQLException {
        sql(database, "ALTER SYSTEM SET synchronous_standby_names = '" + names + "'");
        sql(database, "SELECT pg_reload_conf()");
        Wait.until("the setting applies", () -> sql(database, "SHOW synchronous_standby_names").equals(names));
        sql(database, "CHECKPOINT");
    }

    /** Returns the process of a statement with this text, once one waits for the standby. */
    static String awaitWaiting(PostgreSql database, String text) {
        return Wait.forValue(text + " waits for the standby", () -> sql(database, "SELECT pid" + WAITING + " AND query LIKE '%" + text + "%'"),
                process -> process != null);
    }

    static void cancelWaiting(PostgreSql database, String text) throws SQLException {
        sql(database, "SELECT pg_cancel_backend(" + awaitWaiting(database, text) + ")");
    }

    static <T> FutureTask<T> inBackground(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task, "transaction").start();
        return task;
    }

    /** Also accepts the failure of a task in the background. */
    static void assertFails(int code, ThrowingCallable call) {
        assertThatExceptionOfType(Exception.class).isThrownBy(call).satisfies(thrown -> {
            XAException failure = (XAException) (thrown instanceof XAException ? thrown : thrown.getCause());
            assertThat(failure.errorCode).as(failure.toString()).isEqualTo(code);
        });
    }
}
