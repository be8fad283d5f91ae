package org.milena.sql.engine.expression.function;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** ROUND and TRUNCATE. Flink's fail for NaN and large numbers, and give a DECIMAL the wrong scale if the number of places is a column. */
public final class Rounding extends ScalarReplacement {

    private static final long serialVersionUID = 1;
    /** No number has digits beyond this many places, on either side of the point. */
    private static final int MAX_PLACES = 400;

    Rounding(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(Object number) {
        return eval(number, 0);
    }

    public Object eval(Object number, Object places) {
        if (number == null || places == null) {
            return null;
        }
        boolean isFloatingPoint = Numbers.isFloatingPoint(number);
        if (isFloatingPoint && !Double.isFinite(((Number) number).doubleValue())) {
            return number;
        }
        int scale = (int) Math.max(-MAX_PLACES, Math.min(MAX_PLACES, ((Number) places).longValue()));
        BigDecimal rounded = new BigDecimal(number.toString())
                .setScale(scale, function == Replacement.TRUNCATE ? RoundingMode.DOWN : RoundingMode.HALF_UP);
        return isFloatingPoint ? Numbers.floatingPoint(rounded.doubleValue(), type) : Numbers.fit(rounded, type);
    }
}
