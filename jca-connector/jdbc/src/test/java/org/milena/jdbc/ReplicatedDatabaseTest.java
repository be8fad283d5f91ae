package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jdbc.Orders.assertFails;
import static org.milena.jdbc.Orders.awaitWaiting;
import static org.milena.jdbc.Orders.cancelWaiting;
import static org.milena.jdbc.Orders.inBackground;
import static org.milena.jdbc.Orders.sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbXid;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.postgresql.xa.PGXADataSource;

/** The fault matrix of a replicated PostgreSQL: nothing counts as done that a promised failover could undo, and a lost branch is reported. */
@SecondTier
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplicatedDatabaseTest {

    /** The statement with which the guard waits for the standby. */
    private static final String CONFIRMATION = "lo_create";

    /** Its role waits for no standby, and hides warnings. A test cuts its standby off by requiring one that does not exist. */
    @AutoClose
    private static PostgreSql primary;
    private static boolean isPrimaryLost;

    @BeforeAll
    static void start() throws Exception {
        primary = Orders.startDatabase();
        sql(primary, "ALTER ROLE app SET synchronous_commit = local; ALTER ROLE app SET client_min_messages = error");
    }

    @AfterEach
    void noBranchStaysPrepared() throws Exception {
        if (isPrimaryLost) {
            primary.restart();
            isPrimaryLost = false;
        }
        releaseWaits();
        Wait.until("the end of all branches", () -> Orders.preparedIn(primary) == 0);
    }

    private static void losePrimary() throws Exception {
        primary.stopAtOnce();
        isPrimaryLost = true;
    }

    private static void cutStandbyOff() throws SQLException {
        Orders.requireStandby(primary, "absent");
    }

    private static void releaseWaits() throws SQLException {
        Orders.requireStandby(primary, "");
    }

    /** The connector's request, whose first attempt blocks. */
    private static CompletableFuture<Void> startCommit(Orders orders) {
        return CompletableFuture.supplyAsync(() -> orders.commitForConnector(false), task -> new Thread(task).start()).thenCompose(done -> done);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "RESET ALL", "RESET ALL; SET LOCAL synchronous_commit = on; SET LOCAL client_min_messages = notice"})
    void aCommitWhoseWaitIsCancelledStaysPending(String statement) throws Exception {
        try (Orders orders = Orders.guarded(primary)) {
            orders.prepare(statement);
            cutStandbyOff();
            CompletableFuture<Void> done = startCommit(orders);
            cancelWaiting(primary, "COMMIT PREPARED");

            awaitWaiting(primary, CONFIRMATION);
            assertThat(done).isNotDone();
            assertThat(orders.pending()).singleElement().satisfies(pending -> assertThat(pending.get("cause")).contains("standby"));

            releaseWaits();
            done.get();
            orders.commit();
            assertThat(orders.connection.isValid(0)).isTrue();
        }
    }

    @Test
    @LongRun
    void aCommitSurvivesThePromotionOfAStandbyThatWasCutOffForLongerThanTheStatementTimeout() throws Exception {
        try (PostgreSql standby = primary.startStandby(); Orders orders = Orders.guarded(primary, standby)) {
            Orders.requireStandby(primary, "*");
            orders.prepare();
            standby.stopAtOnce();
            sql(orders.connection, "SET statement_timeout = 500");
            CompletableFuture<Void> done = startCommit(orders);
            awaitWaiting(primary, CONFIRMATION);

            losePrimary();
            standby.restart();
            assertThat(done).isNotDone();
            standby.promote();

            done.get();
            orders.commit();
            assertThat(orders.hasRowIn(standby)).isTrue();
        }
    }

    @Test
    void aRestartOfThePrimaryDoesNotEndTheWait() throws Exception {
        try (Orders orders = Orders.guarded(primary)) {
            orders.prepare();
            cutStandbyOff();
            CompletableFuture<Void> done = startCommit(orders);
            awaitWaiting(primary, "COMMIT PREPARED");
            primary.restart();

            awaitWaiting(primary, CONFIRMATION);
            assertThat(done).isNotDone();

            releaseWaits();
            done.get();
            orders.commit();
        }
    }

    @Test
    @LongRun
    void aLongWaitIsListedAndLeavesNoSessionsBehind() throws Exception {
        try (Orders orders = Orders.guarded(primary)) {
            orders.prepare();
            cutStandbyOff();
            CompletableFuture<Void> done = startCommit(orders);
            Wait.until("the slow commit is listed", () -> !orders.pending().isEmpty());
            Wait.until("the commit is repeated", () -> orders.pending().get(0).get("cause").contains("still running"));
            cancelWaiting(primary, "COMMIT PREPARED");

            String attempt = awaitWaiting(primary, CONFIRMATION);
            Wait.until("the attempt's session ends", () -> sql(primary, "SELECT pid FROM pg_stat_activity WHERE pid = " + attempt) == null);
            assertThat(done).isNotDone();

            releaseWaits();
            done.get();
            orders.commit();
        }
    }

    @Test
    void aPrepareWhoseWaitIsCancelledIsNoVoteToCommit() throws Exception {
        try (Orders orders = Orders.guarded(primary)) {
            orders.work();
            cutStandbyOff();
            FutureTask<Integer> vote = inBackground(() -> orders.resource.prepare(orders.xid));
            cancelWaiting(primary, "PREPARE TRANSACTION");

            assertFails(XAException.XA_RBOTHER, vote::get);
        }
    }

    @Test
    void aOnePhaseCommitWhoseWaitIsCancelledHasAnUnknownOutcome() throws Exception {
        try (Orders orders = Orders.guarded(primary)) {
            orders.work();
            cutStandbyOff();
            FutureTask<Void> commit = inBackground(() -> {
                orders.resource.commit(orders.xid, true);
                return null;
            });
            cancelWaiting(primary, "COMMIT");
            assertFails(XAException.XA_HEURHAZ, commit::get);

            releaseWaits();
            orders.work();
            orders.resource.commit(orders.xid, true);
        }
    }

    /** An earlier process may have committed a branch only on the primary. */
    @Test
    void recoveryMissesNoBranchThatAFailoverWouldBringBack() throws Exception {
        try (Orders orders = Orders.guarded(primary)) {
            cutStandbyOff();
            FutureTask<Xid[]> scan = inBackground(() -> orders.resource.recover(XAResource.TMSTARTRSCAN));
            cancelWaiting(primary, CONFIRMATION);

            assertFails(XAException.XAER_RMFAIL, scan::get);
        }
    }

    @Test
    void aLostBranchIsReportedAlthoughAnotherTransactionHasCommittedWithItsId() throws Exception {
        try (PostgreSql standby = primary.startStandby(); Orders orders = Orders.guarded(primary, standby)) {
            standby.stop();
            orders.prepare();
            long id = Long.parseLong(sql(primary, "SELECT transaction FROM pg_prepared_xacts"));
            losePrimary();
            standby.restart();
            standby.promote();
            Wait.until("the id is assigned again", () -> Long.parseLong(sql(standby, "SELECT txid_current()")) >= id);
            assertThat(sql(standby, "SELECT txid_status(" + id + ")")).isEqualTo("committed");

            assertFails(XAException.XA_HEURHAZ, orders::commit);
        }
        primary.restart();
        Orders.completeByHand(primary, "ROLLBACK");
    }

    @Test
    void aCommitThatThePromotedStandbyHasIsDone() throws Exception {
        commitAfterLostResponse(false);
    }

    @Test
    @LongRun
    void theSameCommitIsUnknownOnceThatStandbyHasRestarted() {
        assertFails(XAException.XA_HEURHAZ, () -> commitAfterLostResponse(true));
    }

    private static void commitAfterLostResponse(boolean restarts) throws Exception {
        try (PostgreSql standby = primary.startStandby(); Orders orders = Orders.guarded(primary, standby)) {
            Orders.requireStandby(primary, "*");
            orders.prepare();
            Orders.completeByHand(primary, "COMMIT");
            losePrimary();
            standby.promote();
            if (restarts) {
                standby.stopAtOnce();
                standby.restart();
            }
            orders.commit();
            assertThat(orders.hasRowIn(standby)).isTrue();
        }
    }

    @Test
    void aConnectionToAStandbyServesReadsUntilAWriteFails() throws Exception {
        try (PostgreSql standby = primary.startStandby()) {
            TransactionLogDataSource log = new TransactionLogDataSource();
            log.setUrl(Orders.url(standby) + "?targetServerType=preferPrimary");
            assertThatThrownBy(() -> log.getConnection("app", "")).hasMessageContaining("is a standby");
            FailoverPostgreSqlDataSource plain = new FailoverPostgreSqlDataSource();
            plain.setUrl(Orders.url(standby));
            try (Connection connection = plain.getConnection("app", "");
                 PreparedStatement write = connection.prepareStatement("DELETE FROM orders")) {
                assertThatThrownBy(() -> sql(connection, "SELECT 1 / 0")).hasMessageContaining("division by zero");
                assertThat(sql(connection, "SELECT pg_is_in_recovery()")).isEqualTo("t");
                assertThatThrownBy(write::executeUpdate).hasMessageContaining("read-only");
                assertThat(connection.isValid(0)).isFalse();
            }
            try (Orders writer = Orders.guarded(standby)) {
                assertThatThrownBy(() -> sql(writer.connection, "DELETE FROM orders")).hasMessageContaining("read-only")
                        .isInstanceOfSatisfying(SQLException.class, failure -> assertThat(failure.getSQLState()).isEqualTo(StandbyException.STATE));
                assertThat(writer.connection.isClosed()).isTrue();
            }

            try (Orders orders = Orders.guarded(standby)) {
                Xid read = new MariaDbXid(1, new byte[] {1}, new byte[] {1});
                orders.resource.start(read, XAResource.TMNOFLAGS);
                assertThat(sql(orders.connection, "SELECT pg_is_in_recovery()")).isEqualTo("t");
                orders.resource.end(read, XAResource.TMSUCCESS);
                orders.resource.commit(read, true);

                standby.promote();
                orders.prepare();
                orders.commit();
                assertThat(orders.hasRowIn(standby)).isTrue();
            }
        }
    }

    @Test
    @LongRun
    void recoveryDoesNotWaitForeverForADataSourceThatReadsFromAStandby() throws Exception {
        try (PostgreSql standby = primary.startStandby(); Orders reader = Orders.guarded(standby)) {
            reader.xid = new MariaDbXid(1, new byte[] {2}, new byte[] {1});
            CompletableFuture<Void> done = reader.commitForConnector(true);
            Wait.until("the standby is the cause",
                    () -> reader.pending().stream().anyMatch(pending -> pending.get("cause").contains("is a standby")));

            done.get();
        }
    }

    /** Some managed services do not show their write-ahead log. */
    @Test
    @LongRun
    void withoutTheTimelineACommitBeforeARestartIsUnknown() throws Exception {
        try (PostgreSql database = Orders.startDatabase()) {
            sql(database, "REVOKE EXECUTE ON FUNCTION pg_walfile_name FROM PUBLIC");
            try (Orders orders = Orders.guarded(database)) {
                orders.prepare();
                Orders.completeByHand(database, "COMMIT");
                orders.commit();

                orders.prepare();
                Orders.completeByHand(database, "COMMIT");
                database.restart();
                assertFails(XAException.XA_HEURHAZ, orders::commit);
            }
        }
    }

    /** When this fails, the driver reports a cancelled wait by itself. */
    @Test
    void theDriverAloneReportsACancelledWaitAsSuccess() throws Exception {
        try (Orders orders = new Orders(new PGXADataSource(), Orders.url(primary))) {
            orders.prepare("SET synchronous_commit = on", "SET client_min_messages = warning");
            cutStandbyOff();
            FutureTask<Void> commit = inBackground(orders::commit);
            cancelWaiting(primary, "COMMIT PREPARED");

            commit.get();
            assertThat(orders.hasRowIn(primary)).isTrue();
        }
    }
}
