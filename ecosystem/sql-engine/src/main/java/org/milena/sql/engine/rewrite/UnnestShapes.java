package org.milena.sql.engine.rewrite;

import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexUtil;
import org.milena.sql.engine.plan.Plans;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * Refuses the uses of UNNEST that Flink cannot run. Its operator joins a row with the elements that pass a filter. It ignores a projection of the
 * elements (FLINK-36472, FLINK-39669), and for the other uses Flink's own errors name no remedy.
 */
final class UnnestShapes {
    private static final String JOIN = "FROM orders o CROSS JOIN UNNEST(o.lines) AS l (qty, cents)";

    private UnnestShapes() {
    }

    static RelNode check(RelNode node) {
        if (node instanceof Correlate join && elements(join.getRight()) instanceof Uncollect unnest) {
            checkSteps(join.getRight());
            checkArguments(unnest);
            check(join.getLeft());
            return node;
        } else if (node instanceof Join join) {
            checkPadded(join.getLeft(), join.getJoinType().generatesNullsOnLeft());
            checkPadded(join.getRight(), join.getJoinType().generatesNullsOnRight());
        } else if (node instanceof Uncollect unnest) {
            checkArguments(unnest);
            if (!RelOptUtil.getVariablesUsed(unnest).isEmpty()) {
                throw refusal("A subquery cannot unnest a column of the outer row. Use ARRAY_CONTAINS(o.tags, 'a') to look for an element, or write "
                        + JOIN + " and group the rows.");
            }
        }
        node.getInputs().forEach(UnnestShapes::check);
        Plans.subqueries(node).forEach(query -> check(query.rel));
        return node;
    }

    private static RelNode elements(RelNode node) {
        return node instanceof Project || node instanceof Filter ? elements(node.getInput(0)) : node;
    }

    private static void checkSteps(RelNode right) {
        for (RelNode step = right; !(step instanceof Uncollect); step = step.getInput(0)) {
            if (step instanceof Project project && !keepsPositions(project)) {
                throw refusal("A LATERAL subquery cannot compute or rearrange the columns of UNNEST. Do that in the outer query: "
                        + "SELECT qty * cents " + JOIN + ".");
            } else if (step instanceof Filter filter && RexUtil.containsCorrelation(filter.getCondition())) {
                throw refusal("The condition of a join with UNNEST can use only the elements. Move it to the outer query: " + JOIN
                        + " WHERE qty > o.id. To keep the rows without a match, LEFT JOIN the table with that query.");
            }
        }
    }

    private static boolean keepsPositions(Project project) {
        return IntStream.range(0, project.getProjects().size())
                .allMatch(i -> project.getProjects().get(i) instanceof RexInputRef column && column.getIndex() == i);
    }

    /** Without the projection that names them, Flink keeps the columns NOT NULL although an outer join fills them with NULL. */
    private static void checkPadded(RelNode side, boolean padded) {
        if (padded && side instanceof Uncollect && side.getRowType().getFieldList().stream().anyMatch(field -> !field.getType().isNullable())) {
            throw refusal("An outer join needs names for the columns of UNNEST, as in LEFT JOIN UNNEST(...) AS l (x) ON ...");
        }
    }

    private static void checkArguments(Uncollect unnest) {
        if (unnest.getInput().getRowType().getFieldCount() > 1) {
            throw refusal("UNNEST takes one array. To pair the elements of two, write SELECT x, o.b[n] FROM orders o "
                    + "CROSS JOIN UNNEST(o.a) WITH ORDINALITY AS l (x, n).");
        }
    }

    private static EngineException refusal(String message) {
        return new EngineException(ErrorCode.INVALID_STATEMENT, message);
    }
}
