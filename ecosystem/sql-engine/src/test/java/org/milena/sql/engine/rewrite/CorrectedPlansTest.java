package org.milena.sql.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.message.PlanAudit;
import org.milena.sql.protocol.Json;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** The queries that Flink's own plans answer wrongly. PostgreSQL runs the same text on the final rows. */
@SecondTier
class CorrectedPlansTest {
    private static PostgreSql postgreSql;
    private static Warehouse warehouse;
    private final TestEngine engine = TestEngine.shared();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        postgreSql = PostgreSql.startOrSkip();
        warehouse = new Warehouse(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        if (postgreSql != null) {
            postgreSql.close();
            warehouse.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "SELECT SUM(price), MAX(price) FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY item ORDER BY price) AS rn FROM offers) t WHERE rn = 1",
        "SELECT id, RANK() OVER (ORDER BY price), DENSE_RANK() OVER (ORDER BY price) FROM offers",
        "SELECT item FROM (SELECT item, price FROM offers EXCEPT ALL SELECT _key, qty * 10 FROM stock) t",
        "SELECT COUNT(*), SUM(qty), MAX(_key), COUNT(DISTINCT qty) FROM stock WHERE qty = 1",
        "SELECT _key, n, m FROM stock s, LATERAL (SELECT COUNT(*) AS n, MAX(id) AS m FROM offers WHERE item = s._key) t",
        "SELECT _key, (SELECT price FROM offers WHERE item = s._key ORDER BY id DESC LIMIT 1) FROM stock s"})
    void answersAsADatabase(String query) throws SQLException {
        assertThat(select(query)).containsExactlyInAnyOrderElementsOf(expected(query));
    }

    @LongRun
    @ParameterizedTest
    @ValueSource(strings = {
        "SELECT item, id, COUNT(*), GROUPING(item) FROM offers WHERE price > 100 GROUP BY ROLLUP(item, id)",
        "SELECT item, COUNT(*) FROM offers WHERE price > 100 GROUP BY ROLLUP(item) HAVING item IS NOT NULL",
        "SELECT id FROM offers o WHERE EXISTS (SELECT 1 FROM stock WHERE qty > o.id + 6 LIMIT 1)",
        "SELECT id FROM offers o WHERE id IN (SELECT id FROM offers WHERE item = o.item ORDER BY price LIMIT 1)",
        "SELECT id, (SELECT COUNT(*) FROM stock WHERE _key = o.item OR o.item IS NULL) FROM offers o",
        "SELECT id, id IN (SELECT qty FROM stock WHERE _key <> o.item) FROM offers o",
        "SELECT id, EXISTS (SELECT 1 FROM stock WHERE _key = o.item LIMIT 1) FROM offers o",
        "SELECT id, label FROM offers o, LATERAL (SELECT o.item || _key AS label FROM minimum WHERE low = o.id) t",
        "SELECT _key, LAG(qty, 1) OVER (ORDER BY _key) FROM stock",
        "SELECT 120 / COUNT(*) FROM offers",
        "SELECT item FROM (SELECT item, price FROM offers INTERSECT ALL SELECT _key, qty * 10 FROM stock) t",
        "SELECT COUNT(*) FROM (SELECT id FROM offers EXCEPT ALL SELECT qty FROM stock) t",
        "SELECT id, CAST(VAR_POP(price * 1.0) OVER (ORDER BY id ROWS UNBOUNDED PRECEDING) * 3600 + 0.1 AS INT) FROM offers",
        "SELECT _key, FIRST_VALUE(qty) OVER (ORDER BY _key ROWS UNBOUNDED PRECEDING) FROM stock",
        "SELECT id FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY item ORDER BY price) AS rn FROM (SELECT item, id, price, "
                + "CASE item WHEN 'x' THEN 2 ELSE 1 END AS n FROM offers) s) t WHERE rn <= n",
        "SELECT price FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY item, n ORDER BY price) AS rn FROM (SELECT id, 1 + MOD(id, 2) AS n, price, "
                + "item FROM offers) s) t WHERE rn <= n",
        "SELECT a.price, s._key FROM (SELECT CAST(p AS DECIMAL(30, 0)) AS k, price FROM (SELECT price * 0.01 AS p, MAX(price) AS price FROM offers "
                + "GROUP BY price * 0.01) g) a JOIN (SELECT _key, CAST(qty - 2 AS DECIMAL(30, 0)) AS k FROM stock) s ON a.k = s.k",
        "SELECT id, (SELECT COUNT(*) + 1 FROM stock WHERE qty = o.id), (SELECT COUNT(*) FROM stock WHERE _key = o.item) FROM offers o",
        "SELECT id FROM offers o WHERE 0 IN (SELECT COUNT(*) FROM stock WHERE qty = o.id)",
        "SELECT id FROM offers o WHERE EXISTS (SELECT 1 FROM stock WHERE qty = o.id HAVING COUNT(*) = 0)",
        "SELECT id FROM offers o WHERE price = (SELECT MAX(price) FROM offers WHERE item = o.item)",
        "SELECT id, (SELECT COUNT(*) FROM offers WHERE price < o.price) FROM offers o",
        "SELECT item, id FROM (SELECT DISTINCT item FROM offers) s, LATERAL (SELECT id FROM offers WHERE item = s.item ORDER BY price LIMIT 2) t",
        "SELECT * FROM (SELECT * FROM stock ORDER BY _key LIMIT 2) t WHERE qty > 0",
        "SELECT * FROM (SELECT * FROM stock ORDER BY qty LIMIT 2 OFFSET 1) t WHERE qty > 0",
        "SELECT _key, SUM(qty) OVER (ORDER BY qty ROWS UNBOUNDED PRECEDING) FROM stock"})
    void answersRarerQueriesAsADatabase(String query) throws SQLException {
        answersAsADatabase(query);
    }

