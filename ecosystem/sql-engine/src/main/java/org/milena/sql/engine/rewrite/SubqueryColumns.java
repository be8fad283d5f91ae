package org.milena.sql.engine.rewrite;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.milena.sql.engine.plan.Plans;
import org.milena.sql.protocol.EngineException;
import org.milena.sql.protocol.ErrorCode;

/**
 * Refuses a subquery that would read the wrong column of the outer row. Flink finds that column by its position in FROM. After GROUP BY it applies
 * the position to the groups, and in ON to one side of the join.
 */
final class SubqueryColumns {

    private SubqueryColumns() {
    }

    static RelNode check(RelNode root) {
        check(root, Set.of());
        return root;
    }

    /** @param outer the variables of the enclosing queries */
    private static void check(RelNode node, Set<CorrelationId> outer) {
        Set<CorrelationId> known = new HashSet<>(outer);
        known.addAll(node.getVariablesSet());
        if (node instanceof Join join) {
            checkJoin(join, outer);
        } else if ((node instanceof Project || node instanceof Filter) && withoutHaving(node.getInput(0)) instanceof Aggregate groups) {
            outerColumns(node, outer).forEach(column -> checkGroups(column, groups));
        }
        node.getInputs().forEach(input -> check(input, known));
        for (RexSubQuery query : Plans.subqueries(node)) {
            Set<CorrelationId> enclosing = new HashSet<>(known);
            enclosing.addAll(RelOptUtil.getVariablesUsed(query.rel));
            check(query.rel, enclosing);
        }
    }

    private static RelNode withoutHaving(RelNode node) {
        return node instanceof Filter having ? having.getInput() : node;
    }

    /** Returns the references of the node's subqueries to the node's own rows. */
    private static List<RexFieldAccess> outerColumns(RelNode node, Set<CorrelationId> outer) {
        List<RexFieldAccess> columns = new ArrayList<>();
        for (RexSubQuery query : Plans.subqueries(node)) {
            Set<CorrelationId> free = RelOptUtil.getVariablesUsed(query.rel);
            RexShuttle collector = new RexShuttle() {
                @Override
                public RexNode visitFieldAccess(RexFieldAccess access) {
                    if (access.getReferenceExpr() instanceof RexCorrelVariable row && free.contains(row.id) && !outer.contains(row.id)) {
                        columns.add(access);
                    }
                    return super.visitFieldAccess(access);
                }
            };
            Plans.nodesWithSubqueries(query.rel).forEach(each -> each.accept(collector));
        }
        return columns;
    }

    /** A query that selects from a subquery with GROUP BY has that subquery's columns, under any names. */
    private static void checkGroups(RexFieldAccess column, Aggregate groups) {
        String name = column.getField().getName();
        boolean selectsFromGroups = hasWidthOf(column, groups) && !groups.getRowType().getFieldNames().contains(name);
        if (!isInPlace(column, groups) && !selectsFromGroups) {
            throw new EngineException(ErrorCode.INVALID_STATEMENT, "A subquery cannot refer to " + name + " of a query with GROUP BY. Group in FROM "
                    + "instead: SELECT ..., (SELECT ... WHERE c.name = g.customer) "
                    + "FROM (SELECT customer, COUNT(*) AS n FROM orders GROUP BY customer) g.");
        }
    }

    /** Flink has already moved some parts of the condition into a projection of either side. Those of the left side keep their positions. */
    private static void checkJoin(Join join, Set<CorrelationId> outer) {
        boolean inCondition = !outerColumns(join, outer).isEmpty() || Plans.subqueries(join).stream()
                .anyMatch(query -> query.isA(SqlKind.IN) && query.getOperands().stream().anyMatch(RexUtil::containsInputRef));
        boolean onLeft = join.getLeft() instanceof Project left && outerColumns(left, outer).stream()
                .anyMatch(column -> !hasWidthOf(column, left.getInput()) && !isInPlace(column, left.getInput()));
        boolean onRight = join.getRight() instanceof Project right && !(withoutHaving(right.getInput()) instanceof Aggregate)
                && outerColumns(right, outer).stream().anyMatch(column -> !hasWidthOf(column, right.getInput()));
        if (inCondition || onLeft || onRight) {
            throw new EngineException(ErrorCode.INVALID_STATEMENT, "This subquery in ON cannot use the columns of the join. Move its condition to "
                    + "WHERE. For an outer join, filter the table first: LEFT JOIN (SELECT * FROM customers WHERE ...) c ON ...");
        }
    }

    private static boolean isInPlace(RexFieldAccess column, RelNode rows) {
        return rows.getRowType().getFieldNames().indexOf(column.getField().getName()) == column.getField().getIndex();
    }

    private static boolean hasWidthOf(RexFieldAccess column, RelNode rows) {
        return column.getReferenceExpr().getType().getFieldCount() == rows.getRowType().getFieldCount();
    }
}
