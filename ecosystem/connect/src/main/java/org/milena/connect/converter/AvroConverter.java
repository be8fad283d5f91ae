package org.milena.connect.converter;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.data.Schema;

/** Reads and writes Avro in Confluent's wire format. */
public final class AvroConverter extends RegistryConverter {

    private final AvroEncoder encoder = new AvroEncoder();

    public AvroConverter() {
        super("AVRO");
    }

    @Override
    String schemaText(Schema schema, AbstractConfig config) {
        return AvroSchemaWriter.write(schema);
    }

    @Override
    String recordName(Schema struct) {
        return AvroSchemaWriter.recordName(struct);
    }

    @Override
    void encode(Schema schema, Object value, OutputStream into) throws IOException {
        encoder.encode(schema, value, into);
    }

    @Override
    Decoder decoder(String text, Map<String, String> references) {
        return new AvroDecoder(text, references.values());
    }
}
