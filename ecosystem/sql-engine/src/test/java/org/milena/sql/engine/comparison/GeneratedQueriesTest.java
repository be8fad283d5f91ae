package org.milena.sql.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.flink.util.ExceptionUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/** Generated queries return what PostgreSQL returns, interactively and in their result topics. See {@code docs/internals/sql.md}. */
@SecondTier
class GeneratedQueriesTest {

    private static final int CONCURRENT_TRIALS = 3;
    /** Each has found a fault: lost event times, top-1, stale join rows, and NULL keys. */
    private static final String FIXED_SEEDS = "14,103,104,107";

    private final Map<Setup, TestEngine> engines = new HashMap<>();
    private final ExecutorService trials = Executors.newFixedThreadPool(CONCURRENT_TRIALS);
    private final Tally tally = new Tally();

    /** The settings that differ between seeds. Most use the cheapest ones. */
    private record Setup(int parallelism, String stateBackend) {
        static Setup of(long seed) {
            return new Setup(seed % 4 == 0 ? 2 : 1, seed % 8 == 7 ? "rocksdb" : "hashmap");
        }

        TestEngine start(Path dir) {
            return TestEngine.start(dir.resolve(stateBackend + parallelism), Map.of("parallelism", parallelism, "maxQueries", CONCURRENT_TRIALS,
                    "maxInteractive", CONCURRENT_TRIALS, "flink", Map.of("state.backend.type", stateBackend, "restart-strategy.type", "none",
                            "execution.checkpointing.min-pause", "400 ms", "metrics.fetcher.update-interval", "0 s",
                            "pipeline.max-parallelism", parallelism == 1 ? "4" : "720", // Each key group adds to the cost of a checkpoint.
                            "metrics.reporter.progress.factory.class", JobProgress.class.getName())));
        }
    }

    @AfterEach
    void stop() {
        trials.shutdownNow();
        engines.values().forEach(TestEngine::close);
    }

    @Test
    void everyResultIsCorrect(@TempDir Path dir) throws Exception {
        try (PostgreSql postgreSql = PostgreSql.startOrSkip();
                EmbeddedBroker broker = EmbeddedBroker.start(Files.createDirectory(dir.resolve("broker")));
                TestTopics kafka = new TestTopics(broker)) {
            List<Callable<Object>> tasks = new ArrayList<>();
            for (long seed : seeds().toArray()) {
                TestEngine engine = engines.computeIfAbsent(Setup.of(seed), setup -> setup.start(dir));
                tasks.add(Executors.callable(() -> run(seed, engine, kafka, postgreSql)));
            }
            for (Future<Object> trial : trials.invokeAll(tasks)) {
                trial.get();
            }
        }
        System.out.println("TALLY\n" + tally);
        assertThat(tally.findings()).as("the seeds with findings, whose details are in the output%n%s%n", tally).isEmpty();
    }

    private void run(long seed, TestEngine engine, TestTopics kafka, PostgreSql postgreSql) {
        try (Judge judge = new Judge(postgreSql)) {
            new Trial(seed, engine, kafka, judge, tally).run();
        } catch (Exception | AssertionError e) {
            tally.report(seed, "unexpected exception", ExceptionUtils.stringifyException(e) + new Scenario(seed).stages());
        }
        System.out.println("Finished seed " + seed + " with " + Setup.of(seed));
    }

    /** {@code -Doracle.seeds=7,1000-1499} selects seeds and ranges of them. */
    private static LongStream seeds() {
        String selected = System.getProperty("oracle.seeds", Seeds.isLongRun() || System.getProperty("seed") != null ? null : FIXED_SEEDS);
        return selected == null ? Seeds.many(1, 100) : Stream.of(selected.split(",")).map(range -> range.split("-"))
                .flatMapToLong(range -> LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[range.length - 1]))).distinct();
    }
}
