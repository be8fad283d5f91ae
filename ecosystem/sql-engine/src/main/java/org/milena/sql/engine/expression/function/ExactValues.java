package org.milena.sql.engine.expression.function;

import java.math.BigDecimal;
import java.util.List;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.milena.sql.engine.format.ExactCasts;
import org.milena.sql.engine.format.UnreadableException;

/** The functions that take the place of an implicit conversion which could change a value. */
public final class ExactValues extends ScalarReplacement {

    /** It holds every BIGINT, and the digits with which most programs print a DOUBLE. */
    public static final DecimalType NUMBER = new DecimalType(38, 18);

    private static final long serialVersionUID = 1;

    private final List<LogicalType> arguments;
    private transient ExactCasts.Cast cast;

    ExactValues(Replacement function, SpecializedContext context) {
        super(function, context);
        this.arguments = context.getCallContext().getArgumentDataTypes().stream().map(DataType::getLogicalType).toList();
    }

    /** NUMBER reads text without rounding it. DIGITS returns equal text for equal numbers, whatever their types, and other text as it is. */
    public Object eval(Object value) {
        if (value == null) {
            return null;
        }
        boolean isNumber = value instanceof StringData ? CheckedCast.isNumber(value.toString())
                : !Numbers.isFloatingPoint(value) || Double.isFinite(((Number) value).doubleValue());
        if (function == Replacement.DIGITS && !isNumber) {
            return StringData.fromString(value.toString());
        }
        BigDecimal number = CheckedCast.decimal(Numbers.isFloatingPoint(value) ? StringData.fromString(value.toString()) : value, NUMBER)
                .stripTrailingZeros();
        if (function == Replacement.DIGITS) {
            return StringData.fromString(number.toString());
        }
        if (number.scale() > NUMBER.getScale()) {
            throw new ArithmeticException("'" + value + "' has more than " + NUMBER.getScale() + " decimal places. CAST it to compare it");
        }
        return Numbers.fit(number, NUMBER);
    }

    /** EXACT returns a value that the type of the second argument holds without a change. */
    public Object eval(Object value, Object typedNull) {
        if (cast == null) {
            cast = ExactCasts.of(arguments.get(0), arguments.get(1));
        }
        try {
            cast.apply(value);
            return value;
        } catch (UnreadableException e) {
            throw new ArithmeticException(e.getMessage() + ", which is the common type of the expression. CAST the operands to another");
        }
    }
}
