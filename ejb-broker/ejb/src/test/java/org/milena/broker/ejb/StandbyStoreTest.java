package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.SynchronousStandby;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.postgresql.Driver;

/** What a broker whose role has no privileges learns about PostgreSQL's synchronous standby. */
@SecondTier
class StandbyStoreTest {

    @Test
    void aMissingStandbyIsReportedAndKeepsCommitsFromBeingConfirmed() throws Exception {
        try (PostgreSql primary = PostgreSql.startOrSkip(); Connection admin = connect(primary)) {
            execute(admin, "CREATE ROLE broker LOGIN; GRANT CREATE ON SCHEMA public TO broker; SET synchronous_commit = off");
            try (Database database = Database.open(DatabaseSettings.url(primary.url(), "broker", ""))) {
                MemberStore store = new DatabaseMemberStore(database);
                store.reserve(1);
                store.confirmWritable();
                assertThat(store.standby()).isEqualTo(SynchronousStandby.MISSING);

                try (PostgreSql standby = primary.startStandby()) {
                    assertThat(standby.port()).isNotEqualTo(primary.port());
                    assertThat(store.standby()).as("an asynchronous one").isEqualTo(SynchronousStandby.MISSING);
                    execute(admin, "ALTER SYSTEM SET synchronous_standby_names = '*'");
                    execute(admin, "SELECT pg_reload_conf()");
                    Wait.until("the standby", () -> store.standby() == SynchronousStandby.PRESENT);
                    Wait.untilAsserted("a confirmed commit", () -> assertThatCode(store::confirmWritable).doesNotThrowAnyException());
                }

                Wait.until("the loss of the standby", () -> store.standby() == SynchronousStandby.MISSING);
                assertThatThrownBy(store::confirmWritable).hasMessageContaining("synchronous standby did not confirm");
                assertThat(waitingSessions(admin)).isZero();

                execute(admin, "CREATE ROLE rdsadmin");
                assertThat(store.standby()).as("on a managed service").isEqualTo(SynchronousStandby.UNKNOWN);
            }
        }
    }

    /** Another test's database may have deregistered the driver. */
    private static Connection connect(PostgreSql server) throws SQLException {
        return new Driver().connect(server.url() + "?user=" + server.user(), new Properties());
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static int waitingSessions(Connection admin) throws SQLException {
        try (Statement statement = admin.createStatement();
             ResultSet row = statement.executeQuery("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")) {
            row.next();
            return row.getInt(1);
        }
    }
}
