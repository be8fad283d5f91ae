package org.milena.sql.engine.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexProgram;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalSink;
import org.apache.flink.table.planner.plan.optimize.program.StreamOptimizeContext;
import org.milena.sql.engine.expression.function.Replacement;
import org.milena.sql.engine.plan.Plans;

/**
 * Handles the casts that give several keys one value, such as that of a TIMESTAMP to a DATE. Flink still takes the result for a key, so a join or a
 * result topic would keep only one of those rows.
 */
final class LossyKeys {

    private static final int FLOAT_DIGITS = 6;
    private static final int DOUBLE_DIGITS = 15;

    private LossyKeys() {
    }

    /** Hides such keys from Flink. If the result topic has no other key, they stay, and a row fails unless the cast keeps its key's value. */
    static RelNode correct(RelNode sink, StreamOptimizeContext context, boolean persistent) {
        RelNode before = sink.getInput(0);
        RelNode after = inCalcs(before, LossyKeys::hide);
        if (after.equals(before)) {
            return sink;
        }
        boolean keyDeclared = ((StreamPhysicalSink) sink).contextResolvedTable().getResolvedSchema().getPrimaryKey().isPresent();
        boolean keyLost = !Plans.upsertKeys(before).isEmpty() && Plans.upsertKeys(after).isEmpty();
        boolean needed = persistent && !keyDeclared && keyLost && Plans.willUpdate(before, context);
        return sink.copy(sink.getTraitSet(), List.of(needed ? inCalcs(before, LossyKeys::check) : after));
    }

    private static RelNode inCalcs(RelNode root, UnaryOperator<Calc> change) {
        return Plans.rewrite(root, node -> node instanceof Calc calc && !lossyColumns(calc).isEmpty() ? change.apply(calc) : node);
    }

    /** Flink follows a key only through the cast of a column, so the cast gets an expression as its operand. */
    private static Calc hide(Calc calc) {
        List<RexNode> columns = new ArrayList<>(Plans.projects(calc));
        for (int i : lossyColumns(calc)) {
            columns.set(i, ReplacementModule.onOperand(calc.getCluster(), Replacement.UNCHANGED, (RexCall) columns.get(i), 0));
        }
        return with(calc, columns, Plans.condition(calc));
    }

    private static Calc check(Calc calc) {
        RexBuilder rex = calc.getCluster().getRexBuilder();
        List<RexNode> columns = Plans.projects(calc);
        List<RexNode> conditions = new ArrayList<>(List.of(Plans.condition(calc)));
        for (int i : lossyColumns(calc)) {
            RexNode key = ((RexCall) columns.get(i)).getOperands().get(0);
            RexNode unchanged = rex.makeCall(SqlStdOperatorTable.EQUALS, key, rex.makeAbstractCast(key.getType(), columns.get(i), false));
            conditions.add(ReplacementModule.call(calc.getCluster(), Replacement.DISTINCT_KEY,
                    rex.getTypeFactory().createSqlType(SqlTypeName.BOOLEAN), List.of(unchanged)));
        }
        return with(calc, columns, RexUtil.composeConjunction(rex, conditions));
    }

    private static Calc with(Calc calc, List<RexNode> columns, RexNode condition) {
        return calc.copy(calc.getTraitSet(), calc.getInput(), RexProgram.create(calc.getInput().getRowType(), columns,
                condition.isAlwaysTrue() ? null : condition, calc.getRowType(), calc.getCluster().getRexBuilder()));
    }

    private static List<Integer> lossyColumns(Calc calc) {
        List<RexNode> columns = Plans.projects(calc);
        return IntStream.range(0, columns.size()).filter(i -> columns.get(i) instanceof RexCall cast && cast.isA(SqlKind.CAST)
                && cast.getOperands().get(0) instanceof RexInputRef key && loses(key.getType(), cast.getType())
                && ImmutableBitSet.union(Plans.upsertKeys(calc)).get(i)).boxed().toList();
    }

    /** Flink follows only casts within a family of types, and those of a timestamp to a DATE or TIME. */
    private static boolean loses(RelDataType from, RelDataType to) {
        if (SqlTypeUtil.isApproximateNumeric(to)) {
            int digits = to.getSqlTypeName() == SqlTypeName.DOUBLE ? DOUBLE_DIGITS : FLOAT_DIGITS;
            return SqlTypeUtil.isExactNumeric(from) && from.getPrecision() > digits;
        } else if (SqlTypeUtil.isNumeric(to)) {
            return SqlTypeUtil.isApproximateNumeric(from) || from.getScale() > to.getScale();
        } else if (SqlTypeUtil.isDate(to) || to.getSqlTypeName() == SqlTypeName.TIME) {
            return from.getSqlTypeName() != to.getSqlTypeName();
        }
        return (SqlTypeUtil.isString(to) || SqlTypeUtil.isDatetime(to)) && from.getPrecision() > to.getPrecision();
    }
}
