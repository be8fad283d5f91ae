package org.milena.sql.engine.rewrite;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.core.Exchange;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalExpand;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalGroupAggregate;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalSink;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalUnion;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalValues;
import org.apache.flink.table.planner.plan.trait.ModifyKindSetTrait;
import org.apache.flink.table.planner.plan.trait.UpdateKindTrait;
import org.apache.flink.table.planner.utils.JavaScalaConversionUtil;
import org.milena.sql.engine.plan.PlanContext;
import org.milena.sql.engine.plan.Plans;

/**
 * Gives a total its row when it has no input. A total is an aggregate without GROUP BY, or the empty grouping set of ROLLUP, CUBE or GROUPING SETS.
 * Flink emits a group only while it has rows, so this adds a seed row to the input, which a FILTER hides from every aggregate function.
 *
 * <p>A query that is not live gets the seed after its last row, so it never computes with a provisional count of 0. The others get it from VALUES.
 */
record EmptyTotals(PlanContext context, StreamPhysicalSink sink) {

    RelNode add() {
        // A live SELECT shows the changes of its total, and needs the empty one only to join it.
        return add(sink, context.settings().bounded() || context.persistent(), ImmutableBitSet.of());
    }

    /** @param divisors the node's columns that a later operator divides by */
    private RelNode add(RelNode original, boolean wanted, ImmutableBitSet divisors) {
        boolean followed = !context.settings().bounded() && Plans.nodes(original).anyMatch(StreamPhysicalGroupAggregate.class::isInstance);
        List<RelNode> inputs = IntStream.range(0, original.getInputs().size()).mapToObj(i -> add(original.getInput(i),
                wanted || original instanceof Join, followed ? EmptyDivisors.ofInput(original, i, divisors) : divisors)).toList();
        RelNode node = inputs.equals(original.getInputs()) ? original : original.copy(original.getTraitSet(), inputs);
        if (!wanted || !(node instanceof StreamPhysicalGroupAggregate aggregate)
                || Plans.calls(aggregate).stream().anyMatch(call -> call.getAggregation().getKind() == SqlKind.SINGLE_VALUE)) {
            return node;
        }
        RelNode input = aggregate.getInput() instanceof Exchange exchange ? exchange.getInput() : aggregate.getInput();
        List<List<RexNode>> groups = aggregate.grouping().length == 0 ? List.of(List.of()) : expansions(input).stream()
                .filter(row -> Arrays.stream(aggregate.grouping()).allMatch(column -> row.get(column) instanceof RexLiteral)).toList();
        return groups.isEmpty() || !context.settings().bounded() && mayFail(aggregate, divisors) ? node : seeded(aggregate, input, groups);
    }

    /** A query without an end computes the empty total before its first record, and must not fail on it. */
    private boolean mayFail(StreamPhysicalGroupAggregate aggregate, ImmutableBitSet divisors) {
        List<AggregateCall> calls = Plans.calls(aggregate);
        int keys = aggregate.grouping().length;
        if (divisors.nextSetBit(keys) >= 0) {
            context.warn("NO_EMPTY_TOTAL", "A total has no row while its input is empty, because the query might divide by 0. "
                    + "To get that row, divide by NULLIF(divisor, 0).");
            return true;
        } else if (calls.stream().anyMatch(call -> call.getType().isNullable()) && !NullFields.areAccepted(sink, context.connection())) {
            context.warn("NO_EMPTY_TOTAL", "A total has no row while its input is empty, because the topic does not accept its NULL. "
                    + "To get that row, replace NULL with COALESCE.");
            return true;
        }
        return false;
    }

