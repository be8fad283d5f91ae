package org.milena.sql.engine.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.DoubleType;
import org.apache.flink.table.types.logical.FloatType;
import org.apache.flink.table.types.logical.IntType;
import org.apache.flink.table.types.logical.LocalZonedTimestampType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;

/** Maps Protobuf messages to SQL types and back. A recursive message becomes a STRING. Decimals, dates and times are written as strings. */
final class ProtobufTypes {

    private static final String TIMESTAMP = "google.protobuf.Timestamp";
    private static final int UINT64_DIGITS = 20;

    private final Set<Descriptor> enclosing = new HashSet<>();
    private int types;

    private ProtobufTypes() {
    }

    static LogicalType toSql(Descriptor message) {
        return new ProtobufTypes().row(message);
    }

    private LogicalType row(Descriptor message) {
        if (types > ColumnTypes.MAX_TYPES || enclosing.size() > ColumnTypes.MAX_DEPTH || !enclosing.add(message)) {
            return ColumnTypes.STRING;
        }
        List<RowType.RowField> fields = new ArrayList<>();
        message.getFields().forEach(field -> fields.add(new RowType.RowField(field.getName(), field(field))));
        enclosing.remove(message);
        return ColumnTypes.row(fields);
    }

    private LogicalType field(FieldDescriptor field) {
        types++;
        if (field.isMapField()) {
            return new MapType(single(field.getMessageType().findFieldByNumber(1)), single(field.getMessageType().findFieldByNumber(2)));
        }
        return field.isRepeated() ? new ArrayType(single(field)) : single(field);
    }

    private LogicalType single(FieldDescriptor field) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> new IntType();
            case UINT32, FIXED32, INT64, SINT64, SFIXED64 -> new BigIntType();
            case UINT64, FIXED64 -> new DecimalType(UINT64_DIGITS, 0);
            case FLOAT -> new FloatType();
            case DOUBLE -> new DoubleType();
            case BOOL -> new BooleanType();
            case STRING, ENUM -> ColumnTypes.STRING;
            case BYTES -> ColumnTypes.BYTES;
            case MESSAGE, GROUP -> message(field.getMessageType());
        };
    }

    private LogicalType message(Descriptor message) {
        if (message.getFullName().equals(TIMESTAMP)) {
            return new LocalZonedTimestampType(9);
        }
        return message.getFile().getName().equals("google/protobuf/wrappers.proto") ? single(message.findFieldByNumber(1)) : row(message);
    }

    /** @throws IllegalArgumentException if Protobuf cannot express a column's type */
    static String toSchema(RowType row, String name) {
        String message = declaration(row, name, "");
        return "syntax = \"proto3\";\npackage org.milena.sql;\n\n"
                + (message.contains(TIMESTAMP) ? "import \"google/protobuf/timestamp.proto\";\n\n" : "") + message;
    }

    private static String declaration(RowType row, String name, String indent) {
        StringBuilder fields = new StringBuilder();
        StringBuilder nested = new StringBuilder();
        String inner = indent + "  ";
        int number = 0;
        for (RowType.RowField field : row.getFields()) {
            LogicalType type = field.getType();
            String nestedName = "Row" + ++number;
            String declared = switch (type.getTypeRoot()) {
                case ARRAY -> "repeated " + typeName(field, type.getChildren().get(0), nestedName, nested, inner);
                case MAP, MULTISET -> "map<string, " + typeName(field, Values.mapValueType(type), nestedName, nested, inner) + ">";
                default -> "optional " + typeName(field, type, nestedName, nested, inner);
            };
            fields.append(inner).append(declared).append(' ').append(field.getName()).append(" = ").append(number).append(";\n");
        }
        return indent + "message " + name + " {\n" + fields + nested + indent + "}\n";
    }

    private static String typeName(RowType.RowField field, LogicalType type, String nestedName, StringBuilder nested, String indent) {
        return switch (type.getTypeRoot()) {
            case BOOLEAN -> "bool";
            case TINYINT, SMALLINT, INTEGER -> "int32";
            case BIGINT -> "int64";
            case FLOAT -> "float";
            case DOUBLE -> "double";
            case BINARY, VARBINARY -> "bytes";
            case TIMESTAMP_WITHOUT_TIME_ZONE, TIMESTAMP_WITH_LOCAL_TIME_ZONE -> TIMESTAMP;
            case ARRAY, MAP, MULTISET -> throw new IllegalArgumentException("Protobuf has no type for " + field.getName() + ", which is "
                    + ColumnTypes.name(field.getType()));
            case ROW -> {
                nested.append(declaration((RowType) type, nestedName, indent));
                yield nestedName;
            }
            default -> "string";
        };
    }
}
