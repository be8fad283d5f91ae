package org.milena.sql.engine.query;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.conversion.DataStructureConverter;
import org.apache.flink.table.data.conversion.DataStructureConverters;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.types.Row;
import org.milena.sql.engine.format.Values;
import org.milena.sql.engine.statement.SortKey;
import org.milena.sql.message.ColumnValueDeserializer;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;
import org.milena.sql.protocol.Json;

/** Converts Flink's rows to JSON, and orders them. It is not thread-safe. */
final class RowCodec {
    /** A row that shares nothing with Flink's reused objects: all its columns as a JSON array, and the values of its sort keys. */
    record Encoded(String json, Object[] sortValues) {
    }

    private final DataStructureConverter<Object, Object> converter;
    private final List<LogicalType> types;
    private final List<RowData.FieldGetter> getters;
    private final List<Integer> projection;
    private final List<SortKey> order;

    RowCodec(DataType rowType, List<Integer> projection, List<SortKey> order) {
        this.converter = DataStructureConverters.getConverter(rowType);
        this.converter.open(RowCodec.class.getClassLoader());
        this.types = rowType.getLogicalType().getChildren();
        this.getters = IntStream.range(0, types.size()).mapToObj(i -> RowData.createFieldGetter(types.get(i).copy(true), i)).toList();
        this.projection = projection;
        this.order = order;
        for (SortKey key : order) {
            if (!types.get(key.column()).getChildren().isEmpty()) {
                throw new EngineException(ErrorCode.INVALID_STATEMENT, "ORDER BY cannot sort by the type " + types.get(key.column()) + ".");
            }
        }
    }

    Encoded encode(Row row) {
        RowData internal = (RowData) converter.toInternal(row);
        List<Object> values = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            values.add(Values.toJson(getters.get(i).getFieldOrNull(internal), types.get(i)));
        }
        Object[] sortValues = order.stream().map(key -> sortValue(getters.get(key.column()).getFieldOrNull(internal))).toArray();
        return new Encoded(new String(Json.bytes(values), StandardCharsets.UTF_8), sortValues);
    }

    /** Text is ordered by its code points, and the two zeros are equal. */
    private static Object sortValue(Object value) {
        if (value instanceof Double || value instanceof Float) {
            return ((Number) value).doubleValue() + 0.0;
        }
        return value instanceof StringData text ? text.toBytes().clone() : value instanceof byte[] bytes ? bytes.clone() : value;
    }

    /** Returns the columns that the statement selects. */
    List<JsonNode> project(Encoded row) {
        try (JsonParser parser = ColumnValueDeserializer.keepingNegativeZero(Json.MAPPER.createParser(row.json()))) {
            JsonNode values = Json.MAPPER.readTree(parser);
            return projection.stream().map(values::get).toList();
        } catch (IOException e) {
            throw new EngineException(ErrorCode.LIMIT, "A value of the result is too large or nested too deeply to be returned.", e);
        }
    }

    /** Orders rows by the sort keys. Ties are ordered by their text, so that only equal rows compare as equal. */
    int compare(Encoded left, Encoded right) {
        int result = 0;
        for (int i = 0; i < order.size() && result == 0; i++) {
            Object a = left.sortValues()[i];
            Object b = right.sortValues()[i];
            if (a == null || b == null) {
                result = a == b ? 0 : (a == null) == order.get(i).nullsFirst() ? -1 : 1;
            } else {
                result = order.get(i).descending() ? compareValues(b, a) : compareValues(a, b);
            }
        }
        return result != 0 ? result : left.json().compareTo(right.json());
    }

    @SuppressWarnings("unchecked")
    private static int compareValues(Object a, Object b) {
        return a instanceof byte[] bytes ? Arrays.compareUnsigned(bytes, (byte[]) b) : ((Comparable<Object>) a).compareTo(b);
    }
}
