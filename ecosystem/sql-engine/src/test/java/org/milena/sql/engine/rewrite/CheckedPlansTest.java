package org.milena.sql.engine.rewrite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.message.PlanAudit;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.Planned;
import org.milena.sql.protocol.QueryOptions;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** What Check accepts and refuses, and what EXPLAIN shows. No job runs. */
@SecondTier
class CheckedPlansTest {
    private static final String ARRIVALS = "WITH o AS (SELECT *, PROCTIME() AS p FROM offers) ";
    private static Warehouse warehouse;

    @BeforeAll
    static void start(@TempDir Path directory) {
        warehouse = new Warehouse(directory);
    }

    @AfterAll
    static void stop() {
        warehouse.close();
    }

    @Test
    void plansAFilterThatFlinkWouldSimplifyWithoutEnd() {
        assertThat(check("SELECT DISTINCT qty FROM stock WHERE qty > 0 OR _partition BETWEEN 1 AND 4").sources()).containsExactly("stock");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT UUID() FROM offers JOIN stock ON item = stock._key                                                   | UUID has a new value
            SELECT id FROM offers JOIN stock ON item = stock._key AND qty * RAND() > price                              | RAND has a new value
            SELECT COUNT(DISTINCT item) OVER (ORDER BY price) FROM offers                                               | DISTINCT needs
            SELECT COUNT(*) OVER (ORDER BY qty) FROM (SELECT qty FROM stock UNION ALL SELECT low FROM minimum)          | Select the table's key
            SELECT * FROM (SELECT *, ROW_NUMBER() OVER (ORDER BY id) AS rn FROM offers) WHERE rn <= 1.5                 | whole number
            SELECT * FROM (SELECT *, ROW_NUMBER() OVER (ORDER BY id) AS rn FROM offers) WHERE rn < price                | only with <=
            SELECT (SELECT id FROM offers WHERE price > s.qty ORDER BY id LIMIT 1) FROM stock s                         | subquery with LIMIT
            SELECT n FROM stock s, LATERAL (SELECT ROW_NUMBER() OVER (ORDER BY id) n FROM offers WHERE item = s._key)   | OVER cannot follow
            INSERT INTO minimum (_key, high) SELECT * FROM stock                                                        | high
            INSERT INTO minimum (_key) SELECT * FROM stock                                                              | columns
            """)
    void refusesWithTheReason(String statement, String reason) {
        assertThatThrownBy(() -> check(statement)).isInstanceOf(EngineException.class).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "SELECT COUNT(*) FROM TUMBLE(TABLE o, DESCRIPTOR(p), INTERVAL '1' MINUTE) GROUP BY window_start, window_end",
        "SELECT COUNT(*) OVER (ORDER BY p RANGE INTERVAL '1' MINUTE PRECEDING) FROM o",
        "SELECT a.id FROM o a JOIN o b ON a.id = b.id AND a.p BETWEEN b.p AND b.p + INTERVAL '1' MINUTE"})
    void measuresProcessingTimeOnlyInALiveQuery(String query) {
        assertThatThrownBy(() -> check(ARRIVALS + query)).hasMessageContaining("depends on the clock");
        assertThat(TestEngine.shared().call(new EngineRequest.Check(warehouse.session(), ARRIVALS + query, QueryOptions.DEFAULT.asLive())).columns())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CREATE TABLE t WITH ('key.columns' = 'item') AS", "INSERT INTO minimum (low, _key)"})
    void acceptsLateralWithoutAnAlias(String target) {
        assertThat(check(target + " SELECT id, item FROM (SELECT DISTINCT item FROM offers) s, "
                + "LATERAL (SELECT id FROM offers WHERE item = s.item ORDER BY price DESC LIMIT 2)").sources()).containsExactly("offers");
    }

    @LongRun
    @ParameterizedTest
    @ValueSource(strings = {"LEFT JOIN stock FOR SYSTEM_TIME AS OF o._timestamp s ON s._key = o.item",
        "JOIN stock FOR SYSTEM_TIME AS OF o.p s ON s._key = o.item", "CROSS JOIN UNNEST(ARRAY[o.id, o.price]) AS s (qty)",
        ", LATERAL (SELECT qty FROM stock WHERE _key = o.item) s"})
    void doesNotTakeAJoinForAnOuterRow(String join) {
        assertThat(check("CREATE TABLE t WITH ('key.columns' = 'id') AS SELECT id, qty, COUNT(qty) OVER (ORDER BY id ROWS UNBOUNDED PRECEDING) AS n "
                + "FROM (SELECT *, _timestamp, PROCTIME() AS p FROM offers) o " + join + " ORDER BY id LIMIT 3").columns()).hasSize(3);
    }

    @Test
    void acceptsTheTimeOfTheLastUpdate() {
        assertThat(check("CREATE TABLE t AS SELECT qty, COUNT(*) AS n, NOW() AS updated FROM stock GROUP BY qty").upsert()).isTrue();
    }

    @LongRun
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 / COUNT(*) AS n FROM offers                                                              | true
            COUNT(*) / COALESCE(SUM(id), 0) AS n FROM offers                                             | true
            MAX(id) / (SELECT COUNT(*) FROM stock) AS n FROM offers                                      | true
            100 / NULLIF(COUNT(*), 0) AS n, SUM(id) / COUNT(*) AS m, 1 / (COUNT(*) + 1) AS k FROM offers | false
            CASE WHEN COUNT(*) = 0 THEN 0 ELSE 100 / COUNT(*) END AS n FROM offers                       | false
            MAX(id) / MAX(price) + (SELECT COUNT(*) FROM stock) AS n FROM offers                         | false
            """)
    void leavesOutAnEmptyTotalOnlyIfItWouldDivideByZero(String select, boolean leftOut) {
        assertThat(warnings("CREATE TABLE t WITH ('key.columns' = '_key') AS SELECT 'all' AS _key, " + select).contains("NO_EMPTY_TOTAL"))
                .isEqualTo(leftOut);
    }

