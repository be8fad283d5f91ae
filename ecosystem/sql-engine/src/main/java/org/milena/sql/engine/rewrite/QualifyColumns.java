package org.milena.sql.engine.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.validate.SqlValidator;
import org.apache.calcite.util.Litmus;
import org.apache.calcite.util.Util;
import org.milena.sql.engine.plan.PlanStep;

/**
 * Refuses a QUALIFY clause that would read the wrong columns. Flink finds a column by its position in FROM. It applies that position to the groups of
 * an aggregate, and to the selected columns if the clause shares an expression with them.
 */
public final class QualifyColumns implements PlanStep {
    private static final String REMEDY = " Select the window function in a subquery, and filter that with WHERE: "
            + "SELECT * FROM (SELECT ..., ROW_NUMBER() OVER (...) AS place FROM ...) WHERE place = 1.";

    /** Validation replaces the stars and aliases in these queries. */
    private final List<SqlSelect> queries = new ArrayList<>();

    @Override
    public void checkParsed(SqlNode statement) {
        for (SqlCall call : Syntax.calls(statement)) {
            if (call instanceof SqlSelect query && query.getQualify() != null && query.getFrom() != null) {
                queries.add(query);
            }
        }
    }

    @Override
    public void checkValidated(SqlValidator validator) {
        queries.forEach(query -> check(query, validator));
    }

    private static void check(SqlSelect query, SqlValidator validator) {
        if (validator.isAggregate(query)) {
            throw Syntax.refusal(query.getQualify(), "QUALIFY cannot follow an aggregate." + REMEDY);
        }
        List<SqlNode> selected = query.getSelectList().stream().map(SqlUtil::stripAs).toList();
        List<SqlIdentifier> columns = new ArrayList<>();
        if (!collectColumns(query.getQualify(), selected, columns)) {
            return;
        }
        List<String> from = validator.getNamespace(query.getFrom()).getRowType().getFieldNames();
        if (!columns.stream().allMatch(column -> keepsPosition(column, from, selected))) {
            throw Syntax.refusal(query.getQualify(), "QUALIFY cannot use both a selected expression and other columns." + REMEDY);
        }
    }

    /** Adds the columns outside the selected expressions, and returns whether the node has such an expression. */
    private static boolean collectColumns(SqlNode node, List<SqlNode> selected, List<SqlIdentifier> columns) {
        if (node instanceof SqlCall && selected.stream().anyMatch(item -> isSame(item, node))) {
            return true;
        } else if (node instanceof SqlIdentifier column && !column.isStar()) {
            columns.add(column);
        }
        boolean shares = mayShareWindowFunction(node, selected);
        for (SqlNode child : Syntax.children(node)) {
            shares |= collectColumns(child, selected, columns);
        }
        return shares;
    }

    /** Two texts can mean the same window, if only one of them uses the name that WINDOW gave it. */
    private static boolean mayShareWindowFunction(SqlNode node, List<SqlNode> selected) {
        return node instanceof SqlCall over && over.getKind() == SqlKind.OVER && selected.stream().anyMatch(item -> item instanceof SqlCall other
                && other.getKind() == SqlKind.OVER && isSame(other.operand(0), over.operand(0))
                && other.operand(1).getKind() != over.operand(1).getKind());
    }

    private static boolean keepsPosition(SqlIdentifier column, List<String> from, List<SqlNode> selected) {
        String name = Util.last(column.names);
        int position = from.indexOf(name);
        boolean unambiguous = position >= 0 && position == from.lastIndexOf(name);
        return unambiguous && position < selected.size() && isSame(selected.get(position), column);
    }

    /** Ignores the names of tables, because validation does not add them to an expression that replaces an alias. */
    private static boolean isSame(SqlNode one, SqlNode other) {
        if (one instanceof SqlIdentifier first && other instanceof SqlIdentifier second) {
            return Util.last(first.names).equals(Util.last(second.names));
        }
        boolean sameOperator = one instanceof SqlCall first && other instanceof SqlCall second
                && first.getOperator().getName().equalsIgnoreCase(second.getOperator().getName());
        if (!sameOperator && !(one instanceof SqlNodeList && other instanceof SqlNodeList)) {
            return SqlNode.equalDeep(one, other, Litmus.IGNORE);
        }
        List<SqlNode> these = Syntax.children(one);
        List<SqlNode> those = Syntax.children(other);
        return these.size() == those.size() && IntStream.range(0, these.size()).allMatch(i -> isSame(these.get(i), those.get(i)));
    }
}
