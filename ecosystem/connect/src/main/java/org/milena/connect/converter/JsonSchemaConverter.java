package org.milena.connect.converter;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.data.Schema;
import org.milena.common.config.ConfigKeys;

/** Reads and writes JSON with a JSON Schema, in Confluent's wire format. */
public final class JsonSchemaConverter extends RegistryConverter {

    static final String ADDITIONAL_PROPERTIES = "object.additional.properties";

    public JsonSchemaConverter() {
        super("JSON");
    }

    @Override
    public ConfigDef config() {
        return keys().toConfigDef();
    }

    static ConfigKeys keys() {
        ConfigKeys keys = ConverterSettings.keys();
        keys.key(ADDITIONAL_PROPERTIES, ConfigDef.Type.BOOLEAN, "false").low()
                .add("JSON Schema only: whether registered schemas allow properties that they do not list. If false, adding an optional field is "
                        + "backward compatible; if true, removing a field is.");
        return keys;
    }

    @Override
    String schemaText(Schema schema, AbstractConfig config) {
        return new JsonSchemaWriter(config.getBoolean(ADDITIONAL_PROPERTIES)).write(schema);
    }

    @Override
    String recordName(Schema struct) {
        return struct.name();
    }

    @Override
    void encode(Schema schema, Object value, OutputStream into) throws IOException {
        JsonDecoder.JSON.writeValue(into, JsonEncoder.encode(schema, value));
    }

    @Override
    Decoder decoder(String text, Map<String, String> references) throws IOException {
        return new JsonDecoder(text, references);
    }
}
