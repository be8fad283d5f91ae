package org.milena.sql.engine.format;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.RowType;

/** Finds the fields of decoded values that have no column, at any depth. */
final class UnknownFields {

    private final String path;
    /** The fields of a ROW; none for any other type. */
    private final Map<String, UnknownFields> fields = new HashMap<>();
    /** For the elements of an array or the values of a map; otherwise null. */
    private final UnknownFields elements;

    UnknownFields(RowType columns) {
        this("", columns);
    }

    private UnknownFields(String path, LogicalType type) {
        this.path = path;
        this.elements = type.isAnyOf(LogicalTypeRoot.ARRAY, LogicalTypeRoot.MAP)
                ? new UnknownFields(path, type.getChildren().get(type.getChildren().size() - 1)) : null;
        if (type instanceof RowType row) {
            row.getFields().forEach(field -> fields.put(field.getName(), new UnknownFields(path + field.getName() + ".", field.getType())));
        }
    }

    /** Returns the names, with dots, of those that are not null. */
    List<String> in(Object value) {
        List<String> found = new ArrayList<>();
        collect(value, found);
        return found;
    }

    private void collect(Object value, List<String> found) {
        if (elements != null) {
            Object all = value instanceof Map<?, ?> entries ? entries.values() : value;
            if (all instanceof Collection<?> each) {
                each.forEach(element -> elements.collect(element, found));
            }
        } else if (!fields.isEmpty() && value instanceof Map<?, ?> members) {
            for (Map.Entry<?, ?> member : members.entrySet()) {
                UnknownFields field = fields.get(member.getKey().toString());
                if (field != null) {
                    field.collect(member.getValue(), found);
                } else if (member.getValue() != null) {
                    found.add(path + member.getKey());
                }
            }
        }
    }
}
