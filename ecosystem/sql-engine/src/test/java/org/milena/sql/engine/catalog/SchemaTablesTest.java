package org.milena.sql.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.flink.metrics.groups.UnregisteredMetricsGroup;
import org.apache.flink.runtime.execution.SuppressRestartsException;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.schema.SchemaType;
import org.milena.schema.client.SchemaDefinition;
import org.milena.schema.client.SchemaReference;
import org.milena.schema.wire.SchemaFrame;
import org.milena.sql.engine.delivery.Delivery;
import org.milena.sql.engine.drop.FailedRows;
import org.milena.sql.engine.format.ColumnTypes;
import org.milena.sql.engine.format.UnreadableException;
import org.milena.sql.engine.format.Values;
import org.milena.sql.engine.result.RowEncoder;

/** Evolution, unions and record types, through the decoder and the encoder of a job but without Flink. */
class SchemaTablesTest {

    private static EmbeddedBroker broker;
    private static TestTopics kafka;

    @BeforeAll
    static void start(@TempDir Path dir) {
        broker = EmbeddedBroker.start(dir);
        kafka = new TestTopics(broker);
    }

    @AfterAll
    static void stop() {
        kafka.close();
        broker.close();
    }

    /** Each field is a name, a blank and its type. */
    static String record(String name, String... fields) {
        return Arrays.stream(fields).map(field -> "{'name':'%s','type':%s}".formatted((Object[]) field.split(" ", 2)))
                .collect(Collectors.joining(",", "{'type':'record','name':'" + name + "','fields':[", "]}"));
    }

    private static TopicTable table(String topic, byte[]... values) {
        kafka.create(topic, 1, false);
        Arrays.stream(values).forEach(value -> kafka.send(new ProducerRecord<>(topic, value)));
        try (Topics topics = new Topics(kafka.connection(), Map.of())) {
            return topics.table(topic).orElseThrow();
        }
    }

    private static RowType type(TopicTable table, String... details) {
        return TopicTable.rowType(table.columns().stream()
                .filter(column -> column.role() != TopicTable.Role.METADATA || List.of(details).contains(column.name())).toList());
    }

    private static GenericRowData decode(TopicTable table, byte[] value, String... details) throws UnreadableException {
        GenericRowData row = new GenericRowData(type(table, details).getFieldCount());
        new RowDecoder(Layout.of(table.layout().options()), type(table), List.of(details), kafka.connection()).decode(null, null, value, null, row);
        return row;
    }

    private static String row(TopicTable table, byte[] value, String... details) throws UnreadableException {
        return Values.toJson(decode(table, value, details), type(table, details)).toString().replace("_key=null, ", "").replace('"', '\'');
    }

    private static byte[] copy(TopicTable table, byte[] value, String... details) throws UnreadableException {
        RowEncoder encoder = new RowEncoder(table.layout().withDetails(List.of(details)::contains), type(table, details),
                new Delivery(1, Delivery.Changes.APPENDED, false, null, false, false, null, Map.of(), List.of()),
                new FailedRows.Policy(Unreadable.STOP, null, kafka.connection()));
        encoder.open(new UnregisteredMetricsGroup());
        try {
            return encoder.encode(decode(table, value, details)).value();
        } catch (SuppressRestartsException e) {
            throw (TableProblem) e.getCause();
        }
    }

    @Test
    void anAvroValueKeepsItsMeaningOrIsUnreadable() throws Exception {
        String schema = record("R", "price {'type':'bytes','logicalType':'decimal','precision':12,'scale':%d}",
                "at {'type':'long','logicalType':'local-timestamp-%s'}", "share '%s'");
        int coarse = kafka.register("coarse-value", SchemaType.AVRO, schema.formatted(2, "millis", "float"));
        int fine = kafka.register("fine-value", SchemaType.AVRO, schema.formatted(4, "micros", "double"));
        TopicTable running = table("coarse");
        String json = "{'price':%s,'at':%s,'share':%s}";

        assertThat(row(table("fine"), kafka.encode(coarse, json.formatted(19.99, 1, 0.5))))
                .isEqualTo("{price=19.9900, at=1970-01-01T00:00:00.001, share=0.5}");
        assertThat(row(running, kafka.encode(fine, json.formatted(19.99, 1000, 0.1))))
                .isEqualTo("{price=19.99, at=1970-01-01T00:00:00.001, share=0.1}");
        Map.of(json.formatted(19.995, 0, 0), "price: expected DECIMAL(12, 2)", json.formatted(1, 1001, 0), "at: expected TIMESTAMP(3)",
                json.formatted(1, 0, 16_777_217), "share: expected FLOAT").forEach((value, problem) ->
                assertThatThrownBy(() -> row(running, kafka.encode(fine, value))).hasMessageContaining(problem));
    }

