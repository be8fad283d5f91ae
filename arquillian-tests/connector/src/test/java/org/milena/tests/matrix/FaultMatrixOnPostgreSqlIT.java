package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.matrix.app.Journal;
import org.milena.tests.matrix.app.JournalServlet;
import org.milena.tests.matrix.prices.Prices.Way;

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
    @Order(3)
    void recordsAreInTheOrderOfTheDatabasesLogAndFollowTheirRows() throws Exception {
        int changes = Seeds.isLongRun() ? 2_000 : 200;
        try (CommitOrderJudge judge = new CommitOrderJudge((PostgreSqlServer) database, journal.server())) {
            Wait.forValue("another order with send", () -> judge.run(Way.JPA_AND_SEND, 100), verdict -> !verdict.records().equals(verdict.log()));

            for (Way way : List.of(Way.JPA, Way.JDBC, Way.JMS)) {
                CommitOrderJudge.Verdict verdict = judge.run(way, changes);

                assertThat(verdict.records()).as("the records of %s", way).isEqualTo(verdict.log());
                assertThat(verdict.missingRows()).as("the records of %s that preceded their rows", way).isEmpty();
            }
        }
    }

    @Test
    @Order(5)
    void aDataSourceWithoutXaIsWarnedOf() throws Exception {
        String warning = "A data source of PostgreSQL without XA";
        assertThat(journal.logged(warning)).isEmpty();
        String definition = AppServer.isWildFly() ? """
                /subsystem=datasources/data-source=local:add(jndi-name="java:/jdbc/local", driver-name="milena-postgresql.jar", \
                user-name="orders", password="orders", connection-url="jdbc:postgresql://127.0.0.1:%d/orders")
                """ : """
                create-jdbc-connection-pool --restype javax.sql.DataSource --datasourceclassname org.postgresql.ds.PGSimpleDataSource \
                --property 'user=orders:password=orders:serverName=127.0.0.1:portNumber=%d:databaseName=orders' local
                create-jdbc-resource --connectionpoolid local jdbc/local
                """;
        AppServer server = journal.server();
        server.administer(Files.writeString(server.directory().resolve("local"), definition.formatted(database.port())));

        server.await("the warning", () -> !journal.send(Journal.LOCAL + "-").get().isEmpty() && !journal.logged(warning).isEmpty());
    }

    @Test
    @Order(6)
    void withoutTheGuardACaughtExceptionIsReported() throws Exception {
        String prefix = Journal.UNGUARDED + "-" + Journal.CAUGHT + "-";
        int splits = journal.logged(REMEDY).size();

        assertThat(journal.beginAll(prefix).get()).isNotEqualTo(JournalServlet.COMMITTED);

        Wait.forValue("the broker's count", () -> journal.metric(SPLITS), count -> count == splits + REPORTS);
        assertThat(journal.records(Journal.OUTPUT, prefix)).hasSize(TRANSACTIONS);
        assertThat(database.rows(prefix)).isEmpty();
    }
}
