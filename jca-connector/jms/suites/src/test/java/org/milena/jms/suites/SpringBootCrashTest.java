package org.milena.jms.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.FileTrees;

/** Crashes {@link SpringBootShop} during its commits. After each recovery, rows equal messages and nothing stays prepared or logged. */
@LongRun
class SpringBootCrashTest {

    private static final Caller CALLER = new Caller("test", Caller.Origin.APPLICATION, null);
    private static final int HALTED = 86;
    /** A part of the name of the thread that runs each kind of transaction. The sender enlists the database first, and the listener the broker. */
    private static final String SENDER = "sender";
    private static final String LISTENER = "JmsListenerEndpointContainer";

    private static Path directory;
    private static PostgreSql database;
    private static EmbeddedBroker broker;
    private static SpringBootShop shop;

    /** A place in Narayana's two-phase commit, with the number of branches that are prepared there. */
    private enum Point {
        BEFORE_PREPARE("topLevelPrepare", "ENTRY", 1, 0),
        BETWEEN_PREPARES("topLevelPrepare", "EXIT", 1, 1),
        BEFORE_DECISION("topLevelPrepare", "EXIT", 2, 2),
        AFTER_DECISION("topLevelCommit", "ENTRY", 1, 2),
        BETWEEN_COMMITS("topLevelCommit", "EXIT", 1, 1),
        AFTER_COMMITS("topLevelCommit", "EXIT", 2, 0);

        private final String method;
        private final String location;
        private final int visit;
        private final int prepared;

        Point(String method, String location, int visit, int prepared) {
            this.method = method;
            this.location = location;
            this.visit = visit;
            this.prepared = prepared;
        }

        boolean isDecided() {
            return method.equals("topLevelCommit");
        }

        /** The listener's first commit is the broker's, which has the guard commit the database's branch before its own (decision 97). */
        int preparedBy(String thread) {
            return this == BETWEEN_COMMITS && thread.equals(LISTENER) ? 0 : prepared;
        }
    }

    @BeforeAll
    static void start(@TempDir Path scratch) throws Exception {
        directory = scratch;
        database = PostgreSql.startOrSkip();
        broker = EmbeddedBroker.start(scratch.resolve("broker"));
        shop = new SpringBootShop(scratch);
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute(SpringBootShop.blocks("sql").get(0));
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (broker != null) {
            broker.close();
        }
        if (database != null) {
            database.close();
        }
    }

    /** Each run of the application recovers from the previous halt before it is armed for its own. */
    @ParameterizedTest
    @ValueSource(strings = {SENDER, LISTENER})
    void aHaltAtAnyPointSplitsNoTransaction(String thread) throws Exception {
        List<String> expected = new ArrayList<>(rows("orders"));
        for (Point point : Point.values()) {
            String order = thread + "-" + point;
            try (ExternalProcess application = launch(haltingAgent(thread, point))) {
                awaitRecovery(application);
                assertThat(rows("orders")).containsExactlyInAnyOrderElementsOf(expected);
                halt(application, thread, order, point);
            }
            if (thread.equals(LISTENER) || point.isDecided()) {
                expected.add(order);
            }
        }
        try (ExternalProcess application = launch()) {
            awaitRecovery(application);
            assertThat(rows("orders")).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(application.out()).anyMatch(line -> line.contains("ARJUNA016113"));
        }
    }

    @Test
    void aKillUnderLoadSplitsNoTransaction() throws Exception {
        try (ExternalProcess application = launch("-Dspring.jms.listener.min-concurrency=3")) {
            int before = rows("shipments").size();
            application.write(IntStream.range(0, 2000).mapToObj(i -> "load-" + i).toList());
            Wait.until("some shipments", () -> rows("shipments").size() > before + 30);
            application.close();
            application.awaitExit(ExternalProcess.PATIENCE);
        }
        try (ExternalProcess application = launch()) {
            awaitRecovery(application);
        }
    }

