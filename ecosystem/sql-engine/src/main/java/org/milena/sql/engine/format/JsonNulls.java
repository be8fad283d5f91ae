package org.milena.sql.engine.format;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;

/**
 * Decides which NULL fields of a row are written as null under a JSON Schema, and which are left out. SQL has one NULL for both. A null that the
 * property accepts is never left out if the property has a default, which a reader would take instead.
 */
record JsonNulls(JsonPlace root, LogicalType type) {

    /** Which nulls are written, in the order to try. Keywords such as {@code oneOf} and {@code dependencies} can refuse a property's presence. */
    enum Kept {
        ACCEPTED,
        /** For alternatives of which only some accept a null. */
        ALL,
        REQUIRED_OR_WITH_DEFAULT,
        WITH_DEFAULT
    }

    /** Returns a copy of a plain value without the other nulls. */
    Object keep(Kept kept, Object value) {
        return keep(kept, value, type, root);
    }

    private static Object keep(Kept kept, Object value, LogicalType type, JsonPlace place) {
        if (value instanceof List<?> elements && type instanceof ArrayType array) {
            return elements.stream().map(element -> keep(kept, element, array.getElementType(), place.items())).toList();
        }
        if (!(value instanceof Map<?, ?> members)) {
            return value;
        }
        Map<Object, Object> result = new LinkedHashMap<>(members);
        if (type instanceof MapType map) {
            result.replaceAll((name, member) -> keep(kept, member, map.getValueType(), place.member((String) name)));
        } else if (type instanceof RowType row) {
            for (RowType.RowField field : row.getFields()) {
                String name = field.getName();
                if (members.get(name) != null) {
                    result.put(name, keep(kept, members.get(name), field.getType(), place.member(name)));
                } else if (!isKept(kept, place, name)) {
                    result.remove(name);
                }
            }
        }
        return result;
    }

    private static boolean isKept(Kept kept, JsonPlace object, String name) {
        JsonPlace property = object.member(name);
        if (kept != Kept.ALL && !property.acceptsNull()) {
            return false;
        }
        boolean hasDefault = !property.keyword("default").isMissingNode();
        return switch (kept) {
            case ACCEPTED, ALL -> true;
            case REQUIRED_OR_WITH_DEFAULT -> hasDefault || object.requires(name);
            case WITH_DEFAULT -> hasDefault;
        };
    }
}