    @LongRun
    @ParameterizedTest
    @ValueSource(strings = {"SELECT _key FROM stock ORDER BY qty OFFSET 1 ROWS", "SELECT id FROM offers ORDER BY price DESC, id LIMIT 2 OFFSET 1"})
    void skipsOrderedRows(String query) throws SQLException {
        assertThat(select(query)).isEqualTo(expected(query));
    }

    @LongRun
    @Test
    void lagsRowsOfTheSameMillisecond() {
        assertThat(select("SELECT LAG(id) OVER (ORDER BY _timestamp), RANK() OVER (ORDER BY _timestamp) FROM offers"))
                .containsExactly("null 1", "0 1", "1 1", "2 1", "3 1", "4 1");
    }

    @LongRun
    @Test
    void failsAtATieThatLagWouldGetWrong() {
        assertThatThrownBy(() -> select("SELECT LAG(id) OVER (ORDER BY price) FROM offers")).hasMessageContaining("Two rows are equal");
    }

    @LongRun
    @Test
    void failsIfAPartitionOfATopNHasTwoSizes() {
        assertThatThrownBy(() -> select("SELECT id FROM (SELECT *, ROW_NUMBER() OVER (ORDER BY id) AS rn FROM offers) WHERE rn <= price"))
                .hasMessageContaining("different values in one partition");
    }

    @LongRun
    @Test
    void retractsTheRandomValueOfAReplacedRow() {
        assertThat(select("SELECT qty, UUID() FROM stock")).map(row -> row.replaceFirst(" [-0-9a-f]{36}$", ""))
                .containsExactlyInAnyOrder("9", "2", "3");
    }

