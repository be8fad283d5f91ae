package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** A real PostgreSQL that fails over, becomes read-only or goes silent. The timeout only ends a test whose call has no deadline. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SecondTier
class PostgreSqlFaultsTest {

    /** Every healthy call has as much time as a heartbeat in production. */
    private static final Deadlines SHORT = new Deadlines(3_000, 60_000, 3_000, 60_000);
    private static final int BROKER = 1;

    private static PostgreSql server;

    private Relay relay;
    private CapturedLog warnings;

    /** Where the connections come from. */
    enum Source {
        URL,
        /** Like the documented data sources: it validates a connection before handing it out, without any timeout. */
        SERVER_POOL
    }

    @BeforeAll
    static void startServer() throws Exception {
        server = PostgreSql.startOrSkip();
        try (Database database = Database.open(settings(server.url()))) {
            database.callDurably(entities -> {
                new MemberRepository(entities).register(BROKER, 1, new RegisteredMember.Details("ACTIVE", List.of(), "Köln", 1));
                return null;
            });
        }
    }

    @AfterAll
    static void stopServer() throws Exception {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void startRelay() throws Exception {
        relay = new Relay(server.port());
        warnings = new CapturedLog(DatabaseWarnings.class.getName(), Level.WARNING);
    }

    @AfterEach
    void stopRelay() throws Exception {
        warnings.close();
        relay.close();
    }

    @Test
    void writesAndHeartbeatsFollowThePrimaryOfAMultiHostUrl() throws Exception {
        try (PostgreSql standby = server.startStandby()) {
            String url = "jdbc:postgresql://127.0.0.1:" + standby.port() + ",127.0.0.1:" + server.port() + "/postgres";
            assertThatThrownBy(() -> Database.openNow(settings(standby.url()), Thread::new)).hasMessageContaining("read-only")
                .matches(ConnectionFailure::isTransient, "a start waits for the promotion");
            assertThatThrownBy(() -> Database.openNow(settings(url + "?targetServerType=any"), Thread::new), "the user's setting counts")
                .hasMessageContaining("The server is read-only").matches(ConnectionFailure::isTransient, "a start waits for the promotion");
            try (Database database = Database.open(settings(url))) {
                assertThat(portWrittenTo(database)).isEqualTo(server.port());
                standby.promote();
                try (AutoCloseable demoted = readOnly()) {
                    assertThat(portWrittenTo(database)).isEqualTo(standby.port());
                    assertThat(database.beat(BROKER, 1)).isPresent();
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aReadOnlyDatabaseFailsTheHealthCheckAndTheHeartbeat(Source source) throws Exception {
        try (Database database = open(source, Deadlines.DEFAULT)) {
            try (AutoCloseable demoted = readOnly()) {
                assertThatThrownBy(database::ping).isInstanceOf(DatabaseException.class).hasMessageContaining("read-only");
                int connections = relay.accepted();
                assertThatThrownBy(() -> database.beat(BROKER, 1)).isInstanceOf(DatabaseException.class).hasMessageContaining("read-only");
                assertThat(relay.accepted()).as("one attempt for each call from now on").isEqualTo(connections + 1);
                assertThat(warnings.messages()).singleElement().asString().contains("is read-only and is dropped");
            }
            database.ping();
            assertThat(database.beat(BROKER, 1)).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anIdleBrokerOpensNoConnections(Source source) throws Exception {
        try (Database database = open(source, Deadlines.DEFAULT)) {
            for (int second = 0; second < 10; second++) {
                database.beat(BROKER, 1);
                database.last("access");
                database.ping();
                database.read(entities -> new MemberRepository(entities).members());
            }
            assertThat(relay.accepted()).isOne();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSilentDatabaseFailsTheHeartbeatWithAWarningUntilItIsBack(Source source) throws Exception {
        try (Database database = open(source, SHORT)) {
            relay.silenceNewConnections(true);
            relay.silenceOpenConnections();
            assertThatThrownBy(() -> database.beat(BROKER, 1)).isInstanceOf(DatabaseException.class).hasCauseInstanceOf(SQLTimeoutException.class);
            assertThat(warnings.messages()).anyMatch(message -> message.contains("did not respond to") && message.contains("within 3000 ms"));
            relay.silenceNewConnections(false);
            assertThat(portWrittenTo(database)).isEqualTo(server.port());
        }
    }

    @Test
    void aConnectionThatGoesSilentDuringTheHeartbeatIsReplaced() throws Exception {
        try (Database database = open(Source.SERVER_POOL, new Deadlines(3_000, 60_000, 60_000, 60_000))) {
            relay.silenceAfter("beaten");
            assertThatThrownBy(() -> database.beat(BROKER, 1)).hasMessageContaining("within 3000 ms");
            assertThat(portWrittenTo(database)).isEqualTo(server.port());
        }
    }

    @Test
    void aCommitWithoutAResponseFailsAsUnknownAndIsNotRepeated() throws Exception {
        try (Database database = open(Source.SERVER_POOL, SHORT)) {
            execute("create table committed (city text)");
            assertThatThrownBy(() -> database.callDurably(entities -> {
                entities.createNativeQuery("insert into committed values ('Köln')").executeUpdate();
                relay.silenceAfter("");
                return null;
            })).hasStackTraceContaining("a commit, whose outcome is unknown");
            execute("begin; lock table committed; commit"); // waits until the insert has ended
            assertThat(query("select count(*) from committed")).isEqualTo("1");
        }
    }

    /** The statement is larger than the socket buffers, and a socket timeout does not apply to writing. */
    @Test
    void aWriteThatBlocksHasADeadline() throws Exception {
        try (Database database = open(Source.SERVER_POOL, SHORT)) {
            assertThatThrownBy(() -> database.call(entities -> {
                relay.silenceOpenConnections();
                return entities.createNativeQuery("update milena_member set rack = :rack")
                    .setParameter("rack", "ö".repeat(10_000_000)).executeUpdate();
            })).hasMessageContaining("No response to a statement within 3000 ms");
        }
    }

    @Test
    void aPoolThatBlocksInCloseDoesNotHoldUpACommittedChange() throws Exception {
        DataSource pool = serverPool(relay.url());
        AtomicBoolean blocking = new AtomicBoolean();
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        PlainDataSource blockingPool = () -> {
            Connection connection = pool.getConnection();
            return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Connection.class}, (self, method, arguments) -> {
                if (method.getName().equals("close") && blocking.get()) {
                    unblocked.join();
                }
                return method.invoke(connection, arguments);
            });
        };
        try (Database database = Database.openOn(blockingPool, DatabaseSettings.jndi("jdbc/milena"), SHORT, Thread::new)) {
            blocking.set(true);
            assertThat(portWrittenTo(database)).isEqualTo(server.port());
            assertThat(warnings.messages()).anyMatch(message -> message.contains("close a connection"));
            unblocked.complete(null);
        }
    }

    @Test
    void aResultThatKeepsArrivingIsNotCutOff() throws Exception {
        try (Database database = open(Source.URL, SHORT)) {
            List<?> rows = database.read(entities -> entities
                .createNativeQuery("select repeat('ö', 10000) || pg_sleep(0.05) from generate_series(1, 70)").getResultList());
            assertThat(rows).hasSize(70);
        }
    }

    @Test
    void aMigrationIsNotCutOff() throws Exception {
        execute("""
            create schema slow;
            create sequence slow.statements;
            create function slow.once() returns event_trigger language plpgsql as
                $$ begin if nextval('slow.statements') = 1 then perform pg_sleep(3.3); end if; end $$;
            create event trigger slow on ddl_command_end execute function slow.once()""");
        DatabaseSettings empty = settings(server.url() + "?currentSchema=slow");
        try (Database database = Database.openOn(new Connections(empty), empty, SHORT, Thread::new)) {
            assertThat(query("select count(*) from slow.milena_controller")).isEqualTo("1");
        } finally {
            execute("drop event trigger slow");
        }
    }

    @Test
    void aSocketTimeoutOfTheUserAppliesToStatementsAndStaysOnThePoolsConnection() throws Exception {
        DataSource pool = serverPool(server.url() + "?socketTimeout=77");
        try (ConnectionGuard guard = new ConnectionGuard(pool, "jdbc/milena", Deadlines.DEFAULT, Thread::new)) {
            assertThat(networkTimeout(guard.forUse(Deadlines.Use.TRANSACTION))).isEqualTo(77_000);
            assertThat(networkTimeout(guard.forUse(Deadlines.Use.PROBE))).isEqualTo(Deadlines.DEFAULT.probeMs());
            assertThat(networkTimeout(pool)).isEqualTo(77_000);
        }
        try (Connections plain = new Connections(settings(server.url()));
             Connections set = new Connections(settings(server.url() + "?socketTimeout=77"))) {
            assertThat(networkTimeout(plain)).as("the timeout for the login is not kept").isZero();
            assertThat(networkTimeout(set)).isEqualTo(77_000);
        }
    }

    @Test
    void anInterruptedCallerIsServedAndClosingEndsTheThreads() throws Exception {
        List<Thread> threads = new CopyOnWriteArrayList<>();
        DatabaseSettings settings = settings(server.url());
        try (Database database = Database.openNow(settings, task -> {
            Thread thread = ConnectionGuard.newThread(task);
            threads.add(thread);
            return thread;
        })) {
            Thread.currentThread().interrupt();
            assertThat(portWrittenTo(database)).isEqualTo(server.port());
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(threads).isNotEmpty();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static int networkTimeout(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.getNetworkTimeout();
        }
    }

    private Database open(Source source, Deadlines deadlines) throws SQLException {
        DatabaseSettings settings = source == Source.URL ? settings(relay.url()) : DatabaseSettings.jndi("jdbc/milena");
        return Database.openOn(source == Source.URL ? new Connections(settings) : serverPool(relay.url()), settings, deadlines, Thread::new);
    }

    private static PlainDataSource serverPool(String url) {
        ConnectionPool kept = new ConnectionPool(() -> connect(url), 20);
        return () -> {
            Connection connection = kept.borrow();
            if (connection.isValid(0)) {
                return connection;
            }
            connection.close();
            return kept.borrow();
        };
    }

    private static int portWrittenTo(Database database) {
        return database.callDurably(entities -> {
            entities.createNativeQuery("update milena_member set beats = beats + 1").executeUpdate();
            return (Integer) entities.createNativeQuery("select inet_server_port()").getSingleResult();
        });
    }

    /** Makes the server read-only without ending any session, until the result is closed. */
    private static AutoCloseable readOnly() throws SQLException {
        setReadOnly("on");
        return () -> setReadOnly("off");
    }

    /** A new session sees the value only after the server has signalled all existing ones. */
    private static void setReadOnly(String value) throws SQLException {
        execute("alter system set default_transaction_read_only = " + value);
        execute("select pg_reload_conf()");
        Wait.until("transaction_read_only is " + value, () -> query("show transaction_read_only").equals(value));
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = connect(server.url()); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String query(String sql) throws SQLException {
        try (Connection connection = connect(server.url()); Statement statement = connection.createStatement();
             ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    private static Connection connect(String url) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", server.user());
        return new org.postgresql.Driver().connect(url, properties);
    }

    private static DatabaseSettings settings(String url) {
        return DatabaseSettings.url(url, server.user(), "");
    }
}
