package org.milena.sql.engine.rewrite;

import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.Window;
import org.apache.calcite.sql.SqlKind;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.planner.plan.nodes.physical.stream.StreamPhysicalOverAggregate;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/** Refuses the OVER clauses that Flink would refuse a little later, and names a wording that works for each. */
final class OverRemedies {
    private static final Set<SqlKind> NEED_PARTITION_SIZE = Set.of(SqlKind.NTILE, SqlKind.PERCENT_RANK, SqlKind.CUME_DIST);
    private static final String WHOLE_PARTITION = "For an aggregate of the whole partition, join it: SELECT o.id, g.mean FROM orders o JOIN "
            + "(SELECT customer, AVG(amount) AS mean FROM orders GROUP BY customer) g ON o.customer IS NOT DISTINCT FROM g.customer. "
            + "Without PARTITION BY, select (SELECT AVG(amount) FROM orders).";
    private static final String NEIGHBOURS = "For a range of rows, write SELECT (SELECT AVG(b.amount) FROM orders b "
            + "WHERE b.id BETWEEN a.id - 2 AND a.id) FROM orders a.";
    private static final String RANK = "For RANK() in any order, count the rows before each one: "
            + "SELECT 1 + (SELECT COUNT(*) FROM orders b WHERE b.amount > a.amount) FROM orders a.";

    private OverRemedies() {
    }

    static void check(StreamPhysicalOverAggregate over, Window.Group window) {
        for (Window.RexWinAggCall call : window.aggCalls) {
            if (call.isA(SqlKind.LEAD)) {
                throw refusal("LEAD is not supported. Use LAG in the opposite order of a number, as in LAG(amount) OVER (ORDER BY -id). "
                        + "For an order by time, that number can be _offset within a partition.");
            } else if (call.isA(NEED_PARTITION_SIZE)) {
                throw refusal(call.getOperator().getName() + " is not supported. Compute it from the number of all rows, and of those before "
                        + "each one: (SELECT COUNT(*) FROM orders b WHERE b.amount < a.amount).");
            }
        }
        List<RelFieldCollation> order = window.orderKeys.getFieldCollations();
        if (order.isEmpty()) {
            throw refusal("OVER needs ORDER BY, and then covers the rows up to the current one. " + WHOLE_PARTITION);
        } else if (order.size() > 1) {
            throw refusal("OVER can be ordered by only one column, unless WHERE limits its ROW_NUMBER(). " + RANK);
        } else if (order.get(0).direction.isDescending()) {
            throw refusal("OVER cannot have a descending order, unless WHERE limits its ROW_NUMBER(). Negate a number instead: "
                    + "RANK() OVER (ORDER BY -amount NULLS LAST). " + RANK);
        } else if (!window.upperBound.isCurrentRow() || !window.lowerBound.isPreceding()) {
            throw refusal("The frame of OVER must start before the current row, and end at it. "
                    + (window.upperBound.isUnbounded() ? WHOLE_PARTITION : NEIGHBOURS));
        }
        boolean byTime = FlinkTypeFactory.isTimeIndicatorType(over.getRowType().getFieldList().get(order.get(0).getFieldIndex()).getType());
        if (!byTime && !window.lowerBound.isUnbounded()) {
            throw refusal("A frame with PRECEDING must be UNBOUNDED, unless OVER is ordered by the table's time column, such as _timestamp. "
                    + NEIGHBOURS);
        }
    }

    private static EngineException refusal(String message) {
        return new EngineException(ErrorCode.INVALID_STATEMENT, message);
    }
}
