package org.milena.sql.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.engine.statement.Connections;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;

/** A table's definition changes under Debezium and a running query. The test polls the connector's task itself, so it needs no Connect worker. */
@LongRun
class DebeziumChangesTest {

    private static final String CONNECTOR = "debezium-connector-postgres";
    private static final String VERSION = "3.7.1.Final";
    private static final Map<String, String> CORRECTION = Map.of("changelog", "debezium", "keyFormat", "connect-json", "valueFormat", "connect-json");
    private static final Map<String, Boolean> SKIP = Map.of("skipUnreadable", true);
    private static final String TOPIC = "shop.public.orders";
    private static final String SELECT = "SELECT id, total FROM `" + TOPIC + "`";

    private Connection database;
    private TestTopics kafka;
    private SourceTask task;
    private int lastMarker;

    @Test
    void theRowsAreThoseOfTheDatabaseOrTheProblemIsReported(@TempDir Path dir) throws Exception {
        try (PostgreSql postgreSql = PostgreSql.startOrSkip(); EmbeddedBroker broker = EmbeddedBroker.start(dir);
             TestTopics topics = new TestTopics(broker); URLClassLoader plugin = plugin()) {
            try (Judge setUp = new Judge(postgreSql)) {
                setUp.execute("CREATE TABLE orders (id int PRIMARY KEY, total int, ends date); "
                        + "INSERT INTO orders SELECT n, n, '2030-01-31' FROM generate_series(1, 30) n");
                setUp.execute("ALTER SYSTEM SET wal_level = logical");
            }
            postgreSql.restart();
            kafka = topics;
            kafka.create(TOPIC, 3, true);
            task = startTask(plugin, postgreSql);
            try (Connection connection = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), "")) {
                database = connection;
                follow(TestEngine.corrected(TestEngine.session(broker.bootstrap(), kafka.registry().url()), TOPIC, CORRECTION));
            } finally {
                task.stop();
            }
        }
    }

    private void follow(Session session) throws Exception {
        TestEngine engine = TestEngine.shared();
        change("UPDATE orders SET total = 0 WHERE id = 1");
        TestEngine.Query query = engine.persist(session, "CREATE TABLE totals AS " + SELECT, SKIP);
        try {
            change("ALTER TABLE orders ALTER id TYPE bigint; UPDATE orders SET total = total + 100 WHERE id <= 20; DELETE FROM orders WHERE id > 20");
            List<String> expected = Answers.ofPostgreSql(database, "SELECT id, total FROM orders");
            Wait.untilAsserted("the running query", () -> assertThat(Answers.ofTopic(kafka, "totals")).isEqualTo(expected));
            assertThat(Answers.ofQuery(engine.select(session, SELECT))).isEqualTo(expected);
            assertThat(warnings(session)).containsExactly("KEYS_NOT_COMPACTED");

            change("INSERT INTO orders VALUES (31, 1, 'infinity'), (32, 1, '-infinity')");
            engine.awaitStatus(query, status -> status.path("unreadableRecords").asInt() == 2);
            assertThatThrownBy(() -> engine.select(session, SELECT)).hasMessageContaining("ends: expected DATE");
            assertThat(Answers.ofQuery(engine.select(session, SELECT, SKIP)))
                    .isEqualTo(Answers.ofPostgreSql(database, "SELECT id, total FROM orders WHERE ends IS NULL OR isfinite(ends)"));

            change("ALTER TABLE orders RENAME total TO amount; UPDATE orders SET amount = 7 WHERE id = 1");
            engine.awaitStatus(query, status -> status.path("warnings").toString().contains("amount in " + TOPIC));
            assertThat(warnings(session)).contains("MISSING_FIELDS");
        } finally {
            engine.drop(query);
        }
    }

    private static List<String> warnings(Session session) {
        try (Topics topics = Connections.topics(session)) {
            return topics.warnings(List.of(TOPIC)).stream().map(Warning::code).toList();
        }
    }

    /** Changes the table, and writes Debezium's records to the topic until a row that was inserted afterwards has come. */
    private void change(String sql) throws SQLException {
        int marker = --lastMarker;
        try (Statement statement = database.createStatement()) {
            statement.execute(sql + "; INSERT INTO orders (id) VALUES (" + marker + ")");
        }
        try (JsonConverter converter = new JsonConverter()) {
            converter.configure(Map.of("replace.null.with.default", "false"), false);
            Wait.until("Debezium has captured " + sql, () -> {
                boolean found = false;
                for (SourceRecord record : Objects.requireNonNullElse(task.poll(), List.<SourceRecord>of())) {
                    kafka.send(new ProducerRecord<>(record.topic(), converter.fromConnectData(TOPIC, record.keySchema(), record.key()),
                            converter.fromConnectData(TOPIC, record.valueSchema(), record.value())));
                    found |= ((Number) ((Struct) record.key()).get("id")).intValue() == marker;
                }
                return found;
            });
        }
    }

    private static URLClassLoader plugin() throws IOException {
        Path plugins = Files.createDirectories(Path.of("target", "debezium-" + VERSION));
        if (!Files.exists(plugins.resolve(CONNECTOR))) {
            try (ExternalProcess install = ExternalProcess.start(List.of("../connect/install-plugin", plugins.toString(),
                    "io.debezium:" + CONNECTOR + ":" + VERSION), Map.of())) {
                install.awaitSuccess(Duration.ofMinutes(10));
            }
        }
        List<URL> jars = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(plugins.resolve(CONNECTOR), "*.jar")) {
            for (Path jar : files) {
                jars.add(jar.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), DebeziumChangesTest.class.getClassLoader());
    }

    private static SourceTask startTask(ClassLoader plugin, PostgreSql postgreSql) throws Exception {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(plugin);
        try {
            SourceTask task = (SourceTask) plugin.loadClass("io.debezium.connector.postgresql.PostgresConnectorTask").getConstructor().newInstance();
            OffsetStorageReader noOffsets = proxy(OffsetStorageReader.class, Map.of("offsets", Map.of()));
            task.initialize(proxy(SourceTaskContext.class, Map.of("offsetStorageReader", noOffsets)));
            task.start(Map.of("name", "shop", "connector.class", "io.debezium.connector.postgresql.PostgresConnector", "topic.prefix", "shop",
                    "plugin.name", "pgoutput", "database.hostname", "127.0.0.1", "database.port", Integer.toString(postgreSql.port()),
                    "database.user", postgreSql.user(), "database.dbname", "postgres"));
            return task;
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    /** Returns an object whose methods have these results by their names, or else null. */
    private static <T> T proxy(Class<T> type, Map<String, Object> results) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (self, method, given) -> results.get(method.getName())));
    }
}
