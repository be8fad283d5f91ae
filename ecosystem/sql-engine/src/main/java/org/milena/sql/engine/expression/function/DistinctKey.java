package org.milena.sql.engine.expression.function;

import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** A filter that passes a row if the cast of its key has lost nothing, and fails it otherwise. */
public final class DistinctKey extends ScalarReplacement {
    private static final long serialVersionUID = 1;

    DistinctKey(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    /** @param unchanged whether casting the key back gives the original; null for a NULL key */
    public Boolean eval(Boolean unchanged) {
        if (Boolean.FALSE.equals(unchanged)) {
            throw new ArithmeticException("the CAST of its key loses a part of the value, so it could replace another row of the result. "
                    + "GROUP BY the cast value, or remove the CAST");
        }
        return true;
    }
}
