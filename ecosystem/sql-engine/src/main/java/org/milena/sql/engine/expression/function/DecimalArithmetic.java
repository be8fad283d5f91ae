package org.milena.sql.engine.expression.function;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.types.logical.DecimalType;

/** DECIMAL arithmetic that fails where Flink's returns NULL. It rounds as Flink does. */
public final class DecimalArithmetic extends ScalarReplacement {
    static final MathContext DIVISION = new MathContext(DecimalType.MAX_PRECISION, RoundingMode.HALF_UP);

    private static final long serialVersionUID = 1;

    DecimalArithmetic(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(Object left, Object right) {
        if (left == null || right == null) {
            return null;
        }
        BigDecimal a = Numbers.decimal(left);
        BigDecimal b = Numbers.decimal(right);
        return Numbers.fit(switch (function) {
            case ADD -> a.add(b);
            case SUBTRACT -> a.subtract(b);
            case MULTIPLY -> a.multiply(b);
            case DIVIDE -> a.divide(b, DIVISION);
            case MOD -> a.remainder(b);
            default -> throw new IllegalStateException(function.name());
        }, type);
    }
}
