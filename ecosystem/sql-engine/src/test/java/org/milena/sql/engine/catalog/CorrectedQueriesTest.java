package org.milena.sql.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.sql.engine.catalog.TestTopics.bytes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.schema.SchemaType;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.engine.lookup.Lookups;
import org.milena.sql.message.LookupResult;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Jobs and look-ups over change events, CSV, JSON keys and keys that are NULL. */
@SecondTier
class CorrectedQueriesTest {

    private static EmbeddedBroker broker;
    private static TestTopics kafka;
    /** Those of the shared engine would follow their topics after the broker has stopped. */
    private static Lookups lookups;

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        broker = EmbeddedBroker.start(Files.createDirectory(dir.resolve("broker")));
        lookups = new Lookups(dir.resolve("lookups"));
        kafka = new TestTopics(broker);
    }

    @AfterAll
    static void stop() {
        lookups.close();
        kafka.close();
        broker.close();
    }

    /** Returns a session in which the first suggestion for each of the topics is applied. */
    private static Session session(String... corrected) {
        Session session = TestEngine.session(broker.bootstrap(), kafka.registry().url());
        try (Topics topics = new Topics(kafka.connection(), Map.of())) {
            for (String topic : corrected) {
                session = TestEngine.corrected(session, topic, topics.suggestions(topic).get(0).correction());
            }
        }
        return session;
    }

    private static List<String> select(Session session, String statement) {
        return TestEngine.shared().select(session, statement).stream().map(row -> row.stream().map(JsonNode::asText).toList().toString()).toList();
    }

    private static LookupResult lookUp(Session session, String topic, String key) throws InterruptedException {
        return lookups.lookup(new EngineRequest.Lookup(session, topic, Collections.singletonMap("key", key), 4, Long.MAX_VALUE));
    }

    private static void awaitRow(Session session, String topic, String key, String start) {
        Wait.untilAsserted("the row of " + key, () -> assertThat(String.valueOf(lookUp(session, topic, key).values())).startsWith(start));
    }

    private static void change(String operation, long id, String total) {
        kafka.send(ConnectRecords.json("orders", operation.equals("t") ? null : ConnectRecords.key(id),
                ConnectRecords.event(operation, ConnectRecords.order(id, total)), Map.of()));
    }

    @Test
    void aSumFollowsUpdatesDeletesAndRedeliveries() throws InterruptedException {
        kafka.create("orders", 2, false);
        change("r", 1, "19.90");
        change("r", 2, "5.00");
        for (int delivery = 0; delivery < 2; delivery++) {
            change("c", 3, "7.51");
            change("u", 1, "24.90");
            change("d", 2, "0.00");
            change("d", 3, "0.00"); // The key changes to 4.
            kafka.send(ConnectRecords.json("orders", ConnectRecords.key(3), null, Map.of()));
            change("c", 4, "7.51");
        }
        Session session = session("orders");

        assertThat(select(session, "SELECT COUNT(*), SUM(total) FROM orders")).containsExactly("[2, 32.41]");
        awaitRow(session, "orders", "4", "[4, 7.51");
        assertThat(lookUp(session, "orders", "2").found()).isFalse();
        assertThatThrownBy(() -> TestEngine.shared().persist(session, "INSERT INTO orders (id) VALUES (9)")).hasMessageContaining("can only be read");

        TestEngine.Query query = TestEngine.shared().persist(session, "CREATE TABLE sums AS SELECT notes, SUM(total) s FROM orders GROUP BY notes");
        try {
            change("d", 1, "0.00");
            change("u", 4, "0.07");
            TestEngine.shared().awaitStatus(query, status -> !kafka.read("sums").isEmpty());
            awaitRow(session, "sums", null, "[null, 0.07]");
        } finally {
            TestEngine.shared().drop(query);
        }
        change("t", 0, "0.00");
        Wait.untilAsserted("the refusal", () -> assertThatThrownBy(() -> lookUp(session, "orders", "4")).hasMessageContaining("TRUNCATE"));
    }

    @LongRun
    @Test
    void csvIsJoinedWithQuotedKeys() {
        kafka.create("customers", 1, true);
        kafka.send("customers", "'c1'", "{'name':'Ada'}");
        kafka.create("visits", 1, false);
        kafka.send("visits", null, "customer,pages");
        kafka.send("visits", null, "c1,3");
        Session session = session("customers", "visits");

        assertThat(select(session, "SELECT name, pages + 1 FROM visits LEFT JOIN customers c ON customer = c._key")).containsExactly("[Ada, 4]");
        awaitRow(session, "customers", "c1", "[c1, Ada]");
    }

    @Test
    @LongRun
    void windowsUseANestedTimeInSeconds() {
        kafka.create("readings", 1, false);
        Stream.of("1777888800", "1777888859.999", "1777888860").forEach(time -> kafka.send("readings", null, "{'meta':{'ts':" + time + "}}"));

        assertThat(select(session("readings"), "SELECT window_start, COUNT(*) FROM TUMBLE(TABLE readings, DESCRIPTOR(_time), INTERVAL '1' MINUTE) "
                + "GROUP BY window_start, window_end")).containsExactlyInAnyOrder("[2026-05-04T10:00:00, 2]", "[2026-05-04T10:01:00, 1]");
    }

    @LongRun
    @Test
    void aResultKeepsAKeyThatDependsOnNotNull() {
        kafka.create("stock", 1, true);
        kafka.send("stock", "{'id':1}", "{'n':1}");
        TestEngine.shared().call("compile",
                Map.of("session", session(), "statement", "CREATE TABLE restocked AS SELECT COALESCE(id, 0) k, n FROM stock"));

        try (Topics topics = new Topics(kafka.connection(), Map.of())) {
            assertThat(topics.table("restocked").orElseThrow().layout().key().fields()).containsExactly("k");
        }
    }

    @Test
    @LongRun
    void aQueryNamesTheFieldsThatItsSampleLacked() {
        kafka.create("events", 1, false);
        kafka.send("events", null, "{'id':1,'labels':[{'app':'shop'}]}");
        TestEngine.Query query = TestEngine.shared().persist(session(), "CREATE TABLE copied AS SELECT * FROM events");
        try {
            kafka.send("events", null, "{'id':2,'labels':[{'team':'pay'}],'absent':null,'coupon':'X'}");
            JsonNode status = TestEngine.shared().awaitStatus(query, each -> each.path("warnings").toString().contains("coupon"));
            assertThat(status.path("warnings").toString()).contains("columns: coupon in events, labels.team in events.");
        } finally {
            TestEngine.shared().drop(query);
        }
    }

    @Test
    void aNullKeyIsARowThatEqualsNoOther() {
        kafka.create("counts", 1, true);
        kafka.send("counts", "{'k':'a'}", "{'n':1}");
        kafka.send("counts", "{'k':null}", "{'n':2}");
        kafka.send("counts", "{'k':null}", "{'n':3}");
        kafka.create("probes", 1, false);
        kafka.send("probes", null, "{'k':null}");

        assertThat(select(session(), """
                SELECT 'null', n FROM counts WHERE k IS NULL
                UNION ALL SELECT 'count', COUNT(k) FROM counts
                UNION ALL SELECT 'join', a.n FROM counts a JOIN counts b ON a.k = b.k
                UNION ALL SELECT 'temporal', n FROM probes p LEFT JOIN counts FOR SYSTEM_TIME AS OF p._timestamp c ON p.k = c.k"""))
                .containsExactlyInAnyOrder("[null, 3]", "[count, 1]", "[join, 1]", "[temporal, null]");
    }

    /** Each column has its type's extreme values in turn, at the top and within a map of arrays. */
    @Test
    void aValueAtTheLimitsOfItsTypeIsReadOrSkipped() {
        Map<String, List<Long>> limits = new LinkedHashMap<>();
        List<Long> ints = List.of((long) Integer.MIN_VALUE, (long) Integer.MAX_VALUE);
        List<Long> longs = List.of(Long.MIN_VALUE, Long.MAX_VALUE);
        limits.put("'int','logicalType':'date'", List.of(-2_147_472_691L, 2_146_033_979L, -719_529L, -719_528L, 2_932_896L, 2_932_897L));
        limits.put("'int','logicalType':'time-millis'", List.of(ints.get(0), ints.get(1), 86_399_999L, 86_400_000L));
        limits.put("'long','logicalType':'timestamp-millis'", List.of(longs.get(0), longs.get(1), -62_167_219_200_000L, 253_402_300_799_999L));
        Stream.of("time-micros", "timestamp-micros", "local-timestamp-millis", "local-timestamp-micros", "timestamp-nanos", "none")
                .forEach(type -> limits.put("'long','logicalType':'" + type + "'", longs));
        List<String> types = List.copyOf(limits.keySet());
        String[] fields = IntStream.range(0, types.size()).boxed().flatMap(i -> Stream.of("a" + i + " ['null',{'type':" + types.get(i) + "}]",
                "b" + i + " ['null',{'type':'map','values':{'type':'array','items':{'type':" + types.get(i) + "}}}]"))
                .map(field -> field + ",'default':null").toArray(String[]::new);
        String schema = SchemaTablesTest.record("Limits", fields);
        kafka.create("limits", 1, false);
        int id = kafka.register("limits-value", SchemaType.AVRO, schema);
        // The schema without its logical types encodes any number.
        int plain = kafka.register("plain-limits", SchemaType.AVRO, schema.replace("logicalType", "comment"));
        for (int i = 0; i < types.size(); i++) {
            for (long limit : limits.get(types.get(i))) {
                for (String json : List.of("{'a" + i + "':" + limit + "}", "{'b" + i + "':{'k':[" + limit + "]}}")) {
                    kafka.send(new ProducerRecord<>("limits", ByteBuffer.wrap(kafka.encode(plain, json)).putInt(1, id).array()));
                }
            }
        }

        List<String> read = TestEngine.shared().select(session(), "SELECT * FROM limits", Map.of("skipUnreadable", true)).stream()
                .flatMap(List::stream).filter(value -> !value.isNull()).map(value -> (value.isObject() ? value.at("/k/0") : value).asText()).toList();
        assertThat(read).containsExactlyElementsOf(Stream.of("0000-01-01", "9999-12-31", "23:59:59.999", "0000-01-01T00:00:00Z",
                "9999-12-31T23:59:59.999Z", "1677-09-21T00:12:43.145224192Z", "2262-04-11T23:47:16.854775807Z", "-9223372036854775808",
                "9223372036854775807").flatMap(value -> Stream.of(value, value)).toList());
    }

    @Test
    @LongRun
    void valuesAtTheLimitsOfJsonAndProtobufAreReadOrSkipped() {
        kafka.create("json_limits", 1, false);
        kafka.register("json_limits-value", SchemaType.JSON, "{'properties':{'d':{'type':'string','format':'date'},"
                + "'t':{'type':'string','format':'date-time'},'i':{'type':'integer'},'n':{'type':'number'}}}");
        Stream.of("'d':'+999999999-12-31'", "'d':'+5877641-06-25'", "'d':'infinity'", "'t':'+999999999-12-31T23:59:59Z'",
                "'t':'9999-12-31T23:59:59-18:00'", "'i':9223372036854775808", "'n':1e309", "'n':1e999999999", "'n':1.7976931348623157e308")
                .forEach(member -> kafka.send("json_limits", null, "{" + member + "}"));
        kafka.create("proto_limits", 1, false);
        int id = kafka.register("proto_limits-value", SchemaType.PROTOBUF, "syntax = 'proto3'; import 'google/protobuf/timestamp.proto'; "
                + "message M { google.protobuf.Timestamp t = 1; uint64 u = 2; float f = 3; }");
        int plain = kafka.register("plain-proto", SchemaType.PROTOBUF,
                "syntax = 'proto3'; message M { T t = 1; uint64 u = 2; float f = 3; message T { int64 seconds = 1; } }");
        Stream.of("{'t':{'seconds':9223372036854775807}}", "{'u':18446744073709551615,'f':3.4028235e38}").forEach(json ->
                kafka.send(new ProducerRecord<>("proto_limits", ByteBuffer.wrap(kafka.encode(plain, json)).putInt(1, id).array())));

        Map<String, Boolean> skip = Map.of("skipUnreadable", true);
        assertThat(TestEngine.shared().select(session(), "SELECT n, d, t, i FROM json_limits", skip)).singleElement()
                .satisfies(row -> assertThat(row.get(0).doubleValue()).isEqualTo(Double.MAX_VALUE));
        assertThat(TestEngine.shared().select(session(), "SELECT u, f, t FROM proto_limits", skip)).singleElement().satisfies(row -> {
            assertThat(row.get(0).asText()).isEqualTo("18446744073709551615");
            assertThat(row.get(1).floatValue()).isEqualTo(Float.MAX_VALUE);
        });
    }

    @Test
    @LongRun
    void queriesAndLookUpsAgreeOnAKeyWhoseTimestampsGoBack() throws InterruptedException {
        kafka.create("prices", 2, true);
        for (int first = 0; first < 2; first++) {
            kafka.send(new ProducerRecord<>("prices", first, 90_000L, bytes("c" + first), bytes("{'price':1}")));
            kafka.send(new ProducerRecord<>("prices", first, 10_000L, bytes("c" + first), bytes("{'price':2}")));
            kafka.send(new ProducerRecord<>("prices", 1 - first, 50_000L, bytes("c" + first), bytes("{'price':3}")));
        }

        assertThat(select(session(), "SELECT price FROM prices")).containsExactly("[2]", "[2]");
        assertThat(lookUp(session(), "prices", "c0").row()).containsEntry("price", 2L);
    }

    @Test
    @LongRun
    void aTemporalJoinHasTheVersionsOfAKeyThatHasMoved() {
        kafka.create("rates", 2, true);
        kafka.create("payments", 1, false);
        for (int old = 0; old < 2; old++) { // Whichever partition is read first, one key has its older records in the other.
            kafka.send(new ProducerRecord<>("rates", old, 10_000L, bytes("c" + old), bytes("{'rate':1}")));
            kafka.send(new ProducerRecord<>("rates", old, 20_000L, bytes("c" + old), bytes(null)));
            kafka.send(new ProducerRecord<>("rates", 1 - old, 30_000L, bytes("c" + old), bytes("{'rate':3}")));
            for (long time : List.of(15_000L, 25_000L, 35_000L)) {
                kafka.send(new ProducerRecord<>("payments", 0, time, null, bytes("{'currency':'c" + old + "','n':" + time / 1000 + "}")));
            }
        }

        assertThat(select(session(), "SELECT n, rate FROM payments p LEFT JOIN rates FOR SYSTEM_TIME AS OF p._timestamp r ON currency = r._key "
                + "UNION ALL SELECT 0, rate FROM rates"))
                .containsExactlyInAnyOrder("[15, 1]", "[15, 1]", "[25, null]", "[25, null]", "[35, 3]", "[35, 3]", "[0, 3]", "[0, 3]");
    }

    @Test
    @LongRun
    void aLiveQueryAndAFilterOfUnchangedRecordsReportNewSchemas() {
        kafka.create("accounts", 1, true);
        kafka.configure("accounts-value", "{'compatibility':'NONE'}");
        kafka.configure("accounts_copy-value", "{'compatibility':'NONE'}");
        sendAccount("int", "total");
        TestEngine engine = TestEngine.shared();
        TestEngine.Query copy = engine.persist(session(), "CREATE TABLE accounts_copy WITH ('records' = 'unchanged') AS SELECT * FROM accounts");
        try {
            String live = engine.call("query", Map.of("session", session(), "statement", "SELECT total FROM accounts", "options",
                    Map.of("live", true))).get("query").asText();
            sendAccount("long", "amount");

            engine.awaitStatus(copy, status -> status.path("warnings").findValuesAsText("code").contains("KEY_BYTES_CHANGED"));
            Wait.untilAsserted("the end of the live query", () -> assertThatThrownBy(() -> engine.call("fetch", Map.of("query", live)))
                    .hasMessageContaining("after a rename: total in accounts"));
        } finally {
            engine.drop(copy);
        }
    }

    private static void sendAccount(String idType, String column) {
        int key = kafka.register("accounts-key", SchemaType.AVRO, SchemaTablesTest.record("Key", "id '" + idType + "'"));
        int value = kafka.register("accounts-value", SchemaType.AVRO, SchemaTablesTest.record("Account", column + " 'int'"));
        kafka.send(new ProducerRecord<>("accounts", kafka.encode(key, "{'id':1}"), kafka.encode(value, "{'" + column + "':1}")));
    }
}