    @Test
    void aTimeKeepsItsDigitsExceptInThePlanOfAnEarlierRelease() throws Exception {
        String schema = record("T", "t {'type':'long','logicalType':'time-micros'}");
        byte[] time = kafka.encode(kafka.register("clock-value", SchemaType.AVRO, schema), "{'t':1001}");
        byte[] nanos = kafka.encode(kafka.register("nanos-value", SchemaType.JSON, "{'properties':{'t':{'type':'string','format':'date-time'}}}"),
                "{'t':'2030-01-31T12:00:00.123456789Z'}");
        TopicTable empty = table("clock");
        Layout released = Layout.of(Map.of("connector", "milena", "layout",
                empty.layout().options().get("layout").replace(",\"exactTimes\":true", "")));

        assertThat(row(table("micros", time), time)).isEqualTo("{t=00:00:00.001001}");
        assertThat(row(table("nanos", nanos), nanos)).isEqualTo("{t=2030-01-31T12:00:00.123456789Z}");
        assertThatThrownBy(() -> row(empty, time)).hasMessageContaining("expected TIME(3)");
        assertThat(row(new TopicTable(released, false, 1, empty.columns()), time)).isEqualTo("{t=00:00:00.001}");
    }

    @Test
    void protobufIsDecodedWithTheWritersSchemaAndMatchedByNumber() throws Exception {
        kafka.register("pay-value", SchemaType.PROTOBUF, """
                syntax = 'proto3'; message Pay { int32 n = 1; State state = 2; Part part = 3; bytes data = 4; int32 gone = 5; Part other = 6; }
                message Part { string a = 1; } enum State { NEW = 0; PAID = 1; }""");
        int newer = kafka.register("newer-pay", SchemaType.PROTOBUF, """
                syntax = 'proto3'; message Part { string b = 1; } message City { string name = 1; } enum State { NEW = 0; DONE = 1; LATE = 2; }
                message Pay { int64 count = 1; State state = 2; Part piece = 3; string data = 4; City other = 6; string n = 7; }""");
        TopicTable running = table("pay");

        assertThat(row(running, kafka.encode(newer, "{'count':3,'state':'DONE','piece':{'b':'x'},'data':'abcd','n':'9'}", "Pay", Map.of())))
                .isEqualTo("{n=3, state=PAID, part={a=x}, data=YWJjZA==, gone=0, other=null}");
        assertThat(row(running, kafka.encode(newer, "{'state':'LATE'}", "Pay", Map.of()))).contains("state=LATE");
        Map.of("{'count':4294967297}", "n: expected INT", "{'other':{'name':'Bern'}}", "other: it was written as City").forEach((value, problem) ->
                assertThatThrownBy(() -> row(running, kafka.encode(newer, value, "Pay", Map.of()))).hasMessageContaining(problem));
    }

    @Test
    void aProtobufNameGoesBeforeANumber() throws Exception {
        int wide = kafka.register("wide-value", SchemaType.PROTOBUF, "syntax = 'proto3'; message M { int32 tax = 1; int32 gross = 2; }");
        int narrow = kafka.register("narrow-value", SchemaType.PROTOBUF, "syntax = 'proto3'; message M { int64 gross = 1; }");

        assertThat(row(table("narrow"), kafka.encode(wide, "{'tax':19,'gross':119}"))).isEqualTo("{gross=119}");
        assertThat(row(table("wide"), kafka.encode(narrow, "{'gross':119}"))).isEqualTo("{tax=0, gross=119}");
    }

    @Test
    void aProtobufTimeIsConvertedExactlyToTheTablesUnit() throws Exception {
        String schema = "syntax = 'proto3'; message M { int64 t = 1 [(confluent.field_meta) = "
                + "{ params: [{ key: 'connect.name', value: 'io.debezium.time.%s' }] }]; }";
        int millis = kafka.register("proto_ms-value", SchemaType.PROTOBUF, schema.formatted("Timestamp"));
        int micros = kafka.register("proto_us-value", SchemaType.PROTOBUF, schema.formatted("MicroTimestamp"));
        kafka.register("proto_time-value", SchemaType.PROTOBUF, schema.formatted("MicroTime"));

        assertThat(row(table("proto_us"), kafka.encode(millis, "{'t':5}"))).isEqualTo("{t=5000}");
        assertThatThrownBy(() -> row(table("proto_ms"), kafka.encode(micros, "{'t':5}"))).hasMessageContaining("no exact value");
        assertThatThrownBy(() -> row(table("proto_time"), kafka.encode(micros, "{'t':5}"))).hasMessageContaining("no exact value");
    }

