package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jdbc.Orders.assertFails;
import static org.milena.jdbc.Orders.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.postgresql.xa.PGXADataSource;

/** The connector and a transaction manager complete the same branches on one PostgreSQL, whose role has settings of its own. */
@SecondTier
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GuardTest {

    private static final String AS_TENANT = "SET LOCAL ROLE \"Ten'ant\"";

    @AutoClose
    private static PostgreSql database;

    private Orders orders;

    @BeforeAll
    static void start() throws Exception {
        database = Orders.startDatabase();
    }

    @BeforeEach
    void connect() throws SQLException {
        orders = Orders.guarded(database);
    }

    @AfterEach
    void nothingIsLeft() throws SQLException {
        orders.close();
        sql(database, "ALTER ROLE app RESET ALL");
        Wait.until("the end of all branches", () -> Orders.preparedIn(database) == 0);
        assertThat(Guard.INSTANCE.find(orders.xid)).isNull();
    }

    private void reconnectWith(String setting) throws SQLException {
        orders.close();
        sql(database, "ALTER ROLE app SET " + setting);
        connect();
    }

    private static long completionThreads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().equals("milena-xa-completion")).count();
    }

    /** Leaves a branch of which the guard knows nothing. */
    private Orders prepareInEarlierProcess(String... statements) throws Exception {
        try (Orders earlier = new Orders(new PGXADataSource(), Orders.url(database))) {
            earlier.prepare(statements);
            orders.xid = earlier.xid;
            return earlier;
        }
    }

    @Test
    void theConnectorCommitsOnItsOwnThreadAndTheManagerGetsTheOutcome() throws Exception {
        orders.prepare();

        assertThat(orders.commitForConnector(false)).isCompleted();
        assertThat(orders.hasRowIn(database)).isTrue();
        assertThat(orders.commitForConnector(false)).isCompleted();

        orders.close();
        orders.commit();
        assertThat(orders.commitForConnector(false)).isCompleted();
    }

    @Test
    void aPendingCommitIsListedAndHasOneThread() throws Exception {
        orders.prepare();
        long before = System.currentTimeMillis();
        database.stopAtOnce();

        CompletableFuture<Void> first = orders.commitForConnector(false);
        FutureTask<Void> manager = Orders.inBackground(orders::commit);
        CompletableFuture<Void> second = orders.commitForConnector(false);
        Wait.until("the refused connection is the cause", () -> orders.pending().get(0).get("cause").contains("refused"));

        Map<String, String> pending = orders.pending().get(0);
        assertThat(orders.pending()).hasSize(1);
        assertThat(pending).containsEntry("xid", Xa.text(orders.xid))
                .containsEntry("database", "PostgreSQL database 127.0.0.1:" + database.port() + "/postgres");
        assertThat(Long.parseLong(pending.get("since"))).isBetween(before, System.currentTimeMillis());
        Wait.until("one thread", () -> completionThreads() == 1);
        assertThat(CompletableFuture.anyOf(first, second)).isNotDone();

        database.restart();
        CompletableFuture.allOf(first, second).get();
        manager.get();
        assertThat(orders.hasRowIn(database)).isTrue();
        assertThat(orders.pending()).isEmpty();
    }

    @Test
    @LongRun
    void theManagerDoesNotWaitAgainAfterTheConnector() throws Exception {
        orders.prepare();
        database.stopAtOnce();
        CompletableFuture<Void> done = orders.commitForConnector(false);
        assertFails(XAException.XAER_RMFAIL, orders::commit);

        long began = System.nanoTime();
        assertFails(XAException.XAER_RMFAIL, orders::commit);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(15));

        database.restart();
        done.get();
        orders.commit();
    }

    @Test
    void recoveryListsAMissingBranchUntilItHasHadTheOutcome() throws Exception {
        orders.prepare();
        Orders.completeByHand(database, "ROLLBACK");
        orders.commitForConnector(false).get();

        assertThat(orders.resource.recover(XAResource.TMSTARTRSCAN)).containsExactly(orders.xid);
        assertFails(XAException.XA_HEURRB, orders::commit);
        assertThat(orders.resource.recover(XAResource.TMSTARTRSCAN)).isEmpty();
    }

    @Test
    void aRollbackAfterTheConnectorsCommitIsHeuristic() throws Exception {
        orders.prepare();
        orders.commitForConnector(false).get();

        assertFails(XAException.XA_HEURCOM, () -> orders.resource.rollback(orders.xid));
    }

    @Test
    void onlyTheBranchesOfARecoveredTransactionAreCommitted() throws Exception {
        Orders undecided = prepareInEarlierProcess(AS_TENANT);
        Orders decided = prepareInEarlierProcess(AS_TENANT);

        orders.commitForConnector(true).get();

        assertThat(decided.hasRowIn(database)).isTrue();
        orders.commit();
        assertThat(orders.resource.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
        orders.resource.rollback(undecided.xid);
        assertThat(Orders.preparedIn(database)).isZero();
        assertThat(undecided.hasRowIn(database)).isFalse();
    }

    @Test
    void aRecoveredTransactionWaitsOnlyForADataSourceThatIsInUse() throws Exception {
        new Orders(new GuardedPostgreSqlDataSource(), Orders.url(database) + "?ApplicationName=removed").close();
        Orders earlier = prepareInEarlierProcess();
        database.stopAtOnce();

        CompletableFuture<Void> done = orders.commitForConnector(true);
        Wait.until("the database is listed", () -> orders.pending().size() == 1 && orders.pending().get(0).get("cause").contains("refused"));
        assertThat(orders.commitForConnector(true)).isSameAs(done).isNotDone();

        database.restart();
        done.get();
        assertThat(earlier.hasRowIn(database)).isTrue();
        orders.commit();
    }

    @Test
    void aRecoveredTransactionWaitsForADatabaseThatRefusesTheLogin() throws Exception {
        Orders earlier = prepareInEarlierProcess();
        sql(database, "ALTER ROLE app NOLOGIN; CREATE ROLE other LOGIN");
        GuardedPostgreSqlDataSource otherLogin = new GuardedPostgreSqlDataSource();
        otherLogin.setUrl(Orders.url(database));
        otherLogin.getXAConnection("other", "").close();
        CompletableFuture<Void> done = orders.commitForConnector(true);
        try {
            Wait.until("the refusal is the cause",
                    () -> done.isDone() || orders.pending().stream().anyMatch(pending -> pending.get("cause").contains("not permitted to log in")));
            assertThat(done).isNotDone();
        } finally {
            sql(database, "ALTER ROLE app LOGIN");
        }

        done.get();
        assertThat(earlier.hasRowIn(database)).isTrue();
        orders.commit();
    }

    @ParameterizedTest
    @ValueSource(strings = {"role = NONE", "role = clerk", "default_transaction_read_only = on", "search_path = ''", "synchronous_commit = off"})
    void aBranchOfAnotherRoleIsCompletedWhateverTheLoginsSettings(String setting) throws Exception {
        reconnectWith(setting);
        String role = sql(orders.connection, "SELECT current_user");

        orders.prepare(AS_TENANT);
        assertThat(orders.commitForConnector(false)).as("on the branch's own connection").isCompleted();
        orders.commit();
        assertThat(orders.hasRowIn(database)).isTrue();

        orders.prepare(AS_TENANT);
        orders.resource.rollback(orders.xid);
        assertThat(Orders.preparedIn(database)).isZero();
        assertThat(sql(orders.connection, "SELECT current_user")).isEqualTo(role);

        Orders earlier = prepareInEarlierProcess(AS_TENANT);
        assertThat(orders.resource.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
        orders.commit();
        assertThat(earlier.hasRowIn(database)).isTrue();
    }

    @Test
    void aBranchOfTheLoginCommitsInASessionOfAnotherRole() throws Exception {
        sql(orders.connection, "SET ROLE clerk");
        orders.prepare("SET LOCAL ROLE NONE");
        orders.commit();

        assertThat(orders.hasRowIn(database)).isTrue();
        assertThat(sql(orders.connection, "SELECT current_user")).isEqualTo("clerk");
    }

    @Test
    void aTransactionThatWasIdleForTooLongIsNotPrepared() throws Exception {
        orders.work("SET application_name = idle", "SET idle_in_transaction_session_timeout = 1");
        Wait.until("the end of the session", () -> sql(database, "SELECT pid FROM pg_stat_activity WHERE application_name = 'idle'") == null);

        assertFails(XAException.XA_RBOTHER, () -> orders.resource.prepare(orders.xid));
        assertThat(orders.connection.isClosed()).isTrue();
    }

    @Test
    void aRefusedOnePhaseCommitIsARollbackAndLeavesTheConnectionUsable() throws Exception {
        orders.work("INSERT INTO orders VALUES ('twice'), ('twice')");
        assertFails(XAException.XA_RBINTEGRITY, () -> orders.resource.commit(orders.xid, true));

        orders.work("DECLARE failing CURSOR WITH HOLD FOR SELECT 1 / (n - 1) FROM generate_series(1, 2) n");
        assertFails(XAException.XAER_RMERR, () -> orders.resource.commit(orders.xid, true));

        orders.work();
        orders.resource.commit(orders.xid, true);
        assertThat(orders.hasRowIn(database)).isTrue();
    }

    @Test
    void aRollbackAfterARefusedPrepareLeavesTheConnectionUsable() throws Exception {
        assertFails(XAException.XA_RBINTEGRITY, () -> orders.prepare("INSERT INTO orders VALUES ('twice'), ('twice')"));
        orders.resource.rollback(orders.xid);

        orders.prepare();
        orders.commit();
        assertThat(orders.hasRowIn(database)).isTrue();
    }

    @Test
    void aConnectionWhoseWriteFailsOnAReadOnlyServerIsClosed() throws Exception {
        reconnectWith("default_transaction_read_only = on");
        assertThatThrownBy(() -> orders.work("SET TRANSACTION READ ONLY", "DELETE FROM orders"))
                .isInstanceOfSatisfying(SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(StandbyException.STATE));

        orders.resource.rollback(orders.xid);

        assertThat(orders.connection.isClosed()).isTrue();
    }

    @Test
    void aTransactionThatMakesItselfReadOnlyKeepsItsStateAndItsConnection() throws Exception {
        assertThatThrownBy(() -> orders.work("SET TRANSACTION READ ONLY", "DELETE FROM orders"))
                .isInstanceOfSatisfying(SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("25006"));

        orders.resource.rollback(orders.xid);

        assertThat(orders.connection.isClosed()).isFalse();
    }
}
