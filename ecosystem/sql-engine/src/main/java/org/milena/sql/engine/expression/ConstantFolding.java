package org.milena.sql.engine.expression;

import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexExecutor;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;

/** Evaluates constant expressions with the replacement functions. One that fails stays in the plan, and fails for the rows that reach it. */
record ConstantFolding(RexExecutor flink, Calls calls) implements RexExecutor {

    @Override
    public void reduce(RexBuilder builder, List<RexNode> constants, List<RexNode> results) {
        List<RexNode> foldable = constants.stream().filter(ConstantFolding::fitsALiteral).toList();
        List<RexNode> corrected = calls.apply(foldable);
        List<RexNode> reduced = new ArrayList<>();
        flink.reduce(builder, corrected, reduced);
        int next = 0;
        for (RexNode constant : constants) {
            boolean isFoldable = fitsALiteral(constant);
            results.add(isFoldable && !reduced.get(next).equals(corrected.get(next)) ? reduced.get(next) : constant);
            next += isFoldable ? 1 : 0;
        }
    }

    /** The planner rounds a floating-point literal to fewer digits, and a time to the precision of its type, which an interval does not raise. */
    private static boolean fitsALiteral(RexNode constant) {
        return !FloatCalls.hasFloatingPoint(constant.getType()) && !(SqlTypeUtil.isDatetime(constant.getType()) && hasFractionOfSecond(constant));
    }

    private static boolean hasFractionOfSecond(RexNode expression) {
        if (expression instanceof RexCall call) {
            return call.getOperands().stream().anyMatch(ConstantFolding::hasFractionOfSecond);
        }
        return expression instanceof RexLiteral literal && !literal.isNull() && SqlTypeName.DAY_INTERVAL_TYPES.contains(literal.getTypeName())
                && literal.getValueAs(Long.class) % 1000 != 0;
    }
}