    /** Returns the node's row for each grouping set, as expressions. A HAVING clause that was pushed below the aggregate may exclude a set. */
    private static List<List<RexNode>> expansions(RelNode node) {
        if (node instanceof StreamPhysicalExpand expand) {
            return expand.projects();
        }
        List<List<RexNode>> rows = new ArrayList<>();
        if (node instanceof Calc calc) {
            for (List<RexNode> row : expansions(calc.getInput())) {
                RexShuttle substitution = new RexShuttle() {
                    @Override
                    public RexNode visitInputRef(RexInputRef column) {
                        return row.get(column.getIndex());
                    }
                };
                if (isTrue(substitution.apply(Plans.condition(calc)), node.getCluster())) {
                    rows.add(substitution.apply(Plans.projects(calc)));
                }
            }
        }
        return rows;
    }

    private static boolean isTrue(RexNode condition, RelOptCluster cluster) {
        if (condition instanceof RexLiteral || RexUtil.containsInputRef(condition)) {
            return condition.isAlwaysTrue();
        }
        List<RexNode> value = new ArrayList<>();
        cluster.getPlanner().getExecutor().reduce(cluster.getRexBuilder(), List.of(condition), value);
        return RexUtil.removeCast(value.get(0)).isAlwaysTrue();
    }

    private RelNode seeded(StreamPhysicalGroupAggregate aggregate, RelNode input, List<List<RexNode>> groups) {
        RexBuilder rex = input.getCluster().getRexBuilder();
        int flag = input.getRowType().getFieldCount();
        List<AggregateCall> calls = Plans.calls(aggregate).stream().map(call -> call.hasFilter() ? call : call.withFilter(flag)).toList();
        ImmutableBitSet keys = ImmutableBitSet.of(aggregate.grouping());
        Set<Integer> used = RelOptUtil.getAllFields2(keys, calls);
        List<RexNode> columns = new ArrayList<>();
        for (int i = 0; i <= flag; i++) {
            RexNode column = i < flag && used.contains(i) ? rex.makeInputRef(input, i) : rex.makeLiteral(true);
            boolean fits = keys.get(i) || column.getType().isNullable() || SqlTypeUtil.isBoolean(column.getType());
            columns.add(fits ? column : rex.makeAbstractCast(rex.getTypeFactory().createTypeWithNullability(column.getType(), true), column, false));
        }
        List<String> names = Stream.concat(input.getRowType().getFieldNames().stream(), Stream.of("$counted")).toList();
        RelNode rows = Plans.project(input, columns, names);
        List<List<RexLiteral>> seeds = groups.stream().map(group -> IntStream.rangeClosed(0, flag).mapToObj(i -> {
            RelDataType type = columns.get(i).getType();
            return keys.get(i) ? (RexLiteral) group.get(i) : SqlTypeUtil.isBoolean(type) ? rex.makeLiteral(false) : rex.makeNullLiteral(type);
        }).toList()).toList();
        RelNode all = context.settings().bounded() ? new TrailingRows(rows, seeds) : union(rows, seeds);
        return new StreamPhysicalGroupAggregate(aggregate.getCluster(), aggregate.getTraitSet(), Plans.shuffle(all, aggregate.grouping()),
                aggregate.getRowType(), aggregate.grouping(), JavaScalaConversionUtil.toScala(calls), aggregate.partialFinalType(),
                aggregate.hints());
    }

    private static RelNode union(RelNode rows, List<List<RexLiteral>> seeds) {
        RelOptCluster cluster = rows.getCluster();
        Values one = LogicalValues.createOneRow(cluster);
        RelTraitSet appends = rows.getTraitSet().replace(ModifyKindSetTrait.INSERT_ONLY()).replace(UpdateKindTrait.NONE());
        RelNode values = new StreamPhysicalValues(cluster, appends, one.getTuples(), one.getRowType());
        List<RelNode> inputs = new ArrayList<>(List.of(rows));
        for (List<RexLiteral> seed : seeds) {
            inputs.add(Plans.project(values, rows.getRowType().getFieldList().stream()
                    .map(field -> cluster.getRexBuilder().ensureType(field.getType(), seed.get(field.getIndex()), false)).toList(),
                    rows.getRowType().getFieldNames()));
        }
        return new StreamPhysicalUnion(cluster, rows.getTraitSet(), inputs, true, rows.getRowType());
    }
}
