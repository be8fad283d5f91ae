package org.milena.sql.engine.expression;

import java.math.BigDecimal;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUnknownAs;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.NlsString;
import org.apache.calcite.util.Sarg;
import org.apache.flink.table.types.logical.DecimalType;
import org.milena.sql.engine.expression.function.Replacement;

/** Corrects the calls that order exact numbers or text. {@link FloatCalls} has those of floating-point numbers. */
record OrderCalls(RelOptCluster cluster) {

    private static final Set<SqlKind> COMPARISONS = Set.of(SqlKind.LESS_THAN, SqlKind.LESS_THAN_OR_EQUAL, SqlKind.GREATER_THAN,
            SqlKind.GREATER_THAN_OR_EQUAL);
    private static final Set<String> ORDERING = Set.of("GREATEST", "LEAST", "ARRAY_MAX", "ARRAY_MIN", "ARRAY_SORT");

    /** Flink rounds the bounds of merged comparisons to a common type, which has no decimal places beside a DECIMAL(38, 0). Null if they fit. */
    RexNode withExactBounds(RexCall call) {
        if (!call.isA(SqlKind.SEARCH) || !SqlTypeUtil.isExactNumeric(call.getOperands().get(1).getType())) {
            return null;
        }
        int scale = bounds(call, BigDecimal.class).mapToInt(bound -> bound.stripTrailingZeros().scale()).reduce(0, Math::max);
        if (scale <= call.getOperands().get(1).getType().getScale()) {
            return null;
        }
        RelDataType exact = cluster.getTypeFactory().createSqlType(SqlTypeName.DECIMAL, DecimalType.MAX_PRECISION, scale);
        return RexUtil.sargRef(cluster.getRexBuilder(), call.getOperands().get(0), rangesOf(call), exact, RexUnknownAs.UNKNOWN);
    }

    private static Sarg<?> rangesOf(RexCall search) {
        return ((RexLiteral) search.getOperands().get(1)).getValueAs(Sarg.class);
    }

    private static <T> Stream<T> bounds(RexCall search, Class<T> type) {
        return rangesOf(search).rangeSet.asRanges().stream().<Object>flatMap(range -> Stream.of(range.hasLowerBound() ? range.lowerEndpoint() : null,
                range.hasUpperBound() ? range.upperEndpoint() : null)).filter(type::isInstance).map(type::cast);
    }

    /** Flink compares text by its bytes, but by UTF-16 units if it holds both as Java strings. That puts an emoji before U+E000 to U+FFFF. */
    RexCall withCodePointOrder(String name, RexCall call) {
        if (call.isA(SqlKind.SEARCH)) {
            boolean isAffected = !rangesOf(call).isPoints() && bounds(call, NlsString.class).anyMatch(OrderCalls::reachesSurrogates);
            return isAffected ? ReplacementModule.onOperand(cluster, Replacement.UTF8, call, 0) : call;
        }
        boolean isAffected = ORDERING.contains(name) || call.isA(COMPARISONS) && call.getOperands().stream().noneMatch(operand ->
                operand instanceof RexLiteral literal && literal.getValue() instanceof NlsString text && !reachesSurrogates(text));
        RexCall corrected = call;
        for (int i = 0; isAffected && i < call.getOperands().size(); i++) {
            RelDataType type = call.getOperands().get(i).getType();
            if (SqlTypeUtil.isCharacter(SqlTypeUtil.isArray(type) ? type.getComponentType() : type)) {
                corrected = ReplacementModule.onOperand(cluster, Replacement.UTF8, corrected, i);
            }
        }
        return corrected;
    }

    private static boolean reachesSurrogates(NlsString text) {
        return text.getValue().chars().anyMatch(unit -> unit >= Character.MIN_SURROGATE);
    }
}
