package org.milena.sql.engine.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.core.Exchange;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.plan.nodes.calcite.Rank;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalJoin;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalMiniBatchAssigner;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalSink;
import org.milena.sql.engine.plan.PlanContext;
import org.milena.sql.engine.plan.Plans;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * Finds the clock and random functions over updating rows on whose value a retraction depends. Flink evaluates them again for the retraction, which
 * then misses the row that it should remove. They become {@link RememberedValues}, or are refused. A column that is only written to the result, such
 * as the time of the last update, needs neither.
 */
final class VolatileValues {

    private VolatileValues() {
    }

    static RelNode correct(RelNode root, PlanContext context) {
        StreamPhysicalSink sink = (StreamPhysicalSink) root;
        boolean comparesRows = context.settings().bounded() || sink.upsertMaterialize() && Plans.upsertKeys(sink.getInput()).isEmpty();
        ImmutableBitSet key = ImmutableBitSet.of(sink.contextResolvedTable().getResolvedSchema().getPrimaryKeyIndexes());
        return Plans.withInputs(sink, input -> repeating(input, comparesRows ? all(input) : key, true));
    }

    /**
     * Returns a node whose retractions repeat the values of these columns.
     *
     * @param mayDelete false below a top-N that relies on getting no deletions
     */
    private static RelNode repeating(RelNode node, ImmutableBitSet columns, boolean mayDelete) {
        if (node instanceof Calc calc && Plans.updates(calc)) {
            List<RexNode> used = new ArrayList<>(columns.asList().stream().map(Plans.projects(calc)::get).toList());
            used.add(Plans.condition(calc));
            RexCall changing = used.stream().flatMap(VolatileValues::volatileCalls).findFirst().orElse(null);
            if (changing == null) {
                return Plans.withInputs(calc, input -> repeating(input, RelOptUtil.InputFinder.bits(used, null), mayDelete));
            }
            ImmutableBitSet key = RememberedValues.key(calc).filter(any -> mayDelete).orElseThrow(() -> refusal(changing));
            return RememberedValues.rewrite(calc, repeating(calc.getInput(), key, true), key);
        } else if (node instanceof StreamPhysicalJoin join && Plans.updates(join)) {
            volatileCalls(join.getCondition()).findFirst().ifPresent(call -> {
                throw refusal(call);
            });
            ImmutableBitSet used = columns.union(RelOptUtil.InputFinder.bits(join.getCondition()));
            List<RelNode> sides = new ArrayList<>();
            int start = 0;
            for (RelNode side : join.getInputs()) {
                int end = start + side.getRowType().getFieldCount();
                RelNode rows = side instanceof Exchange ? side.getInput(0) : side;
                sides.add(repeating(side, Plans.upsertKeys(rows).isEmpty() ? all(side) : used.get(start, end).shift(-start), mayDelete));
                start = end;
            }
            return sides.equals(join.getInputs()) ? join : join.copy(join.getTraitSet(), sides);
        } else if (node instanceof Exchange || node instanceof Union || node instanceof StreamPhysicalMiniBatchAssigner) {
            return Plans.withInputs(node, input -> repeating(input, columns, mayDelete));
        }
        boolean top = node instanceof Rank || node instanceof Sort;
        return Plans.withInputs(node, input -> Plans.omitsRetractions(input) ? repeating(input, ImmutableBitSet.of(), mayDelete && !top)
                : repeating(input, all(input), true));
    }

    private static ImmutableBitSet all(RelNode node) {
        return ImmutableBitSet.range(node.getRowType().getFieldCount());
    }

    private static Stream<RexCall> volatileCalls(RexNode value) {
        if (value instanceof RexCall call) {
            return changes(call) ? Stream.of(call) : call.getOperands().stream().flatMap(VolatileValues::volatileCalls);
        }
        return value instanceof RexFieldAccess field ? volatileCalls(field.getReferenceExpr()) : Stream.of();
    }

    /** Whether the call can have another value for the same operands. */
    static boolean changes(RexCall call) {
        return switch (call.getOperator().getName()) {
            // This only marks a column. PROCTIME_MATERIALIZE reads the clock.
            case "PROCTIME" -> false;
            case "UNIX_TIMESTAMP" -> call.getOperands().isEmpty();
            default -> !call.getOperator().isDeterministic() || call.getOperator().isDynamicFunction();
        };
    }

    private static EngineException refusal(RexCall call) {
        return new EngineException(ErrorCode.INVALID_STATEMENT, call.getOperator().getName().replace("_MATERIALIZE", "") + " has a new value each "
                + "time, so a row that depends on it could not be updated or deleted later. Use a column instead, such as _timestamp or a hash of "
                + "the key, or write the value to a topic with another query first.");
    }
}
