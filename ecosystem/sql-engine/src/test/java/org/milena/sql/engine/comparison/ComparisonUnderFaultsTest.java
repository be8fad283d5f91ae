package org.milena.sql.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.cluster.Brokers;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.EngineProcess;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/**
 * Each kind of persistent query writes what PostgreSQL returns, although the engine's process is killed and a partition's leader stops. The data is
 * written beforehand, in transactions that are committed one by one between the faults.
 */
@LongRun
class ComparisonUnderFaultsTest {

    private static final int PARTS = 4;
    private static final Map<String, Object> SETTINGS = Map.of("parallelism", 2, "checkpointIntervalMs", 3000);

    private final List<Producer<byte[], byte[]>> parts = new ArrayList<>();
    private final Map<Question, TestEngine.Query> queries = new EnumMap<>(Question.class);
    private TestEngine engine;

    @AfterEach
    void stop() {
        if (engine != null) {
            engine.close();
        }
        parts.forEach(producer -> producer.close(Duration.ZERO));
    }

    @Test
    void everyResultIsExact(@TempDir Path dir) throws Exception {
        Path work = Files.createDirectory(dir.resolve("engine"));
        try (PostgreSql postgreSql = PostgreSql.startOrSkip();
                Connection database = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), "");
                Brokers brokers = new Brokers(dir);
                TestTopics kafka = new TestTopics(brokers.broker(1), brokers.properties().getProperty("bootstrap.servers"))) {
            write(new Shop(kafka, database, Seeds.random(), 2000), kafka);
            Session session = TestEngine.session(kafka.connection().kafka().get("bootstrap.servers"), kafka.registry().url());
            engine = EngineProcess.start(work, SETTINGS);
            parts.get(0).commitTransaction();
            for (Question question : Question.values()) {
                queries.put(question, engine.persist(session, question.createTable()));
            }
            for (Question question : Question.values()) {
                engine.awaitStatus(queries.get(question), status -> !kafka.read(question.topic()).isEmpty());
            }

            commitAndAwaitReading(1);
            killAndResume(work);

            commitAndAwaitReading(2);
            int leader = brokers.awaitLeader("orders", brokers.awaitLeader("orders", 0) == 1 ? 1 : 0); // Broker 1 serves the registry.
            brokers.stop(leader);
            parts.get(3).commitTransaction();
            brokers.start(leader);
            killAndResume(work);

            for (Question question : Question.values()) {
                List<String> expected = Answers.ofPostgreSql(database, question.postgreSql);
                Wait.untilAsserted(question + " has PostgreSQL's rows", () -> assertThat(Answers.ofTopic(kafka, question.topic()))
                        .as("%s", engine.status(queries.get(question))).isEqualTo(expected));
            }
        }
    }

    private void write(Shop shop, TestTopics kafka) {
        for (int part = 0; part < PARTS; part++) {
            Producer<byte[], byte[]> producer = kafka.producer(Map.of("transactional.id", "part-" + part, "transaction.timeout.ms", "900000"));
            parts.add(producer);
            producer.initTransactions();
            producer.beginTransaction();
            shop.send(producer, part, PARTS);
        }
    }

    /** Returns when the first query has read more, so that the next fault is likely to find output that is not committed. */
    private void commitAndAwaitReading(int part) {
        TestEngine.Query query = queries.get(Question.FILTERING);
        long before = engine.awaitState(query, "RUNNING").path("recordsIn").asLong();
        parts.get(part).commitTransaction();
        engine.awaitStatus(query, status -> status.path("recordsIn").asLong() != before);
    }

    private void killAndResume(Path work) throws Exception {
        engine.close();
        engine = EngineProcess.start(work, SETTINGS);
        queries.values().forEach(query -> engine.start(query, true, false));
    }
}
