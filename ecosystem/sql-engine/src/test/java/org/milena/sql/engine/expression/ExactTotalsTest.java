package org.milena.sql.engine.expression;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** Sums and variances of values that cancel each other in floating-point arithmetic. */
@SecondTier
class ExactTotalsTest {

    private static EmbeddedBroker broker;
    private static TestTopics topics;
    private static Session session;

    private final TestEngine engine = TestEngine.shared();

    @BeforeAll
    static void start(@TempDir Path directory) {
        broker = EmbeddedBroker.start(directory);
        topics = new TestTopics(broker);
        session = TestEngine.session(broker.bootstrap(), null);
        topics.create("balances", 1, true);
        topics.send("balances", "a", "{\"v\":1.25}");
        topics.send("balances", "b", "{\"v\":1e18}");
        topics.send("balances", "b", "{\"v\":2.5}");
        topics.create("seconds", 1, false);
        for (int i = 0; i < 3; i++) {
            topics.send("seconds", "a", "{\"v\":177788880" + 3 * i + ".5}");
        }
    }

    @AfterAll
    static void stop() {
        topics.close();
        broker.close();
    }

    @Test
    void aReplacedValueLeavesNoError() {
        assertThat(engine.select(session, "SELECT SUM(v), AVG(v), STDDEV_POP(v), SUM(1 / (v - 1e18)) < 0, SUM(CAST(v AS FLOAT)) FROM balances"))
                .hasToString("[[3.75, 1.875, 0.625, true, 3.75]]");
    }

    @Test
    void varianceIsExactAndKeepsItsType() {
        assertThat(engine.select(session, "SELECT VAR_POP(v), stddev_samp(v), VARIANCE(CAST(v AS INT)), STDDEV(CAST(v AS DECIMAL(12, 1))), "
                + "VAR_SAMP(v) FILTER (WHERE _offset = 0) FROM seconds")).hasToString("[[6.0, 3.0, 9, 3.000000, null]]");
    }

    @LongRun
    @Test
    void varianceIsExactInWindowsAndStoredPlans() {
        assertThat(engine.select(session, "SELECT VAR_POP(v) OVER (ORDER BY v) AS s FROM seconds ORDER BY s")).hasToString("[[0.0], [2.25], [6.0]]");
        assertThat(engine.call("check", Map.of("session", session, "statement", "CREATE TABLE spread AS SELECT VAR_POP(v) AS s "
                + "FROM TUMBLE(TABLE seconds, DESCRIPTOR(_timestamp), INTERVAL '1' DAY) GROUP BY window_start, window_end"))
                .at("/columns/0/type").asText()).isEqualTo("DOUBLE");
    }

    @LongRun
    @Test
    void distinctValuesAreSummedInHoppingWindows() {
        assertThat(engine.select(session, "SELECT DISTINCT SUM(DISTINCT CAST(v - FLOOR(v) AS DECIMAL(4, 2))) FROM HOP(TABLE seconds, "
                + "DESCRIPTOR(_timestamp), INTERVAL '1' DAY, INTERVAL '2' DAY) GROUP BY window_start, window_end")).hasToString("[[0.50]]");
    }
}
