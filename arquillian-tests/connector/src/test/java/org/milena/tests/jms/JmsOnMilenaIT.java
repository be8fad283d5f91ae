package org.milena.tests.jms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.server.AppServer;
import org.milena.tests.connector.ShareGroups;
import org.milena.tests.jms.warehouse.Destinations;
import org.milena.tests.jms.warehouse.Rows;
import org.milena.tests.orders.Byteman;
import org.milena.tests.orders.Database;
import org.milena.tests.orders.Point;
import org.milena.tests.server.Servers;

/**
 * The warehouse on a stock server whose default provider is Milena. It reports what it reports on Artemis, and it leaves exactly one row and one
 * output message for each order through crashes, outages and redeployments.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class JmsOnMilenaIT {

    /** Every line of Artemis' transcripts that differs on Milena. */
    private static final Map<String, String> DIFFERENCES = Map.of(
            // Outside a JTA transaction, Artemis refuses SESSION_TRANSACTED and CLIENT_ACKNOWLEDGE. Milena takes them as AUTO_ACKNOWLEDGE.
            "mode 0: jakarta.jms.JMSException", "mode 0: allowed",
            "mode 2: jakarta.jms.JMSException", "mode 2: allowed",
            "sent without a commit: [mode 1, mode 3]", "sent without a commit: [mode 0, mode 1, mode 2, mode 3]",
            // Milena allows these calls in a container.
            "setClientID: jakarta.jms.IllegalStateException", "setClientID: allowed",
            "a second session: jakarta.jms.IllegalStateException", "a second session: allowed",
            "stop: jakarta.jms.IllegalStateException", "stop: allowed");
    private static final String BRIDGE_EAR = "bridge.ear";

    @AutoClose
    private static Warehouse warehouse;
    private static AppServer server;
    private static Records records;

    @BeforeAll
    static void start() throws Exception {
        server = ProviderSetup.newServer("jms");
        Byteman.install(server);
        server.jvmOptions().add("-Djboss.tx.node.id=warehouse");
        // Unlike Artemis, Milena deserializes an application's classes only if they are allowed.
        server.jvmOptions().add("-Dmilena.jms.allowed.packages=" + Rows.class.getPackageName());
        records = new Records(server.bootstrap());
        warehouse = new Warehouse(server);
        server.start();
        warehouse.defineDataSource();
        ProviderSetup.run(server);
        server.deploy(AppServer.ear());
        warehouse.deploy();
        warehouse.get("order/first/sender-of-first");
        assertProcessedOnce("orders", "confirmations", "first", List.of("first"));
        warehouse.get("receive/confirmations");
    }

    @ParameterizedTest
    @Order(1)
    @MethodSource("org.milena.tests.jms.Transcripts#scenarios")
    void theTranscriptIsThatOfArtemis(String scenario) throws Exception {
        List<String> expected = Transcripts.ofArtemis().get(scenario).stream().map(line -> DIFFERENCES.getOrDefault(line, line)).toList();
        assertThat(warehouse.get("scenario/" + scenario)).containsExactlyElementsOf(expected);
    }

    @Test
    @Order(1)
    void everyDifferenceIsAboutOneLine() throws IOException {
        assertThat(Transcripts.ofArtemis().values().stream().flatMap(List::stream)).containsOnlyOnceElementsOf(DIFFERENCES.keySet());
    }

    @Test
    @Order(1)
    void aCallbackSendsAfterItsTransactionButAMethodThatHasTimedOutCannot() throws Exception {
        assertThat(warehouse.get("scenario/sendsAfterCompletion")).containsExactly("after a timeout: jakarta.jms.JMSRuntimeException",
                "sent: [inside true, new false, new true, open false, open true]");
    }

    @Test
    @Order(2)
    void anApplicationDefinesItsQueue() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "On Payara, a definition must name the adapter");
        warehouse.assertThatAnApplicationCanDefineItsQueue();
    }

    /** The sender's branch in the broker is prepared, while a trigger holds up the prepare of its branch in the database. */
    @Test
    @Order(2)
    void aSenderInDoubtDoesNotStopTheQueue() throws Exception {
        warehouse.sql("""
                CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END';
                CREATE CONSTRAINT TRIGGER gate AFTER INSERT ON orders INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.id = 'gate') EXECUTE FUNCTION gate()
                """);
        FutureTask<List<String>> sender = new FutureTask<>(() -> warehouse.get("order/doubt-held/gate"));
        try (Connection gate = warehouse.connect(); Statement statement = gate.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(1)");
            new Thread(sender, "held sender").start();
            server.await("the held prepare", () -> sender.isDone()
                    || !warehouse.sql("SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND NOT granted").isEmpty());
            assertThat(records.written("orders", "doubt-")).containsExactly("doubt-held");

            warehouse.get("send/orders/doubt-plain");
            warehouse.get("order/doubt-transacted/sender-of-doubt");
            server.await("the other orders", () -> rows("doubt-").size() >= 2);
            assertThat(rows("doubt-")).containsExactlyInAnyOrder("doubt-plain", "doubt-transacted");
        }
        sender.get();
        assertProcessedOnce("orders", "confirmations", "doubt-", List.of("doubt-held", "doubt-plain", "doubt-transacted"));
    }

    @Test
    @Order(3)
    void ordersWaitWhileTheDatabaseIsStopped() throws Exception {
        List<String> ids = List.of("outage-1", "outage-2", "outage-3");
        int logged = server.log().size();
        warehouse.postgreSql.stop();
        try {
            warehouse.get("send/orders/" + String.join(",", ids));
            for (String text : List.of("Deliveries to group orders are paused", warehouse.postgreSql.port() + " refused")) {
                server.await(text, () -> server.log().stream().skip(logged).anyMatch(line -> line.contains(text)));
            }
        } finally {
            warehouse.postgreSql.restart();
        }
        assertProcessedOnce("orders", "confirmations", "outage-", ids);
        assertThat(warehouse.sql("SELECT deliveries FROM orders WHERE id LIKE 'outage-%'")).as("the outage counts no delivery").containsOnly("1");
    }

    @Test
    @Order(4)
    void queuesAndDurableSubscriptionsWaitForAnUndeployedApplication() throws Exception {
        warehouse.get("scenario/subscriptions");
        server.await("the acknowledgements", () -> ShareGroups.hasNoLag(server.bootstrap(), "warehouse:jms-durable:archive", 1)
                && ShareGroups.hasNoLag(server.bootstrap(), "audit:jms-durable", 1));
        server.undeploy(Warehouse.WAR);
        records.send("orders", "undeployed");
        records.send(Destinations.TOPIC, "missed");
        warehouse.deploy();

        assertProcessedOnce("orders", "confirmations", "undeployed", List.of("undeployed"));
        assertThat(warehouse.get("delivered/archive")).containsExactly("missed");
        assertThat(warehouse.get("delivered/audit")).containsExactly("missed");
        assertThat(warehouse.get("scenario/subscriptions")).as("the non-durable subscription has not kept the message")
                .containsExactlyElementsOf(Transcripts.ofArtemis().get("subscriptions"));
    }

    /** The points in the connector's classes do not apply, because the JMS adapter has relocated copies of them. */
    static Stream<Point> points() {
        return !Seeds.isLongRun() ? Stream.of(Point.AFTER_DECISION)
                : Stream.of(Point.RECORDS_FLUSHED_NO_VOTE, Point.AFTER_DATABASE_PREPARED, Point.AFTER_DECISION, Point.DECISION_WRITTEN_NOT_FLUSHED,
                        Point.AFTER_DATABASE_COMMITTED, Point.BEFORE_MARKERS);
    }

    /** The bean has many sessions, so the crash finds the other orders at other points. */
    @ParameterizedTest
    @Order(5)
    @MethodSource("points")
    void aCrashLeavesOneRowAndOneConfirmationForEachOrder(Point point) throws Exception {
        String prefix = point.name().replace('_', '-') + "-";
        assertProcessedOnce("orders", "confirmations", prefix, crashWhileProcessing("orders", prefix, point));
    }

    @ParameterizedTest
    @Order(6)
    @LongRun
    @ValueSource(booleans = {true, false})
    void bothAdaptersTakePartInOneTransaction(boolean embedded) throws Exception {
        JavaArchive beans = ShrinkWrap.create(JavaArchive.class, "bridge-ejb.jar")
                .addClasses(BridgeBean.class, Rows.class, Destinations.class, embedded ? EmbeddedConnector.class : StandaloneConnector.class);
        EnterpriseArchive ear = ShrinkWrap.create(EnterpriseArchive.class, BRIDGE_EAR).addAsModule(beans);
        if (embedded) {
            ear.addAsModule(Servers.RAR.toFile(), "milena-connector.rar");
        } else {
            beans.setManifest(new StringAsset("Dependencies: deployment.milena-connector.rar\n"));
            if (!AppServer.isWildFly()) { // otherwise Payara hides the API of a standalone adapter from this application
                administer("set configs.config.server-config.connector-service.class-loading-policy=global");
            }
            server.deploy(Servers.RAR);
        }
        Servers.deploy(server, ear);
        try {
            String prefix = embedded ? "embedded-" : "standalone-";
            warehouse.get("send/bridge/" + prefix + "calm-retried");
            assertProcessedOnce(BridgeBean.QUEUE, BridgeBean.TOPIC, prefix + "calm", List.of(prefix + "calm-retried"));
            List<String> ids = crashWhileProcessing(BridgeBean.QUEUE, prefix + "crash-", Point.AFTER_DECISION);
            assertProcessedOnce(BridgeBean.QUEUE, BridgeBean.TOPIC, prefix + "crash-", ids);
        } finally {
            server.undeploy(BRIDGE_EAR);
            if (!embedded) {
                server.undeploy("milena-connector.rar");
            }
        }
    }

    @Test
    @Order(7)
    @LongRun
    void theBrokerOutlivesTheAdapter() throws Exception {
        server.undeploy(Warehouse.WAR);
        // On WildFly every deployment depends on the default factory, even the JDBC driver's. The operation therefore reports a failure.
        administer(!AppServer.isWildFly() ? "disable milena-jms" : """
                try
                    /deployment=milena-jms.rar:undeploy{rollback-on-runtime-failure=false}
                catch
                    echo Services are missing
                end-try""");
        server.await("the end of the adapter's threads", () -> !server.jcmd("Thread.print").contains("\"milena-jms-ra-"));
        records.send("orders", "without-adapter");
        assertThat(records.committed("orders", "without-adapter")).hasSize(1);

        administer(AppServer.isWildFly() ? "/deployment=milena-jms.rar:deploy" : "enable milena-jms");
        if (!AppServer.isWildFly()) { // until a restart, the default factory fails with "No Pool Meta Data object associated with the pool"
            server.stop();
            server.start();
        }
        warehouse.deploy();
        assertProcessedOnce("orders", "confirmations", "without-adapter", List.of("without-adapter"));
    }

    private static void administer(String command) throws IOException {
        server.administer(Files.writeString(server.directory().resolve("command"), command + "\n"));
    }

    /** Sends numbered messages, has the server halted when the third reaches the point, and starts it again. A lock delays the beans until then. */
    private static List<String> crashWhileProcessing(String queue, String prefix, Point point) throws Exception {
        List<String> ids = IntStream.range(0, 40).mapToObj(number -> prefix + number + (number % 10 == 9 ? "-retried" : "")).toList();
        try (Connection lock = warehouse.connect(); Statement statement = lock.createStatement()) {
            lock.setAutoCommit(false);
            statement.execute("LOCK TABLE orders IN EXCLUSIVE MODE");
            warehouse.get("send/" + queue + "/" + String.join(",", ids));
            Byteman.haltAt(point, 3, server, () -> {
                try {
                    lock.rollback();
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
        if (point == Point.AFTER_DECISION || point == Point.AFTER_DATABASE_PREPARED) {
            assertThat(Database.inDoubt(warehouse.postgreSql)).as("branches in doubt").isPositive();
        }
        server.start();
        warehouse.awaitReady();
        return ids;
    }

    /** Waits until the queue is finished and nothing is in doubt, so that no duplicate can come later. */
    private static void assertProcessedOnce(String queue, String output, String prefix, List<String> ids) throws Exception {
        server.await("the rows of " + prefix, () -> rows(prefix).containsAll(ids));
        server.await("the end of all transactions", () -> ShareGroups.hasNoLag(server.bootstrap(), queue, 1) && records.noTransactionIsOpen()
                && Database.inDoubt(warehouse.postgreSql) == 0);
        assertThat(rows(prefix)).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(records.committed(output, prefix)).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(records.committed(queue + ".DLT", "")).as("dead letters").isEmpty();
    }

    private static List<String> rows(String prefix) throws SQLException {
        return warehouse.sql("SELECT id FROM orders WHERE id LIKE '" + prefix + "%'");
    }
}
