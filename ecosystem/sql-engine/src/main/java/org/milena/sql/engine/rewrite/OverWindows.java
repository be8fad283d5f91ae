package org.milena.sql.engine.rewrite;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Calc;
import org.apache.calcite.rel.core.Window;
import org.apache.calcite.rel.logical.LogicalWindow;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalOverAggregate;
import org.apache.flink.table.planner.plan.utils.OverAggregateUtil;
import org.milena.sql.engine.plan.Plans;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/** Corrects or refuses the uses of OVER that Flink accepts on a stream and computes wrongly. */
final class OverWindows {
    /** Flink's operator for ROWS in an order other than time confuses a function's state with its value. For these they are the same. */
    private static final Set<String> FOR_ROWS = Set.of("COUNT", "SUM", "$SUM0", "MIN", "MAX", "ROW_NUMBER");
    /** Its operator for RANGE clears the maps and lists in which the other functions, and DISTINCT, keep their state. */
    private static final Set<String> FOR_RANGE = Set.of("AVG", "FIRST_VALUE", "LAST_VALUE", "LAG", "LISTAGG", "ARRAY_AGG", "RANK", "DENSE_RANK",
            "CHECKED_STDDEV", "CHECKED_STDDEV_POP", "CHECKED_STDDEV_SAMP", "CHECKED_VARIANCE", "CHECKED_VAR_POP", "CHECKED_VAR_SAMP");

    private OverWindows() {
    }

    /** Checks the conditions on a row number, before Flink takes them for the bounds of a top-N. It reads 1.5 as 15, and "below x" as "up to x". */
    static RelNode checkBounds(RelNode root) {
        Plans.nodes(root).forEach(node -> {
            if (node instanceof Calc calc && calc.getInput() instanceof Window window && window.groups.size() == 1
                    && window.groups.get(0).aggCalls.stream().allMatch(call -> call.isA(SqlKind.ROW_NUMBER))) {
                RexNode number = RexInputRef.of(window.getRowType().getFieldCount() - 1, window.getRowType());
                for (RexNode part : RelOptUtil.conjunctions(RexUtil.expandSearch(node.getCluster().getRexBuilder(), null, Plans.condition(calc)))) {
                    if (part instanceof RexCall call && call.isA(SqlKind.BINARY_COMPARISON) && call.getOperands().contains(number)) {
                        boolean first = call.getOperands().get(0).equals(number);
                        checkBound(first ? call.getKind() : call.getKind().reverse(), call.getOperands().get(first ? 1 : 0));
                    }
                }
            }
        });
        return root;
    }

    private static void checkBound(SqlKind comparison, RexNode bound) {
        if (bound instanceof RexLiteral && bound.getType().getScale() > 0) {
            throw refusal("Compare ROW_NUMBER() with a whole number, without a decimal point.");
        } else if (bound instanceof RexInputRef && (comparison == SqlKind.LESS_THAN || comparison == SqlKind.EQUALS)) {
            throw refusal("A column can limit ROW_NUMBER() only with <=.");
        }
    }

    static RelNode correct(RelNode root) {
        return Plans.rewrite(root, node -> node instanceof StreamPhysicalOverAggregate over ? correctWindow(over) : node);
    }

