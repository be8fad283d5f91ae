package org.milena.sql.engine.time;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.sql.engine.TestEngine;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Each event-time operator counts its late records once, and writes no window twice. In the statements, # stands for the source. */
@SecondTier
class LateRecordsTest {

    private static final String MINUTES = "TUMBLE(TABLE #, DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE)";
    private static final String SESSIONS = "SESSION(TABLE # PARTITION BY k, DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE)";
    private static final String BY_WINDOW = " GROUP BY k, window_start, window_end";
    private static final String TUMBLING = "SELECT MAX(id) AS id FROM " + MINUTES + BY_WINDOW;
    private static final String GROUP_WINDOW = "SELECT MAX(id) AS id FROM # GROUP BY TUMBLE(_timestamp, INTERVAL '1' MINUTE)";
    private static final TestEngine ENGINE = TestEngine.shared();
    private static TimeTopics topics;

    @BeforeAll
    static void start(@TempDir Path directory) {
        topics = new TimeTopics(directory);
    }

    @AfterEach
    void dropQueries() {
        topics.dropQueries();
    }

    @AfterAll
    static void stop() {
        topics.close();
    }

    /** Each has the result 1 once the watermark has passed the first record, and the result 2 for the second. A self-join reads records twice. */
    static Stream<Arguments> operators() {
        return Stream.of(
                Arguments.of(10, "SELECT MAX(id) AS id FROM HOP(TABLE #, DESCRIPTOR(_timestamp), INTERVAL '5' MINUTE, INTERVAL '1' HOUR)"
                        + BY_WINDOW),
                Arguments.of(10, "SELECT MAX(id) AS id FROM CUMULATE(TABLE #, DESCRIPTOR(_timestamp), INTERVAL '5' MINUTE, INTERVAL '1' HOUR)"
                        + BY_WINDOW),
                Arguments.of(10, "SELECT LAST_VALUE(id) AS id FROM " + MINUTES + BY_WINDOW),
                Arguments.of(10, "SELECT MAX(id) AS id FROM " + SESSIONS + BY_WINDOW),
                Arguments.of(10, "SELECT id, window_start FROM " + SESSIONS),
                Arguments.of(10, GROUP_WINDOW),
                Arguments.of(10, "SELECT MAX(id) AS id FROM # GROUP BY HOP(_timestamp, INTERVAL '5' MINUTE, INTERVAL '1' HOUR)"),
                Arguments.of(10, first("window_start, window_end ORDER BY id DESC", MINUTES)),
                Arguments.of(10, first("window_start, window_end ORDER BY t", MINUTES.replace("_timestamp", "t").replace("TABLE #",
                        "(SELECT id, _timestamp AS t FROM #)"))),
                Arguments.of(10, first("id ORDER BY _timestamp", "#")),
                Arguments.of(20, "SELECT a.id FROM (SELECT * FROM " + MINUTES + ") a JOIN (SELECT * FROM " + MINUTES + ") b ON a.id = b.id "
                        + "AND a.window_start = b.window_start AND a.window_end = b.window_end"),
                Arguments.of(20, "SELECT a.id, b.k FROM # a LEFT JOIN # b ON a.id = b.id + 50 "
                        + "AND b._timestamp BETWEEN a._timestamp AND a._timestamp + INTERVAL '1' SECOND"),
                Arguments.of(10, "SELECT MAX(id) OVER (ORDER BY _timestamp) AS id FROM #"),
                Arguments.of(10, "SELECT MAX(id) OVER (ORDER BY _timestamp ROWS 1 PRECEDING) AS id FROM #"),
                Arguments.of(10, "SELECT MAX(id) OVER (ORDER BY _timestamp RANGE INTERVAL '1' SECOND PRECEDING) AS id FROM #"),
                Arguments.of(10, "SELECT id, _timestamp AS t FROM # ORDER BY _timestamp"),
                Arguments.of(10, "SELECT n AS id FROM # MATCH_RECOGNIZE (ORDER BY _timestamp MEASURES A.id AS n PATTERN (A) DEFINE A AS id >= 0)"));
    }

    private static String first(String order, String from) {
        return "SELECT id FROM (SELECT id, ROW_NUMBER() OVER (PARTITION BY " + order + ") AS n FROM " + from + ") WHERE n = 1";
    }

    @Test
    void countsRecordsAndNotPartialAggregates() throws Exception {
        countsEachLateRecordOnce(10, TUMBLING);
    }

    @LongRun
    @ParameterizedTest
    @MethodSource("operators")
    void countsEachLateRecordOnce(int expected, String select) throws Exception {
        String source = topics.create(1, "delete");
        topics.event(source, 30, 1, "a");
        topics.event(source, 600, 2, "a");
        TestEngine.Query query = topics.persist(ENGINE, source, select.replace("#", source), Map.of());
        topics.results(source, 1);
        for (int second = 0; second < 10; second++) {
            topics.event(source, second, 0, "a");
        }
        topics.event(source, 1200, 3, "a");
        topics.results(source, 2);
        assertLate(ENGINE, query, expected);
    }

