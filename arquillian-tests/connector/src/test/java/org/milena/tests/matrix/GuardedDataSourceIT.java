package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbXid;
import org.milena.jdbc.GuardedPostgreSqlDataSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;
import org.milena.tests.matrix.FaultProxy.Step;
import org.postgresql.xa.PGXADataSource;

/** The guard's answers to a transaction manager in the cases that the matrix does not reach. It needs no application server. */
class GuardedDataSourceIT {

    @AutoClose
    private static PostgreSqlServer database;

    @AutoClose
    private final FaultProxy proxy = new FaultProxy(database.port());
    private final String id = UUID.randomUUID().toString();
    private final Xid xid = new MariaDbXid(1, id.getBytes(StandardCharsets.US_ASCII), new byte[] {1});
    private XAConnection pooled;
    private Connection connection;
    private XAResource resource;

    @BeforeAll
    static void start() throws Exception {
        database = PostgreSqlServer.startOrSkip();
    }

    @AfterEach
    void noBranchStaysPrepared() throws SQLException {
        pooled.close();
        Wait.until("the end of all branches", () -> database.preparedBranches() == 0);
    }

    private void connect(PGXADataSource source, String parameters) throws SQLException {
        source.setURL("jdbc:postgresql://127.0.0.1:" + proxy.port() + "/orders?user=orders&" + parameters);
        pooled = source.getXAConnection();
        connection = pooled.getConnection();
        resource = pooled.getXAResource();
    }

    /** Inserts the row, and runs a further statement whose failure it ignores. */
    private void work(String further) throws Exception {
        resource.start(xid, XAResource.TMNOFLAGS);
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO entries VALUES ('" + id + "')");
            statement.execute(further);
        } catch (SQLException e) {
            assertThat(e.getSQLState()).isEqualTo("23505");
        }
        resource.end(xid, XAResource.TMSUCCESS);
    }

    private void prepareOn(PGXADataSource source) throws Exception {
        connect(source, "");
        work("SELECT 1");
        assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
    }

    private static void assertFails(int code, ThrowingCallable call) {
        assertThatExceptionOfType(XAException.class).isThrownBy(call).satisfies(e -> assertThat(e.errorCode).as(e.toString()).isEqualTo(code));
    }

    /** When this fails, the driver has fixed pgjdbc issue 4438. */
    @Test
    void theDriverAloneGivesUpABranchThatIsStillPrepared() throws Exception {
        prepareOn(new PGXADataSource());
        database.endSessions();

        assertFails(XAException.XAER_RMERR, () -> resource.commit(xid, false));
        assertThat(database.preparedBranches()).isOne();
        database.sql("ROLLBACK PREPARED '" + database.sql("SELECT gid FROM pg_prepared_xacts").get(0) + "'");
    }

    @Test
    void theDriverAloneVotesForAnAbortedTransaction() throws Exception {
        connect(new PGXADataSource(), "");
        work("INSERT INTO taken VALUES (1)");

        assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
        assertThat(database.preparedBranches()).isZero();
    }

    @Test
    void anAbortedTransactionFailsInOnePhaseAndLeavesTheConnectionUsable() throws Exception {
        connect(new GuardedPostgreSqlDataSource(), "");
        work("INSERT INTO taken VALUES (1)");
        assertFails(XAException.XAER_RMERR, () -> resource.commit(xid, true));
        assertThat(database.rows(id)).isEmpty();

        work("SELECT 1");
        resource.commit(xid, true);
        assertThat(database.rows(id)).hasSize(1);
    }

    @Test
    void withAutosaveACaughtExceptionCommits() throws Exception {
        connect(new GuardedPostgreSqlDataSource(), "autosave=always&cleanupSavepoints=true");
        work("INSERT INTO taken VALUES (1)");
        resource.prepare(xid);
        resource.commit(xid, false);

        assertThat(database.rows(id)).hasSize(1);
    }

    @Test
    void aTransactionThatAStatementHasRolledBackIsNotPrepared() throws Exception {
        connect(new GuardedPostgreSqlDataSource(), "");
        work("ROLLBACK");

        assertFails(XAException.XA_RBOTHER, () -> resource.prepare(xid));
    }

    @Test
    void aReadOnlyConnectionAsksForTheDecision() throws Exception {
        connect(new GuardedPostgreSqlDataSource(), "readOnly=true");
        resource.start(xid, XAResource.TMNOFLAGS);
        resource.end(xid, XAResource.TMSUCCESS);

        assertThat(resource.prepare(xid)).isEqualTo(XAResource.XA_OK);
        resource.commit(xid, false);
    }

    @Test
    void aBranchThatWasRolledBackByHandIsNoSuccess() throws Exception {
        prepareOn(new GuardedPostgreSqlDataSource());
        database.sql("ROLLBACK PREPARED '" + database.sql("SELECT gid FROM pg_prepared_xacts").get(0) + "'");
        database.endSessions();

        assertFails(XAException.XA_HEURRB, () -> resource.commit(xid, false));
    }

    @Test
    void aBranchThatAFailoverHasLostIsNoSuccess() throws Exception {
        try (PostgreSql standby = database.server().startStandby()) {
            standby.promote();
            prepareOn(new GuardedPostgreSqlDataSource());
            proxy.redirect(standby.port());
            proxy.disconnect();

            assertFails(XAException.XA_HEURHAZ, () -> resource.commit(xid, false));
            database.sql("ROLLBACK PREPARED '" + database.sql("SELECT gid FROM pg_prepared_xacts").get(0) + "'");
        }
    }

    @Test
    void aStandbyIsNotAskedForBranchesUntilItIsPromoted() throws Exception {
        prepareOn(new GuardedPostgreSqlDataSource());
        try (PostgreSql standby = database.server().startStandby()) {
            proxy.redirect(standby.port());
            proxy.disconnect();
            assertFails(XAException.XAER_RMFAIL, () -> resource.recover(XAResource.TMSTARTRSCAN));

            standby.promote();
            assertThat(resource.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
            resource.commit(xid, false);
            assertThat(new PostgreSqlServer(standby).rows(id)).hasSize(1);
        }
        database.sql("ROLLBACK PREPARED '" + database.sql("SELECT gid FROM pg_prepared_xacts").get(0) + "'");
    }

    @Test
    void anUnknownBranchIsReportedAsSuch() throws Exception {
        connect(new GuardedPostgreSqlDataSource(), "");

        assertFails(XAException.XAER_NOTA, () -> resource.commit(xid, false));
        assertFails(XAException.XAER_NOTA, () -> resource.rollback(xid));
    }

    /** The driver gives up while the request is delayed in the network. */
    @Test
    void aPrepareThatArrivesAfterItsRollbackPreparesNothing() throws Exception {
        connect(new GuardedPostgreSqlDataSource(), "ApplicationName=delayed");
        work("SELECT 1");
        connection.setNetworkTimeout(Runnable::run, 2_000);
        FaultProxy.Trap trap = proxy.holdAt(Step.BEFORE_PREPARE, 1);
        FutureTask<Integer> vote = new FutureTask<>(() -> resource.prepare(xid));
        new Thread(vote, "prepare").start();

        trap.whenAllAreHeld(() -> {
            assertThatExceptionOfType(ExecutionException.class).isThrownBy(vote::get).withCauseInstanceOf(XAException.class);
            Wait.until("the end of the session", () -> database.sql("SELECT pid FROM pg_stat_activity WHERE application_name = 'delayed'").isEmpty());
        });
        assertThat(database.rows(id)).isEmpty();
    }
}
