package org.milena.sql.engine.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.data.MapData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/**
 * Writes rows in the schema that {@link AvroTypes#toSchema} generates for their types. That is the default format of results, so it skips the
 * detour through JSON that any other schema takes. It is used by one thread.
 */
final class AvroRowWriter {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final Encoder out = EncoderFactory.get().binaryEncoder(bytes, null);
    private final Writer root;

    /** Writes an internal value of one type. */
    private interface Writer {
        void write(Object value) throws IOException;
    }

    AvroRowWriter(List<LogicalType> types, List<RowData.FieldGetter> getters) {
        this.root = record(types, getters);
    }

    byte[] payload(RowData row) throws UnreadableException {
        try {
            out.flush();
            bytes.reset();
            root.write(row);
            out.flush();
            return bytes.toByteArray();
        } catch (ArithmeticException e) {
            throw new UnreadableException("a timestamp is outside the range of Avro's nanoseconds");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Writer record(List<LogicalType> types, List<RowData.FieldGetter> getters) {
        List<Writer> fields = types.stream().map(this::optional).toList();
        return row -> {
            for (int i = 0; i < fields.size(); i++) {
                fields.get(i).write(getters.get(i).getFieldOrNull((RowData) row));
            }
        };
    }

    private Writer optional(LogicalType type) {
        Writer present = present(type);
        return value -> {
            out.writeIndex(value == null ? 0 : 1);
            if (value != null) {
                present.write(value);
            }
        };
    }

    private Writer present(LogicalType type) {
        return switch (type.getTypeRoot()) {
            case BOOLEAN -> value -> out.writeBoolean((Boolean) value);
            case TINYINT, SMALLINT, INTEGER, BIGINT, DATE, TIME_WITHOUT_TIME_ZONE -> value -> out.writeLong(((Number) value).longValue());
            case FLOAT -> value -> out.writeFloat((Float) value);
            case DOUBLE -> value -> out.writeDouble((Double) value);
            case BINARY, VARBINARY -> value -> out.writeBytes((byte[]) value);
            case DECIMAL -> value -> out.writeBytes(((DecimalData) value).toBigDecimal().setScale(LogicalTypeChecks.getScale(type)).unscaledValue()
                    .toByteArray());
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> timestamp(LogicalTypeChecks.getPrecision(type));
            case ARRAY -> collection(null, type.getChildren().get(0));
            case MAP, MULTISET -> collection(type.getChildren().get(0), Values.mapValueType(type));
            case ROW -> {
                List<RowData.FieldGetter> getters = new ArrayList<>();
                type.getChildren().forEach(child -> getters.add(RowData.createFieldGetter(child.copy(true), getters.size())));
                yield record(type.getChildren(), getters);
            }
            default -> value -> out.writeBytes(((StringData) value).toBytes());
        };
    }

    private Writer timestamp(int precision) {
        return precision <= 3 ? value -> out.writeLong(((TimestampData) value).getMillisecond())
                : value -> out.writeLong(Timestamps.count(((TimestampData) value).toInstant(), precision).longValueExact());
    }

    /** @param keyType null for an array */
    private Writer collection(LogicalType keyType, LogicalType elementType) {
        ArrayData.ElementGetter keys = keyType == null ? null : ArrayData.createElementGetter(keyType.copy(true));
        ArrayData.ElementGetter elements = ArrayData.createElementGetter(elementType.copy(true));
        Writer element = optional(elementType);
        return value -> {
            ArrayData keyArray = keys == null ? null : ((MapData) value).keyArray();
            ArrayData array = keys == null ? (ArrayData) value : ((MapData) value).valueArray();
            out.setItemCount(array.size());
            for (int i = 0; i < array.size(); i++) {
                if (keys != null) {
                    out.writeString(String.valueOf(Values.toJson(keys.getElementOrNull(keyArray, i), keyType)));
                }
                element.write(elements.getElementOrNull(array, i));
            }
            out.writeArrayEnd();
        };
    }
}