    @Test
    void anAvroUnionIsWrittenWithTheNamedOrTheOnlyBranch() throws Exception {
        int id = kafka.register("union-value", SchemaType.AVRO, record("U", "_value_branches 'int'",
                "refs {'type':'array','items':['null','string','long']}", "flag ['int','boolean']"));
        TopicTable table = table("union");
        byte[] ambiguous = kafka.encode(id, "{'_value_branches':1,'refs':[42,null,'42'],'flag':true}");
        byte[] clear = kafka.encode(id, "{'_value_branches':1,'refs':['x'],'flag':7}");

        assertThat(row(table, ambiguous, "__value_branches"))
                .isEqualTo("{_value_branches=1, refs=[42, null, 42], flag=true, __value_branches={/refs/0=long, /refs/2=string, /flag=boolean}}");
        assertThat(copy(table, ambiguous, "__value_branches")).isEqualTo(ambiguous);
        assertThat(copy(table, clear)).isEqualTo(clear);
        assertThatThrownBy(() -> copy(table, ambiguous)).hasMessageContaining("/refs/0: \"42\" fits the union branches string and long");
        assertThat(table.toCatalogTable(false, new DetailColumns("SELECT _value_branches FROM `union`")).getOptions().get("layout"))
                .as("a plan that release 0.3 can run").doesNotContain("details", "types", "exactTimes");
    }

    @Test
    void aTopLevelUnionOfReferencesNamesItsRecordType() throws Exception {
        kafka.register("Opened", SchemaType.AVRO, record("Opened", "n 'int'"));
        int closed = kafka.register("Closed", SchemaType.AVRO, record("Closed", "n 'int'"));
        int added = kafka.register("Added", SchemaType.AVRO, record("Added", "m 'int'"));
        int id = kafka.registry().client().register("doors-value", new SchemaDefinition(SchemaType.AVRO, "[\"Opened\",\"Closed\"]",
                List.of(new SchemaReference("Opened", "Opened", 1), new SchemaReference("Closed", "Closed", 1))), false).id();
        TopicTable table = table("doors");
        byte[] value = kafka.encode(id, "{'n':1}", null, Map.of("", "Closed"));

        assertThat(row(table, value, "_value_type")).isEqualTo("{_value={'n':1}, _value_type=Closed}");
        assertThat(row(table, kafka.encode(added, "{'m':1}"), "_value_type")).isEqualTo("{_value={'m':1}, _value_type=Added}");
        assertThat(copy(table, kafka.encode(closed, "{'n':1}"), "_value_type")).isEqualTo(value);
        assertThatThrownBy(() -> copy(table, value)).hasMessageContaining("fits the union branches Opened and Closed");
    }

    @Test
    void theRecordTypesOfATopicShareItsColumns() throws Exception {
        byte[] paid = kafka.encode(kafka.register("a.Paid", SchemaType.AVRO, record("a.Paid", "id 'int'", "by 'string'", "sum 'int'")),
                "{'id':1,'by':'card','sum':5}");
        byte[] sent = kafka.encode(kafka.register("shop-a.Sent", SchemaType.AVRO, record("a.Sent", "id 'long'", "by " + record("Van", "n 'int'"))),
                "{'id':2,'by':{'n':3}}");
        byte[] lost = kafka.encode(kafka.register("a.Lost", SchemaType.AVRO, record("a.Lost", "id 'int'", "why 'string'")), "{'id':3,'why':'x'}");
        TopicTable table = table("shop", paid, sent);

        assertThat(ColumnTypes.name(type(table))).isEqualTo("ROW<`_key` STRING, `id` BIGINT, `by` STRING, `sum` INT>");
        assertThat(row(table, paid)).isEqualTo("{id=1, by=card, sum=5}");
        assertThat(row(table, sent, "_value_type")).isEqualTo("{id=2, by={'n':3}, sum=null, _value_type=a.Sent}");
        assertThat(row(table, lost, "_value_json")).isEqualTo("{id=3, by=null, sum=null, _value_json={'id':3,'why':'x'}}");
        assertThatThrownBy(() -> row(table, lost)).hasMessageContaining("it is a a.Lost, but the table has the columns of a.Paid, a.Sent");
        assertThat(List.of(copy(table, paid, "_value_type"), copy(table, sent, "_value_type"))).containsExactly(paid, sent);
        assertThatThrownBy(() -> copy(table, paid)).hasMessageContaining("Add _value_type to the columns of the INSERT");
        assertThatThrownBy(() -> copy(table, lost, "_value_type")).hasMessageContaining("must be one of a.Paid, a.Sent");
    }

