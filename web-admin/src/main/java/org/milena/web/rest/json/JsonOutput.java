package org.milena.web.rest.json;

import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonGenerator;
import jakarta.json.stream.JsonGeneratorFactory;
import java.io.OutputStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serializes Java records as JSON objects, with the fields in the order of the components. An empty {@link Optional} is omitted, whereas null is
 * written. Integers are written in full, whatever their size.
 */
public final class JsonOutput {

    private static final JsonGeneratorFactory GENERATORS = JsonProvider.provider().createGeneratorFactory(Map.of());

    private JsonOutput() {
    }

    /** Does not close the stream. */
    public static void write(Record value, OutputStream out) {
        JsonGenerator json = GENERATORS.createGenerator(out, StandardCharsets.UTF_8);
        write(json, value);
        json.flush();
    }

    private static void write(JsonGenerator json, Object value) {
        if (value == null) {
            json.writeNull();
        } else if (value instanceof Record object) {
            json.writeStartObject();
            for (RecordComponent component : RecordComponents.of(object.getClass()).all()) {
                writeField(json, component.getName(), RecordComponents.value(component, object));
            }
            json.writeEnd();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            list.forEach(each -> write(json, each));
            json.writeEnd();
        } else if (value instanceof Map<?, ?> map) {
            json.writeStartObject();
            map.forEach((name, each) -> writeField(json, name.toString(), each));
            json.writeEnd();
        } else {
            writeScalar(json, value);
        }
    }

    private static void writeField(JsonGenerator json, String name, Object value) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> writeField(json, name, present));
        } else {
            json.writeKey(name);
            write(json, value);
        }
    }

    private static void writeScalar(JsonGenerator json, Object value) {
        if (value instanceof JsonValue jsonValue) {
            json.write(jsonValue);
        } else if (value instanceof Boolean bool) {
            json.write(bool);
        } else if (value instanceof Double number) {
            json.write(number);
        } else if (value instanceof Number number) {
            json.write(number.longValue());
        } else if (value instanceof Enum<?> constant) {
            json.write(EnumNames.of(constant));
        } else if (value instanceof String || value instanceof Instant) {
            json.write(value.toString());
        } else {
            throw new IllegalArgumentException("No JSON mapping exists for " + value.getClass());
        }
    }
}
