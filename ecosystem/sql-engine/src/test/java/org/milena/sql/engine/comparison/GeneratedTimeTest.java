package org.milena.sql.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.QueryBatches;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;

/** Operators over time return what PostgreSQL computes, and patterns what {@link RowPattern} finds. See {@code docs/internals/sql.md}. */
@LongRun
class GeneratedTimeTest {

    private static final int PATTERNS_PER_SEED = 12;

    @AutoClose
    private static EmbeddedBroker broker;
    @AutoClose
    private static TestTopics kafka;
    @AutoClose
    private static TestEngine engine;
    @AutoClose
    private static QueryBatches batches;

    private final Tally tally = new Tally();

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        broker = EmbeddedBroker.start(Files.createDirectory(directory.resolve("broker")));
        kafka = new TestTopics(broker);
        String backend = System.getProperty("state.backend", "hashmap");
        engine = TestEngine.start(directory.resolve("engine"), Map.of("parallelism", Integer.getInteger("parallelism", 1), "flink",
                Map.of("state.backend.type", backend, "restart-strategy.type", "none", "execution.checkpointing.min-pause", "200 ms",
                        "metrics.fetcher.update-interval", "0 s", "pipeline.max-parallelism", "4",
                        "metrics.reporter.progress.factory.class", JobProgress.class.getName())));
        batches = new QueryBatches(directory.resolve("batches"), backend);
    }

    @AfterEach
    void printTally() {
        System.out.println("TALLY\n" + tally);
    }

    @Test
    void operatorsOverTimeHaveTheRowsOfPostgreSql() throws Exception {
        try (PostgreSql postgreSql = PostgreSql.startOrSkip()) {
            for (long seed : Seeds.many(1, 22).toArray()) {
                Choices choose = new Choices(seed);
                Timeline timeline = new Timeline(seed, choose);
                try (Judge judge = new Judge(postgreSql)) {
                    new TimeTrial(seed, "time", timeline, kafka, tally).run(TimeQueries.of(timeline, choose, judge), engine, batches);
                }
            }
        }
        assertNoFindings();
    }

    @Test
    void patternsHaveTheMatchesOfTheStandard() throws Exception {
        for (long seed : Seeds.many(1, 15).toArray()) {
            Choices choose = new Choices(seed);
            Timeline timeline = new Timeline(seed, choose);
            List<TimedQuery> queries = Stream.generate(() -> PatternQuery.generate(timeline, choose)).limit(PATTERNS_PER_SEED).toList();
            new TimeTrial(seed, "patterns", timeline, kafka, tally).run(queries, engine, batches);
        }
        assertNoFindings();
    }

    private void assertNoFindings() {
        assertThat(tally.findings()).as("the seeds with findings, whose details are in the output%n%s%n", tally).isEmpty();
    }
}