    @LongRun
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT COUNT(DISTINCT u) FROM (SELECT UUID() AS u FROM stock)                                       | 3
            SELECT n FROM (SELECT SUM(qty) AS n, PROCTIME() AS p FROM stock) WHERE n + RAND() > 1 AND p > NOW() - INTERVAL '1' DAY | 14
            SELECT COUNT(DISTINCT u) FROM offers JOIN (SELECT _key, UUID() AS u FROM stock) s ON item = s._key  | 2
            """)
    void aggregatesOnlyTheRandomValuesOfCurrentRows(String query, String row) {
        assertThat(select(query)).containsExactly(row);
    }

    @LongRun
    @Test
    void filtersATableByTheClockAndWritesOnlyRealDeletions() {
        warehouse.topics().create("ages", 1, true);
        warehouse.change("ages", "days", "x=1 y=1 x=2 y=-1 z=-1 z=5");
        TestEngine.Query running = persist("CREATE TABLE past AS SELECT _key, days FROM ages "
                + "WHERE TIMESTAMPADD(DAY, -CAST(days AS INT), CAST(_timestamp AS TIMESTAMP(3))) < LOCALTIMESTAMP");
        try {
            await("past", "2", "5");
            assertThat(warehouse.topics().read("past")).map(record -> record.value() == null).containsExactly(false, false, false, true, false);
        } finally {
            engine.drop(running);
        }
    }

    @LongRun
    @Test
    void failsWhenTheNullKeysOfAFullJoinCollide() {
        for (String table : List.of("lefts", "rights")) {
            warehouse.topics().create(table, 1, true);
            warehouse.change(table, "qty", "x=1");
        }
        warehouse.change("lefts", "qty", "y=null z=null");
        TestEngine.Query running = persist("CREATE TABLE sides AS SELECT l.qty AS a, r.qty AS b, l.n FROM (SELECT qty, COUNT(*) AS n FROM lefts "
                + "GROUP BY qty) l FULL JOIN (SELECT DISTINCT qty FROM rights) r ON l.qty = r.qty");
        try {
            await("sides", "1 1 1", "null null 2");
            engine.pause(running);
            warehouse.change("rights", "qty", "y=null");
            engine.start(running, true, false);
            assertThat(engine.awaitState(running, "FAILED").toString()).contains("Both sides of the FULL JOIN");
        } finally {
            engine.drop(running);
        }
    }

    @LongRun
    @Test
    void failsWhenTheCastOfAResultKeyLosesAPartOfIt() {
        warehouse.topics().create("halves", 1, true);
        warehouse.change("halves", "qty", "x=2 y=4");
        TestEngine.Query running = persist("CREATE TABLE wholes AS SELECT CAST(half AS DECIMAL(30, 0)) AS whole, n "
                + "FROM (SELECT qty * 0.5 AS half, COUNT(*) AS n FROM halves GROUP BY qty * 0.5)");
        try {
            await("wholes", "1 1", "2 1");
            warehouse.change("halves", "qty", "z=3");
            assertThat(engine.awaitState(running, "FAILED").toString()).contains("the CAST of its key loses");
        } finally {
            engine.drop(running);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            item | SELECT item, id FROM (SELECT *, ROW_NUMBER() OVER (PARTITION BY item ORDER BY price, id) AS rn FROM offers) t WHERE rn = 1
            name | SELECT _key AS name, RANK() OVER (ORDER BY qty / 2) AS place FROM stock
            k    | SELECT _key AS k, qty, rn FROM (SELECT *, ROW_NUMBER() OVER (ORDER BY qty DESC) AS rn FROM stock) t WHERE rn <= 2
            """)
    void keysATopN(String key, String query) throws Exception {
        String topic = "top_by_" + key;
        TestEngine.Query running = persist("CREATE TABLE " + topic + " AS " + query);
        try {
            await(topic, expected(query).toArray(String[]::new));
            assertThat(Json.MAPPER.readTree(warehouse.topics().read(topic).get(0).key()).fieldNames()).toIterable().containsExactly(key);
        } finally {
            engine.drop(running);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            filtered | JOIN filtered n ON m._key = n._key WHERE qty < low | x=9 y=2   | 5 2
            padded   | LEFT JOIN padded n ON m._key = n._key              | x=2 x y=3 | 5 null,5 3
            """)
    void updatesAJoinedRowThatLosesItsMatch(String table, String join, String changes, String rows) {
        warehouse.topics().create(table, 1, true);
        warehouse.change(table, "qty", "x=1 y=1");
        TestEngine.Query running = persist("CREATE TABLE " + table + "_out AS SELECT m._key, low, qty FROM minimum m " + join);
        try {
            await(table + "_out", "5 1", "5 1");
            warehouse.change(table, "qty", changes);
            await(table + "_out", rows.split(","));
        } finally {
            engine.drop(running);
        }
    }

    @Test
    void keepsTheRowOfAnEmptyTotalThroughAPause() {
        warehouse.topics().create("shelf", 1, true);
        warehouse.change("shelf", "qty", "x=4");
        TestEngine.Query running = persist("CREATE TABLE total WITH ('key.columns' = '_key') AS "
                + "SELECT 'all' AS _key, COUNT(*) AS n, SUM(qty) AS qty FROM shelf");
        try {
            await("total", "1 4");
            engine.awaitState(running, "RUNNING");
            engine.pause(running);
            warehouse.change("shelf", "qty", "x");
            engine.start(running, true, false);
            await("total", "0 null");
        } finally {
            engine.drop(running);
        }
    }

    @LongRun
    @Test
    void insertsNamedColumnsInTheTablesOrder() {
        warehouse.topics().create("best", 1, true);
        warehouse.topics().send("best", "x", "{'unused':1,'id':1,'price':1}");
        TestEngine.Query running = persist("INSERT INTO best (price, _key, id) SELECT price, item, id FROM offers ORDER BY 1 DESC LIMIT 1");
        try {
            await("best", "null 2 40");
        } finally {
            engine.drop(running);
        }
    }

    @LongRun
    @ParameterizedTest
    @CsvSource({"top-one,null 7", "join-filter,2 5"})
    void stillRunsAFaultyStoredPlan(String name, String row) throws IOException {
        warehouse.topics().create(name, 1, false);
        TestEngine.Query stored = new TestEngine.Query(name, warehouse.session(), PlanAuditTest.plan(name), Map.of());
        engine.start(stored, false, false);
        try {
            Wait.untilAsserted("the last row", () -> assertThat(warehouse.latest(name)).contains(row));
        } finally {
            engine.drop(stored);
        }
    }

    private TestEngine.Query persist(String statement) {
        TestEngine.Query query = engine.persist(warehouse.session(), statement);
        assertThat(PlanAudit.warnings(query.plan())).isEmpty();
        return query;
    }

    private static void await(String topic, String... rows) {
        Wait.untilAsserted("the rows of " + topic, () -> assertThat(warehouse.latest(topic)).containsExactlyInAnyOrder(rows));
    }

    private List<String> select(String query) {
        return engine.select(warehouse.session(), query).stream().map(row -> Warehouse.text(row.stream())).toList();
    }

    private static List<String> expected(String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection database = DriverManager.getConnection(postgreSql.url(), postgreSql.user(), "");
                Statement statement = database.createStatement(); ResultSet result = statement.executeQuery(Warehouse.ROWS + query)) {
            while (result.next()) {
                List<String> values = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    values.add(String.valueOf(result.getObject(i)));
                }
                rows.add(String.join(" ", values));
            }
        }
        return rows;
    }
}
