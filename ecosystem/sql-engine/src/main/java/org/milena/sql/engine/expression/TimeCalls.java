package org.milena.sql.engine.expression;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.apache.calcite.avatica.util.TimeUnitRange;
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

/**
 * Corrects the calls that split a timestamp into a day and a time of day. Flink divides towards zero, which is a day off for times before 1970, and
 * for CEIL on the first day of a period. So these calls get an operand that is split already. It also corrects the casts that would
 * drop the fraction of a TIME.
 */
final class TimeCalls {

    private static final Set<TimeUnitRange> WITHIN_DAY = Set.of(TimeUnitRange.HOUR, TimeUnitRange.MINUTE, TimeUnitRange.SECOND,
            TimeUnitRange.MILLISECOND, TimeUnitRange.MICROSECOND, TimeUnitRange.NANOSECOND);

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

    RexCall correct(RexCall call) {
        int position = call.isA(SqlKind.EXTRACT) ? 1 : 0;
        RexNode time = call.getOperands().get(position);
        Replacement part = isTimestamp(time) ? part(call) : null;
        return part == null ? call : ReplacementModule.onOperand(cluster, part, call, position);
    }

    private static Replacement part(RexCall call) {
        if (call.isA(SqlKind.EXTRACT)) {
            TimeUnitRange unit = unit(call, 0);
            return unit == TimeUnitRange.EPOCH ? null : WITHIN_DAY.contains(unit) ? Replacement.TIME_OF_DAY : Replacement.FLOOR_DAY;
        } else if (call.isA(SqlKind.FLOOR) || call.isA(SqlKind.CEIL)) {
            TimeUnitRange unit = unit(call, 1);
            return unit == TimeUnitRange.DAY || WITHIN_DAY.contains(unit) ? null
                    : call.isA(SqlKind.FLOOR) ? Replacement.FLOOR_DAY : Replacement.CEIL_DAY;
        } else if (isCast(call)) {
            SqlTypeName target = call.getType().getSqlTypeName();
            return target == SqlTypeName.DATE ? Replacement.FLOOR_DAY : target == SqlTypeName.TIME ? Replacement.TIME_OF_DAY : null;
        }
        return null;
    }

    private static TimeUnitRange unit(RexCall call, int operand) {
        return TimeUnitRange.valueOf(((RexLiteral) call.getOperands().get(operand)).getValueAs(Enum.class).name());
    }
}
