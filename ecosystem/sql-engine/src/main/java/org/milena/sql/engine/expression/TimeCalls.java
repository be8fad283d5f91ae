package org.milena.sql.engine.expression;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeFamily;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.flink.table.planner.functions.sql.FlinkSqlOperatorTable;
import org.milena.sql.engine.expression.function.Replacement;

/** Replaces the calls that take a time apart, and the casts that would drop the fraction of a TIME or be a day off before 1970. */
final class TimeCalls {

    private static final int MILLIS = 3;

    private final RelOptCluster cluster;

    TimeCalls(RelOptCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns null unless the call casts to or from a TIME with a fraction, or compares a TIME with text. */
    RexNode withFraction(RexCall call) {
        List<RexNode> operands = call.getOperands();
        RexNode value = operands.get(0);
        if (call.isA(SqlKind.BINARY_COMPARISON) && operands.stream().anyMatch(TimeCalls::isTime) && operands.stream().anyMatch(TimeCalls::isText)) {
            return call.clone(call.getType(), operands.stream().map(operand -> isTime(operand) ? operand
                    : toTime(Replacement.TO_TIME, operand, type(SqlTypeName.TIME, MILLIS, operand))).toList());
        } else if (!isCast(call)) {
            return null;
        } else if (isTime(value) && isText(call)) {
            RelDataType text = type(SqlTypeName.VARCHAR, Integer.MAX_VALUE, value);
            return call.clone(call.getType(), List.of(ReplacementModule.call(cluster, Replacement.TIME_TO_TEXT, text, List.of(value))));
        } else if (isTime(call) && call.getType().getPrecision() > 0 && (isText(value) || isTimestamp(value))) {
            return toTime(call.isA(SqlKind.CAST) ? Replacement.TO_TIME : Replacement.TRY_TO_TIME, value, call.getType());
        }
        return null;
    }

    private RexNode toTime(Replacement cast, RexNode value, RelDataType time) {
        return ReplacementModule.call(cluster, cast, time,
                List.of(value, cluster.getRexBuilder().makeExactLiteral(BigDecimal.valueOf(Math.min(time.getPrecision(), MILLIS)))));
    }

    private RelDataType type(SqlTypeName name, int precision, RexNode nullIfNull) {
        RelDataTypeFactory types = cluster.getTypeFactory();
        return types.createTypeWithNullability(types.createSqlType(name, precision), nullIfNull.getType().isNullable());
    }

    private static boolean isCast(RexCall call) {
        return call.isA(SqlKind.CAST) || call.getOperator() == FlinkSqlOperatorTable.TRY_CAST;
    }

    private static boolean isTime(RexNode value) {
        return value.getType().getSqlTypeName() == SqlTypeName.TIME;
    }

    private static boolean isTimestamp(RexNode value) {
        return value.getType().getSqlTypeName().getFamily() == SqlTypeFamily.TIMESTAMP;
    }

    private static boolean isText(RexNode value) {
        return SqlTypeUtil.isCharacter(value.getType());
    }

    private static boolean isDateOrTime(RexNode value) {
        return SqlTypeUtil.isDatetime(value.getType());
    }

    RexNode correct(RexCall call) {
        List<RexNode> operands = call.getOperands();
        RexNode first = operands.get(0);
        if (call.isA(SqlKind.EXTRACT) && isDateOrTime(operands.get(1))) {
            return ofUnit(Replacement.EXTRACT, call, List.of(operands.get(1)), unit(first));
        } else if ((call.isA(SqlKind.FLOOR) || call.isA(SqlKind.CEIL)) && isDateOrTime(first)) {
            return ofUnit(call.isA(SqlKind.FLOOR) ? Replacement.FLOOR : Replacement.CEIL, call, List.of(first), unit(operands.get(1)));
        } else if (call.isA(SqlKind.REINTERPRET) && first.isA(SqlKind.MINUS) && isDateOrTime(((RexCall) first).getOperands().get(1))) {
            // This is how the planner writes TIMESTAMPDIFF.
            return ofUnit(Replacement.ELAPSED, call, ((RexCall) first).getOperands(),
                    first.getType().getSqlTypeName().isYearMonth() ? "MONTH" : "MILLISECOND");
        } else if (isCast(call) && isTimestamp(first) && (isTime(call) || SqlTypeUtil.isDate(call.getType()))) {
            return ReplacementModule.onOperand(cluster, isTime(call) ? Replacement.TIME_OF_DAY : Replacement.FLOOR_DAY, call, 0);
        }
        return call;
    }

    private RexNode ofUnit(Replacement function, RexCall call, List<RexNode> times, String unit) {
        return ReplacementModule.call(cluster, function, call.getType(),
                Stream.concat(times.stream(), Stream.of(cluster.getRexBuilder().makeLiteral(unit))).toList());
    }

    private static String unit(RexNode flag) {
        return ((RexLiteral) flag).getValueAs(Enum.class).name();
    }
}
