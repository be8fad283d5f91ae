package org.milena.tests.outage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.connector.DeadLetter;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreArchive;

/** Beans wait for a PostgreSQL that is unavailable, and their dead letters name what it has refused. The pool does not validate connections. */
class DatabaseOutageIT {

    private static final List<String> BEANS = List.of("PaymentGroup", "PaymentQueue");
    /** By bean and value. */
    private static final Map<String, String> CAUSES = new HashMap<>();

    private static PostgreSql database;
    private static AppServer server;
    private static KafkaProducer<String, String> producer;
    private static KafkaConsumer<String, String> deadLetters;

    @BeforeAll
    static void deploy() throws Exception {
        database = PostgreSql.startOrSkip();
        sql("""
                CREATE TABLE payment (id TEXT PRIMARY KEY CONSTRAINT valid_id CHECK (id NOT LIKE '% invalid'), deliveries INT, arrival SERIAL);
                CREATE SEQUENCE disconnects;
                CREATE FUNCTION at_prepare() RETURNS TRIGGER LANGUAGE plpgsql AS $$ BEGIN
                    IF NEW.id LIKE '% overdrawn' THEN RAISE 'insufficient funds'; END IF;
                    IF NEW.id LIKE '% duplicate' THEN RAISE unique_violation USING MESSAGE = 'paid twice'; END IF;
                    IF NEW.id LIKE '% disconnect' AND nextval('disconnects') <= 4 THEN PERFORM pg_terminate_backend(pg_backend_pid()); END IF;
                    RETURN NULL;
                END $$;
                CREATE CONSTRAINT TRIGGER at_prepare AFTER INSERT ON payment INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION at_prepare()
                """);
        server = Servers.SHARED.withMilena();
        Map<String, Object> client = Map.of("bootstrap.servers", server.bootstrap(), "auto.offset.reset", "earliest");
        try (Admin admin = Admin.create(client)) {
            Stream<String> topics = Stream.of("payments", "listener-payments", "PaymentGroup.DLT", "PaymentQueue.DLT");
            admin.createTopics(topics.map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
        }
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        deadLetters = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer());
        deadLetters.assign(BEANS.stream().map(bean -> new TopicPartition(bean + ".DLT", 0)).toList());
        Servers.deploy(server, application());
        send("first");
        assertPersistedAtFirstDelivery("first", 1);
    }

    @AfterAll
    static void undeploy() throws Exception {
        try {
            if (deadLetters != null) {
                producer.close();
                deadLetters.close();
                server.undeploy("payments.ear");
            }
        } finally {
            if (database != null) {
                database.close();
            }
        }
    }

    private static EnterpriseArchive application() throws Exception {
        JavaArchive beans = ShrinkWrap.create(JavaArchive.class, "payments-ejb.jar")
                .addClasses(Payment.class, Payments.class, PaymentGroup.class, PaymentQueue.class, TimeoutSetter.class)
                .addAsManifestResource(new StringAsset("""
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                            <persistence-unit name="payments">
                                <jta-data-source>java:app/payments</jta-data-source>
                                <properties><property name="wildfly.jpa.twophasebootstrap" value="false"/></properties>
                            </persistence-unit>
                        </persistence>
                        """), "persistence.xml");
        return ShrinkWrap.create(EnterpriseArchive.class, "payments.ear").addAsModule(Servers.RAR.toFile(), "milena-connector.rar").addAsModule(beans)
                .addAsLibrary(Servers.POSTGRESQL_DRIVER.toFile())
                .setApplicationXML(new StringAsset("""
                        <application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
                            <module><connector>milena-connector.rar</connector></module>
                            <module><ejb>payments-ejb.jar</ejb></module>
                            %s
                        </application>
                        """.formatted(dataSource("payments"))));
    }

    private static WebArchive listenerApplication() {
        WebArchive war = ShrinkWrap.create(WebArchive.class, "listener-payments.war").addClass(PaymentListener.class)
                .addAsLibrary(Servers.POSTGRESQL_DRIVER.toFile())
                .setWebXML(new StringAsset("<web-app xmlns=\"https://jakarta.ee/xml/ns/jakartaee\" version=\"6.0\">"
                        + dataSource("listener-payments") + "</web-app>"));
        StoreArchive.libraries().forEach(library -> war.addAsLibrary(library.toFile()));
        return war;
    }

    private static String dataSource(String name) {
        return """
                <data-source>
                    <name>java:app/%s</name>
                    <class-name>org.milena.jdbc.GuardedPostgreSqlDataSource</class-name>
                    <server-name>127.0.0.1</server-name>
                    <port-number>%d</port-number>
                    <database-name>postgres</database-name>
                    <user>%s</user>
                    <password>unused</password>
                    <transactional>true</transactional>
                </data-source>
                """.formatted(name, database.port(), database.user());
    }

