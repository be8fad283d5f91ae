package org.milena.sql.engine.logictest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import net.hydromatic.sqllogictest.SqlTestQuery;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.sql.engine.QueryBatches;
import org.milena.sql.engine.QueryBatches.Failed;
import org.milena.sql.engine.QueryBatches.Outcome;
import org.milena.sql.engine.QueryBatches.Refused;
import org.milena.sql.engine.QueryBatches.Rows;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.engine.statement.Planner;
import org.milena.sql.engine.statement.Select;
import org.milena.sql.protocol.QueryOptions;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/**
 * Runs a sample of SQLite's sqllogictest, drawn from the suites in turn. A query may be refused, or fail at a value such as a divisor of 0. Other
 * rows than the recorded ones, and any other failure of its job, are wrong. See {@code docs/internals/testing.md}.
 */
@LongRun
@SecondTier
class SqlLogicTest {
    private static final int QUERIES = Integer.getInteger("logictest.queries", 3000);
    private static final List<String> SUITES = List.of(System.getProperty("logictest.suites", String.join(",", Script.SUITES)).split(","));
    private static final int QUERIES_PER_SCRIPT = Math.max(1, Math.min(40, QUERIES / SUITES.size()));
    private static final int REASON_LENGTH = 70;

    private final Set<String> drawn = new HashSet<>();
    private final Map<String, Integer> refusals = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();
    private int right;

    @Test
    void answersNoQueryWrongly(@TempDir Path broker, @TempDir Path engine) throws Exception {
        Random random = Seeds.random();
        Duration before = cpuTime();
        try (TestTopics topics = new TestTopics(broker); QueryBatches batches = new QueryBatches(engine, "hashmap")) {
            for (int round = 0; drawn.size() < QUERIES && round < QUERIES; round++) {
                List<String> files = Script.files(SUITES.get(round % SUITES.size()));
                String file = files.get(random.nextInt(files.size()));
                Script script = Script.read(file);
                try (ScriptTables tables = new ScriptTables(topics, script, "_" + round)) {
                    run(draw(file, script, random), tables, batches);
                }
                System.out.printf("sqllogictest after %s: %d right, %d refused, %d wrong, %d ms of CPU time per query%n", file, right,
                        drawn.size() - right - wrong.size(), wrong.size(), cpuTime().minus(before).toMillis() / Math.max(1, drawn.size()));
            }
        }
        refusals.forEach((reason, count) -> System.out.printf("%5d refused: %s%n", count, reason));
        assertThat(wrong).isEmpty();
        assertThat(right).as("right answers").isGreaterThan(QUERIES / 2);
    }

    private List<SqlTestQuery> draw(String file, Script script, Random random) {
        List<SqlTestQuery> candidates = new ArrayList<>(script.queries());
        Collections.shuffle(candidates, random);
        List<SqlTestQuery> sample = new ArrayList<>();
        for (SqlTestQuery query : candidates) {
            if (sample.size() < QUERIES_PER_SCRIPT && drawn.size() < QUERIES && drawn.add(file + query.getQuery())) {
                sample.add(query);
            }
        }
        return sample;
    }

    private void run(List<SqlTestQuery> sample, ScriptTables tables, QueryBatches batches) throws Exception {
        Planner planner = new Planner(batches.settings());
        List<Supplier<Select>> queries = new ArrayList<>();
        for (SqlTestQuery query : sample) {
            String text = tables.onTopics(Dialect.translate(query.getQuery()));
            queries.add(() -> planner.select(tables.session(), text, QueryOptions.DEFAULT));
        }
        List<Outcome> outcomes = batches.run(queries);
        for (int i = 0; i < sample.size(); i++) {
            judge(sample.get(i), outcomes.get(i));
        }
    }

    private void judge(SqlTestQuery query, Outcome outcome) throws Exception {
        Expectation expected = new Expectation(query.outputDescription);
        String text = StringUtils.normalizeSpace(query.getQuery());
        if (outcome instanceof Rows result && expected.isMetBy(result.rows())) {
            right++;
        } else if (outcome instanceof Refused refusal) {
            refuse(refusal.message(), text);
        } else if (outcome instanceof Failed failure && failure.cause() instanceof TableProblem problem) {
            refuse(problem.getMessage().replaceFirst(".*cannot process", "A value fails an expression"), text);
        } else {
            String finding = "%s: %s%n  expected %s%n  got %s".formatted(query.file, text, expected, StringUtils.abbreviate(outcome.toString(), 500));
            System.out.println("FINDING " + finding);
            wrong.add(finding);
        }
    }

    /** Prints the first query of each reason. */
    private void refuse(String message, String query) {
        String reason = StringUtils.abbreviate(message.replaceAll("\\d+", "N"), REASON_LENGTH);
        if (refusals.merge(reason, 1, Integer::sum) == 1) {
            System.out.printf("REFUSED %s%n  %s%n", StringUtils.abbreviate(query, 500), StringUtils.abbreviate(message, 500));
        }
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
