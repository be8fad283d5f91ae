package org.milena.connect.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Translates one Connect schema to Avro. Records without a name get the names that Confluent's converter uses, because Avro requires equal
 * names for compatibility and a subject may already have that converter's versions.
 */
final class AvroSchemaWriter {

    static final String NAME = "connect.name";
    /** A field's name in Connect, if Avro does not allow it. */
    static final String FIELD_NAME = "connect.field.name";
    static final String PRECISION = "connect.decimal.precision";
    static final int DEFAULT_PRECISION = 64;
    static final String UNNAMED = "io.confluent.connect.avro.ConnectDefault";
    static final String MAP_ENTRY = "io.confluent.connect.avro.MapEntry";

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Set<String> PRIMITIVES = Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");

    /** The Avro name of each struct defined so far, by everything that its definition contains. */
    private final Map<List<Object>, String> defined = new HashMap<>();
    private final Set<String> names = new HashSet<>();

    private AvroSchemaWriter() {
    }

    /** The top level is never a union with null, because a null key or value is written as a null. */
    static String write(Schema schema) {
        return new AvroSchemaWriter().required(schema, 0).toString();
    }

    /** The position of null in the union of an optional type. Avro requires a default to be of the first branch. */
    static int nullBranch(Schema optional) {
        return hasDefault(optional) ? 1 : 0;
    }

    private static boolean hasDefault(Schema schema) {
        Object value = schema.defaultValue();
        return value != null && switch (schema.type()) {
            case FLOAT32, FLOAT64 -> Double.isFinite(((Number) value).doubleValue());
            case ARRAY -> ((List<?>) value).isEmpty();
            case MAP -> ((Map<?, ?>) value).isEmpty();
            case STRUCT -> false;
            default -> true;
        };
    }

    private JsonNode type(Schema schema, int depth) {
        JsonNode type = required(schema, depth);
        return schema.isOptional() ? JSON.arrayNode().add(type).insert(nullBranch(schema), "null") : type;
    }

    private JsonNode required(Schema schema, int depth) {
        ConnectTypes.checkDepth(depth);
        ObjectNode type = JSON.objectNode();
        switch (schema.type()) {
            case INT8, INT16 -> type.put("type", "int").put(ConnectTypes.TYPE, schema.type().getName());
            case INT32 -> type.put("type", "int");
            case INT64 -> type.put("type", "long");
            case FLOAT32 -> type.put("type", "float");
            case FLOAT64 -> type.put("type", "double");
            case BOOLEAN, STRING, BYTES -> type.put("type", schema.type().getName());
            case ARRAY -> type.put("type", "array").set("items", type(schema.valueSchema(), depth + 1));
            case MAP -> map(schema, type, depth);
            default -> {
                List<Object> definition = Arrays.asList(schema.name(), schema.version(), schema.doc(), schema.parameters(), schema.fields());
                String known = defined.get(definition);
                if (known != null && known.contains(".")) { // inside a namespace, Avro cannot refer to a name that has none
                    return JSON.textNode(known);
                }
                defined.put(definition, struct(schema, type, depth));
            }
        }
        addLogicalType(schema, type);
        ConnectTypes.writeAttributes(schema, type);
        if (schema.doc() != null) {
            type.put("connect.doc", schema.doc());
        }
        if (schema.name() != null) {
            type.put(NAME, schema.name());
        }
        return type.size() == 1 ? type.get("type") : type;
    }

    private void map(Schema schema, ObjectNode type, int depth) {
        if (ConnectTypes.hasStringKeys(schema)) {
            type.put("type", "map").set("values", type(schema.valueSchema(), depth + 1));
            return;
        }
        ObjectNode entry = type.put("type", "array").put(ConnectTypes.TYPE, "map").putObject("items");
        startRecord(MAP_ENTRY, entry);
        ArrayNode fields = entry.putArray("fields");
        fields.addObject().put("name", "key").set("type", type(schema.keySchema(), depth + 1));
        fields.addObject().put("name", "value").set("type", type(schema.valueSchema(), depth + 1));
    }

