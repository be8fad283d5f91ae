package org.milena.sql.engine.format;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.JsonProperties;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DateType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.FloatType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.TimeType;
import org.apache.flink.table.types.logical.TimestampType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;

/** Maps Avro types to SQL types and back. A union of several types and a recursive record become a STRING. */
final class AvroTypes {

    private final Set<String> enclosing = new HashSet<>();
    private int types;

    private AvroTypes() {
    }

    static LogicalType toSql(Schema schema) {
        return new AvroTypes().map(schema, 0);
    }

    /** Returns the other branch of a union with null, or else the schema itself. */
    static Schema withoutNull(Schema schema) {
        List<Schema> branches = schema.isUnion() ? schema.getTypes().stream().filter(branch -> !branch.isNullable()).toList() : List.of();
        return branches.size() == 1 ? branches.get(0) : schema;
    }

    private LogicalType map(Schema declared, int depth) {
        Schema schema = withoutNull(declared);
        boolean fits = ++types <= ColumnTypes.MAX_TYPES && depth <= ColumnTypes.MAX_DEPTH;
        return switch (schema.getType()) {
            case RECORD -> fits ? record(schema, depth) : ColumnTypes.STRING;
            case ARRAY -> fits ? new ArrayType(map(schema.getElementType(), depth + 1)) : ColumnTypes.STRING;
            case MAP -> fits ? new MapType(ColumnTypes.STRING, map(schema.getValueType(), depth + 1)) : ColumnTypes.STRING;
            case BYTES, FIXED -> !(schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) ? ColumnTypes.BYTES
                    : decimal.getPrecision() > DecimalType.MAX_PRECISION ? ColumnTypes.STRING
                    : new DecimalType(decimal.getPrecision(), decimal.getScale());
            case INT, LONG -> integer(schema);
            case FLOAT -> new FloatType();
            case DOUBLE -> new DoubleType();
            case BOOLEAN -> new BooleanType();
            case STRING, ENUM, UNION, NULL -> ColumnTypes.STRING;
        };
    }

    private LogicalType record(Schema schema, int depth) {
        if (!enclosing.add(schema.getFullName())) {
            return ColumnTypes.STRING;
        }
        List<RowType.RowField> fields = new ArrayList<>();
        schema.getFields().forEach(field -> fields.add(new RowType.RowField(field.name(), map(field.schema(), depth + 1))));
        enclosing.remove(schema.getFullName());
        return ColumnTypes.row(fields);
    }

    private static LogicalType integer(Schema schema) {
        return switch (schema.getLogicalType() == null ? "" : schema.getLogicalType().getName()) {
            case "date" -> new DateType();
            case "time-millis", "time-micros" -> new TimeType(3);
            case "timestamp-millis" -> new LocalZonedTimestampType(3);
            case "timestamp-micros" -> new LocalZonedTimestampType(6);
            case "timestamp-nanos" -> new LocalZonedTimestampType(9);
            case "local-timestamp-millis" -> new TimestampType(3);
            case "local-timestamp-micros" -> new TimestampType(6);
            case "local-timestamp-nanos" -> new TimestampType(9);
            default -> schema.getType() == Schema.Type.INT ? new IntType() : new BigIntType();
        };
    }

    /** Every field is optional, so that a later query can add or remove columns compatibly. */
    static String toSchema(RowType row, String name) {
        return new AvroTypes().record(row, name).toString();
    }

    private Schema record(RowType row, String name) {
        String unique = enclosing.add(name) ? name : name + "_" + ++types;
        return Schema.createRecord(unique, null, "org.milena.sql", false, row.getFields().stream().map(field ->
                new Schema.Field(field.getName(), optional(field.getType(), name + "_" + field.getName()), null, JsonProperties.NULL_VALUE))
                .toList());
    }

    private Schema optional(LogicalType type, String name) {
        return Schema.createUnion(Schema.create(Schema.Type.NULL), switch (type.getTypeRoot()) {
            case BOOLEAN -> Schema.create(Schema.Type.BOOLEAN);
            case TINYINT, SMALLINT, INTEGER -> Schema.create(Schema.Type.INT);
            case BIGINT -> Schema.create(Schema.Type.LONG);
            case FLOAT -> Schema.create(Schema.Type.FLOAT);
            case DOUBLE -> Schema.create(Schema.Type.DOUBLE);
            case BINARY, VARBINARY -> Schema.create(Schema.Type.BYTES);
            case DECIMAL -> LogicalTypes.decimal(LogicalTypeChecks.getPrecision(type), LogicalTypeChecks.getScale(type))
                    .addToSchema(Schema.create(Schema.Type.BYTES));
            case DATE -> LogicalTypes.date().addToSchema(Schema.create(Schema.Type.INT));
            case TIME_WITHOUT_TIME_ZONE -> LogicalTypes.timeMillis().addToSchema(Schema.create(Schema.Type.INT));
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> timestamp(LogicalTypeChecks.getPrecision(type));
            case ARRAY -> Schema.createArray(optional(type.getChildren().get(0), name));
            case MAP, MULTISET -> Schema.createMap(optional(Values.mapValueType(type), name));
            case ROW -> record((RowType) type, name);
            default -> Schema.create(Schema.Type.STRING);
        });
    }

    /** Queries run in UTC, and more clients support these types than the local timestamps. */
    private static Schema timestamp(int precision) {
        return (precision <= 3 ? LogicalTypes.timestampMillis() : precision <= 6 ? LogicalTypes.timestampMicros() : LogicalTypes.timestampNanos())
                .addToSchema(Schema.create(Schema.Type.LONG));
    }
}