    private static RelNode correctWindow(StreamPhysicalOverAggregate over) {
        Window.Group window = over.logicWindow().groups.get(0);
        List<Integer> order = window.orderKeys.getKeys();
        OverRemedies.check(over, window);
        window.aggCalls.stream().filter(call -> call.isA(SqlKind.LAG) && call.getOperands().size() > 1).forEach(call -> checkLag(over, call));
        if (FlinkTypeFactory.isProctimeIndicatorType(over.getRowType().getFieldList().get(order.get(0)).getType())) {
            return over;
        }
        RelNode input = over.getInput();
        // Without ties, RANGE has the same rows as ROWS, and its operator computes more functions correctly.
        boolean asRange = window.isRows && !over.requireWatermark()
                && !window.aggCalls.stream().allMatch(call -> FOR_ROWS.contains(call.getOperator().getName()));
        if (!over.requireWatermark()) {
            Set<ImmutableBitSet> keys = over.getCluster().getMetadataQuery().getUniqueKeys(input);
            checkWithoutTime(window, (keys == null || keys.isEmpty()) && Plans.updates(input));
        }
        List<Window.RexWinAggCall> calls = new ArrayList<>(window.aggCalls);
        calls.replaceAll(call -> switch (call.getKind()) {
            case RANK -> TieFunctions.call(TieFunction.Kind.RANK, input, order.get(0), call.ordinal);
            case DENSE_RANK -> TieFunctions.call(TieFunction.Kind.DENSE_RANK, input, order.get(0), call.ordinal);
            default -> call;
        });
        if (window.isRows ? !asRange : calls.stream().noneMatch(call -> call.isA(SqlKind.LAG))) {
            return withCalls(over, calls, window.isRows, over.getRowType());
        }
        // With RANGE, which is the default, all tied rows would get the LAG of the last.
        if (over.requireWatermark() && window.aggCalls.stream().noneMatch(call -> call.getOperator().allowsFraming())) {
            return withCalls(over, calls, true, over.getRowType());
        }
        calls.add(TieFunctions.call(TieFunction.Kind.NO_TIES, input, order.get(0), calls.size()));
        RelDataType row = over.getRowType();
        RelDataType guarded = over.getCluster().getTypeFactory().builder().addAll(row.getFieldList()).add("$untied", SqlTypeName.BIGINT).build();
        return Plans.project(withCalls(over, calls, false, guarded), over.getCluster().getRexBuilder().identityProjects(row), row.getFieldNames());
    }

    /** Flink keeps only as many rows as the previous offset needed, and fails at the first row if the offset is negative. */
    private static void checkLag(StreamPhysicalOverAggregate over, Window.RexWinAggCall lag) {
        int constant = ((RexInputRef) lag.getOperands().get(1)).getIndex() - OverAggregateUtil.calcOriginalInputFields(over.logicWindow());
        BigDecimal offset = constant < 0 ? null : over.logicWindow().constants.get(constant).getValueAs(BigDecimal.class);
        if (offset == null || offset.signum() < 0) {
            throw refusal("The offset of LAG must be a constant of at least 0. To vary it, write CASE n WHEN 1 THEN LAG(x, 1) OVER w "
                    + "WHEN 2 THEN LAG(x, 2) OVER w END.");
        }
    }

    private static void checkWithoutTime(Window.Group window, boolean retractsDuplicates) {
        for (Window.RexWinAggCall call : window.aggCalls) {
            String name = call.getOperator().getName();
            if (call.distinct || !FOR_ROWS.contains(name) && !FOR_RANGE.contains(name)) {
                throw refusal((call.distinct ? "DISTINCT" : name.replace("CHECKED_", ""))
                        + " needs this OVER clause to be ordered by the table's time column, such as "
                        + "_timestamp. COUNT, SUM, MIN, MAX and ROW_NUMBER can have any order.");
            }
        }
        if (retractsDuplicates && !window.isRows) {
            throw refusal("This OVER clause cannot tell equal rows apart when one of them changes. Select the table's key too, or add "
                    + "ROWS UNBOUNDED PRECEDING.");
        }
    }

    private static RelNode withCalls(StreamPhysicalOverAggregate over, List<Window.RexWinAggCall> calls, boolean byRows, RelDataType row) {
        Window old = over.logicWindow();
        Window.Group frame = old.groups.get(0);
        Window.Group group = new Window.Group(frame.keys, byRows, frame.lowerBound, frame.upperBound, frame.orderKeys, calls);
        return new StreamPhysicalOverAggregate(over.getCluster(), over.getTraitSet(), over.getInput(), row,
                LogicalWindow.create(old.getTraitSet(), over.getInput(), old.constants, row, List.of(group)));
    }

    private static EngineException refusal(String message) {
        return new EngineException(ErrorCode.INVALID_STATEMENT, message);
    }
}
