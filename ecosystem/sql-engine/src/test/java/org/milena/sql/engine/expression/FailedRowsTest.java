package org.milena.sql.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.TopicContents;
import org.milena.schema.SchemaType;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** A row that cannot be computed or written follows onError, wherever in the query that happens. */
@SecondTier
class FailedRowsTest {

    private static final Map<String, ?> SKIP = Map.of("skipUnreadable", true);

    private static EmbeddedBroker broker;
    private static TestTopics topics;
    private static Session session;

    private final TestEngine engine = TestEngine.shared();
    private final List<TestEngine.Query> queries = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory);
        topics = new TestTopics(broker);
        session = TestEngine.session(broker.bootstrap(), null);
        topics.create("lines", 1, false);
        topics.send("lines", "a", "{\"id\":1,\"qty\":\"1\",\"parts\":[\"1\",\"x\",\"2\"]}");
        topics.send("lines", "b", "{\"id\":2,\"qty\":\"n/a\",\"parts\":[\"3\"]}");
        topics.send("lines", "c", "{\"id\":3,\"qty\":\"3\",\"parts\":[]}");
        table("stock", "a=1", "b=2", "b=spoiled", "c=unknown", "c=3");
        table("repaired", "a=unknown", "a=1");
    }

    private static void table(String topic, String... versions) {
        topics.create(topic, 1, true);
        for (String version : versions) {
            topics.send(topic, version.split("=")[0], "{\"qty\":\"" + version.split("=")[1] + "\"}");
        }
    }

    @AfterEach
    void dropQueries() {
        queries.forEach(engine::drop);
    }

    @AfterAll
    static void stop() {
        topics.close();
        broker.close();
    }

    @Test
    void failsOnceAndNamesTheRecord() {
        JsonNode status = engine.awaitState(persist("CREATE TABLE stopped AS SELECT CAST(qty AS INT) AS qty FROM lines", Map.of()), "FAILED");
        assertThat(status.at("/failure/message").asText()).contains("offset 1 of lines-0", "n/a", "TRY_CAST");
        assertThat(status.get("restarts").asInt()).isZero();
    }

    @Test
    void copiesTheOriginalRecord() {
        assertThat(select("SELECT SUM(CAST(qty AS INT)) FROM lines", Map.of("deadLetterTopic", "records"))).isEqualTo("[4]");
        ConsumerRecord<String, String> letter = TopicContents.committed(broker, "records").exactly(1).get(0);
        assertThat(letter.value()).isEqualTo("{\"id\":2,\"qty\":\"n/a\",\"parts\":[\"3\"]}");
        assertThat(letter.headers().lastHeader("milena.sql.offset").value()).asString(StandardCharsets.UTF_8).isEqualTo("1");
    }

    @LongRun
    @Test
    void aFailedUpdateLeavesNoStaleRow() {
        TestEngine.Query query = persist("CREATE TABLE counted AS SELECT _key, CAST(qty AS INT) AS n FROM stock", Map.of("deadLetterTopic", "rows"));
        awaitTable("counted", Map.of("a", "{\"n\":1}", "c", "{\"n\":3}"));
        engine.awaitStatus(query, status -> status.path("failedRecords").asInt() == 2);
        assertThat(TopicContents.committed(broker, "rows").values())
                .containsExactly("{\"_key\":\"b\",\"qty\":\"spoiled\"}", "{\"_key\":\"c\",\"qty\":\"unknown\"}");
    }

    @Test
    @LongRun
    void anUpdateThatFailsAFilterLeavesNoStaleRow() {
        persist("CREATE TABLE positive AS SELECT * FROM stock WHERE CAST(qty AS INT) > 0", SKIP);
        awaitTable("positive", Map.of("a", "{\"qty\":\"1\"}", "c", "{\"qty\":\"3\"}"));
    }

    @Test
    @LongRun
    void anAggregateThatFailsLaterLeavesNoStaleRow() {
        persist("CREATE TABLE shares AS SELECT k AS _key, 6 / (SUM(id) - 3) AS n FROM (SELECT IF(id < 3, 'x', 'y') AS k, MOD(id, 3) AS id "
                + "FROM lines) GROUP BY k", SKIP);
        awaitTable("shares", Map.of("y", "{\"n\":-2}"));
    }

    @Test
    @LongRun
    void skipsRowsThatDoNotFitTheResult() {
        TestEngine.Query query = persist("CREATE TABLE keyed (PRIMARY KEY (_key) NOT ENFORCED) AS SELECT COALESCE(_key, '') AS _key, "
                + "LPAD('x', CAST(IF(id = 2, 2000000, 1) AS INT), 'x') AS t FROM lines", SKIP);
        engine.awaitStatus(query, status -> status.path("failedRecords").asInt() == 1);
        awaitTable("keyed", Map.of("a", "{\"t\":\"x\"}", "c", "{\"t\":\"x\"}"));
    }

    @Test
    @LongRun
    void skipsNullInAColumnThatIsNotNull() {
        topics.create("required", 1, false);
        topics.register("required-value", SchemaType.AVRO, "{'type':'record','name':'Line','fields':[{'name':'n','type':'int'}]}");
        TestEngine.Query query = engine.persist(TestEngine.session(broker.bootstrap(), topics.connection().registryUrl()),
                "INSERT INTO required (n) SELECT TRY_CAST(qty AS INT) FROM lines", SKIP);
        queries.add(query);
        engine.awaitStatus(query, status -> status.path("failedRecords").asInt() == 1);
        assertThat(Wait.forValue("two results", () -> topics.read("required"), records -> records.size() == 2))
                .extracting(record -> topics.avro(record.value()).get("n")).containsExactly(1, 3);
    }

    @Test
    @LongRun
    void aFinalResultIgnoresSupersededValues() {
        assertThat(select("SELECT CAST(qty AS INT) FROM repaired WHERE CAST(qty AS INT) > 0", Map.of())).isEqualTo("[1]");
    }

    @Test
    @LongRun
    void skipsANullKeyOfAnExistingTable() {
        table("inserted", "a=0");
        TestEngine.Query query = persist("INSERT INTO inserted (_key, qty) SELECT NULLIF(_key, 'b'), qty FROM lines", SKIP);
        engine.awaitStatus(query, status -> status.path("failedRecords").asInt() == 1);
        awaitTable("inserted", Map.of("a", "{\"qty\":\"1\"}", "c", "{\"qty\":\"3\"}"));
    }

    @Test
    @LongRun
    void aSumContinuesAfterAPause() {
        table("paused", "a=1", "b=2");
        TestEngine.Query query = persist("CREATE TABLE total WITH ('key.columns' = '_key') AS SELECT 'all' AS _key, SUM(CAST(qty AS INT)) AS n "
                + "FROM paused", SKIP);
        awaitTable("total", Map.of("all", "{\"n\":3}"));
        engine.pause(query);
        topics.send("paused", "a", "{\"qty\":\"lost\"}");
        engine.start(query, true, false);
        awaitTable("total", Map.of("all", "{\"n\":2}"));
    }

    @Test
    @LongRun
    void aSkippedPairDoesNotMatch() {
        assertThat(select("SELECT l.id, r.id FROM lines l LEFT JOIN lines r ON l._key = r._key AND CAST(l.qty || r.qty AS INT) > 0", SKIP))
                .isEqualTo("[1, 1] [2, null] [3, 3]");
    }

    @LongRun
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            [1] [2] [3]; SELECT CAST(p AS INT) FROM lines CROSS JOIN UNNEST(parts) AS t(p) WHERE CAST(p AS INT) > 0
            [2] [6]; SELECT p FROM lines CROSS JOIN UNNEST(ARRAY[CAST(qty AS INT) * 2]) AS t(p)
            [4, 2]; SELECT SUM(CAST(qty AS INT)), AVG(CAST(qty AS INT)) FROM stock
            [4]; SELECT SUM(CAST(qty AS DECIMAL(38, 0))) FROM stock
            [1] [3]; SELECT l.id FROM lines l JOIN lines r ON l.id = r.id AND CAST(l.qty || r.qty AS INT) + 1 > 0 \
                AND r._timestamp BETWEEN l._timestamp AND l._timestamp + INTERVAL '1' HOUR
            [1] [3]; SELECT l.id FROM (SELECT *, PROCTIME() AS p FROM lines) l JOIN stock FOR SYSTEM_TIME AS OF l.p AS s \
                ON s._key = l._key AND CAST(s.qty AS INT) + l.id > 0
            [9223372036854775805]; SELECT AVG(9223372036854775807 - id) FROM lines
            [6]; SELECT MAX(s) FROM (SELECT SUM(id) OVER (ORDER BY _timestamp) AS s FROM lines)
            [2100000000, 2] [700000000, 1]; SELECT SUM(CAST(id * 700000000 AS INT)) OVER w, SUM(1) OVER w FROM lines \
                WINDOW w AS (ORDER BY id ROWS UNBOUNDED PRECEDING)
            [1] [3] [6]; SELECT SUM(id) OVER (ORDER BY id) FROM lines
            [12]; SELECT SUM(s) FROM (SELECT SUM(DISTINCT id) AS s \
                FROM HOP(TABLE lines, DESCRIPTOR(_timestamp), INTERVAL '1' DAY, INTERVAL '2' DAY) GROUP BY window_start, window_end)
            [6]; SELECT SUM(id) FROM lines GROUP BY SESSION(_timestamp, INTERVAL '1' DAY)
            [6]; SELECT n FROM lines MATCH_RECOGNIZE (ORDER BY _timestamp MEASURES SUM(A.id * 2) AS n PATTERN (A) DEFINE A AS A.id + 1 > 3)
            [1, 1]; SELECT CAST(k AS DECIMAL(1, 0)), n FROM (SELECT id * id * id * id AS k, COUNT(*) AS n FROM lines GROUP BY id * id * id * id)
            """)
    void computesTheRemainingRows(String rows, String statement) {
        assertThat(select(statement, SKIP)).isEqualTo(rows);
    }

    @LongRun
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            false; spoiled; SELECT CAST(qty AS INT) FROM stock
            true; out of range for INT; SELECT SUM(CAST(id * 700000000 AS INT)) FROM lines
            true; out of range for BIGINT; SELECT SUM(9223372036854775807 - id) OVER (ORDER BY _timestamp) FROM lines
            true; out of range for DECIMAL; SELECT SUM(CAST(id * 3 AS DECIMAL(38, 37))) FROM lines
            false; out of range; VALUES (CAST(3000000000 AS INT)), (1)
            true; out of range for INT; SELECT n FROM lines MATCH_RECOGNIZE (ORDER BY _timestamp \
                MEASURES SUM(CAST(A.id * 700000000 AS INT)) AS n PATTERN (A{3}) DEFINE A AS A.id > 0)
            true; CHECKED_MULTIPLY; SELECT CHECKED_MULTIPLY(1, 2)
            """)
    void failsWithTheReason(boolean skip, String reason, String statement) {
        assertThatThrownBy(() -> select(statement, skip ? SKIP : Map.of())).hasMessageContaining(reason);
    }

    private String select(String statement, Map<String, ?> options) {
        return engine.select(session, statement, options).stream().map(List::toString).sorted().collect(Collectors.joining(" "));
    }

    private TestEngine.Query persist(String statement, Map<String, ?> options) {
        queries.add(engine.persist(session, statement, options));
        return queries.get(queries.size() - 1);
    }

    private static void awaitTable(String topic, Map<String, String> expected) {
        Wait.forValue("the rows of " + topic, () -> {
            Map<String, String> rows = new HashMap<>();
            topics.read(topic).forEach(record -> rows.compute(text(record.key()), (key, old) -> text(record.value())));
            return rows;
        }, expected::equals);
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }
}
