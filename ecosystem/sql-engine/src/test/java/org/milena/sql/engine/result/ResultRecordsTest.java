package org.milena.sql.engine.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.sql.engine.catalog.TestTopics.bytes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.schema.SchemaType;
import org.milena.sql.engine.TestEngine;
import org.milena.sql.message.Warning;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;

/** What a result's records hold, how long they are kept, and what their author is told. */
@SecondTier
class ResultRecordsTest extends ResultFixture {

    private static final String UNCHANGED = " WITH ('records' = 'unchanged') AS ";

    @BeforeAll
    static void writeSource() throws Exception {
        kafka.admin().createTopics(List.of(new NewTopic("events", 1, (short) 1).configs(Map.of("retention.ms", "9000000000")))).all().get();
        send("events", 0, "{'id':1}", "{'amount':10,'tag':'a'}");
        send("events", 1, "{'id':2}", "{'amount':15}");
    }

    private List<String> warnings(String statement) {
        return engine.call(new EngineRequest.Check(session, statement, QueryOptions.DEFAULT)).warnings().stream().map(Warning::code).toList();
    }

    private String compile(Session author, String statement) {
        return engine.call("compile", Map.of("session", author, "statement", statement, "options", Map.of())).get("plan").asText();
    }

    private static String retention(String topic) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return kafka.admin().describeConfigs(List.of(resource)).all().get().get(resource).get("retention.ms").value();
    }

    private static int avroTopic(String topic, String type) {
        return avroTopic(topic, type, false);
    }

    private static int avroTopic(String topic, String type, boolean compacted) {
        kafka.create(topic, 1, compacted);
        return kafka.register(topic + "-value", SchemaType.AVRO, "{'type':'record','name':'V','fields':[{'name':'v','type':" + type + "}]}");
    }

    @Test
    void aFilterKeepsBytesAndHeadersAndDeletesWhatStopsMatching() {
        kafka.create("stock", 1, true);
        send("stock", 0, "{'id': 0}", "{'n':0}");
        persist("CREATE TABLE available" + UNCHANGED + "SELECT * FROM stock s WHERE s.n > 0;");
        ProducerRecord<byte[], byte[]> odd = record("stock", 0, 1, "{'id': 1}", "{ 'n':1, 'coupon':null, 'extra':{'a':1.50} }");
        odd.headers().add("h", bytes("1")).add("h", null);
        kafka.send(odd);
        send("stock", 2, "{'id': 1}", "{'n':0}");
        send("stock", 3, "{'id': 1}", "{'n':2}");
        send("stock", 4, "{'id': 1}", null);

        List<ConsumerRecord<byte[], byte[]>> records = await("available", 4);
        assertThat(records).map(ResultFixture::timeAndValue).containsExactly("1 " + text(odd.value()), "2 null", "3 {'n':2}", "4 null");
        assertThat(records).map(record -> text(record.key())).containsOnly("{'id': 1}");
        assertThat(records.get(0).headers()).containsExactlyElementsOf(odd.headers());
    }

    @Test
    @LongRun
    void aFiltersSubjectFollowsItsSource() {
        byte[] first = kafka.encode(avroTopic("typed", "'int'"), "{'v':1}");
        kafka.send(new ProducerRecord<>("typed", first));
        persist("CREATE TABLE typed_copy" + UNCHANGED + "SELECT * FROM typed WHERE v > 0");
        assertThat(await("typed_copy", 1).get(0).value()).isEqualTo(first);
        int second = kafka.register("typed-value", SchemaType.AVRO,
                "{'type':'record','name':'V','fields':[{'name':'v','type':'int'},{'name':'w','type':'int','default':0}]}");
        kafka.send(new ProducerRecord<>("typed", kafka.encode(second, "{'v':2,'w':3}")));
        await("typed_copy", 2);
        assertThat(engine.select(session, "SELECT v, w FROM typed_copy")).hasToString("[[1, 0], [2, 3]]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"amount FROM events|selects columns", "DISTINCT * FROM events|groups",
        "* FROM events LIMIT 1|single SELECT", "* FROM (SELECT id FROM events)|not just a topic",
        "* FROM events WHERE id IN (SELECT amount FROM events)|subquery"})
    void onlyAFilterCanLeaveRecordsUnchanged(String select, String reason) {
        assertThatThrownBy(() -> warnings("CREATE TABLE refused" + UNCHANGED + "SELECT " + select)).hasMessageContaining(reason);
    }

    @Test
    void aCopyWarnsOfWhatItDrops() {
        assertThat(warnings("CREATE TABLE copied AS SELECT * FROM events")).containsExactly("KEY_DROPPED", "FIELDS_DROPPED");
        assertThat(warnings("CREATE TABLE copied" + UNCHANGED + "SELECT * FROM events")).isEmpty();
    }

    @Test
    void aResultIsKeptAsLongAsItsSource() throws Exception {
        compile(session, "CREATE TABLE kept AS SELECT * FROM events");
        assertThat(retention("kept")).isEqualTo("9000000000");
        compile(TestEngine.corrected(session, "events", Map.of("timeColumn", "amount")), "CREATE TABLE ancient AS SELECT * FROM events");
        assertThat(retention("ancient")).isEqualTo("-1");
    }

    @Test
    @LongRun
    void anInsertDoesNotExpireAtOnce() throws Exception {
        kafka.admin().createTopics(List.of(new NewTopic("brief", 1, (short) 1).configs(Map.of("retention.ms", "3600000")))).all().get();
        String insert = "INSERT INTO brief SELECT 'k', tag FROM events";
        long before = System.currentTimeMillis();
        persist(insert);
        assertThat(await("brief", 2)).allMatch(record -> record.timestamp() >= before - 1_800_000);
        assertThat(warnings(insert)).containsExactly("SHORT_RETENTION");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raw", "json", "avro", "protobuf", "json-schema"})
    @LongRun
    void aNullGroupKeyIsReadable(String format) {
        persist("CREATE TABLE `by-" + format + "` WITH ('key.columns' = 'label', 'key.format' = '" + format + "') AS "
                + "SELECT UPPER(tag) AS label, SUM(amount) AS total FROM events GROUP BY tag");
        await("by-" + format, 2);
        assertThat(engine.select(session, "SELECT total FROM `by-" + format + "` WHERE label IS NULL")).hasToString("[[15]]");
    }

    @Test
    @LongRun
    void anEmptyTotalIsInsertedUnlessItsFieldIsRequired() {
        avroTopic("optional", "['null','long']", true);
        avroTopic("required", "'long'", true);
        String insert = "INSERT INTO %s SELECT 'all', %s FROM events WHERE amount < 0";
        assertThat(warnings(insert.formatted("required", "SUM(amount)"))).contains("NO_EMPTY_TOTAL");
        persist(insert.formatted("required", "COALESCE(SUM(amount), 0)"));
        assertThat(kafka.avro(await("required", 1).get(0).value()).get("v")).isEqualTo(0L);
        persist(insert.formatted("optional", "SUM(amount)"));
        assertThat(kafka.avro(await("optional", 1).get(0).value()).get("v")).isNull();
    }

    @Test
    void anInsertDoesNotRound() {
        avroTopic("money", "{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}");
        queries.add(engine.persist(session, "INSERT INTO money (v) VALUES (19.995), (100.000), (19.990)", Map.of("skipUnreadable", true)));
        engine.awaitState(queries.get(0), "FINISHED");
        assertThat(await("money", 1)).map(record -> kafka.avro(record.value()).get("v"))
                .containsExactly(ByteBuffer.wrap(BigInteger.valueOf(1999).toByteArray()));
    }

    @Test
    void aPlanOfRelease03WritesAnAmbiguousUnionAsText() throws Exception {
        avroTopic("codes", "['long','string']");
        JsonNode plan = new ObjectMapper().readTree(compile(session, "INSERT INTO codes (v) VALUES ('42')"));
        ((ObjectNode) plan.findParent("delivery")).remove("delivery");
        queries.add(new TestEngine.Query(UUID.randomUUID().toString(), session, plan.toString(), Map.of()));
        engine.start(queries.get(0), false, false);
        assertThat(kafka.avro(await("codes", 1).get(0).value()).get("v")).isInstanceOf(CharSequence.class).hasToString("42");
    }
}
