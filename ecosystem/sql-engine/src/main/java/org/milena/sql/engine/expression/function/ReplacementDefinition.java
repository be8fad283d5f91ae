package org.milena.sql.engine.expression.function;

import java.util.Collections;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.catalog.DataTypeFactory;
import org.apache.flink.table.functions.FunctionKind;
import org.apache.flink.table.functions.SpecializedFunction;
import org.apache.flink.table.functions.UserDefinedFunction;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.ArgumentTypeStrategy;
import org.apache.flink.table.types.inference.ConstantArgumentCount;
import org.apache.flink.table.types.inference.InputTypeStrategies;
import org.apache.flink.table.types.inference.InputTypeStrategy;
import org.apache.flink.table.types.inference.TypeInference;
import org.apache.flink.table.types.inference.TypeStrategies;
import org.apache.flink.table.types.inference.TypeStrategy;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.apache.flink.table.types.logical.utils.LogicalTypeMerging;

/** The planner's view of a {@link Replacement}. One that a statement cannot call takes its types from the replaced call. */
public final class ReplacementDefinition extends UserDefinedFunction implements SpecializedFunction {
    private static final long serialVersionUID = 1;

    private final Replacement function;

    public ReplacementDefinition(Replacement function) {
        this.function = function;
    }

    @Override
    public UserDefinedFunction specialize(SpecializedContext context) {
        return function.implementation(context);
    }

    @Override
    public FunctionKind getKind() {
        return function.kind();
    }

    @Override
    public TypeInference getTypeInference(DataTypeFactory types) {
        if (function.isStatistic()) {
            return TypeInference.newBuilder().inputTypeStrategy(InputTypeStrategies.sequence(InputTypeStrategies.logical(LogicalTypeFamily.NUMERIC)))
                    .outputTypeStrategy(call -> Optional.of(DataTypes.of(
                            LogicalTypeMerging.findAvgAggType(call.getArgumentDataTypes().get(0).getLogicalType()).copy(true)))).build();
        } else if (function == Replacement.PARSE_TIMESTAMP) {
            return parser(3, DataTypes.TIMESTAMP_LTZ(3));
        } else if (function == Replacement.PARSE_DATE) {
            return parser(2, DataTypes.DATE());
        } else if (function == Replacement.NUMBER || function == Replacement.DIGITS) {
            return conversion(1, TypeStrategies.explicit(function == Replacement.NUMBER ? DataTypes.of(ExactValues.NUMBER) : DataTypes.STRING()));
        } else if (function == Replacement.EXACT) {
            return conversion(2, TypeStrategies.argument(0));
        } else if (function == Replacement.ADD || function == Replacement.SUBTRACT) {
            return conversion(2, call -> Optional.of(DataTypes.DECIMAL(DecimalType.MAX_PRECISION, call.getArgumentDataTypes().stream()
                    .mapToInt(operand -> LogicalTypeChecks.getScale(operand.getLogicalType())).max().orElseThrow())));
        }
        return TypeInference.newBuilder().outputTypeStrategy(call -> {
            throw new ValidationException("The function " + function.storedName() + " is internal.");
        }).build();
    }

    /** The engine adds these to a statement before it is validated. */
    private static TypeInference conversion(int arguments, TypeStrategy result) {
        return TypeInference.newBuilder().inputTypeStrategy(InputTypeStrategies.wildcardWithCount(ConstantArgumentCount.of(arguments)))
                .outputTypeStrategy(result).build();
    }

    private static TypeInference parser(int maxArguments, DataType result) {
        InputTypeStrategy[] texts = IntStream.rangeClosed(1, maxArguments).mapToObj(count -> InputTypeStrategies.sequence(
                Collections.nCopies(count, InputTypeStrategies.logical(LogicalTypeFamily.CHARACTER_STRING)).toArray(ArgumentTypeStrategy[]::new)))
                .toArray(InputTypeStrategy[]::new);
        return TypeInference.newBuilder().inputTypeStrategy(InputTypeStrategies.or(texts)).outputTypeStrategy(TypeStrategies.explicit(result))
                .build();
    }
}
