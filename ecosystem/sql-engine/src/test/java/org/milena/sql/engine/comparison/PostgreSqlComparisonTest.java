package org.milena.sql.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/** Each kind of statement returns what PostgreSQL returns for the same question about the same seeded data. */
@SecondTier
class PostgreSqlComparisonTest {

    private static PostgreSql postgreSql;
    private static Connection database;
    private static EmbeddedBroker broker;
    private static TestTopics kafka;
    private static Session session;
    private static TestEngine engine;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        postgreSql = PostgreSql.startOrSkip();
        database = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), "");
        broker = EmbeddedBroker.start(dir);
        kafka = new TestTopics(broker);
        session = TestEngine.session(broker.bootstrap(), kafka.registry().url());
        engine = TestEngine.shared();
        Shop shop = new Shop(kafka, database, Seeds.random(), 400);
        try (Producer<byte[], byte[]> producer = kafka.producer(Map.of())) {
            shop.send(producer, 0, 1);
        }
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable resource : new AutoCloseable[] {kafka, broker, database, postgreSql}) {
            if (resource != null) {
                resource.close();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"AGGREGATE", "SESSION_WINDOW", "STREAM_TABLE_JOIN"}, mode = EnumSource.Mode.EXCLUDE)
    @LongRun
    void otherInteractiveQuery(Question question) throws Exception {
        interactiveQuery(question);
    }

    @ParameterizedTest
    @EnumSource(names = {"AGGREGATE", "SESSION_WINDOW", "STREAM_TABLE_JOIN"})
    void interactiveQuery(Question question) throws Exception {
        assertThat(Answers.ofQuery(engine.select(session, question.flink))).isEqualTo(Answers.ofPostgreSql(database, question.postgreSql));
    }

    @ParameterizedTest
    @EnumSource
    @LongRun
    void persistentQuery(Question question) throws Exception {
        assertResult(question.createTable(), question.topic(), question.postgreSql);
    }

    @Test
    void insertInto() throws Exception {
        String select = "SELECT id, amount FROM orders WHERE ";
        assertResult("CREATE TABLE extremes AS " + select + "amount < 20", "extremes", select + "amount < 20");
        assertResult("INSERT INTO extremes (id, amount) " + select + "amount > 180", "extremes", select + "amount < 20 OR amount > 180");
    }

    private static void assertResult(String statement, String topic, String question) throws Exception {
        List<String> expected = Answers.ofPostgreSql(database, question);
        TestEngine.Query query = engine.persist(session, statement);
        try {
            Wait.untilAsserted(topic + " has PostgreSQL's rows", () -> {
                assertThat(Answers.ofTopic(kafka, topic)).as("%s", engine.status(query)).isEqualTo(expected);
            });
        } finally {
            engine.drop(query);
        }
    }
}
