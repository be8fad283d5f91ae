package org.milena.sql.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.sql.engine.catalog.SchemaTablesTest.record;
import static org.milena.sql.engine.catalog.TestTopics.bytes;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.groups.UnregisteredMetricsGroup;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.schema.SchemaType;
import org.milena.schema.wire.RecordPart;
import org.milena.sql.engine.format.ContentEncoder;
import org.milena.sql.engine.format.RecordWarnings;
import org.milena.sql.engine.format.UnreadableException;
import org.milena.sql.engine.format.Values;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Suggestion;
import org.milena.sql.protocol.Json;

/** Keys, values and headers that differ from what their table was derived from, without Flink. */
class ChangedRecordsTest {

    private static EmbeddedBroker broker;
    private static TestTopics kafka;
    private static int tables;

    private final String topic = "changed" + tables++;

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

    private TopicTable table(Correction correction) {
        try (Topics topics = new Topics(kafka.connection(), Map.of(topic, correction))) {
            return topics.table(topic).orElseThrow();
        }
    }

    private List<String> warnings(Correction correction) {
        try (Topics topics = new Topics(kafka.connection(), Map.of(topic, correction))) {
            return topics.warnings(List.of(topic)).stream().map(warning -> warning.code() + ": " + warning.message()).toList();
        }
    }

    private List<Suggestion> suggestions(Correction correction) {
        try (Topics topics = new Topics(kafka.connection(), Map.of(topic, correction))) {
            return topics.suggestions(topic);
        }
    }

    private void fill(String... values) {
        kafka.create(topic, 1, false);
        Stream.of(values).forEach(value -> kafka.send(topic, null, value));
    }

