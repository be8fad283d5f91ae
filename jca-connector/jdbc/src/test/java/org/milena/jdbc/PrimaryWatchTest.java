package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.XAConnection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;

/** Data sources with several hosts. ZoneLossTest has them in application servers, with hosts that drop all packets. */
@SecondTier
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PrimaryWatchTest {

    @Test
    void aFailoverEndsAStatementOnTheFormerPrimaryAndNewConnectionsGoToTheNewOne() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
             PostgreSql first = PostgreSql.startOrSkip();
             PostgreSql second = first.startStandby()) {
            GuardedPostgreSqlDataSource source = new GuardedPostgreSqlDataSource();
            source.setUrl("jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d/postgres".formatted(silent.getLocalPort(), second.port(),
                    first.port()));
            XAConnection pooled = source.getXAConnection(first.user(), "");
            Connection former = pooled.getConnection();
            assertThat(query(former, "SELECT inet_server_port()")).isEqualTo(first.port());
            assertThat(former.getNetworkTimeout()).as("the timeout for the login is not kept").isZero();

            second.promote();
            try (Statement statement = former.createStatement()) {
                statement.execute("ALTER SYSTEM SET default_transaction_read_only = on");
                assertThatThrownBy(() -> statement.execute("SELECT pg_reload_conf(), pg_sleep(1000)")).isInstanceOf(SQLException.class);
            }

            try (Connection current = source.getConnection(first.user(), "")) {
                assertThat(query(current, "SELECT inet_server_port()")).isEqualTo(second.port());
            }
            pooled.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,b/db                             | true
            a,b/db?targetServerType=primary    | true
            a/db                               | false
            a,b/db?targetServerType=secondary  | false
            a,b/db?loadBalanceHosts=true       | false
            """)
    void onlyTheChoiceOfThePrimaryIsTakenFromTheDriver(String url, boolean isWatched) {
        FailoverPostgreSqlDataSource source = new FailoverPostgreSqlDataSource();
        source.setUrl("jdbc:postgresql://" + url);

        assertThat(PrimaryWatch.appliesTo(source)).isEqualTo(isWatched);
    }

    private static int query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getInt(1);
        }
    }
}
