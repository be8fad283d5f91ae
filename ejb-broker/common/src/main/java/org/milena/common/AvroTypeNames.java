package org.milena.common;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Avro before 1.12.2 read <code>{"type": "Address"}</code> as the name {@code "Address"}, and ignored its other members. Later versions refuse it,
 * but stored schemas and the clients of other languages use that form.
 */
public final class AvroTypeNames {
    private static final Set<String> WITHOUT_CHILDREN =
            Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string", "enum", "fixed");

    private AvroTypeNames() {
    }

    /**
     * Returns the schema with a plain name for each such object. Defaults and other properties stay as they are.
     *
     * @param schema JSON as maps, lists and scalars, of a bounded depth
     */
    public static Object unwrap(Object schema) {
        if (!(schema instanceof Map<?, ?> members && members.get("type") instanceof String type)) {
            return withItems(schema, AvroTypeNames::unwrap);
        }
        return switch (type) {
            case "record", "error" ->
                    withMember(schema, "fields", fields -> withItems(fields, field -> withMember(field, "type", AvroTypeNames::unwrap)));
            case "array" -> withMember(schema, "items", AvroTypeNames::unwrap);
            case "map" -> withMember(schema, "values", AvroTypeNames::unwrap);
            default -> WITHOUT_CHILDREN.contains(type) ? schema : type;
        };
    }

    private static Object withItems(Object json, UnaryOperator<Object> change) {
        return json instanceof List<?> items ? items.stream().map(change).toList() : json;
    }

    private static Object withMember(Object json, String name, UnaryOperator<Object> change) {
        if (!(json instanceof Map<?, ?> members)) {
            return json;
        }
        Map<Object, Object> copy = new LinkedHashMap<>(members);
        copy.computeIfPresent(name, (key, value) -> change.apply(value));
        return copy;
    }
}
