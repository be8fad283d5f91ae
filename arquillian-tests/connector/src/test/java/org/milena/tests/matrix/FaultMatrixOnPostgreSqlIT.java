package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.matrix.app.Journal;
import org.milena.tests.matrix.app.JournalServlet;

/** The matrix on PostgreSQL, which discards a transaction's work when one of its statements fails. */
class FaultMatrixOnPostgreSqlIT extends FaultMatrix {

    @BeforeAll
    void start() throws Exception {
        deployOn(PostgreSqlServer.startOrSkip());
    }

    @Test
    @Order(2)
    void aCaughtExceptionRollsTheRecordsBack() throws Exception {
        String prefix = Journal.CAUGHT + "-";
        String response = journal.beginAll(prefix).get();

        assertThat(response).contains(AppServer.isWildFly() ? "its SQLException was caught" : "RollbackException");
        for (String topic : JournalDeployment.RECEIVERS) {
            Wait.until("the dead letter of " + topic, () -> journal.hasTopic(topic + ".DLT") && !journal.records(topic + ".DLT", prefix).isEmpty());
        }
        assertThat(journal.records(Journal.OUTPUT, prefix)).isEmpty();
        assertThat(database.rows(prefix)).isEmpty();
        assertThat(database.preparedBranches()).isZero();
        assertThat(journal.logged(SPLIT)).isEmpty();
    }

    @Test
    @Order(5)
    void withoutTheGuardACaughtExceptionIsReported() throws Exception {
        String prefix = Journal.UNGUARDED + "-" + Journal.CAUGHT + "-";
        double splits = journal.metric(SPLITS);

        assertThat(journal.beginAll(prefix).get()).isNotEqualTo(JournalServlet.COMMITTED);

        Wait.forValue("the broker's count", () -> journal.metric(SPLITS), count -> count == splits + REPORTS);
        assertThat(journal.records(Journal.OUTPUT, prefix)).hasSize(TRANSACTIONS);
        assertThat(database.rows(prefix)).isEmpty();
    }
}
