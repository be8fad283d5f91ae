package org.milena.sql.engine.rewrite;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptPredicateList;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.core.Exchange;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSimplify;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalGroupAggregate;
import org.milena.sql.engine.plan.Plans;

/** Follows the columns that must not be 0 down a plan, to find the totals whose empty row would fail a division. */
final class EmptyDivisors {

    private EmptyDivisors() {
    }

    /** Returns such columns of one input of a node, given those of the node itself. */
    static ImmutableBitSet ofInput(RelNode node, int input, ImmutableBitSet above) {
        ImmutableBitSet found = follow(node, input, above);
        if (node instanceof Calc || !(node.getInput(input) instanceof StreamPhysicalGroupAggregate total)) {
            return found;
        }
        // Without a projection, which may have COALESCE, a sum of no rows stays NULL.
        return ImmutableBitSet.of(found.asList().stream().filter(i -> !total.getRowType().getFieldList().get(i).getType().isNullable()).toList());
    }

    private static ImmutableBitSet follow(RelNode node, int input, ImmutableBitSet above) {
        int width = node.getInput(input).getRowType().getFieldCount();
        if (node instanceof Calc calc) {
            List<RexNode> columns = Plans.projects(calc);
            boolean ofTotal = calc.getInput() instanceof StreamPhysicalGroupAggregate;
            ImmutableBitSet found = inDivisions(node.getCluster(), Plans.condition(calc), ofTotal);
            for (int i = 0; i < columns.size(); i++) {
                found = found.union(inDivisions(node.getCluster(), columns.get(i), ofTotal));
                if (above.get(i)) {
                    found = found.union(asDivisor(node.getCluster(), columns.get(i), ofTotal));
                }
            }
            return found;
        } else if (node instanceof Join join) {
            int start = input == 0 ? 0 : join.getLeft().getRowType().getFieldCount();
            return above.union(inDivisions(node.getCluster(), join.getCondition(), false)).get(start, start + width).shift(-start);
        }
        return above.isEmpty() || node instanceof Exchange || node instanceof Union ? above : ImmutableBitSet.range(width);
    }

    /** Leaves out a column if its 0 is harmless, as in {@code SUM(x) / COUNT(*)}, {@code NULLIF(n, 0)}, or a CASE that tests it. */
    private static ImmutableBitSet inDivisions(RelOptCluster cluster, RexNode value, boolean ofTotal) {
        return ImmutableBitSet.of(RelOptUtil.InputFinder.bits(divisors(value).toList(), null).asList().stream()
                .filter(column -> divisors(whenZero(cluster, value, column, ofTotal)).anyMatch(divisor -> mayBeZero(cluster, divisor))).toList());
    }

    private static ImmutableBitSet asDivisor(RelOptCluster cluster, RexNode value, boolean ofTotal) {
        return ImmutableBitSet.of(RelOptUtil.InputFinder.bits(value).asList().stream()
                .filter(column -> mayBeZero(cluster, whenZero(cluster, value, column, ofTotal))).toList());
    }

    private static Stream<RexNode> divisors(RexNode value) {
        if (!(value instanceof RexCall call)) {
            return value instanceof RexFieldAccess field ? divisors(field.getReferenceExpr()) : Stream.of();
        }
        Stream<RexNode> nested = call.getOperands().stream().flatMap(EmptyDivisors::divisors);
        return call.isA(Set.of(SqlKind.DIVIDE, SqlKind.MOD)) ? Stream.concat(Stream.of(call.getOperands().get(1)), nested) : nested;
    }

    /** @param ofTotal whether the columns are those of the empty total, in which all that can be NULL are */
    private static RexNode whenZero(RelOptCluster cluster, RexNode value, int zero, boolean ofTotal) {
        RexBuilder rex = cluster.getRexBuilder();
        RexNode substituted = value.accept(new RexShuttle() {
            @Override
            public RexNode visitInputRef(RexInputRef column) {
                if (ofTotal && column.getType().isNullable()) {
                    return rex.makeNullLiteral(column.getType());
                }
                return column.getIndex() == zero && SqlTypeUtil.isNumeric(column.getType()) ? rex.makeZeroLiteral(column.getType()) : column;
            }
        });
        return new RexSimplify(rex, RelOptPredicateList.EMPTY, RexUtil.EXECUTOR).simplify(substituted);
    }

    private static boolean mayBeZero(RelOptCluster cluster, RexNode divisor) {
        if (RexUtil.containsInputRef(divisor) || !RexUtil.isConstant(divisor) || divisors(divisor).findAny().isPresent()) {
            return true;
        }
        List<RexNode> value = new ArrayList<>();
        cluster.getPlanner().getExecutor().reduce(cluster.getRexBuilder(), List.of(divisor), value);
        return !(RexUtil.removeCast(value.get(0)) instanceof RexLiteral literal
                && (literal.isNull() || literal.getValue() instanceof BigDecimal number && number.signum() != 0));
    }
}
