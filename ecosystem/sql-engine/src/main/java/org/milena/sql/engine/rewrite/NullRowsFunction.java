package org.milena.sql.engine.rewrite;

import java.util.stream.IntStream;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.data.ArrayData;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.functions.FunctionKind;
import org.apache.flink.table.functions.SpecializedFunction;
import org.apache.flink.table.functions.UserDefinedFunction;
import org.apache.flink.table.runtime.functions.scalar.BuiltInScalarFunction;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.logical.ArrayType;
import org.apache.flink.table.types.logical.LogicalType;

/** Replaces each NULL in an array of rows by a row whose fields are NULL. A statement cannot call it. */
public final class NullRowsFunction extends UserDefinedFunction implements SpecializedFunction {
    private static final long serialVersionUID = 1;

    @Override
    public UserDefinedFunction specialize(SpecializedContext context) {
        return new ForType(context);
    }

    @Override
    public FunctionKind getKind() {
        return FunctionKind.SCALAR;
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        return TypeInference.newBuilder().outputTypeStrategy(call -> {
            throw new ValidationException("The function " + call.getName() + " is internal.");
        }).build();
    }

    /** The function for one type of rows. */
    public static final class ForType extends BuiltInScalarFunction {
        private static final long serialVersionUID = 1;

        private final int width;
        private final boolean fieldsAcceptNull;

        ForType(SpecializedContext context) {
            super(null, context);
            LogicalType row = ((ArrayType) context.getCallContext().getArgumentDataTypes().get(0).getLogicalType()).getElementType();
            width = row.getChildren().size();
            fieldsAcceptNull = row.getChildren().stream().allMatch(LogicalType::isNullable);
        }

        public ArrayData eval(ArrayData array) {
            if (array == null || IntStream.range(0, array.size()).noneMatch(array::isNullAt)) {
                return array;
            } else if (!fieldsAcceptNull) {
                throw new IllegalArgumentException("UNNEST has an element that is NULL, but the element's fields are NOT NULL. "
                        + "Remove such elements with ARRAY_REMOVE(array, NULL)");
            }
            return new GenericArrayData(IntStream.range(0, array.size())
                    .mapToObj(i -> array.isNullAt(i) ? new GenericRowData(width) : array.getRow(i, width)).toArray(RowData[]::new));
        }
    }
}
