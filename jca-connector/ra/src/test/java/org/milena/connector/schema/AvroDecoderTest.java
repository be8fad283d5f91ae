package org.milena.connector.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.common.http.HttpResponse;
import org.milena.schema.JsonValues;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;

/** A bean's Avro data is checked before the library allocates anything for it, and keeps its meaning in a generated class. */
class AvroDecoderTest {

    private static final String ALL_TYPES = """
            {'type':'record','name':'All','fields':[{'name':'a','type':'string'},{'name':'b','type':'bytes'},{'name':'c','type':'int'},
            {'name':'d','type':'long'},{'name':'e','type':'float'},{'name':'f','type':'double'},{'name':'g','type':'boolean'},
            {'name':'h','type':{'type':'enum','name':'E','symbols':['A','B']}},{'name':'i','type':{'type':'fixed','name':'F','size':3}},
            {'name':'j','type':{'type':'map','values':{'type':'array','items':'E'}}},{'name':'k','type':['null','All']}]}""";

    private static Object read(String schema, byte[] data, Class<?>... types) {
        String response = JsonValues.object().add("schema", schema.replace('\'', '"')).build().toString();
        try (SchemaReader reader = new SchemaReader(SchemaFormat.AVRO, (method, path, body) -> new HttpResponse(200, null, response),
                RecordPart.VALUE, Schema.class.getClassLoader(), List.of(types), null, AvroNames.MATCH)) {
            return reader.read("t", null, SchemaFrame.prefixed(1, data));
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whateverAvroWritesIsRead(boolean blocksHaveSizes) throws IOException {
        Schema schema = new Schema.Parser().parse(ALL_TYPES.replace('\'', '"'));
        for (Object value : new RandomData(schema, 50, 1L, true)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            Encoder out = blocksHaveSizes ? EncoderFactory.get().blockingBinaryEncoder(bytes, null) : EncoderFactory.get().binaryEncoder(bytes, null);
            new GenericDatumWriter<>(schema).write(value, out);
            out.flush();

            assertThat(read(ALL_TYPES, bytes.toByteArray())).isEqualTo(value);
        }
    }

    @Test
    void aGeneratedClassReadsAnArrayWhoseElementsHaveGrown() {
        AvroPrices read = (AvroPrices) read(AvroPrices.SCHEMA$.toString().replace("double", "int"), hex("04020400"), AvroPrices.class);

        assertThat(read.get(0)).hasToString("[1.0, 2.0]");
    }

    @Test
    void aGeneratedClassGetsTheWrittenValueExactlyOrNotAtAll() {
        String writer = """
                {'type':'record','name':'Renamed','aliases':['%s'],'fields':[{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},
                {'name':'new','type':'int'},{'name':'cost','aliases':['price'],
                'type':{'type':'bytes','logicalType':'decimal','precision':12,'scale':4}}]}""".formatted(AvroPayment.class.getName());
        AvroPayment read = (AvroPayment) read(writer, hex("0a 02 06030cdc"), AvroPayment.class);

        assertThat(read.get("price")).isEqualTo(new BigDecimal("19.99"));
        assertThat(read.get("at")).isEqualTo(Instant.ofEpochMilli(5));
        assertThat(read.get("fee")).isEqualTo(new BigDecimal("0.65"));
        assertThat(read.get("note")).isNull();
        assertThatThrownBy(() -> read(writer, hex("0a 02 06030cdd"), AvroPayment.class))
                .hasMessageEndingWith("cost: it is written as decimal(12,4), and decimal(10,2) cannot hold the value exactly");
        assertThatThrownBy(() -> read(writer.replace("'at'", "'on'"), hex("0a 02 06030cdc"), AvroPayment.class))
                .hasMessageEndingWith("at: the field is not in the data and has no default value");
    }

    @Test
    void aSchemaThatDiffersOnlyInAScaleIsAnotherVersion() {
        String writer = AvroPayment.SCHEMA$.toString().replace("\"scale\":2", "\"scale\":0");

        assertThat(((AvroPayment) read(writer, hex("0213 00 0200 00"), AvroPayment.class)).get("price")).isEqualTo(new BigDecimal("19.00"));
    }

    @Test
    void eachRecordTypeGetsItsOwnClass() {
        String lookalike = AvroPrices.SCHEMA$.toString().replace("AvroPrices", "Weights");
        String union = "[" + AvroPayment.SCHEMA$ + "," + AvroPrices.SCHEMA$ + "," + lookalike + "]";

        assertThat(read(union, hex("00 0201 00 0201 00"), AvroPrices.class, AvroPayment.class)).isInstanceOf(AvroPayment.class);
        assertThat(read(union, hex("02 00"), AvroPrices.class, AvroPayment.class)).isInstanceOf(AvroPrices.class);
        assertThatThrownBy(() -> read(union, hex("04 00"), AvroPrices.class)).hasMessageContaining("Weights, not a");
        assertThatThrownBy(() -> read(lookalike, hex("00"), AvroPrices.class)).hasMessageContaining("Weights, not a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'old'"})
    void schemasThatOnlyALenientRegistryAcceptsAreRead(String aliases) {
        String schema = """
                {'type':'record','name':'Row','namespace':'shop-db','fields':[{'name':'a-1','aliases':[%s],'type':'int','default':null},
                {'name':'b','type':{'type':'enum','name':'E','symbols':['X']}},{'name':'c','type':{'type':'E'}}]}""".formatted(aliases);

        assertThat(((GenericRecord) read(schema, hex("06 00 00"))).get("a-1")).isEqualTo(3);
        assertThat(read(AvroPrices.SCHEMA$.toString().replace("org.milena", "shop-db"), hex("00"), AvroPrices.class)).isInstanceOf(AvroPrices.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string'                                                        | 80808080 0e    | a length of 1879048192 bytes
            {'type':'map','values':'int'}                                   | 02 80808080 0e | a length of 1879048192 bytes
            {'type':'fixed','name':'F','size':2000000000}                   | 00             | a length of 2000000000 bytes
            {'type':'array','items':'int'}                                  | 80808080 0e 02 | more items than the data can hold
            {'type':'array','items':'null'}                                 | 80808080 0e 00 | more items than the data can hold
            {'type':'array','items':'int'}                                  | 01 04 02 00    | a block does not have the 2 bytes
            ['null','int']                                                  | 04             | no union branch 2
            {'type':'record','name':'R','fields':[{'name':'r','type':'R'}]} | 00             | nested more than
            """)
    void damagedDataIsRefused(String schema, String hex, String reason) {
        assertThatThrownBy(() -> read(schema, hex(hex))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
