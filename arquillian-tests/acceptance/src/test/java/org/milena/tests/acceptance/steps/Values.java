package org.milena.tests.acceptance.steps;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;

/** Record values in JSON and in the registry's wire format, encoded and decoded without Milena's code. */
final class Values {

    private static final int PREFIX_BYTES = 5;

    private Values() { }

    /** An Avro record schema whose fields are integers with a default, so any two of them are compatible. */
    static String avroSchema(String... fields) {
        SchemaBuilder.FieldAssembler<Schema> record = SchemaBuilder.record("Value").fields();
        Stream.of(fields).forEach(field -> record.name(field).type().intType().intDefault(0));
        return record.endRecord().toString();
    }

    /** A value of an {@link #avroSchema}. */
    static byte[] avro(int schemaId, int... fields) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(ByteBuffer.allocate(PREFIX_BYTES).put((byte) 0).putInt(schemaId).array());
        for (int field : fields) {
            EncoderFactory.get().directBinaryEncoder(out, null).writeInt(field);
        }
        return out.toByteArray();
    }

    static int schemaId(byte[] value) {
        return ByteBuffer.wrap(value).getInt(1);
    }

    static byte[] payload(byte[] value) {
        return Arrays.copyOfRange(value, PREFIX_BYTES, value.length);
    }

    static BinaryDecoder avroDecoder(byte[] value) {
        return DecoderFactory.get().binaryDecoder(payload(value), null);
    }

    /** Some members of a JSON object, separated by spaces. */
    static String members(JsonNode object, String... names) {
        return Stream.of(names).map(name -> object.required(name).asText()).collect(Collectors.joining(" "));
    }
}
