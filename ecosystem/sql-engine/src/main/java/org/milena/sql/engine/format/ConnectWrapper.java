package org.milena.sql.engine.format;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.FloatType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.milena.sql.engine.format.Shape.Sample;

/** Reads what Connect's JsonConverter writes with {@code schemas.enable}: each record has its own schema. It is used by one thread. */
public final class ConnectWrapper {

    private Object lastSchema;
    private ConnectType lastType;

    /** Whether more than half of the samples are wrapped. */
    public static boolean wraps(List<Sample> samples) {
        return 2 * wrappers(samples).size() > samples.size();
    }

    /** Returns the shape that has the fields of all the samples' schemas. If they have none, it is inferred from the payloads. */
    public static Shape shape(List<Sample> samples) {
        List<Map<?, ?>> wrappers = wrappers(samples);
        LogicalType type = wrappers.stream().map(wrapper -> wrapper.get("schema")).filter(Objects::nonNull).distinct()
                .map(schema -> type(schema, 0).sql()).reduce(ColumnTypes::wider)
                .orElseGet(() -> JsonInference.of(wrappers.stream().map(wrapper -> wrapper.get("payload")).toList()));
        return new Shape(Format.JSON, List.of(), false, type, new Reading(true, true, false, null, null));
    }

    /** Returns the number of different schemas that the samples have. */
    public static long countSchemas(List<Sample> samples) {
        return wrappers(samples).stream().map(wrapper -> wrapper.get("schema")).distinct().count();
    }

    private static List<Map<?, ?>> wrappers(List<Sample> samples) {
        return samples.stream().flatMap(sample -> Shape.jsonObject(sample.bytes()).stream()).filter(ConnectWrapper::isWrapper).toList();
    }

    private static boolean isWrapper(Map<?, ?> object) {
        return object.size() == 2 && object.containsKey("payload") && object.containsKey("schema")
                && (object.get("schema") == null || object.get("schema") instanceof Map<?, ?> schema && schema.get("type") instanceof String);
    }

    Object payload(byte[] bytes) throws UnreadableException {
        if (!(Json.read(bytes, 0) instanceof Map<?, ?> wrapper) || !isWrapper(wrapper)) {
            throw new UnreadableException("it does not have exactly the members schema and payload, which the format connect-json requires");
        }
        if (lastType == null || !Objects.equals(lastSchema, wrapper.get("schema"))) {
            lastSchema = wrapper.get("schema");
            lastType = type(lastSchema, 0);
        }
        return lastType.convert(wrapper.get("payload"));
    }

    private static ConnectType type(Object declared, int depth) {
        Map<?, ?> schema = object(declared);
        Map<?, ?> parameters = object(schema.get("parameters"));
        ConnectType type = ConnectType.named(String.valueOf(schema.get("name")), parameters.get("scale"), parameters.get(ConnectType.PRECISION))
                .orElseGet(() -> physical(schema, depth));
        return depth > ColumnTypes.MAX_DEPTH ? new ConnectType(ColumnTypes.STRING, type.conversion()) : type;
    }

    /** Small integers are an INT, as in the other formats. */
    private static ConnectType physical(Map<?, ?> schema, int depth) {
        return switch (String.valueOf(schema.get("type"))) {
            case "boolean" -> ConnectType.plain(new BooleanType());
            case "int8", "int16", "int32" -> ConnectType.plain(new IntType());
            case "int64" -> ConnectType.plain(new BigIntType());
            case "float" -> ConnectType.plain(new FloatType());
            case "double" -> ConnectType.plain(new DoubleType());
            case "bytes" -> ConnectType.base64();
            case "array" -> ConnectType.array(type(schema.get("items"), depth + 1));
            case "map" -> ConnectType.map(type(schema.get("keys"), depth + 1), type(schema.get("values"), depth + 1));
            case "struct" -> struct(schema.get("fields") instanceof List<?> fields ? fields : List.of(), depth);
            default -> ConnectType.plain(ColumnTypes.STRING);
        };
    }

    private static ConnectType struct(List<?> declared, int depth) {
        Map<String, ConnectType> fields = new LinkedHashMap<>();
        Map<String, Object> defaults = new HashMap<>();
        for (Object field : declared) {
            if (object(field).get("field") instanceof String name && !name.isBlank()) {
                fields.put(name, type(field, depth + 1));
                defaults.computeIfAbsent(name, any -> object(field).get("default"));
            }
        }
        return ConnectType.struct(fields, defaults);
    }

    private static Map<?, ?> object(Object value) {
        return value instanceof Map<?, ?> members ? members : Map.of();
    }
}
