package org.milena.sql.engine.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.TestTopics;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.EngineRequest.Start;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Resuming from copied checkpoints, and with another state TTL. */
@SecondTier
class ResumeTest {
    private static final TestEngine ENGINE = TestEngine.shared();
    private static TestTopics topics;

    @BeforeAll
    static void start(@TempDir Path directory) {
        topics = new TestTopics(directory);
    }

    @AfterAll
    static void stop() {
        topics.close();
    }

    @Test
    void anOutdatedCheckpointResumesOnlyIfDuplicatesAreAccepted(@TempDir Path backups) throws Exception {
        TestEngine.Query query = persist("payments", "SELECT id FROM payments");
        Path live = ENGINE.checkpointDirectory(query);
        topics.awaitId("payments_out", 3);
        long first = pause(query);
        copy(live, backups.resolve("first"));
        topics.sendOrders("payments", 4, 5);
        resume(query, false, first, null);
        topics.awaitId("payments_out", 4);
        ENGINE.stop(query);
        copy(live, backups.resolve("second"));

        copy(backups.resolve("first"), live);
        assertOutdated(query, 0);
        topics.sendOrders("payments", 5, 6);
        resume(query, true, first, null);
        assertThat(topics.awaitId("payments_out", 5)).containsExactlyInAnyOrder(3, 4, 4, 5);
        long last = pause(query);

        copy(backups.resolve("second"), live);
        assertOutdated(query, 0);
        Wait.untilAsserted("the brokers' record has expired",
                () -> topics.admin().deleteConsumerGroups(List.of("_milena-sql-job-" + query.id() + "-checkpoint")).all().get());
        assertOutdated(query, last);
        ENGINE.drop(query);
    }

