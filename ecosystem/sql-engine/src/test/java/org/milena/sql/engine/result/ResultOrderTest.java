package org.milena.sql.engine.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.sql.engine.TestEngine;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** Results keep the event time and order of their sources, and an update is never a tombstone. */
@SecondTier
class ResultOrderTest extends ResultFixture {

    private static final int CLICKS = 3000;
    private static final int STEP_MS = 200;

    @BeforeAll
    static void writeBacklog() {
        backlog("clicks", CLICKS, 0);
        backlog("visits", CLICKS, 0);
        kafka.create("users", 2, true);
        send(30, i -> record("users", null, -1, "u" + i, "{'name':'n'}"));
    }

    /** The fourth partition stays empty. */
    private static void backlog(String topic, int count, int padding) {
        kafka.create(topic, 4, false);
        send(count, i -> record(topic, i % 3, (long) i * STEP_MS, "u" + i % 30, "{'id':" + i + ",'pad':'" + "x".repeat(padding) + "'}"));
    }

    private void assertInOrder(String topic, int count) {
        List<ConsumerRecord<byte[], byte[]>> records = await(topic, count);
        assertThat(records.size()).isEqualTo(count);
        Map<Integer, Long> latest = new HashMap<>();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            assertThat(record.timestamp() - START).as(topic).isEqualTo(Long.parseLong(text(record.value()).replaceAll("\\D", "")) * STEP_MS);
            assertThat(record.timestamp()).as(topic).isEqualTo(latest.merge(record.partition(), record.timestamp(), Math::max));
            if (record.key() != null) {
                assertThat(record.partition()).isEqualTo(BuiltInPartitioner.partitionForKey(record.key(), 4));
            }
        }
    }

    @Test
    void aUnionOfBacklogsIsMergedByTime() {
        persist("CREATE TABLE merged" + JSON + "SELECT _key, id FROM clicks UNION ALL SELECT CAST(id AS STRING), id FROM visits");
        assertInOrder("merged", 2 * CLICKS);
    }

    @Test
    @LongRun
    void theOrderOfArrivalKeepsEveryRowAndItsTime() {
        persist("CREATE TABLE unmerged WITH ('value.format' = 'json', 'order' = 'arrival') AS SELECT _key, id FROM clicks "
                + "UNION ALL SELECT _key, id FROM visits");
        assertThat(await("unmerged", 2 * CLICKS)).map(ResultFixture::timeAndValue).containsExactlyInAnyOrderElementsOf(
                IntStream.range(0, 2 * CLICKS).mapToObj(i -> i / 2 * STEP_MS + " {'id':" + i / 2 + "}").toList());
    }

    @Test
    void anOuterJoinWritesUpdatesAndRealDeletionsOnly() {
        kafka.create("customers", 1, true);
        kafka.create("orders", 1, true);
        send("customers", 0, "other", "{'region':'AS'}");
        send("orders", 1, "o", "{'customer':'c'}");
        persist("CREATE TABLE regions WITH ('value.format' = 'json', 'key.columns' = '_key') AS "
                + "SELECT o._key, c.region FROM orders o LEFT JOIN customers c ON o.customer = c._key");
        await("regions", 1);
        send("customers", 2, "c", "{'region':'EU'}");
        send("customers", 3, "c", "{'region':'US'}");
        await("regions", 3);
        send("orders", 4, "o", null);
        assertThat(await("regions", 4)).map(ResultFixture::timeAndValue)
                .containsExactly("1 {'region':null}", "2 {'region':'EU'}", "3 {'region':'US'}", "4 null");
    }

    @Test
    @LongRun
    void lateAndFutureRowsKeepTheirPlace() {
        kafka.create("mixed", 2, false);
        long[] times = {100_000, 0, Duration.ofDays(900).toMillis(), 50_000};
        send(4, i -> record("mixed", 0, 0, "k", "{'id':" + i + ",'ts':" + (START + times[i]) + "}"));
        long before = System.currentTimeMillis();
        queries.add(engine.persist(TestEngine.corrected(session, "mixed", Map.of("timeColumn", "ts")),
                "CREATE TABLE still_mixed" + JSON + "SELECT _key, id FROM mixed"));
        List<ConsumerRecord<byte[], byte[]>> records = await("still_mixed", 4);
        assertThat(records.remove(2).timestamp()).isBetween(before, System.currentTimeMillis());
        assertThat(records).map(ResultFixture::timeAndValue).containsExactly("100000 {'id':0}", "0 {'id':1}", "50000 {'id':3}");
    }

    @Test
    @LongRun
    void everyKindOfQueryKeepsTimeAndOrderInParallel(@TempDir Path directory) {
        List<String> selects = List.of("id FROM clicks WHERE id >= 0", "CAST(id AS STRING) AS _key, id FROM clicks",
                "id FROM clicks WHERE MOD(id, 2) = 0 UNION ALL SELECT id FROM visits WHERE MOD(id, 2) = 1",
                "id FROM clicks WHERE MOD(id, 2) = 0 UNION ALL SELECT id FROM clicks WHERE MOD(id, 2) = 1",
                "c.id FROM clicks c JOIN visits v ON c.id = v.id",
                "c.id FROM clicks c JOIN visits v ON c.id = v.id AND v._timestamp BETWEEN c._timestamp AND c._timestamp + INTERVAL '1' HOUR");
        try (TestEngine parallel = TestEngine.start(directory, Map.of("parallelism", 3, "checkpointIntervalMs", 1000))) {
            engine = parallel;
            for (int i = 0; i < selects.size(); i++) {
                persist("CREATE TABLE kind" + i + JSON + "SELECT " + selects.get(i));
                assertInOrder("kind" + i, CLICKS);
                dropQueries();
            }
            persist("CREATE TABLE minutes" + JSON + "SELECT COUNT(*) AS n FROM TUMBLE(TABLE kind1, DESCRIPTOR(_timestamp), INTERVAL '1' MINUTE) "
                    + "GROUP BY window_start, window_end");
            assertThat(await("minutes", 9)).map(ResultFixture::timeAndValue)
                    .containsExactlyElementsOf(IntStream.rangeClosed(1, 9).mapToObj(minute -> minute * 60_000 - 1 + " {'n':300}").toList());
            persist("CREATE TABLE versions" + JSON + "SELECT c.id FROM clicks c JOIN users FOR SYSTEM_TIME AS OF c._timestamp u "
                    + "ON c._key = u._key WHERE c.id < 2000");
            assertInOrder("versions", 2000);
            dropQueries();
        }
    }

    @Test
    @LongRun
    void aPartitionThatIsFarAheadIsWrittenLast() {
        int half = 80_000;
        kafka.create("skewed", 4, false);
        send(2 * half, i -> record("skewed", i / half, (long) i * STEP_MS, "k" + i, "{'id':" + i + "}"));
        TestEngine.Query query = persist("CREATE TABLE evened" + JSON + "SELECT * FROM skewed");
        engine.awaitStatus(query, status -> status.path("recordsOut").asInt() == 2 * half);
        assertInOrder("evened", 2 * half);
    }

    @Test
    @LongRun
    void waitingRecordsSurviveARestore() {
        backlog("padded", 30_000, 1000);
        TestEngine.Query query = persist("CREATE TABLE restored" + JSON + "SELECT * FROM padded");
        engine.awaitStatus(query, status -> status.path("stateBytes").asLong() > 0);
        engine.pause(query);
        engine.start(query, true, false);
        engine.awaitState(query, "RUNNING");
        engine.stop(query);
        engine.start(query, true, false);
        assertInOrder("restored", 30_000);
    }

    @Test
    @LongRun
    void oneUpdateOfManyRowsWritesNoTombstoneInParallel(@TempDir Path directory) {
        int rows = 40_000;
        kafka.create("rates", 1, true);
        kafka.create("prices", 2, false);
        send("rates", 0, "eur", "{'rate':1}");
        send(rows, i -> record("prices", null, i, null, "{'id':" + i + ",'unit':'eur'}"));
        try (TestEngine parallel = TestEngine.start(directory, Map.of("parallelism", 2, "checkpointIntervalMs", 1000))) {
            engine = parallel;
            persist("CREATE TABLE rated WITH ('value.format' = 'json', 'key.columns' = 'id') AS "
                    + "SELECT p.id, r.rate FROM prices p JOIN rates r ON p.unit = r._key");
            await("rated", rows);
            send("rates", rows, "eur", "{'rate':2}");
            assertThat(await("rated", 2 * rows).stream().filter(record -> record.value() == null).count()).isZero();
            send("rates", rows + 1, "eur", null);
            assertThat(await("rated", 3 * rows).stream().filter(record -> record.value() == null).count()).isEqualTo(rows);
            dropQueries();
        }
    }
}