    /** Returns the row, or the reason why there is none. */
    private static String row(TopicTable table, byte[] key, byte[] value) {
        try {
            RowData row = new RecordDecoder(table, kafka.connection()).row(key, value);
            return row.getRowKind() == RowKind.DELETE ? "no row" : Values.toJson(row, TopicTable.rowType(table.storedColumns())).toString();
        } catch (UnreadableException e) {
            return e.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            AVRO     | {'type':'record','name':'K','fields':[{'name':'k','type':{'type':'record','name':'In','fields':[\
                       {'name':'id','type':'int'}%s]}}]} | ,{'name':'tenant','type':'string','default':'eu'} | 'eu'
            PROTOBUF | syntax = 'proto3'; message K { In k = 1; message In { int32 id = 1; %s } } | string tenant = 2; | ''
            JSON     | {'properties':{'k':{'properties':{'id':{'type':'integer'}%s}}}} | ,'tenant':{'type':['string','null']} | null
            """)
    void aKeysNewFieldIsUnreadableUnlessItHasItsDefault(SchemaType format, String schema, String field, String absent) {
        kafka.create(topic, 1, true);
        kafka.register(topic + "-key", format, schema.formatted(""));
        TopicTable running = table(Correction.NONE);
        int wider = kafka.register(topic + "-wider", format, schema.formatted(field));

        assertThat(row(running, kafka.encode(wider, "{'k':{'id':1,'tenant':" + absent + "}}"), bytes("x"))).isEqualTo("{k={id=1}, _value=x}");
        assertThat(row(running, kafka.encode(wider, "{'k':{'id':1,'tenant':'us'}}"), null)).contains("k.tenant", "primary key lacks");
    }

    @Test
    void anEnumsDefaultMergesNoKeys() {
        String schema = record("K", "zone {'type':'enum','name':'Zone','default':'OTHER','symbols':['OTHER','EU'%s]}");
        kafka.create(topic, 1, true);
        kafka.register(topic + "-key", SchemaType.AVRO, schema.formatted(""));
        int wider = kafka.register(topic + "-wider", SchemaType.AVRO, schema.formatted(",'US'"));
        TopicTable running = table(Correction.NONE);

        assertThat(row(running, kafka.encode(wider, "{'zone':'EU'}"), bytes("x"))).contains("zone=EU");
        assertThat(row(running, kafka.encode(wider, "{'zone':'US'}"), bytes("x"))).contains("primary key lacks");
    }

    @Test
    void aKeyHidesNoOtherValue() {
        kafka.create(topic, 1, true);
        kafka.send(topic, "{'id':1}", "{'id':1,'n':5}");
        TopicTable table = table(Correction.NONE);

        assertThat(row(table, bytes("{'id':1}"), bytes("{'n':5}"))).isEqualTo("{id=1, n=5}");
        assertThat(row(table, bytes("{'id':1}"), bytes("{'id':2}"))).contains("id is 1 in the key, but 2 in the value");
        assertThat(row(table, bytes("{'id':null}"), bytes("{'id':2}"))).contains("id is null in the key");
        assertThat(row(table(Correction.NONE.withKey(null, "STRING")), bytes("{'id':1}"), bytes("{'id':2}"))).contains("_key={\"id\":1}, id=2");
    }

    @Test
    void anUnsetProtobufFieldContradictsNoKey() {
        kafka.create(topic, 1, true);
        String schema = "syntax = 'proto3'; message M { int32 id = 1; }";
        int id = kafka.register(topic + "-key", SchemaType.PROTOBUF, schema);
        kafka.register(topic + "-value", SchemaType.PROTOBUF, schema);

        assertThat(row(table(Correction.NONE), kafka.encode(id, "{'id':7}"), kafka.encode(id, "{}"))).isEqualTo("{id=7}");
    }

    @Test
    void aStatementIsWarnedOfARenameBetweenTheOldestAndTheNewestRecords() {
        kafka.create(topic, 1, false);
        kafka.configure(topic + "-value", "{'compatibility':'NONE'}");
        int first = kafka.register(topic + "-value", SchemaType.AVRO, record("R", "id 'int'"));
        kafka.send(new ProducerRecord<>(topic, kafka.encode(first, "{'id':1}")));
        kafka.register(topic + "-value", SchemaType.AVRO, record("R", "id 'int'", "total 'int'"));
        assertThat(warnings(Correction.NONE)).as("after a new column").isEmpty();

        kafka.register(topic + "-value", SchemaType.AVRO, record("R", "id 'int'", "amount 'int'"));
        assertThat(warnings(Correction.NONE)).singleElement().asString().contains("MISSING_FIELDS", "lack amount, and have total instead");

        kafka.register(topic + "-value", SchemaType.AVRO, record("R", "id 'int'", "amount 'int','aliases':['total']"));
        assertThat(warnings(Correction.NONE)).as("with the alias").isEmpty();
    }

    @Test
    void aJobReportsARemovedColumnButNoAddedOne() throws UnreadableException {
        kafka.create(topic, 1, false);
        int older = kafka.register(topic + "-older", SchemaType.AVRO, record(topic, "a 'int'"));
        kafka.register(topic + "-value", SchemaType.AVRO, record(topic, "a 'int'", "b 'int'"));
        int newer = kafka.register(topic + "-newer", SchemaType.AVRO, record(topic, "b 'int'"));
        TopicTable table = table(Correction.NONE);
        List<String> metrics = new ArrayList<>();
        RowDecoder decoder = new RowDecoder(table.layout(), TopicTable.rowType(table.storedColumns()), List.of(), kafka.connection());
        decoder.reportWarnings(new UnregisteredMetricsGroup() {
            @Override
            public Counter counter(String name) {
                metrics.add("Source." + name);
                return super.counter(name);
            }
        });

        decoder.decode(null, null, kafka.encode(older, "{'a':1}"), null, new GenericRowData(3));
        decoder.decode(null, null, kafka.encode(newer, "{'b':1}"), null, new GenericRowData(3));
        assertThat(RecordWarnings.of(metrics)).singleElement().asString().contains("REMOVED_FIELDS", "columns: a in " + topic + ".");
    }

    @Test
    void aStatementIsWarnedOfChangedFieldsWithoutARegistry() {
        kafka.create(topic, 1, false);
        kafka.send(topic, "{'id':1}", "{'op':'c','after':{'id':1,'total':1}}");
        kafka.send(topic, "{'id':1,'tenant':'eu'}", "{'op':'u','after':{'id':1,'amount':1}}");

        assertThat(warnings(Correction.NONE.withChangelog(Correction.Changelog.DEBEZIUM))).hasSize(2).asString()
                .contains("keys of " + topic + " lack tenant", "lack amount, and have total instead");
    }

    @Test
    void aStatementIsWarnedOfAnExpandedTable() {
        kafka.create(topic, 2, true);
        send(0, 12, 2);
        assertThat(warnings(Correction.NONE)).isEmpty();

        Topics.await(kafka.admin().createPartitions(Map.of(topic, NewPartitions.increaseTo(3))).all());
        send(12, 24, 3);
        assertThat(warnings(Correction.NONE)).singleElement().asString().contains("KEYS_NOT_COMPACTED", "have moved");
    }

    private void send(int from, int to, int partitions) {
        for (int i = from; i < to; i++) {
            byte[] key = bytes("key" + i);
            kafka.send(new ProducerRecord<>(topic, Utils.toPositive(Utils.murmur2(key)) % partitions, 1000L + i, key, bytes("x")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'closed':null,'carrier':null,'in':[{'a':null}]}
            {'closed':'today','carrier':null,'coupon':'X','in':[{'a':1,'b':2}]}
            """)
    void aCopyKeepsTheNullsThatItsJsonSchemaAccepts(String value) throws Exception {
        kafka.create(topic, 1, false);
        byte[] written = kafka.encode(kafka.register(topic + "-value", SchemaType.JSON, """
                {'type':'object','required':['closed'],'definitions':{'N':{'oneOf':[{'type':'null'},{'type':'integer'}]}},
                 'properties':{'closed':{'type':['string','null']},'carrier':{'enum':['post',null],'default':'post'},'coupon':{'type':'string'},
                  'in':{'type':'array','items':{'type':'object','properties':{'a':{'$ref':'#/definitions/N'},'b':{'type':'integer'}}}}}}"""), value);
        TopicTable table = table(Correction.NONE);
        ContentEncoder encoder = new ContentEncoder(table.layout().value().withDetails(column -> false), TopicTable.rowType(table.storedColumns()),
                kafka.connection().subject(topic, RecordPart.VALUE), RecordPart.VALUE, true);

        byte[] copy = encoder.encode(new RecordDecoder(table, kafka.connection()).row(null, written));
        assertThat(Json.MAPPER.readTree(copy, 5, copy.length - 5)).isEqualTo(Json.MAPPER.readTree(bytes(value)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id,city,amount,      | 1,Busan,19.99,  | id city amount column4
            ,city,amount         | 1,Busan,19.99   | column1 city amount
            id,name,name         | 1,Ada,Lovelace  | id name name_3
            #,city,% of sales    | 1,Busan,19.99   | # city % of sales
            id,2025,2026         | 1,19.99,24.5    | id 2025 2026
            """)
    void theFirstSuggestionForCsvSkipsItsHeader(String header, String line, String columns) {
        fill(header, line, line);
        TopicTable table = table(suggestions(Correction.NONE).get(0).correction());

        assertThat(String.join(" ", table.layout().value().columns())).isEqualTo(columns);
        assertThat(row(table, null, bytes(header))).isEqualTo("no row");
        assertThat(row(table, null, bytes(line.replaceAll("[^,]", "")))).endsWith("=null}");
    }

    @Test
    void aRowOfCsvWithAnEmptyFieldIsNoCertainHeader() {
        fill("Ada,,Busan", "Grace,3,Lyon");
        assertThat(suggestions(Correction.NONE).get(0).correction().csv().header()).isFalse();
    }

    @Test
    void aColumnThatAnOddValueMadeTextSaysSo() {
        fill("{'n':9,'in':{'ok':true},'name':'a'}", "{'n':'n/a','in':{'ok':0},'name':'b'}", "{'n':10,'in':{'ok':false},'name':3}");

        assertThat(warnings(Correction.NONE)).singleElement().asString().doesNotContain("column name").contains("MIXED_TYPES",
                "The column n is a STRING instead of BIGINT, because a recent record has \"n/a\"", "in.ok is a STRING instead of BOOLEAN");
        Correction typed = suggestions(Correction.NONE).get(0).correction();
        assertThat(row(table(typed), null, bytes("{'n':'n/a'}"))).contains("n: expected BIGINT");
        assertThat(warnings(typed)).isEmpty();
    }

    @Test
    void aColumnOfCsvThatAnOddValueMadeTextSaysSo() {
        fill("id,zip,amount", "1,01234,5", "2,12345,n/a", "3,54321,7");

        assertThat(warnings(suggestions(Correction.NONE).get(0).correction())).singleElement().asString().doesNotContain("zip")
                .contains("amount is a STRING instead of BIGINT");
    }
}
