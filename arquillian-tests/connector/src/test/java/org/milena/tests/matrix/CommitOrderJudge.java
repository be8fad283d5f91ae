package org.milena.tests.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.matrix.prices.Price;
import org.milena.tests.matrix.prices.PriceServlet;
import org.milena.tests.matrix.prices.Prices;
import org.milena.tests.matrix.prices.Prices.Way;
import org.milena.tests.server.Servers;
import org.milena.tests.store.StoreArchive;

/** Compares a topic with PostgreSQL's write-ahead log, which it reads by logical decoding, as an outbox would. */
final class CommitOrderJudge implements AutoCloseable {

    private static final int WRITERS = 32;
    private static final int ROWS = 3;
    private static final Pattern UPDATE = Pattern.compile("table public\\.price: UPDATE: id\\[text]:'(.*)' amount\\[text]:'(.*)'");

    /**
     * What one round has shown.
     *
     * @param log         each key's amounts in the order of their commits
     * @param records     each key's amounts in the order of their offsets
     * @param missingRows the amounts whose row was not visible when their record arrived
     */
    record Verdict(Map<String, List<String>> log, Map<String, List<String>> records, List<String> missingRows) {
    }

    private final AppServer server;
    private final Connection superuser;
    private int rounds;

    /** Restarts the database. */
    CommitOrderJudge(PostgreSqlServer database, AppServer server) throws Exception {
        this.server = server;
        try (Connection connection = connect(database); Statement statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM SET wal_level = logical");
        }
        database.start();
        database.sql("""
                CREATE TABLE price (id text PRIMARY KEY, amount text);
                CREATE TABLE history (amount text PRIMARY KEY);
                INSERT INTO price SELECT 'item-' || n, '' FROM generate_series(0, %d) n;
                CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO history VALUES (NEW.amount); RETURN NEW; END';
                CREATE TRIGGER keep AFTER UPDATE ON price FOR EACH ROW EXECUTE FUNCTION keep()
                """.formatted(ROWS - 1));
        deploy();
        superuser = connect(database);
        query("SELECT slot_name FROM pg_create_logical_replication_slot('judge', 'test_decoding', true)");
    }

    private static Connection connect(PostgreSqlServer database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + database.port() + "/orders", database.server().user(), null);
    }

    private void deploy() throws Exception {
        if (!AppServer.isWildFly()) {
            server.administer(Files.writeString(server.directory().resolve("prices.asadmin"), """
                    create-connector-connection-pool --raname milena-jms --connectiondefinition jakarta.jms.ConnectionFactory \
                    --transactionsupport XATransaction prices
                    create-connector-resource --poolname prices jms/prices
                    """));
        }
        Servers.deploy(server, StoreArchive.war("prices", Price.class, Prices.class, PriceServlet.class)
                .setManifest(new StringAsset("Manifest-Version: 1.0\nDependencies: jakarta.jms.api\n"))
                .addAsResource(new StringAsset("""
                        <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                            <persistence-unit name="prices">
                                <jta-data-source>jdbc/orders</jta-data-source>
                                <shared-cache-mode>NONE</shared-cache-mode>
                            </persistence-unit>
                        </persistence>
                        """), "META-INF/persistence.xml"));
    }

    /** Has the writers commit this number of changes, while a consumer looks up the row of each record. */
    Verdict run(Way way, int changes) throws Exception {
        String prefix = "round" + rounds++ + "-";
        change(way, prefix, 0); // creates the topic
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS);
        try (KafkaConsumer<String, String> consumer = consumerOf(way == Way.JMS ? Prices.QUEUE : Prices.TOPIC)) {
            List<CompletableFuture<Void>> requests = IntStream.range(1, changes)
                    .mapToObj(number -> CompletableFuture.runAsync(() -> change(way, prefix, number), writers)).toList();
            Map<String, List<String>> records = new TreeMap<>();
            List<String> missingRows = new ArrayList<>();
            Wait.until("the records of " + way, () -> {
                consume(consumer, prefix, records, missingRows);
                boolean hasFailed = requests.stream().anyMatch(CompletableFuture::isCompletedExceptionally);
                return hasFailed || records.values().stream().mapToInt(List::size).sum() >= changes;
            });
            requests.forEach(CompletableFuture::join);
            return new Verdict(readLog(), records, missingRows);
        } finally {
            writers.shutdownNow();
        }
    }

    private void change(Way way, String prefix, int number) {
        try {
            var response = server.get("/prices/change?way=" + way + "&id=item-" + number % ROWS + "&amount=" + prefix + number);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private KafkaConsumer<String, String> consumerOf(String topic) {
        Map<String, Object> config = Map.of("bootstrap.servers", server.bootstrap(), "isolation.level", "read_committed");
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.assign(consumer.partitionsFor(topic).stream().map(each -> new TopicPartition(topic, each.partition())).toList());
        consumer.seekToBeginning(consumer.assignment());
        return consumer;
    }

    /** Polls until nothing arrives for a moment, so that each look-up follows its record at once. */
    private void consume(KafkaConsumer<String, String> consumer, String prefix, Map<String, List<String>> records, List<String> missingRows)
            throws SQLException {
        for (var polled = consumer.poll(Duration.ofMillis(300)); !polled.isEmpty(); polled = consumer.poll(Duration.ofMillis(300))) {
            for (ConsumerRecord<String, String> record : polled) {
                if (!record.value().startsWith(prefix)) {
                    continue;
                }
                records.computeIfAbsent(record.key(), key -> new ArrayList<>()).add(record.value());
                if (query("SELECT amount FROM history WHERE amount = ?", record.value()).isEmpty()) {
                    missingRows.add(record.value());
                }
            }
        }
    }

    private Map<String, List<String>> readLog() throws SQLException {
        Map<String, List<String>> log = new TreeMap<>();
        for (String change : query("SELECT data FROM pg_logical_slot_get_changes('judge', NULL, NULL)")) {
            Matcher update = UPDATE.matcher(change);
            if (update.matches()) {
                log.computeIfAbsent(update.group(1), key -> new ArrayList<>()).add(update.group(2));
            }
        }
        return log;
    }

    private List<String> query(String sql, String... parameters) throws SQLException {
        try (PreparedStatement statement = superuser.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            List<String> values = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
            return values;
        }
    }

    /** Also drops the slot, which is temporary. */
    @Override
    public void close() throws SQLException {
        superuser.close();
    }
}
