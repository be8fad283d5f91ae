package org.milena.sql.engine.expression.function;

import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** Integer arithmetic that fails where Flink's wraps around. */
public final class IntegerArithmetic extends ScalarReplacement {
    private static final long serialVersionUID = 1;

    IntegerArithmetic(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(Object operand) {
        return eval(operand, 0);
    }

    public Object eval(Object left, Object right) {
        if (left == null || right == null) {
            return null;
        }
        long a = ((Number) left).longValue();
        long b = ((Number) right).longValue();
        return Numbers.integer(function == Replacement.DIVIDE && b != -1 ? a / b : exact(a, b), type);
    }

    private long exact(long a, long b) {
        try {
            return switch (function) {
                case ADD -> Math.addExact(a, b);
                case SUBTRACT -> Math.subtractExact(a, b);
                case MULTIPLY -> Math.multiplyExact(a, b);
                case NEGATE, DIVIDE -> Math.negateExact(a);
                case ABS -> Math.absExact(a);
                default -> throw new IllegalStateException(function.name());
            };
        } catch (ArithmeticException e) {
            throw Numbers.outOfRange("the result of a calculation with " + a, type);
        }
    }
}
