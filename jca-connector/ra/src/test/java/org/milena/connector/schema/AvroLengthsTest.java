package org.milena.connector.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.avro.util.RandomData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bean's Avro data is checked before the library allocates anything for it. */
class AvroLengthsTest {

    private static final String ALL_TYPES = """
            {'type':'record','name':'All','fields':[{'name':'a','type':'string'},{'name':'b','type':'bytes'},{'name':'c','type':'int'},
            {'name':'d','type':'long'},{'name':'e','type':'float'},{'name':'f','type':'double'},{'name':'g','type':'boolean'},
            {'name':'h','type':{'type':'enum','name':'E','symbols':['A','B']}},{'name':'i','type':{'type':'fixed','name':'F','size':3}},
            {'name':'j','type':{'type':'map','values':{'type':'array','items':'E'}}},{'name':'k','type':['null','All']}]}""";

    private static Object read(String schema, byte[] data) {
        return new AvroDecoder(new Library(Schema.class.getClassLoader()), null, "value", null)
                .forWriter(new RegistryClient.Schema("AVRO", schema.replace('\'', '"'), List.of())).apply(ByteBuffer.wrap(data));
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
        var writer = new RegistryClient.Schema("AVRO", AvroPrices.SCHEMA$.toString().replace("double", "int"), List.of());
        AvroDecoder decoder = new AvroDecoder(new Library(Schema.class.getClassLoader()), null, "value", AvroPrices.class);
        try {
            AvroPrices read = (AvroPrices) decoder.forWriter(writer).apply(ByteBuffer.wrap(HexFormat.of().parseHex("04020400")));

            assertThat(read.get(0)).hasToString("[1.0, 2.0]");
        } finally {
            decoder.close();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string'                                                        | 80808080 0e    | a length of 1879048192 bytes
            {'type':'map','values':'int'}                                   | 02 80808080 0e | a length of 1879048192 bytes
            {'type':'fixed','name':'F','size':2000000000}                   | 00             | a length of 2000000000 bytes
            {'type':'array','items':'int'}                                  | 80808080 0e 02 | ends too early
            {'type':'array','items':'null'}                                 | 80808080 0e 00 | too many values
            {'type':'array','items':'int'}                                  | 01 04 02 00    | a block does not have the 2 bytes
            ['null','int']                                                  | 04             | no union branch 2
            {'type':'record','name':'R','fields':[{'name':'r','type':'R'}]} | 00             | nested more than
            """)
    void damagedDataIsRefused(String schema, String hex, String reason) {
        assertThatThrownBy(() -> read(schema, HexFormat.of().parseHex(hex.replace(" ", "")))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }
}
