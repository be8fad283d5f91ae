package org.milena.sql.engine.format;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.milena.schema.SchemaLimits;

/** Reads and writes JSON as maps, lists and scalars. Numbers keep all their digits. */
final class Json {

    static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(SchemaLimits.MAX_DEPTH)
                            .maxTokenCount(2L * SchemaLimits.MAX_VALUES).build())
                    .build())
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .addModule(new SimpleModule().addSerializer(Instant.class, ToStringSerializer.instance))
            .build();

    /** Arithmetic on a number such as 1e999999999 would expand its exponent. */
    private static final int MAX_EXPONENT = 1000;

    private Json() {
    }

    /** Returns null, or a Map, List, String, Boolean, Long or BigDecimal; or a Double for -0.0, which no BigDecimal holds. */
    static Object read(byte[] bytes, int from) throws UnreadableException {
        try (JsonParser parser = MAPPER.getFactory().createParser(bytes, from, bytes.length - from)) {
            if (parser.nextToken() == null) {
                throw new UnreadableException("it is empty, but JSON is expected");
            }
            Object value = value(parser);
            if (parser.nextToken() != null) {
                throw new UnreadableException("it is not valid JSON (text follows the first value)");
            }
            return value;
        } catch (IOException | NumberFormatException e) {
            String reason = e instanceof JacksonException json ? json.getOriginalMessage() : e.getMessage();
            throw new UnreadableException("it is not valid JSON (" + Values.shorten(reason.split(": was expecting| \\(start marker", 2)[0]) + ")");
        }
    }

    /** Returns the structure, number or boolean that a STRING column holds as JSON, or else the argument. */
    static Object parsedOrText(Object text) {
        try {
            Object value = text instanceof String json ? read(json.getBytes(StandardCharsets.UTF_8), 0) : null;
            return value == null || value instanceof String ? text : value;
        } catch (UnreadableException e) {
            return text;
        }
    }

    private static Object value(JsonParser parser) throws IOException {
        switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> members = new LinkedHashMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    members.put(name, value(parser));
                }
                return members;
            }
            case START_ARRAY -> {
                List<Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(value(parser));
                }
                return elements;
            }
            case VALUE_NUMBER_INT -> {
                return parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? parser.getDecimalValue() : (Object) parser.getLongValue();
            }
            case VALUE_NUMBER_FLOAT -> {
                BigDecimal number = moderate(parser.getDecimalValue());
                return number.signum() == 0 && parser.getText().startsWith("-") ? (Object) (-0.0) : number;
            }
            case VALUE_TRUE, VALUE_FALSE -> {
                return parser.getBooleanValue();
            }
            default -> {
                return parser.currentToken() == JsonToken.VALUE_NULL ? null : parser.getText();
            }
        }
    }

    /** @throws NumberFormatException if the exponent is too large to calculate with */
    static BigDecimal moderate(BigDecimal number) {
        if (Math.abs((long) number.scale()) > MAX_EXPONENT) {
            throw new NumberFormatException("an exponent is out of range");
        }
        return number;
    }

    static String write(Object value) throws UnreadableException {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UnreadableException("it cannot be written as JSON (" + e.getOriginalMessage() + ")");
        }
    }
}