    /** The session from 30 s ends at 90 s. The record at 80 s belongs to it, but comes when the watermark is at 115 s. */
    @LongRun
    @ParameterizedTest
    @ValueSource(strings = {"SELECT MAX(id) AS id FROM " + SESSIONS + BY_WINDOW, "SELECT id, window_start FROM " + SESSIONS,
        "SELECT MAX(id) AS id FROM # GROUP BY k, SESSION(_timestamp, INTERVAL '1' MINUTE)"})
    void countsARecordThatSplitsASession(String select) throws Exception {
        String source = topics.create(1, "delete");
        topics.event(source, 30, 1, "a");
        topics.event(source, 100, 2, "b");
        topics.event(source, 120, 3, "b");
        TestEngine.Query query = topics.persist(ENGINE, source, select.replace("#", source), Map.of());
        topics.results(source, 1);
        topics.event(source, 80, 4, "a");
        topics.event(source, 110, 5, "b");
        topics.event(source, 1200, 6, "a");
        assertThat(topics.results(source, 5)).contains(4);
        assertLate(ENGINE, query, 1);
    }

    @LongRun
    @Test
    void countsTheRecordsOfAllSubtasks(@TempDir Path directory) throws Exception {
        String source = topics.create(2, "delete");
        for (int i = 0; i < 40; i++) {
            topics.send(source, i % 2, i < 20 ? 30 : 600, null, "{'id':" + i + ",'k':'k" + i + "'}");
        }
        try (TestEngine parallel = TestEngine.start(directory, Map.of("parallelism", 2))) {
            TestEngine.Query query = topics.persist(parallel, source, TUMBLING.replace("#", source), Map.of());
            parallel.awaitState(query, "RUNNING");
            IntStream.range(0, 20).forEach(id -> topics.results(source, id));
            for (int i = 0; i < 102; i++) {
                topics.send(source, i % 2, i < 100 ? i : 1200, null, "{'id':0,'k':'k" + i % 7 + "'}");
            }
            topics.results(source, 39);
            assertLate(parallel, query, 100);
            topics.dropQueries();
        }
    }

    @LongRun
    @Test
    void aTemporalJoinCountsRecordsWhoseVersionIsGoneAndLateVersions() throws Exception {
        String source = topics.create(1, "delete");
        String table = topics.create(1, "compact");
        topics.send(table, 0, 0, "a", "{'n':10}");
        topics.send(table, 0, 100, "a", "{'n':20}");
        topics.send(table, 0, 3000, "z", "{'n':0}");
        topics.event(source, 200, 1, "a");
        topics.event(source, 600, 2, "a");
        TestEngine.Query query = topics.persist(ENGINE, source, "SELECT o.id + c.n AS id FROM " + source + " o JOIN " + table
                + " FOR SYSTEM_TIME AS OF o._timestamp c ON o.k = c._key", Map.of());
        topics.results(source, 21);
        topics.event(source, 50, 3, "a");
        topics.event(source, 150, 4, "a");
        topics.send(table, 0, 10, "b", "{'n':0}");
        topics.event(source, 1200, 5, "a");
        assertThat(topics.results(source, 22)).containsExactlyInAnyOrder(21, 22, 24);
        assertLate(ENGINE, query, 2);
    }

    /** Without a checkpoint, which would flush the buffers, the watermark passes the window's end at 80 s, but not the next full minute. */
    @LongRun
    @Test
    void aWindowWithAnOffsetHasAllItsRecords(@TempDir Path directory) throws Exception {
        String source = topics.create(1, "delete");
        topics.event(source, 10, 1, "a");
        topics.event(source, 70, 2, "a");
        try (TestEngine engine = TestEngine.start(directory, Map.of("checkpointIntervalMs", 3_600_000))) {
            String select = TUMBLING.replace("MINUTE)", "MINUTE, INTERVAL '20' SECOND)").replace("#", source);
            JsonNode query = engine.call("query", Map.of("session", topics.session(), "statement", select, "options", Map.of("live", true)));
            assertThat(nextId(engine, query)).isEqualTo(1);
            topics.event(source, 75, 3, "a");
            topics.event(source, 95, 4, "a");
            assertThat(nextId(engine, query)).isEqualTo(3);
        }
    }

    private static int nextId(TestEngine engine, JsonNode query) {
        return Wait.forValue("a row", () -> engine.call("fetch", Map.of("query", query.get("query").asText())).get("rows"), rows -> !rows.isEmpty())
                .at("/0/values/0").asInt();
    }

    @Test
    void closesTheLastWindowOfAQuietTopicAndDoesNotWriteItAgainAfterARestore() throws Exception {
        String source = topics.create(2, "delete");
        topics.event(source, 30, 1, "a");
        TestEngine.Query query = topics.persist(ENGINE, source, GROUP_WINDOW.replace("#", source), Map.of("closeWindowsAfterMs", 1000));
        topics.results(source, 1);
        ENGINE.stop(query);
        topics.event(source, 31, 2, "a");
        topics.event(source, 4 * 3600 + 600, 3, "a");
        topics.event(source, 4 * 3600 + 900, 4, "a");
        ENGINE.start(query, true, false);
        assertThat(topics.results(source, 3)).containsExactly(1, 3);
        assertLate(ENGINE, query, 1);
    }

    private static void assertLate(TestEngine engine, TestEngine.Query query, int expected) {
        assertThat(engine.awaitStatus(query, status -> status.findPath("lateRecords").asInt() >= expected).findPath("lateRecords").asInt())
                .isEqualTo(expected);
    }
}