    /** The orders 3, 6, 9 and 12 have one customer. They arrive without a TTL, with a long one, without one, and after the state has expired. */
    @LongRun
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sums   | [3, 9, 12, 18]  | SELECT customer, SUM(DISTINCT id) AS id FROM sums GROUP BY customer
            pairs  | [603, 903, 906] | SELECT a.id * 100 + b.id AS id FROM pairs a JOIN pairs b ON a.customer = b.customer AND a.id > b.id
            ranks  | [31, 62, 121]   | SELECT customer, n, id * 10 + n AS id FROM (SELECT *, ROW_NUMBER() %s id) AS n FROM ranks) WHERE n <= 2
            firsts | [3, 12]         | SELECT id FROM (SELECT id, ROW_NUMBER() %s PROCTIME()) AS n FROM firsts) WHERE n = 1
            totals | [3, 9, 12, 18]  | SELECT SUM(id) %s PROCTIME()) AS id FROM totals
            """)
    void stateSurvivesAChangedTtlAndThenExpires(String topic, String expected, String select) throws Exception {
        TestEngine.Query query = persist(topic, select.formatted("OVER (PARTITION BY customer ORDER BY"));
        int id = 3;
        for (long ttlMs : new long[] {86_400_000, 0, 2}) {
            awaitInput(query);
            resume(query, false, pause(query), ttlMs);
            ENGINE.awaitStatus(query, status -> status.has("lastCheckpointTime"));
            id += 3;
            topics.sendOrders(topic, id, id + 1);
        }
        awaitInput(query);
        pause(query);
        assertThat(topics.committedIds(topic + "_out").stream().sorted().toList()).hasToString(expected);
        ENGINE.drop(query);
    }

    @LongRun
    @Test
    void aMovedSavepointResumesAndAMovedCheckpointNamesTheRemedy(@TempDir Path root) throws Exception {
        topics.create("moved", 2);
        topics.sendOrders("moved", 0, 1);
        TestEngine.Query query;
        try (TestEngine engine = engineIn(root.resolve("a 1"))) {
            query = engine.persist(topics.session(), "CREATE TABLE counts WITH ('value.format' = 'json') AS SELECT customer, COUNT(*) AS id "
                    + "FROM moved GROUP BY customer");
            topics.awaitId("counts", 1);
            engine.pause(query);
            misplaceSstFiles(engine.checkpointDirectory(query));
        }
        try (TestEngine engine = engineIn(Files.move(root.resolve("a 1"), root.resolve("b 2")))) {
            engine.start(query, true, false);
            topics.sendOrders("moved", 0, 1);
            topics.awaitId("counts", 2);
            engine.stop(query);
        }
        try (TestEngine engine = engineIn(Files.move(root.resolve("b 2"), root.resolve("c")))) {
            assertThatThrownBy(() -> engine.start(query, true, false)).hasMessageContaining("link its old path to the new one");
            Files.createSymbolicLink(root.resolve("b 2"), root.resolve("c"));
            engine.call(new Start(query.id(), query.session(), query.plan(), QueryOptions.DEFAULT, true, false, false, 0, 86_400_000L, false));
            topics.sendOrders("moved", 0, 1);
            assertThat(topics.awaitId("counts", 3)).containsExactly(1, 2, 3);
            assertThat(engine.checkpointDirectory(query)).isDirectoryNotContaining("glob:**/savepoint-*");
            engine.drop(query);
        }
    }

    @LongRun
    @Test
    void aDroppedQueryWhoseWriterCouldNotStartLeavesNoClient() throws Exception {
        TestEngine.Query created = persist("orphans", "SELECT id FROM orphans");
        ENGINE.drop(created);
        topics.admin().deleteTopics(List.of("orphans_out")).all().get();
        Map<String, String> kafka = new HashMap<>(topics.session().kafka());
        kafka.put("client.id", "orphaned-client");
        TestEngine.Query query = new TestEngine.Query("orphans", new Session(kafka, null, null, null), created.plan(), Map.of());
        ENGINE.start(query, false, false);
        ENGINE.awaitStatus(query, status -> status.has("failure"));
        ENGINE.drop(query);
        Wait.untilAsserted("the query's clients have ended",
                () -> assertThat(Thread.getAllStackTraces().keySet()).map(Thread::getName).noneMatch(name -> name.contains("orphaned-client")));
    }

    /** Leaves them where they are for a checkpoint that release 0.3 took after a pause. */
    private static void misplaceSstFiles(Path directory) throws IOException {
        Path earlier = Files.createDirectory(directory.resolve("savepoint-earlier"));
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(path -> Files.isRegularFile(path) && path.toString().contains("savepoint-")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains("rocksdb.block.based")) {
                    Files.move(file, earlier.resolve(file.getFileName()));
                }
            }
        }
        assertThat(earlier).isNotEmptyDirectory();
    }

    /** Small state is otherwise kept in the checkpoint's metadata. */
    private static TestEngine engineIn(Path directory) {
        return TestEngine.start(directory, Map.of("parallelism", 2, "flink", Map.of("execution.checkpointing.data-inline-threshold", "0")));
    }

    private static TestEngine.Query persist(String topic, String select) throws Exception {
        topics.create(topic, 1);
        topics.sendOrders(topic, 3, 4);
        return ENGINE.persist(topics.session(), "CREATE TABLE " + topic + "_out WITH ('value.format' = 'json') AS " + select);
    }

    private static void awaitInput(TestEngine.Query query) {
        ENGINE.awaitStatus(query, status -> status.path("recordsIn").asInt() > 0 && status.has("lastCheckpointTime"));
    }

    private static long pause(TestEngine.Query query) {
        return ENGINE.call(new EngineRequest.Pause(query.id())).reachedCheckpoint();
    }

    private static void resume(TestEngine.Query query, boolean acceptDuplicates, long reached, Long ttlMs) {
        ENGINE.call(new Start(query.id(), query.session(), query.plan(), QueryOptions.DEFAULT, true, false, acceptDuplicates, reached, ttlMs, false));
    }

    private static void assertOutdated(TestEngine.Query query, long reached) {
        assertThatThrownBy(() -> resume(query, false, reached, null))
                .isInstanceOfSatisfying(EngineException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CHECKPOINT_OUTDATED));
    }

    private static void copy(Path from, Path to) throws IOException {
        Checkpoints.deleteTree(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
