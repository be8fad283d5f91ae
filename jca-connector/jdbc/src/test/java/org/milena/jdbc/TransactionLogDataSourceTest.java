package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** A decision is written as Narayana's JDBC store does it, and the connection fails at the commit. */
@SecondTier
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TransactionLogDataSourceTest {

    private static final String OTHER_SESSIONS = " FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()";

    private static PostgreSql database;

    @BeforeAll
    static void createLog() throws Exception {
        database = PostgreSql.startOrSkip();
        execute("CREATE TABLE log (StateType integer, Hidden integer, TypeName text, UidString text, ObjectState bytea, "
                + "PRIMARY KEY (UidString, TypeName, StateType))");
        execute("ALTER ROLE CURRENT_USER SET synchronous_commit = off; ALTER ROLE CURRENT_USER SET client_min_messages = error");
    }

    @AfterAll
    static void stop() throws Exception {
        if (database != null) {
            database.close();
        }
    }

    @Test
    void aDecisionThatTheDatabaseHasLostIsWrittenWhenItIsBack() throws Exception {
        try (Connection log = insert("lost")) {
            database.stopAtOnce();
            FutureTask<Void> commit = startCommit(log);
            Wait.until("the commit has failed", log::isClosed);
            assertThat(commit).isNotDone();
            database.restart();
            commit.get();
        }
        assertThat(query("SELECT string_agg(encode(ObjectState, 'hex'), ',') FROM log WHERE UidString = 'lost'")).isEqualTo("0107");
    }

    @Test
    void aDecisionWhoseResponseIsLostIsWrittenOnceAndWaitsForTheStandbyAgain() throws Exception {
        try (Connection log = insert("unanswered")) {
            setStandby("absent");
            FutureTask<Void> commit = startCommit(log);
            String first = awaitSessionThatWaitsForTheStandby("0");
            execute("SELECT pg_terminate_backend(" + first + ")");
            awaitSessionThatWaitsForTheStandby(first);
            assertThat(commit).isNotDone();
            setStandby("");
            commit.get();
        }
        assertThat(query("SELECT count(*) FROM log WHERE UidString = 'unanswered'")).isEqualTo("1");
    }

    @Test
    void aDecisionThatWasRolledBackIsNotWrittenByALaterFailure() throws Exception {
        try (Connection log = insert("withdrawn"); Statement statement = log.createStatement()) {
            log.rollback();
            statement.execute("DELETE FROM log WHERE UidString = 'other'");
            execute("SELECT pg_terminate_backend(pid)" + OTHER_SESSIONS);
            Wait.until("the session has ended", () -> query("SELECT count(*)" + OTHER_SESSIONS).equals("0"));
            assertThatThrownBy(log::commit).isInstanceOf(SQLException.class);
        }
        assertThat(query("SELECT count(*) FROM log WHERE UidString = 'withdrawn'")).isEqualTo("0");
    }

    @Test
    void aDecisionWhoseWaitIsCancelledIsWrittenUntilTheStandbyConfirmsIt() throws Exception {
        try (Connection log = insert("cancelled")) {
            setStandby("absent");
            FutureTask<Void> commit = startCommit(log);
            String first = awaitSessionThatWaitsForTheStandby("0");
            execute("SELECT pg_cancel_backend(" + first + ")");
            String second = awaitSessionThatWaitsForTheStandby(first);
            execute("SELECT pg_cancel_backend(" + second + ")");
            awaitSessionThatWaitsForTheStandby(second);
            assertThat(commit).isNotDone();
            setStandby("");
            commit.get();
        }
    }

    @Test
    void recoveryWaitsForADecisionOfAKilledServerThatIsStillInvisible() throws Exception {
        try (Connection killed = DriverManager.getConnection(database.url(), database.user(), "")) {
            setStandby("absent");
            Orders.inBackground(() -> Orders.sql(killed, "SET synchronous_commit = on; INSERT INTO log VALUES (1, 0, 'AtomicAction', 'invisible')"));
            Orders.awaitWaiting(database, "INSERT");
            Abort.now(killed);
        }

        FutureTask<Boolean> found = Orders.inBackground(() -> lookUp("invisible"));
        Orders.awaitWaiting(database, "lo_create");
        assertThat(found).isNotDone();
        setStandby("");
        assertThat(found.get()).isTrue();
    }

    @Test
    void recoveryDoesNotWaitForADecisionThatALostServerHasNotCommitted() throws Exception {
        try (Connection lost = insert("uncommitted")) {
            assertThat(lookUp("uncommitted")).isFalse();
            assertThat(lost.isValid(0)).isFalse();
        }
    }

    /** The server does not learn that the connection is lost, because its client side stays open. */
    @Test
    @LongRun
    void theUncommittedDecisionOfALostConnectionDoesNotBlockItsRepeat() throws Exception {
        try (Connection lost = insert("blocking"); Connection repeat = insert("blocking")) {
            repeat.commit();
            assertThat(lost.isValid(0)).isFalse();
        }
    }

    /** The first query of a new process. */
    private static boolean lookUp(String uid) throws SQLException {
        try (Connection log = connect();
             PreparedStatement query = log.prepareStatement("SELECT StateType, Hidden FROM log WHERE TypeName = ? AND UidString = ?")) {
            query.setString(1, "AtomicAction");
            query.setString(2, uid);
            try (ResultSet rows = query.executeQuery()) {
                return rows.next();
            }
        }
    }

    private static Connection connect() throws SQLException {
        TransactionLogDataSource source = new TransactionLogDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + database.port() + "/postgres");
        return source.getConnection(database.user(), "");
    }

    private static Connection insert(String uid) throws SQLException {
        Connection log = connect();
        log.setAutoCommit(false);
        try (PreparedStatement insert =
                     log.prepareStatement("INSERT INTO log (TypeName, UidString, StateType, Hidden, ObjectState) VALUES (?, ?, ?, 0, ?)")) {
            insert.setString(1, "AtomicAction");
            insert.setString(2, uid);
            insert.setInt(3, 1);
            insert.setBytes(4, new byte[] {1, 7});
            insert.executeUpdate();
        }
        return log;
    }

    private static FutureTask<Void> startCommit(Connection log) {
        FutureTask<Void> commit = new FutureTask<>(() -> {
            log.commit();
            return null;
        });
        new Thread(commit, "commit").start();
        return commit;
    }

    private static void setStandby(String name) throws SQLException {
        Orders.requireStandby(database, name);
    }

    private static String awaitSessionThatWaitsForTheStandby(String except) throws SQLException {
        String waiting = "SELECT coalesce(max(pid), 0)" + OTHER_SESSIONS + " AND wait_event = 'SyncRep' AND pid <> " + except;
        Wait.until("a commit waits for the standby", () -> !query(waiting).equals("0"));
        return query(waiting);
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String query(String sql) throws SQLException {
        try (Connection connection = connect(); Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
