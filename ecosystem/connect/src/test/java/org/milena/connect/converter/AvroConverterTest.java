package org.milena.connect.converter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.Test;
import org.milena.service.RegistryClient;

/** The Avro converter, and its exchange of records with Avro's own library. */
class AvroConverterTest extends ConverterContract {

    @Override
    Converter newConverter() {
        return new AvroConverter();
    }

    /** Encodes Avro's JSON form in blocks with byte counts, which the converter itself never writes. */
    private static byte[] written(String json, String... schemas) throws IOException {
        var parser = new org.apache.avro.Schema.Parser();
        org.apache.avro.Schema schema = null;
        for (String text : schemas) {
            schema = parser.parse(text.replace('\'', '"'));
        }
        Object datum = new GenericDatumReader<>(schema).read(null, DecoderFactory.get().jsonDecoder(schema, json.replace('\'', '"')));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Encoder encoder = EncoderFactory.get().blockingBinaryEncoder(bytes, null);
        new GenericDatumWriter<>(schema).write(datum, encoder);
        encoder.flush();
        return bytes.toByteArray();
    }

    @Test
    void aNameInsideAnObjectMeansTheNamedType() throws Exception {
        AvroDecoder decoder = new AvroDecoder("""
                {"type": "record", "name": "Shirt", "fields": [{"name": "size", "type": {"type": "Size"}}]}""", List.of("""
                {"type": "enum", "name": "Size", "symbols": ["S", "M"]}"""));
        assertThat(((Struct) decoder.decode(new byte[] {2}, 0).value()).get("size")).isEqualTo("M");
    }

    @Test
    void avrosLibraryReadsWhatItWrites() throws IOException {
        Schema schema = SchemaBuilder.struct().name("shop.Order").field("note", SchemaBuilder.string().optional().defaultValue("none").build())
                .field("sizes", SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.OPTIONAL_INT16_SCHEMA).build()).build();

        byte[] bytes = converter().fromConnectData(topic, schema, new Struct(schema).put("sizes", Map.of("s", (short) 3)));

        var avro = new org.apache.avro.Schema.Parser().parse(registry.client().latest(topic + "-value").orElseThrow().schema().text());
        assertThat(avro.getFullName()).isEqualTo("shop.Order");
        assertThat(new GenericDatumReader<>(avro).read(null, DecoderFactory.get().binaryDecoder(bytes, 5, bytes.length - 5, null)))
                .hasToString("{\"note\": null, \"sizes\": {\"s\": 3}}");
    }

    @Test
    void itReadsAnApplicationsSchemaWithReferencesUnionsAndLogicalTypes() throws IOException {
        String state = "{'type':'enum','name':'shop.State','symbols':['NEW','PAID']}";
        String order = """
                {'type':'record','name':'shop.Order','fields':[{'name':'state','type':'shop.State','default':'NEW'},
                 {'name':'price','type':{'type':'fixed','name':'Money','size':2,'logicalType':'decimal','precision':4,'scale':2}},
                 {'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},
                 {'name':'micros','type':{'type':'long','logicalType':'timestamp-micros'}},
                 {'name':'either','type':['int','null','string']}, {'name':'items','type':{'type':'array','items':'long'},'default':[]}]}""";
        registry.register("state", "AVRO", state);
        int id = registry.register(topic + "-value", "AVRO", order, new RegistryClient.Reference("shop.State", "state", 1));

        Struct read = (Struct) converter().toConnectData(topic, framed(id, written(
                "{'state':'PAID','price':'\\u0001\\u0000','at':5,'micros':6,'either':{'string':'x'},'items':[1,2]}", state, order))).value();

        read.validate();
        assertThat(read.schema().fields().stream().map(read::get)).containsExactly("PAID", new BigDecimal("2.56"), new Date(5), 6L,
                new Struct(read.schema().field("either").schema()).put("string", "x"), List.of(1L, 2L));
        assertThat(read.schema().name()).isEqualTo("shop.Order");
        assertThat(read.schema().field("state").schema().defaultValue()).isEqualTo("NEW");
    }

    @Test
    void lengthsAndCountsThatTheDataCannotHoldAreRefused() {
        byte[] huge = {-2, -1, -1, -1, 7};
        int text = registry.register("text", "AVRO", "'string'");

        assertUnreadable(framed(text, huge), "ends too early");
        assertUnreadable(framed(text, new byte[] {2, -1}), "not valid UTF-8");
        assertUnreadable(framed(registry.register("nulls", "AVRO", "{'type':'array','items':'null'}"), huge), "more items");
        assertUnreadable(framed(registry.register("union", "AVRO", "['null','int']"), new byte[] {8}), "no union branch");
    }

    @Test
    void aRecursiveSchemaIsRefused() {
        int id = registry.register("list", "AVRO", "{'type':'record','name':'Node','fields':[{'name':'next','type':['null','Node']}]}");

        assertUnreadable(framed(id, new byte[1]), "Node contains itself");
    }
}
