package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.milena.jdbc.Orders.assertFails;
import static org.milena.jdbc.Orders.sql;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.persistence.CapturedLog;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.postgresql.xa.PGXADataSource;

/** What an asynchronous failover or a restore removes is reported, also if no transaction manager asks, and nothing else is. */
@SecondTier
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LostCommitTest {

    private static final String DATA_DIRECTORY = "jboss.server.data.dir";

    @AutoClose
    private PostgreSql primary;
    @AutoClose
    private PostgreSql standby;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        System.setProperty(DATA_DIRECTORY, directory.toString());
        primary = Orders.startDatabase();
        standby = primary.startStandby();
    }

    /** Only a server that runs can be closed. */
    @AfterEach
    void restartPrimary() throws Exception {
        System.clearProperty(DATA_DIRECTORY);
        primary.restart();
    }

    private Orders connect() throws SQLException {
        return Orders.guarded(primary, standby);
    }

    private Orders commitOne() throws Exception {
        try (Orders orders = connect()) {
            orders.prepare();
            orders.commit();
            return orders;
        }
    }

    private void awaitReplay() throws SQLException {
        sql(primary, "SELECT lo_unlink(lo_create(0))"); // Flushes the rollback that follows a commit.
        String position = sql(primary, "SELECT pg_current_wal_flush_lsn()");
        Wait.until("the standby has caught up", () -> sql(standby, "SELECT pg_last_wal_replay_lsn() >= '" + position + "'").equals("t"));
    }

    private void failOverToStoppedStandby() throws Exception {
        primary.stopAtOnce();
        standby.restart();
        standby.promote();
    }

    private void assignIdsAgain() throws SQLException {
        for (int i = 0; i < 5; i++) {
            sql(standby, "INSERT INTO orders SELECT gen_random_uuid() FROM generate_series(1, 100)");
        }
    }

    private List<Map<String, String>> reports() {
        String name = "PostgreSQL database " + Database.address(Orders.url(primary, standby));
        return Guard.INSTANCE.get().stream().filter(entry -> entry.get("database").equals(name))
                .filter(entry -> entry.get("cause").startsWith("The outcome is unknown")).toList();
    }

    /** A scan of recovery returns only after the check. */
    private List<Map<String, String>> reportsAfterScan() throws Exception {
        try (Orders orders = connect()) {
            assertThat(orders.resource.recover(XAResource.TMSTARTRSCAN)).isEmpty();
        }
        return reports();
    }

    @Test
    void anAsynchronousFailoverRepeatsTheCommitsThatItCanAndReportsTheOthers() throws Exception {
        commitOne();
        Orders undone = connect();
        try (undone) {
            undone.prepare();
            awaitReplay();
            standby.stop();
            undone.commit();
        }
        Orders lost = commitOne();
        commitOne();
        failOverToStoppedStandby();
        assignIdsAgain();

        Orders next = connect();
        try (next) {
            Wait.until("the report", () -> !reports().isEmpty());
        }

        assertThat(undone.hasRowIn(standby)).isTrue();
        assertThat(reportsAfterScan()).singleElement().satisfies(report -> {
            assertThat(report).containsEntry("xid", Xa.text(lost.xid));
            assertThat(report.get("cause")).contains("may lack 2 transaction(s)").doesNotContain("earlier ones");
        });
    }

    @Test
    @LongRun
    void restartsAndACleanSwitchoverAreNotReported() throws Exception {
        commitOne();
        assertThat(timelineFile().read()).isEqualTo("00000001");
        primary.restart();
        assertThat(reportsAfterScan()).isEmpty();
        commitOne();
        primary.stopAtOnce();
        primary.restart();
        assertThat(reportsAfterScan()).isEmpty();

        commitOne();
        awaitReplay();
        primary.stop();
        standby.promote();
        assertThat(reportsAfterScan()).isEmpty();
        standby.restart();
        assertThat(reportsAfterScan()).isEmpty();
    }

    /** Without its signal file, a standby starts as a primary on the same timeline, as a disk snapshot does. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @LongRun
    void aRestoredSnapshotIsReportedAlthoughItHasAssignedTheIdsAgain(boolean startsCleanly) throws Exception {
        Path signal = Path.of(sql(standby, "SHOW data_directory"), "standby.signal");
        commitOne();
        awaitReplay();
        standby.stop();
        Orders lost = commitOne();
        try (Orders prepared = connect()) {
            prepared.prepare();
            primary.stopAtOnce();
            Files.delete(signal);
            standby.restart();
            if (startsCleanly) {
                standby.restart();
            }
            assignIdsAgain();

            assertFails(XAException.XA_HEURHAZ, prepared::commit);
        }
        assertThat(reportsAfterScan()).singleElement().satisfies(report -> assertThat(report).containsEntry("xid", Xa.text(lost.xid)));
    }

    @Test
    void aSnapshotThatIsRestoredWhileTheServerIsDownIsReportedOnce() throws Exception {
        Path signal = Path.of(sql(standby, "SHOW data_directory"), "standby.signal");
        commitOne();
        awaitReplay();
        standby.stop();
        awaitNoteOf(commitOne());
        assertThat(reportsOfNextProcess(primary)).isEmpty();
        primary.restart();
        assertThat(reportsOfNextProcess(primary)).isEmpty();

        Files.delete(signal);
        standby.restart();
        assignIdsAgain();
        standby.restart(); // The copy no longer shows where its own log begins.

        assertThat(reportsOfNextProcess(standby)).singleElement().asString().contains("may lack 1 transaction(s)", "and earlier ones");
        assertThat(reportsOfNextProcess(standby)).isEmpty();
    }

    /** The second commit of a session has only the witness of the first, which the snapshot includes. */
    @Test
    void aSnapshotThatHasRestartedUnseenIsReportedAlthoughItHasTheWitness() throws Exception {
        Path signal = Path.of(sql(standby, "SHOW data_directory"), "standby.signal");
        Session.TransactionId lost;
        try (Session session = PostgreSqlSession.open(DriverManager.getConnection(Orders.url(primary), "app", ""))) {
            List<String> first = commitIn(session).fields();
            awaitReplay();
            standby.stop();
            List<String> second = new ArrayList<>(commitIn(session).fields());
            second.subList(second.size() - 2, second.size()).clear();
            second.addAll(first.subList(first.size() - 2, first.size())); // As if no second had passed.
            lost = session.restore(second);
        }
        primary.restart();
        primary.restart();
        Files.delete(signal);
        standby.restart();
        assignIdsAgain();
        standby.restart();

        assertThat(statusIn(primary, lost)).isEqualTo(Session.Status.COMMITTED);
        assertThat(statusIn(standby, lost)).isEqualTo(Session.Status.UNKNOWN);
    }

    /** A copy that has crashed unseen looks like the original after a crash. So the guard never confirms a commit without saying that. */
    @Test
    @LongRun
    void aSnapshotThatHasCrashedUnseenIsNamedAsUnknown() throws Exception {
        Path signal = Path.of(sql(standby, "SHOW data_directory"), "standby.signal");
        awaitReplay();
        standby.stop();
        try (Orders orders = connect(); CapturedLog log = new CapturedLog(CommitHistory.class.getName(), Level.WARNING)) {
            orders.prepare();
            primary.stopAtOnce();
            Files.delete(signal);
            standby.restart();
            assignIdsAgain();
            standby.stopAtOnce();
            standby.restart();
            orders.commit();
            assertThat(log.messages()).anyMatch(message -> message.contains(Xa.text(orders.xid)) && message.contains("outcome is unknown"));
        }
    }

    /** Its configuration promises that a failover loses nothing, but this was no failover. */
    @Test
    @LongRun
    void aRestoreToAPointInTimeIsReportedDespiteSynchronousReplication() throws Exception {
        awaitReplay();
        standby.stop();
        awaitNoteOf(commitOne());
        failOverToStoppedStandby();
        assignIdsAgain();
        standby.restart();
        Orders.requireStandby(standby, "*");
        assertThat(reportsOfNextProcess(standby)).singleElement().asString().contains("may lack 1 transaction(s)");
    }

    private static Session.TransactionId commitIn(Session session) throws SQLException, XAException {
        Xid xid = Xa.parse("1:" + UUID.randomUUID().toString().replace("-", "") + ":01");
        session.resource().start(xid, XAResource.TMNOFLAGS);
        try (Statement statement = session.jdbc().createStatement()) {
            statement.execute("INSERT INTO orders SELECT gen_random_uuid()");
        }
        session.resource().end(xid, XAResource.TMSUCCESS);
        return session.commit(xid, session.prepare(xid, session.beforePrepare()));
    }

    private static Session.Status statusIn(PostgreSql host, Session.TransactionId id) throws SQLException {
        try (Session session = PostgreSqlSession.open(DriverManager.getConnection(Orders.url(host), "app", ""))) {
            return session.status(id);
        }
    }

    /** The URL is new to this process, so the guard knows only the file. */
    @Test
    void theCommitsThatAnEarlierProcessHasLeftPendingAreListedWithTheirAgeAndCompleted() throws Exception {
        Orders earlier = new Orders(new PGXADataSource(), Orders.url(primary));
        PendingNotes notes = new PendingNotes(url());
        try (earlier) {
            earlier.prepare();
        }
        notes.add(earlier.xid, 1_000);
        Orders later = new Orders(new PGXADataSource(), Orders.url(primary));
        try (later) {
            later.prepare();
        }
        notes.add(later.xid, 2_000);
        primary.stop();

        assertThatExceptionOfType(SQLException.class).isThrownBy(this::connect);

        Wait.until("both are listed", () -> !earlier.pending().isEmpty() && !later.pending().isEmpty());
        assertThat(earlier.pending()).extracting(commit -> commit.get("since")).containsOnly("1000");
        assertThat(later.pending()).extracting(commit -> commit.get("since")).containsOnly("2000");
        primary.restart();
        connect().close(); // Otherwise the searches of later tests would wait for this data source.
        Wait.until("the notes are removed", () -> HistoryFile.ofPendingCommits(url()).readWords().isEmpty());
        assertThat(earlier.hasRowIn(primary)).isTrue();
        assertThat(later.hasRowIn(primary)).isTrue();
    }

    @Test
    @LongRun
    void aCommitIsNotedWhileItIsRepeated() throws Exception {
        try (Orders orders = connect()) {
            orders.prepare();
            primary.stop();
            CompletableFuture<Void> commit = orders.commitForConnector(false);

            assertThat(HistoryFile.ofPendingCommits(url()).readWords()).containsExactly(Xa.text(orders.xid), orders.pending().get(0).get("since"));
            primary.restart();
            commit.get();
            assertThat(HistoryFile.ofPendingCommits(url()).readWords()).isEmpty();
        }
    }

    /** Some managed services do not show their write-ahead log. */
    @Test
    @LongRun
    void withoutTheTimelineAFailoverIsReportedAlthoughItHasAssignedTheIdsAgain() throws Exception {
        sql(primary, "REVOKE EXECUTE ON FUNCTION pg_walfile_name FROM PUBLIC");
        awaitReplay();
        standby.stop();
        Orders lost = commitOne();
        failOverToStoppedStandby();
        assignIdsAgain();

        assertThat(reportsAfterScan()).singleElement().satisfies(report -> assertThat(report).containsEntry("xid", Xa.text(lost.xid)));
    }

    @Test
    @LongRun
    void aFailoverWhileTheServerWasDownIsReportedWithItsRecoveredTransactions() throws Exception {
        timelineFile().write("00000001");
        standby.stop();
        String xid = recoverAfterFailover(() -> { });

        assertThat(reports()).extracting(report -> report.get("xid")).containsExactlyInAnyOrder(LossReports.NO_XID, xid);
        assertThat(timelineFile().read()).isEqualTo("00000002");
    }

    @Test
    @LongRun
    void aReplacementServerReportsItsRecoveredTransactions() throws Exception {
        standby.stop();
        String xid = recoverAfterFailover(() -> { });

        assertThat(reports()).extracting(report -> report.get("xid")).containsExactly(xid);
    }

    @Test
    @LongRun
    void aFailoverThatTheEarlierProcessHasSeenIsNotReported() throws Exception {
        timelineFile().write("00000002");
        standby.stop();
        recoverAfterFailover(() -> { });

        assertThat(reports()).isEmpty();
    }

    @Test
    @LongRun
    void aSynchronousFailoverWhileTheServerWasDownIsNotReported() throws Exception {
        timelineFile().write("00000001");
        standby.stop();
        recoverAfterFailover(() -> Orders.requireStandby(standby, "*"));

        assertThat(reports()).isEmpty();
    }

    private HistoryFile timelineFile() {
        return HistoryFile.ofTimeline(url());
    }

    private String url() {
        PGXADataSource source = new PGXADataSource();
        source.setUrl(Orders.url(primary, standby));
        return source.getUrl();
    }

    /** Returns the causes that a process reports which knows only the files. */
    private List<String> reportsOfNextProcess(PostgreSql host) throws Exception {
        LossReports losses = new LossReports();
        Database database = new Database("orders", new Database.Login(url(), "app", ""), true,
                () -> PostgreSqlSession.open(DriverManager.getConnection(Orders.url(host), "app", "")));
        try (Session session = database.connectForGuard()) {
            new CommitHistory(url(), losses).check(database, session);
        }
        return losses.list().stream().map(report -> report.get("cause")).toList();
    }

    private void awaitNoteOf(Orders orders) {
        Wait.until("the note of the commit", () -> String.valueOf(HistoryFile.ofLastCommit(url()).read()).contains(Xa.text(orders.xid)));
    }

    /** Returns the Xid of the connector's branch of a transaction whose other branch the promoted standby does not list. */
    private String recoverAfterFailover(Session.Work beforeStart) throws Exception {
        Orders earlier = new Orders(new PGXADataSource(), Orders.url(primary));
        try (earlier) {
            earlier.prepare();
        }
        failOverToStoppedStandby();
        beforeStart.run();
        Orders next = connect();
        try (next) {
            Orders.requireStandby(standby, "");
            earlier.commitForConnector(true).get();
        }
        return Xa.text(earlier.xid).replaceFirst("01$", "02");
    }
}
