package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.matrix.FaultProxy.Step;
import org.milena.tests.matrix.app.Journal;
import org.milena.tests.matrix.app.JournalServlet;
import org.milena.tests.server.Recovery;

/**
 * Each fault of a database meets a sender, a listener, a queue and a JMS bean at each step of their transactions. Afterwards the rows equal the
 * committed records, and no branch stays prepared. On the driver's own data source, the same fault splits all four, and is reported.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class FaultMatrix {

    static final String SPLIT = " is split: ";
    static final String SPLITS = "milena_transaction_splits_total";
    static final int TRANSACTIONS = 4;
    /** The JMS bean's transaction has a branch in each of the two adapters, and both report it. */
    static final int REPORTS = TRANSACTIONS + 1;
    static final String REMEDY = "that branch by hand before this server restarts";
    private static final String UNGUARDED_WARNING = "An unguarded XA data source";

    /** What happens to the database. */
    enum Fault { STOPS_CLEANLY, STOPS_AT_ONCE, ENDS_SESSION, LOSES_CONNECTION }

    DatabaseServer database;
    JournalDeployment journal;
    FaultProxy proxy;

    void deployOn(DatabaseServer started) throws Exception {
        database = started;
        proxy = new FaultProxy(database.port());
        journal = new JournalDeployment("matrix-" + database.name());
        journal.start(database, proxy.port());
        assertAgreement("warm-", journal.beginAll("warm-").get());
    }

    @AfterAll
    void stop() throws Exception {
        try (DatabaseServer stoppedDatabase = database; FaultProxy stoppedProxy = proxy; JournalDeployment stoppedServer = journal) {
            // Closes those that were started.
        }
    }

    Stream<Arguments> cells() {
        return Stream.of(Fault.values()).flatMap(fault -> Stream.of(Step.values()).map(step -> Arguments.of(fault, step)));
    }

    @Order(1)
    @ParameterizedTest
    @MethodSource("cells")
    void rowsEqualRecords(Fault fault, Step step) throws Exception {
        String order = (fault.ordinal() + step.ordinal()) % 2 == 0 ? Journal.ROW_FIRST : "recordfirst";
        String prefix = String.join("-", fault.name(), step.name(), order) + "-";

        FaultProxy.Trap trap = proxy.holdAt(step, TRANSACTIONS);
        Future<String> response = journal.beginAll(prefix);
        trap.whenAllAreHeld(() -> cause(fault));
        if (fault == Fault.STOPS_CLEANLY || fault == Fault.STOPS_AT_ONCE) {
            database.start();
        }

        boolean decided = step == Step.BETWEEN_PHASES || step == Step.DURING_COMMIT;
        assertThat(response.get().equals(JournalServlet.COMMITTED)).as(response.get()).isEqualTo(decided);
        assertAgreement(prefix, response.get());
        assertThat(journal.logged(SPLIT)).isEmpty();
    }

    private void cause(Fault fault) throws Exception {
        switch (fault) {
            case STOPS_CLEANLY -> database.stopCleanly();
            case STOPS_AT_ONCE -> database.stopAtOnce();
            case ENDS_SESSION -> database.endSessions();
            case LOSES_CONNECTION -> proxy.disconnect();
        }
    }

    /** Each receiver has processed its record once, and the sender has both its row and its record, or neither. */
    void assertAgreement(String prefix, String response) {
        List<String> expected = response.equals(JournalServlet.COMMITTED) ? JournalDeployment.all(prefix) : JournalDeployment.received(prefix);
        Wait.untilAsserted("the rows of " + prefix, Wait.TIMEOUT.multipliedBy(2), () -> {
            assertThat(database.rows(prefix)).containsAll(expected);
            assertThat(database.preparedBranches()).as("prepared branches").isZero();
        });
        assertThat(journal.records(Journal.OUTPUT, prefix)).containsExactlyInAnyOrderElementsOf(expected);
        Wait.untilAsserted("equal rows", () -> assertThat(database.rows(prefix)).containsExactlyInAnyOrderElementsOf(expected));
    }

    /** WildFly's transactions continue after 30 s, and Payara's wait. */
    @Test
    @Order(2)
    @LongRun
    void aCommitOutlastsALongOutage() throws Exception {
        String stillWaiting = "has failed, and is repeated until";
        int warnings = journal.logged(stillWaiting).size();
        FaultProxy.Trap trap = proxy.holdAt(Step.BETWEEN_PHASES, TRANSACTIONS);
        Future<String> response = journal.beginAll("outage-");
        trap.whenAllAreHeld(database::stopCleanly);
        journal.server().await("a minute of attempts", () -> journal.logged(stillWaiting).size() >= warnings + 2 * TRANSACTIONS);
        assertThat(response.isDone()).isEqualTo(AppServer.isWildFly());
        database.start();

        assertThat(response.get()).isEqualTo(JournalServlet.COMMITTED);
        assertAgreement("outage-", response.get());
    }

    @Test
    @Order(3)
    @LongRun
    void aDecisionSurvivesAServerThatRestartsBeforeItsDatabase() throws Exception {
        AppServer server = journal.server();
        FaultProxy.Trap trap = proxy.holdAt(Step.BETWEEN_PHASES, TRANSACTIONS);
        journal.beginAll("both-");
        trap.whenAllAreHeld(() -> {
            database.stopAtOnce();
            server.kill();
        });
        server.launch();
        server.awaitLog(AppServer.isWildFly() ? "IJ000906" : "Payara's transaction recovery waits");
        database.start();
        server.awaitStarted();

        assertAgreement("both-", JournalServlet.COMMITTED);
    }

    /** Whether the application server gives up a branch whose commit has failed in the driver's own data source. */
    boolean splitsWithoutTheGuard() {
        return true;
    }

    private void assumeSplits() {
        Assumptions.assumeTrue(splitsWithoutTheGuard(), "Recovery completes the branches of this driver");
    }

    @Test
    @Order(4)
    void anUnguardedSplitIsReportedAndTheManualsRemedyWorks() throws Exception {
        assumeSplits();
        assertThat(journal.logged(UNGUARDED_WARNING)).isEmpty();
        String prefix = Journal.UNGUARDED + "-split-";
        assertAgreement(Journal.UNGUARDED + "-first-", journal.beginAll(Journal.UNGUARDED + "-first-").get());
        FaultProxy.Trap trap = proxy.holdAt(Step.BETWEEN_PHASES, TRANSACTIONS);
        Future<String> response = journal.beginAll(prefix);
        trap.whenAllAreHeld(database::endSessions);

        assertThat(response.get()).isNotEqualTo(JournalServlet.COMMITTED);
        List<String> reports = Wait.forValue("the reports", () -> journal.logged(REMEDY),
                lines -> lines.size() >= REPORTS);
        assertThat(journal.records(Journal.OUTPUT, prefix)).containsExactlyInAnyOrderElementsOf(JournalDeployment.all(prefix));
        assertThat(database.rows(prefix)).isEmpty();
        for (String records : List.of("listener-0 at offset", "queue-0 at offset", "jms-0 at offset", "committed entries-0 at offset")) {
            assertThat(reports).anyMatch(line -> line.contains(records));
        }
        Wait.forValue("the broker's count", () -> journal.metric(SPLITS), count -> count == REPORTS);

        for (String report : reports) {
            followTheRemedy(report);
        }
        assertAgreement(prefix, JournalServlet.COMMITTED);
        awaitUnguardedWarning();
    }

    void awaitUnguardedWarning() {
        journal.server().await("the warning of the unguarded driver",
                () -> !journal.send(Journal.UNGUARDED + "-probe-").get().isEmpty() && !journal.logged(UNGUARDED_WARNING).isEmpty());
    }

    /** If PostgreSQL fails first, WildFly rolls Milena's branch back, and leaves the database's prepared. */
    @Test
    @Order(5)
    void anUnguardedFailureOfTheFirstCommitIsReported() throws Exception {
        assumeSplits();
        String prefix = Journal.UNGUARDED + "-" + Journal.ROW_FIRST + "-";
        int earlier = journal.logged(REMEDY).size();
        FaultProxy.Trap trap = proxy.holdAt(Step.BETWEEN_PHASES, 1);
        Future<String> response = journal.send(prefix);
        trap.whenAllAreHeld(database::endSessions);
        assertThat(response.get()).isNotEqualTo(JournalServlet.COMMITTED);

        followTheRemedy(Wait.forValue("the report", () -> journal.logged(REMEDY), lines -> lines.size() > earlier).get(earlier));

        assertThat(database.preparedBranches()).isZero();
        assertThat(database.rows(prefix)).isEqualTo(journal.records(Journal.OUTPUT, prefix));
    }

    private void followTheRemedy(String report) throws Exception {
        String globalId = report.replaceFirst(".*Transaction \\d+:(\\p{XDigit}+):.*", "$1");
        database.completeByHand(globalId, report.contains("commit " + REMEDY) ? "COMMIT" : "ROLLBACK");
    }

    @Test
    @Order(7)
    @LongRun
    void theManualsCommandsDeleteWildFlysHeuristicEntries() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "Payara keeps no entry");
        assumeSplits();
        AppServer server = journal.server();
        assertThat(Recovery.decisions(server)).isNotEmpty();

        Wait.untilAsserted("the deletion of the entries", () -> { // a recovery pass may write one back, so the manual repeats the commands
            deleteEntries(server);
            assertThat(Recovery.decisions(server)).isEmpty();
        });
    }

    private static void deleteEntries(AppServer server) throws Exception {
        List<String> manual = Files.readAllLines(DatabaseServer.MANUAL).stream().map(String::strip)
                .filter(line -> line.contains("log-store")).toList();
        List<String> script = new ArrayList<>(manual.subList(0, 1));
        for (Path entry : Recovery.decisions(server)) { // recovery may remove an entry that is not heuristic meanwhile
            String delete = manual.get(1).replace("ID", entry.getFileName().toString().replace('_', ':'));
            script.addAll(List.of("try", delete, "catch", "echo not deleted", "end-try"));
        }
        server.administer(Files.write(server.directory().resolve("delete.cli"), script));
    }
}