    @LongRun
    @Test
    void insertsAnEmptyTotalIntoATopicThatAcceptsNull() {
        assertThat(warnings("INSERT INTO minimum SELECT 'all', MAX(price) FROM offers")).doesNotContain("NO_EMPTY_TOTAL");
    }

    @Test
    void warnsOfFunctionsThatReturnNullForBadTimes() {
        assertThat(warnings("SELECT TO_TIMESTAMP(item, 'dd.MM.yyyy') FROM offers")).containsExactly("NULL_FOR_BAD_TIME");
        assertThat(warnings("SELECT PARSE_TIMESTAMP(item, 'dd.MM.yyyy'), TO_TIMESTAMP_LTZ(item), TO_DATE('2026-05-04') FROM offers")).isEmpty();
    }

    @LongRun
    @Test
    void warnsThatAKeyWithCoalesceMustNotBeNull() {
        assertThat(warnings("CREATE TABLE t AS SELECT COALESCE(_key, 'none') AS item, qty FROM stock")).contains("NULL_KEY_UNREADABLE");
    }

    @Test
    void joinsTheTopRowOfEveryWindow() {
        assertThat(explain("SELECT id, qty FROM stock s JOIN (SELECT *, ROW_NUMBER() OVER (PARTITION BY window_start, window_end, item "
                + "ORDER BY price DESC) AS rn FROM TUMBLE(TABLE offers, DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE)) ON item = s._key AND rn = 1"))
                .contains("WindowRank", "rightInputSpec=[NoUniqueKey]");
    }

    @LongRun
    @Test
    void doesNotFlagACorrectedPlan() {
        String statement = "CREATE TABLE audited WITH ('key.columns' = 'id') AS SELECT id, LAG(id) OVER (ORDER BY price) AS earlier, "
                + "TO_TIMESTAMP(item, 'yyyy-MM-dd HH:mmZ') AS a, TO_TIMESTAMP_LTZ(item, 'yyyy-MM-dd HH:mmXXX') AS b FROM offers";
        Planned planned = TestEngine.shared().call(new EngineRequest.Compile(warehouse.session(), statement, QueryOptions.DEFAULT));
        assertThat(PlanAudit.warnings(planned.plan())).isEmpty();
    }

    @Test
    void createsNoTopicForAPlanThatCannotStart() throws Exception {
        String statement = "CREATE TABLE t AS SELECT id, LEAD(id) OVER (ORDER BY _timestamp) AS n FROM offers";
        assertThatThrownBy(() -> TestEngine.shared().persist(warehouse.session(), statement)).hasMessageContaining("LEAD");
        assertThat(warehouse.topics().admin().listTopics().names().get()).doesNotContain("t");
    }

    @Test
    void plansAQueryThatIsNotLiveWithoutTheClock() {
        assertThat(explain("SELECT /*+ STATE_TTL('stock' = '1s') */ qty, COUNT(*) AS n FROM stock "
                + "WHERE _timestamp > CURRENT_TIMESTAMP - INTERVAL '1' DAY GROUP BY qty ORDER BY n DESC LIMIT 3"))
                .startsWith("Result(select=[qty, n], orderBy=[n DESC], limit=[3])").contains("GroupAggregate")
                .doesNotContain("CURRENT_TIMESTAMP", "STATE_TTL");
    }

    @Test
    void explainsWithoutSideEffectsOrConnectionDetails() throws Exception {
        assertThat(explain("CREATE TABLE t AS SELECT /*+ STATE_TTL('offers' = '1d') */ item, COUNT(*) AS n FROM offers GROUP BY item"))
                .contains("Sink(table=[milena.topics.t]", "GroupAggregate(groupBy=[item]", "changelogMode=[I]", "STATE_TTL")
                .doesNotContain(warehouse.session().kafka().get("bootstrap.servers"));
        assertThat(warehouse.topics().admin().listTopics().names().get()).doesNotContain("t");
    }

    private static Planned check(String statement) {
        return TestEngine.shared().call(new EngineRequest.Check(warehouse.session(), statement, QueryOptions.DEFAULT));
    }

    private static List<String> warnings(String statement) {
        return check(statement).warnings().stream().map(Warning::code).toList();
    }

    private static String explain(String statement) {
        return TestEngine.shared().call(new EngineRequest.Explain(warehouse.session(), statement, QueryOptions.DEFAULT)).plan();
    }
}