    private String struct(Schema schema, ObjectNode type, int depth) {
        String name = startRecord(recordName(schema), type);
        ArrayNode fields = type.putArray("fields");
        Set<String> taken = schema.fields().stream().map(Field::name).filter(each -> each.equals(identifier(each))).collect(Collectors.toSet());
        for (Field field : schema.fields()) {
            ObjectNode node = fields.addObject().put("name", field.name());
            if (!identifier(field.name()).equals(field.name())) {
                node.put("name", unused(identifier(field.name()), taken)).put(FIELD_NAME, field.name());
            }
            node.set("type", type(field.schema(), depth + 1));
            if (hasDefault(field.schema())) {
                node.set("default", defaultOf(field.schema()));
            } else if (field.schema().isOptional()) {
                node.putNull("default");
            }
        }
        return name;
    }

    /** Two different structs may share a name in Connect but not in Avro, so the later one gets a number. */
    private String startRecord(String wanted, ObjectNode type) {
        String name = unused(wanted, names);
        int dot = name.lastIndexOf('.');
        type.put("type", "record").put("name", name.substring(dot + 1)).put("namespace", name.substring(0, Math.max(0, dot)));
        return name;
    }

    static String recordName(Schema struct) {
        if (struct.name() == null) {
            return UNNAMED;
        }
        String name = Arrays.stream(struct.name().split("\\.", -1)).map(AvroSchemaWriter::identifier).collect(Collectors.joining("."));
        return PRIMITIVES.contains(name.substring(name.lastIndexOf('.') + 1)) ? name + "_" : name;
    }

    private static String unused(String wanted, Set<String> taken) {
        String name = wanted;
        for (int number = 2; !taken.add(name); number++) {
            name = wanted + number;
        }
        return name;
    }

    /** Like Avro's Java library, this allows the letters of all scripts. */
    private static String identifier(String name) {
        StringBuilder result = new StringBuilder(name.isEmpty() || Character.isDigit(name.charAt(0)) ? "_" : "");
        name.chars().forEach(c -> result.append(Character.isLetterOrDigit(c) ? (char) c : '_'));
        return result.toString();
    }

    private static void addLogicalType(Schema schema, ObjectNode type) {
        if (ConnectTypes.isDecimal(schema)) {
            int scale = ConnectTypes.scale(schema);
            if (scale >= 0) { // Avro's decimals have no negative scale; the parameters still carry it
                int precision = Integer.parseInt(schema.parameters().getOrDefault(PRECISION, String.valueOf(DEFAULT_PRECISION)));
                type.put("logicalType", "decimal").put("scale", scale).put("precision", Math.max(precision, scale));
            }
        } else if (Date.LOGICAL_NAME.equals(schema.name())) {
            type.put("logicalType", "date");
        } else if (Time.LOGICAL_NAME.equals(schema.name())) {
            type.put("logicalType", "time-millis");
        } else if (Timestamp.LOGICAL_NAME.equals(schema.name())) {
            type.put("logicalType", "timestamp-millis");
        }
    }

    private static JsonNode defaultOf(Schema schema) {
        Object value = schema.defaultValue();
        return switch (schema.type()) {
            case INT8, INT16 -> JSON.numberNode(((Number) value).intValue());
            case INT32 -> JSON.numberNode(ConnectTypes.int32(schema, value));
            case INT64 -> JSON.numberNode(ConnectTypes.int64(schema, value));
            case FLOAT32, FLOAT64 -> JSON.numberNode(((Number) value).doubleValue());
            case BOOLEAN -> JSON.booleanNode((Boolean) value);
            case STRING -> JSON.textNode((String) value);
            case BYTES -> JSON.textNode(new String(ConnectTypes.bytes(schema, value), StandardCharsets.ISO_8859_1));
            case MAP -> ConnectTypes.hasStringKeys(schema) ? JSON.objectNode() : JSON.arrayNode();
            default -> JSON.arrayNode();
        };
    }
}
