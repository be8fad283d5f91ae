package org.milena.sql.engine.expression.function;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.LogicalType;
import org.milena.sql.engine.format.Values;

/** Functions on whole arrays, maps and rows. */
public final class Composites extends ScalarReplacement {

    private static final long serialVersionUID = 1;

    private final List<LogicalType> arguments;

    Composites(Replacement function, SpecializedContext context) {
        super(function, context);
        this.arguments = context.getCallContext().getArgumentDataTypes().stream().map(DataType::getLogicalType).toList();
    }

    /** Compares two values of one type. As in PostgreSQL, a NULL part equals a NULL part; in Flink it makes a value differ from itself. */
    public Boolean eval(Object left, Object right) {
        return left == null || right == null ? null : Values.toJson(left, arguments.get(0)).equals(Values.toJson(right, arguments.get(1)));
    }

    /** Copies a map that one of Flink's functions has built. That may have a key twice, and Flink's own code cannot look one up in it. */
    public MapData eval(MapData map) {
        if (map == null) {
            return null;
        }
        ArrayData.ElementGetter key = ArrayData.createElementGetter(type.getChildren().get(0).copy(true));
        ArrayData.ElementGetter value = ArrayData.createElementGetter(type.getChildren().get(1).copy(true));
        ArrayData keys = map.keyArray();
        ArrayData values = map.valueArray();
        Map<Object, Object> entries = new LinkedHashMap<>();
        for (int i = 0; i < map.size(); i++) {
            entries.put(key.getElementOrNull(keys, i), value.getElementOrNull(values, i));
        }
        return new GenericMapData(entries);
    }
}