    /** Fails once the starter names its unpooled resources too, which outdates the page's section on the warning. */
    @Test
    void withoutThePoolAFinishedTransactionStaysInTheLog() throws Exception {
        String unpooled = "-Dnarayana.messaginghub.enabled=false";
        try (ExternalProcess application = launch(unpooled, haltingAgent(SENDER, Point.AFTER_COMMITS))) {
            halt(application, SENDER, "unpooled", Point.AFTER_COMMITS);
        }
        try (ExternalProcess application = launch()) {
            application.await("five scans", ExternalProcess.PATIENCE,
                    lines -> lines.stream().filter(line -> line.contains("ARJUNA016037") && !line.contains("jndiName")).count() >= 5);
            Wait.untilAsserted("agreement", SpringBootCrashTest::assertAgreement);
            assertThat(rows("orders")).contains("unpooled");
            assertThat(shop.loggedTransactions()).hasSize(1);
            application.terminate();
            application.awaitExit(ExternalProcess.PATIENCE);
        } finally {
            FileTrees.delete(shop.logDirectory());
        }
    }

    private static ExternalProcess launch(String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        Map.of("milena.bootstrap-servers", broker.bootstrap(), "spring.datasource.url", database.url(), "spring.datasource.username", database.user())
                .forEach((key, value) -> all.add("-D" + key + "=" + value));
        return shop.start(all);
    }

    /** Returns the JVM option for a Byteman rule that halts the JVM, once {@link #halt} has armed it. */
    private static String haltingAgent(String thread, Point point) throws IOException, URISyntaxException {
        Files.deleteIfExists(armed());
        Path script = Files.writeString(directory.resolve("halt.btm"), """
                RULE halt
                CLASS com.arjuna.ats.internal.jta.resources.arjunacore.XAResourceRecord
                METHOD %s
                AT %s
                BIND armed = new java.io.File("%s")
                IF armed.exists() && Thread.currentThread().getName().contains("%s") && incrementCounter("visits") == %d
                DO killJVM(%d)
                ENDRULE
                """.formatted(point.method, point.location, armed(), thread, point.visit, HALTED));
        return "-javaagent:" + Path.of(org.jboss.byteman.agent.Main.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                + "=script:" + script;
    }

    private static Path armed() {
        return directory.resolve("armed");
    }

    private static void halt(ExternalProcess application, String thread, String order, Point point) throws IOException, SQLException {
        Files.createFile(armed());
        application.write(List.of(order));
        assertThat(application.awaitExit(ExternalProcess.PATIENCE)).as(() -> application.describe("should halt at " + point)).isEqualTo(HALTED);
        if (point != Point.AFTER_COMMITS) { // there, the listener may already be committing the order that was sent
            long inDoubt = unfinishedAtBroker().stream().filter(each -> each.state() == UnfinishedTransaction.State.IN_DOUBT).count();
            assertThat(inDoubt + preparedInDatabase().size()).as("the prepared branches at " + point).isEqualTo(point.preparedBy(thread));
        }
    }

    private static void awaitRecovery(ExternalProcess application) {
        try {
            Wait.untilAsserted("recovery", () -> {
                assertAgreement();
                assertThat(shop.loggedTransactions()).isEmpty();
            });
        } catch (AssertionError e) {
            throw new AssertionError(application.describe(e.getMessage()), e);
        }
        assertThat(application.out()).as("the pool takes its sessions back").noneMatch(line -> line.contains("WARN") && line.contains("pooled.jms"));
    }

    private static void assertAgreement() throws Exception {
        assertThat(preparedInDatabase()).isEmpty();
        assertThat(unfinishedAtBroker()).isEmpty();
        List<String> orders = rows("orders");
        assertThat(orders).doesNotHaveDuplicates();
        assertThat(rows("shipments")).containsExactlyInAnyOrderElementsOf(orders);
        if (!orders.isEmpty()) {
            assertThat(TopicContents.committed(broker, "orders").values()).containsExactlyInAnyOrderElementsOf(orders);
            assertThat(TopicContents.committed(broker, "shipments").values()).containsExactlyInAnyOrderElementsOf(orders);
        }
    }

    private static List<String> preparedInDatabase() throws SQLException {
        return column("SELECT gid FROM pg_prepared_xacts");
    }

    private static List<UnfinishedTransaction> unfinishedAtBroker() {
        return broker.broker().operations().transactions().unfinished(CALLER, new ListQuery("", 0, 100)).toCompletableFuture().join().entries();
    }

    private static List<String> rows(String table) throws SQLException {
        return column("SELECT id FROM " + table);
    }

    private static List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = connect(); Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static Connection connect() throws SQLException {
        return DriverManager.getConnection(database.url(), database.user(), null);
    }
}
