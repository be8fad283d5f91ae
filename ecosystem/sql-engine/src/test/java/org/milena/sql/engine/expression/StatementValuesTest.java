package org.milena.sql.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.flink.util.IOUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.message.Correction;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/** Each statement of {@code statements.txt} has PostgreSQL's rows, for a seeded table of edge values. They cover what a single expression cannot. */
@SecondTier
class StatementValuesTest {

    private static final int ROWS = 40;
    private static final int IN_CI = 2;
    private static final Instant START = Instant.parse("2026-05-04T10:00:00Z");
    private static final List<String> AMOUNTS = List.of("1", "1.50", "1.6", "99.99", "100", "100.005", "100.50");
    private static final Correction COLUMNS = new Correction(Stream.of("id INT", "g INT", "x DOUBLE", "y DOUBLE", "amount STRING")
            .map(column -> new Correction.Column(column.split(" ")[0], column.split(" ")[1])).toList(), null, null, null);

    private static PostgreSqlValues postgreSql;
    private static TestTopics topics;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        postgreSql = new PostgreSqlValues();
        topics = new TestTopics(directory);
        topics.create("r", 1);
        Random random = Seeds.random();
        List<JsonNode> numbers = Operand.named("moderate").get(0).values();
        try (Statement statement = postgreSql.database().createStatement()) {
            statement.execute("CREATE TABLE r (id INT, g INT, x FLOAT8, y FLOAT8, amount TEXT, _timestamp TIMESTAMP)");
        }
        try (PreparedStatement insert = postgreSql.database()
                .prepareStatement("INSERT INTO r SELECT * FROM json_populate_record(NULL::r, ?::JSON)")) {
            for (int id = 0; id < ROWS; id++) {
                Instant time = START.plusSeconds(id * 20L);
                ObjectNode row = JsonNodeFactory.instance.objectNode().put("id", id).put("g", random.nextInt(3))
                        .put("amount", AMOUNTS.get(id % AMOUNTS.size()));
                Stream.of("x", "y").forEach(column -> row.set(column, numbers.get(random.nextInt(numbers.size()))));
                topics.send("r", time.toEpochMilli(), row.toString());
                insert.setString(1, row.put("_timestamp", time.toString()).toString());
                insert.execute();
            }
        }
    }

    @AfterAll
    static void stop() throws Exception {
        IOUtils.closeAll(topics, postgreSql);
    }

    static Stream<String> statements() {
        return Resources.lines("statements.txt").stream().limit(Seeds.isLongRun() ? Long.MAX_VALUE : IN_CI);
    }

    @ParameterizedTest
    @MethodSource("statements")
    void hasPostgreSqlsRows(String line) throws SQLException {
        List<String> forms = Resources.cells(line);
        String expected = forms.get(forms.size() - 1);
        Session session = TestEngine.corrected(topics.session(), "r", COLUMNS);
        if (expected.equals("refused")) {
            assertThatThrownBy(() -> TestEngine.shared().call("check", Map.of("session", session, "statement", forms.get(0))))
                    .isInstanceOf(EngineException.class);
            return;
        }
        assertThat(TestEngine.shared().select(session, forms.get(0)).stream().map(row -> row.stream().map(Outcomes::canonical).toList()))
                .isNotEmpty().containsExactlyInAnyOrderElementsOf(rowsOf(expected));
    }

    @LongRun
    @ParameterizedTest
    @ValueSource(strings = {"x * 0 NULLS LAST, id", "x DESC NULLS FIRST, id LIMIT 30", "CHR(CASE WHEN g = 0 THEN 65281 ELSE 128512 END), id"})
    void hasPostgreSqlsOrder(String order) throws SQLException {
        String query = "SELECT id FROM r ORDER BY " + order;
        assertThat(TestEngine.shared().select(TestEngine.corrected(topics.session(), "r", COLUMNS), query)
                .stream().map(row -> row.stream().map(Outcomes::canonical).toList())).containsExactlyElementsOf(rowsOf(query));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "CREATE TABLE never AS "})
    void checkRefusesWhatDoesNotCompile(String result) {
        Session session = TestEngine.corrected(topics.session(), "r", COLUMNS);
        String statement = result + "SELECT MAP[id, 'x'][1.5] AS v FROM r";
        assertThatThrownBy(() -> TestEngine.shared().call("check", Map.of("session", session, "statement", statement)))
                .hasMessageContaining("Convert them with CAST");
    }

    private static List<List<String>> rowsOf(String query) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (Statement statement = postgreSql.database().createStatement(); ResultSet result = statement.executeQuery(
                "SELECT ARRAY(SELECT value::TEXT FROM json_each(row_to_json(result))) FROM (" + query + ") result")) {
            while (result.next()) {
                rows.add(Stream.of((String[]) result.getArray(1).getArray()).map(Outcomes::parse).map(Outcomes::canonical).toList());
            }
        }
        return rows;
    }
}
