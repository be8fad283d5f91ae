package org.milena.sql.engine.expression;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.RangeSets;
import org.apache.calcite.util.Sarg;
import org.apache.flink.calcite.shaded.com.google.common.collect.RangeSet;
import org.apache.flink.calcite.shaded.com.google.common.collect.TreeRangeSet;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.milena.sql.engine.expression.function.Replacement;
import org.milena.sql.engine.expression.function.SortKeys;

/**
 * Makes the calls that compare floating-point numbers compare their {@link SortKeys}. Flink's planner assumes a total order, but its code has
 * Java's, in which every comparison with NaN is false.
 */
final class FloatCalls {

    /** These functions compare all their numbers, or those of their arrays. */
    private static final Set<String> COMPARING = Set.of("GREATEST", "LEAST", "MIN", "MAX", "ARRAY_CONTAINS", "ARRAY_POSITION", "ARRAY_REMOVE",
            "ARRAY_DISTINCT", "ARRAY_UNION", "ARRAY_EXCEPT", "ARRAY_INTERSECT", "ARRAY_MAX", "ARRAY_MIN", "ARRAY_SORT");

    private final RelOptCluster cluster;
    private final RexBuilder builder;
    private final RelDataTypeFactory types;

    FloatCalls(RelOptCluster cluster) {
        this.cluster = cluster;
        this.builder = cluster.getRexBuilder();
        this.types = cluster.getTypeFactory();
    }

    static boolean hasFloatingPoint(RelDataType type) {
        return SqlTypeUtil.isApproximateNumeric(type)
                || !SqlTypeUtil.isAtomic(type) && SortKeys.hasFloatingPoint(FlinkTypeFactory.toLogicalType(type));
    }

    /** Returns null unless the call compares floating-point numbers. */
    RexNode correct(String name, RexCall call) {
        List<RexNode> operands = call.getOperands();
        boolean isComparison = call.isA(SqlKind.BINARY_COMPARISON);
        boolean compares = isComparison || call.isA(SqlKind.SEARCH) || COMPARING.contains(name);
        if (!compares || operands.stream().noneMatch(operand -> hasFloatingPoint(operand.getType()))) {
            return null;
        }
        if (call.isA(SqlKind.SEARCH)) {
            return search(call);
        } else if (isComparison && !operands.stream().allMatch(FloatCalls::hasKey)) {
            return null; // Flink refuses it.
        }
        RexCall ofKeys = call.clone(keyType(call.getType()), operands.stream().map(operand -> hasKey(operand) ? key(operand) : operand).toList());
        return hasFloatingPoint(call.getType()) ? fromKey(ofKeys, call.getType()) : ofKeys;
    }

    private static boolean hasKey(RexNode operand) {
        return SqlTypeUtil.isNumeric(operand.getType()) || hasFloatingPoint(operand.getType());
    }

    private RexNode search(RexCall search) {
        RexLiteral literal = (RexLiteral) search.getOperands().get(1);
        Sarg<?> values = literal.getValueAs(Sarg.class);
        // As in PostgreSQL, a list of literals takes the type of a FLOAT.
        boolean isRounded = search.getOperands().get(0).getType().getSqlTypeName() == SqlTypeName.FLOAT
                && (values.isPoints() || values.isComplementedPoints());
        RexNode keys = builder.makeSearchArgumentLiteral(keysOf(values, isRounded), types.createSqlType(SqlTypeName.BIGINT));
        return builder.makeCall(search.getType(), SqlStdOperatorTable.SEARCH, List.of(key(search.getOperands().get(0)), keys));
    }

    private static <C extends Comparable<C>> Sarg<BigDecimal> keysOf(Sarg<C> values, boolean isRounded) {
        boolean isComplement = isRounded && values.isComplementedPoints();
        RangeSet<BigDecimal> keys = TreeRangeSet.create();
        (isComplement ? values.rangeSet.complement() : values.rangeSet).asRanges().forEach(range -> keys.add(RangeSets.<C, BigDecimal>copy(range,
                value -> keyOf(((Number) value).doubleValue(), isRounded))));
        return Sarg.of(values.nullAs, isComplement ? keys.complement() : keys);
    }

    private static BigDecimal keyOf(double number, boolean isRounded) {
        return BigDecimal.valueOf(SortKeys.of(isRounded ? (float) number : number));
    }

    RexNode key(RexNode value) {
        RelDataType type = SqlTypeUtil.isNumeric(value.getType()) ? bigint(value.getType()) : keyType(value.getType());
        return ReplacementModule.call(cluster, Replacement.SORT_KEY, type, List.of(value));
    }

    RexNode fromKey(RexNode key, RelDataType type) {
        return ReplacementModule.call(cluster, Replacement.FROM_SORT_KEY, type, List.of(key));
    }

    RexNode normalized(RexNode value) {
        return ReplacementModule.call(cluster, Replacement.NORMALIZED, value.getType(), List.of(value));
    }

    /** The same type with BIGINT in the place of each floating-point type. */
    RelDataType keyType(RelDataType type) {
        if (!hasFloatingPoint(type)) {
            return type;
        } else if (SqlTypeUtil.isApproximateNumeric(type)) {
            return bigint(type);
        }
        RelDataType mapped = switch (type.getSqlTypeName()) {
            case ARRAY -> types.createArrayType(keyType(type.getComponentType()), -1);
            case MULTISET -> types.createMultisetType(keyType(type.getComponentType()), -1);
            case MAP -> types.createMapType(keyType(type.getKeyType()), keyType(type.getValueType()));
            default -> types.createStructType(type.getStructKind(),
                    new ArrayList<>(type.getFieldList().stream().map(field -> keyType(field.getType())).toList()), type.getFieldNames());
        };
        return types.createTypeWithNullability(mapped, type.isNullable());
    }

    private RelDataType bigint(RelDataType nullableLike) {
        return types.createTypeWithNullability(types.createSqlType(SqlTypeName.BIGINT), nullableLike.isNullable());
    }
}
