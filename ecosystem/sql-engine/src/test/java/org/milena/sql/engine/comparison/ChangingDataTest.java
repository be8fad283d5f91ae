package org.milena.sql.engine.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.flink.util.IOUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.persistence.testing.PostgreSql;
import org.milena.schema.SchemaType;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.catalog.TestTopics;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.engine.comparison.CapturedTable.Change;
import org.milena.sql.engine.lookup.Lookups;
import org.milena.sql.engine.statement.Connections;
import org.milena.sql.message.LookupResult;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Json;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;
import org.milena.testing.Wait;

/**
 * Keys move, schemas evolve and columns are renamed under a running query. Every way to read the table has PostgreSQL's rows, or reports the
 * problem. See {@code docs/internals/sql.md}.
 */
@SecondTier
class ChangingDataTest {

    private static final String MISSING_FIELDS = "MISSING_FIELDS";
    private static final String OTHER_KEY = "which the table's primary key lacks";
    private static final int CHANGED_ROWS = 40;
    private static final AtomicInteger TABLES = new AtomicInteger();

    private static PostgreSql postgreSql;
    private static EmbeddedBroker broker;
    private static TestTopics kafka;
    private static Lookups lookups;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        postgreSql = PostgreSql.startOrSkip();
        broker = EmbeddedBroker.start(Files.createDirectory(dir.resolve("broker")));
        kafka = new TestTopics(broker);
        lookups = new Lookups(dir.resolve("lookups"));
        kafka.create("probes", 1, false);
        IntStream.range(0, CapturedTable.IDS).forEach(id -> kafka.send("probes", null, "{'n':" + id + "}"));
    }

    @AfterAll
    static void stop() throws Exception {
        IOUtils.closeAll(lookups, kafka, broker, postgreSql);
    }

    /** A column is renamed in Avro, and a key gains a field in Protobuf. */
    @Test
    void fixedSeeds() throws Exception {
        run(TestEngine.shared(), System.getProperty("seed") == null ? LongStream.of(0, 4) : Seeds.many(1, 1));
    }

    @LongRun
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void freshSeeds(int parallelism, @TempDir Path dir) throws Exception {
        try (TestEngine engine = TestEngine.start(dir, Map.of("parallelism", parallelism, "maxInteractive", 10))) {
            run(engine, Seeds.many(9, 36));
        }
    }

    private static void run(TestEngine engine, LongStream seeds) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        try {
            for (Future<Void> run : threads.invokeAll(seeds.<Callable<Void>>mapToObj(seed -> new Run(seed, engine)).toList())) {
                run.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** The changes of one seed. Nine consecutive seeds have every breaking change in every format. */
    private static final class Run implements Callable<Void> {

        private final long seed;
        private final TestEngine engine;
        private final Random random;
        private final String topic = "captured" + TABLES.incrementAndGet();
        private final List<String> steps = new ArrayList<>();
        private CapturedTable table;
        private Session session;
        private TestEngine.Query query;

        Run(long seed, TestEngine engine) {
            this.seed = seed;
            this.engine = engine;
            this.random = new Random(new SplittableRandom(seed).nextLong());
        }

        @Override
        public Void call() {
            try (CapturedTable captured = new CapturedTable(topic, SchemaType.values()[Math.floorMod(seed, 3)], random, kafka, postgreSql)) {
                table = captured;
                session = table.correct(TestEngine.session(broker.bootstrap(), kafka.registry().url()));
                table.changeRows(CHANGED_ROWS);
                query = engine.persist(session, "CREATE TABLE " + topic + "_out WITH ('partitions' = '1') AS SELECT id, total FROM " + topic);
                try {
                    readableChanges();
                    breakingChange(Change.BREAKING.get(Math.floorMod(seed, 9) / 3));
                } finally {
                    engine.drop(query);
                }
                return null;
            } catch (Exception | AssertionError e) {
                throw new AssertionError("Failed with -Dseed=" + seed + " for " + table + " after " + steps + ": " + e, e);
            }
        }

        private void readableChanges() throws Exception {
            List<Change> changes = new ArrayList<>(Change.READABLE);
            Collections.shuffle(changes, random);
            changes.removeIf(change -> change != Change.WIDEN_KEY && random.nextInt(3) == 0);
            // A running query notices a new partition only after ten seconds.
            boolean paused = random.nextBoolean() || changes.contains(Change.ADD_PARTITIONS) && !Seeds.isLongRun();
            if (paused) {
                steps.add("pause");
                engine.awaitStatus(query, status -> status.hasNonNull("lastCheckpointTime"));
                engine.pause(query);
            }
            for (Change change : changes) {
                apply(change);
            }
            if (paused) {
                engine.start(query, true, false);
            }
            awaitResult(false);

            String amount = table.amount();
            List<List<JsonNode>> rows = engine.select(session, "SELECT 'scan', id, " + amount + " FROM " + topic + " UNION ALL SELECT 'join', id, "
                    + amount + " FROM (SELECT n, PROCTIME() AS p FROM probes) s JOIN " + topic + " FOR SYSTEM_TIME AS OF s.p ON id = CAST(n AS "
                    + table.idType() + ")");
            List<String> changing = table.rows("id < " + CapturedTable.IDS);
            assertThat(rowsOf("scan", rows)).as("a new query").isEqualTo(table.rows("true"));
            assertThat(rowsOf("join", rows)).as("a stream-table join").isEqualTo(changing);
            assertThat(Answers.ofQuery(IntStream.range(0, CapturedTable.IDS).mapToObj(this::lookUp).filter(LookupResult::found)
                    .map(found -> Stream.of("id", amount).map(found.row()::get).<JsonNode>map(Json.MAPPER::valueToTree).toList()).toList()))
                    .as("look-ups").isEqualTo(changing);
            assertThat(warnings()).as("the warnings of a new query").containsExactly("KEYS_NOT_COMPACTED");
            assertThat(engine.status(query).path("warnings")).as("the warnings of the running query").isEmpty();
        }

        private void breakingChange(Change change) throws Exception {
            apply(change);
            awaitResult(true);
            if (!warnings().contains(MISSING_FIELDS)) {
                assertThat(Answers.ofQuery(engine.select(session, "SELECT id, " + table.amount() + " FROM " + topic))).as("a new query")
                        .isEqualTo(table.rows("true"));
            }
        }

        private void apply(Change change) throws SQLException {
            steps.add(change.name());
            table.apply(change);
            table.changeRows(CHANGED_ROWS / 2);
        }

        /** Compares only a result that has the last record of each partition, so a state that is right in passing does not count. */
        private void awaitResult(boolean mayReport) throws SQLException {
            List<Integer> markers = table.mark();
            List<String> expected = table.rows("true");
            Wait.until("the result has the rows " + markers, Wait.TIMEOUT, () -> {
                if (mayReport && hasReported()) {
                    return true;
                }
                assertThat(engine.status(query).path("failure").path("message").asText()).matches(mayReport ? "|.*" + OTHER_KEY + ".*" : "");
                List<String> result = result();
                return markers.stream().allMatch(id -> result.contains(id + Answers.SEPARATOR + "null"));
            }, () -> engine.status(query));
            // A warning takes a moment to arrive, and so does the commit of another subtask.
            Wait.untilAsserted("the running query", () -> {
                if (!mayReport || !hasReported()) {
                    assertThat(result()).isEqualTo(expected);
                }
            });
        }

        private boolean hasReported() {
            JsonNode status = engine.status(query);
            return status.path("warnings").findValuesAsText("code").contains(MISSING_FIELDS)
                    || status.path("failure").path("message").asText().contains(OTHER_KEY);
        }

        private List<String> result() throws Exception {
            synchronized (kafka) { // All runs share its consumer.
                return Answers.ofTopic(kafka, topic + "_out");
            }
        }

        private static List<String> rowsOf(String reader, List<List<JsonNode>> rows) {
            return Answers.ofQuery(rows.stream().filter(row -> row.get(0).asText().equals(reader)).map(row -> row.subList(1, row.size())).toList());
        }

        private LookupResult lookUp(int id) {
            return Wait.forValue("the index is built", () -> {
                try {
                    return lookups.lookup(new EngineRequest.Lookup(session, topic, Map.of("key", Integer.toString(id)), 3, Long.MAX_VALUE));
                } catch (EngineException e) {
                    assertThat(e.code()).as(e.getMessage()).isEqualTo(ErrorCode.UNAVAILABLE);
                    return null;
                }
            }, Objects::nonNull);
        }

        /** Returns the codes of the warnings that any statement over the table has. */
        private List<String> warnings() {
            try (Topics topics = Connections.topics(session)) {
                return topics.warnings(List.of(topic)).stream().map(Warning::code).toList();
            }
        }
    }
}