    @Test
    void theMessagesOfAProtobufFileAreRecordTypes() throws Exception {
        int id = kafka.register("messages-value", SchemaType.PROTOBUF,
                "syntax = 'proto3'; message Unused { int32 u = 1; } message In { int32 a = 1; } message Out { int32 b = 1; } message Ping { }");
        byte[] out = kafka.encode(id, "{'b':2}", "Out", Map.of());
        byte[] ping = kafka.encode(id, "{}", "Ping", Map.of());
        TopicTable table = table("messages", kafka.encode(id, "{'a':1}", "In", Map.of()), out, ping);

        assertThat(row(table, out, "_value_type")).isEqualTo("{a=null, b=2, _value_type=Out}");
        assertThat(List.of(copy(table, out, "_value_type"), copy(table, ping, "_value_type"))).containsExactly(out, ping);
    }

    @Test
    void jsonAlternativesAreRecordTypesAndBranches() throws Exception {
        byte[] cat = kafka.encode(kafka.register("pets-value", SchemaType.JSON, """
                {'oneOf':[{'title':'Dog','type':'object','properties':{'barks':{'type':'boolean'}},'required':['barks']},
                 {'$ref':'#/definitions/Cat'}],
                 'definitions':{'Cat':{'type':'object','properties':{'lives':{'type':'integer'}},'required':['lives']}}}"""), "{'lives':9}");
        byte[] number = kafka.encode(kafka.register("ids-value", SchemaType.JSON, "{'properties':{'id':{'type':['string','integer']}}}"), "{'id':4}");
        TopicTable pets = table("pets");
        TopicTable ids = table("ids");

        assertThat(row(pets, cat, "_value_type")).isEqualTo("{_value={'lives':9}, _value_type=Cat}");
        assertThat(row(ids, number, "_value_branches")).isEqualTo("{id=4, _value_branches={/id=number}}");
        assertThat(List.of(copy(pets, cat), copy(ids, number, "_value_branches"))).containsExactly(cat, number);
        assertThatThrownBy(() -> copy(ids, number)).hasMessageContaining("fits the union branches string and number");
    }

    @Test
    void anAliasSelectsTheContextOfAnId() throws Exception {
        kafka.register("elsewhere", SchemaType.AVRO, "'string'");
        byte[] value = SchemaFrame.prefixed(kafka.register(":.eu:fees", SchemaType.AVRO, record("Fee", "cents 'int'")), new byte[] {14});
        kafka.configure("aliased-value", "{'alias':':.eu:fees'}");
        TopicTable table = table("aliased");

        assertThat(row(table, value)).isEqualTo("{cents=7}");
        assertThat(copy(table, value)).isEqualTo(value);
    }

    @Test
    void aConvertersJsonIsReadByItsTitles() throws Exception {
        String schema = """
                {'type':'object','properties':{'at':{'type':'integer','title':'io.debezium.time.%s','connect.type':'int64'},
                 'sums':{'type':'array','items':{'oneOf':[{'type':'null'},
                  {'type':'number','title':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'4'}}]}}}}""";
        kafka.register("millis-value", SchemaType.JSON, schema.formatted("Timestamp"));
        int micros = kafka.register("micros-value", SchemaType.JSON, schema.formatted("MicroTimestamp"));
        TopicTable running = table("millis");
        byte[] json = "{\"at\":2000,\"sums\":[\"1e10\",null,0.5]}".getBytes(StandardCharsets.UTF_8);

        assertThat(row(running, SchemaFrame.prefixed(micros, json))).isEqualTo("{at=2, sums=[-275.726, null, 0.5]}");
        assertThatThrownBy(() -> row(running, kafka.encode(micros, "{'at':2001}"))).hasMessageContaining("at: it is written as");
    }
}