    /** Returns the first column of a query. */
    private static List<String> sql(String text) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(database.url(), database.user(), null);
             Statement statement = connection.createStatement(); ResultSet rows = statement.execute(text) ? statement.getResultSet() : null) {
            while (rows != null && rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    private static void send(String value) {
        producer.send(new ProducerRecord<>("payments", value));
    }

    /** The causes of the dead letters whose values have this prefix. */
    private static List<String> causes(String prefix) {
        deadLetters.poll(Duration.ofMillis(50)).forEach(letter -> CAUSES.put(letter.topic() + " " + letter.value(),
                header(letter, DeadLetter.CAUSE) + ": " + header(letter, DeadLetter.CAUSE_MESSAGE)));
        return CAUSES.entrySet().stream().filter(each -> each.getKey().contains(" " + prefix)).map(Map.Entry::getValue).toList();
    }

    private static String header(ConsumerRecord<?, ?> letter, String name) {
        return letter.headers().lastHeader(name) == null ? null : new String(letter.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    private static void assertPersistedAtFirstDelivery(String prefix, int records) throws SQLException {
        String query = "SELECT deliveries FROM payment WHERE id LIKE '% " + prefix + "%'";
        server.await("the rows of " + prefix, () -> sql(query).size() + causes(prefix).size() >= records * BEANS.size());
        assertThat(causes(prefix)).isEmpty();
        assertThat(sql(query)).containsOnly("1");
    }

    @Test
    void recordsWaitInOrderWhileTheDatabaseIsStopped() throws Exception {
        List<String> values = IntStream.range(0, 20).mapToObj(i -> "waiting-" + i).toList();
        int logged = server.log().size();
        database.stop();
        try {
            values.forEach(DatabaseOutageIT::send);
            server.await("refused connections", () -> !causes("waiting").isEmpty()
                    || server.log().stream().skip(logged).filter(line -> line.contains(database.port() + " refused")).count() >= 40);
        } finally {
            database.restart();
        }
        assertPersistedAtFirstDelivery("waiting", values.size());
        assertThat(sql("SELECT split_part(id, ' ', 2) FROM payment WHERE id LIKE 'PaymentGroup waiting%' ORDER BY arrival")).isEqualTo(values);
    }

    @Test
    void aConnectionThatIsLostAtPrepareDoesNotCount() throws Exception {
        send("disconnect");
        assertPersistedAtFirstDelivery("disconnect", 1);
    }

    @Test
    void recordsWaitWhileAllSlotsForPreparedTransactionsAreTaken() throws Exception {
        whileAllSlotsAreTaken(() -> sendAndAwaitPause("no-slot", "never counts", "maximum number of prepared transactions"));
        assertPersistedAtFirstDelivery("no-slot", 1);
    }

    /** Payara discards the exception of a failed prepare, and a listener method has no container that would keep it. */
    @Test
    @LongRun
    void aListenerMethodWaitsForASlotToo() throws Exception {
        server.deploy(Servers.RAR);
        Servers.deploy(server, listenerApplication());
        try {
            whileAllSlotsAreTaken(() -> {
                producer.send(new ProducerRecord<>("listener-payments", "of-listener"));
                server.await("the pause", () -> server.log().stream().anyMatch(line -> line.contains("PaymentListener are paused")
                        && line.contains("never counts") && line.contains("maximum number of prepared transactions")));
            });
            server.await("the row", () -> sql("SELECT deliveries FROM payment WHERE id = 'of-listener'").equals(List.of("1")));
        } finally {
            server.undeploy("listener-payments.war");
            server.undeploy(Servers.RAR.getFileName().toString());
        }
    }

    private static void whileAllSlotsAreTaken(Runnable action) throws SQLException {
        int slots = Integer.parseInt(sql("SHOW max_prepared_transactions").get(0));
        server.await("free slots", () -> sql("SELECT gid FROM pg_prepared_xacts").isEmpty());
        sql(IntStream.range(0, slots).mapToObj(slot -> "BEGIN; PREPARE TRANSACTION 'other-" + slot + "';").collect(Collectors.joining()));
        try {
            action.run();
        } finally {
            for (int slot = 0; slot < slots; slot++) {
                sql("ROLLBACK PREPARED 'other-" + slot + "'");
            }
        }
    }

    @Test
    void recordsWaitWhileTheDatabaseIsReadOnly() throws Exception {
        setReadOnly("on");
        try {
            sendAndAwaitPause("read-only", "resourceOutageTimeoutMs", "read-only transaction");
        } finally {
            setReadOnly("off");
        }
        assertPersistedAtFirstDelivery("read-only", 1);
    }

    private static void setReadOnly(String value) throws SQLException {
        sql("ALTER SYSTEM SET default_transaction_read_only = " + value);
        sql("SELECT pg_reload_conf()");
        server.await("the setting", () -> sql("SHOW default_transaction_read_only").contains(value));
    }

    private static void sendAndAwaitPause(String value, String counting, String message) {
        send(value);
        for (String bean : BEANS) {
            server.await("the pause of " + bean, () -> !causes(value).isEmpty() || server.log().stream()
                    .anyMatch(line -> line.contains(bean + " are paused") && line.contains(counting) && line.contains(message)));
        }
    }

    @ParameterizedTest
    @CsvSource({"invalid,valid_id", "overdrawn,insufficient funds", "duplicate,paid twice", "slow,The transaction timed out"})
    void aDeadLetterNamesTheCauseOfTheRollback(String value, String cause) {
        send(value);
        server.await("the dead letters of " + value, () -> causes(value).size() == BEANS.size());
        assertThat(causes(value)).allSatisfy(each -> assertThat(each).contains(cause));
    }
}
