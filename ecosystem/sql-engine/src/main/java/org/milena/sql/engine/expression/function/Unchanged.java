package org.milena.sql.engine.expression.function;

import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** Returns its argument. The planner does not know that, and so cannot follow a key through it. */
public final class Unchanged extends ScalarReplacement {
    private static final long serialVersionUID = 1;

    Unchanged(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(Object value) {
        return value;
    }
}
