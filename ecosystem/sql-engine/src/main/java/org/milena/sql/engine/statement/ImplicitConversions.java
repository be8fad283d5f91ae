package org.milena.sql.engine.statement;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlValidator;
import org.milena.sql.engine.statement.Conversions.Comparison;
import org.milena.sql.engine.statement.Conversions.Operand;

/**
 * Finds the operands of a validated statement that Flink would convert with a loss, and applies {@link Conversions} to them in a fresh copy of the
 * statement. This has to happen before the plan exists, in which an implicit cast looks like one that the user has written.
 */
final class ImplicitConversions {

    /** The operands of these become their result, or its elements. */
    private static final Set<String> CHOOSING = Set.of("COALESCE", "IFNULL", "IF", "GREATEST", "LEAST", "ELT");
    private static final Set<SqlKind> ORDERING = Set.of(SqlKind.LESS_THAN, SqlKind.LESS_THAN_OR_EQUAL, SqlKind.GREATER_THAN,
            SqlKind.GREATER_THAN_OR_EQUAL, SqlKind.BETWEEN);

    private final SqlValidator validator;
    /** By the position of the operand, which validation keeps. */
    private final Map<SqlParserPos, UnaryOperator<SqlNode>> changes = new HashMap<>();

    ImplicitConversions(SqlValidator validator, SqlNode validated) {
        this.validator = validator;
        validated.accept(new SqlBasicVisitor<Void>() {
            @Override
            public Void visit(SqlCall call) {
                inspect(call);
                return super.visit(call);
            }
        });
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    private void inspect(SqlCall call) {
        List<SqlNode> operands = call.getOperandList();
        RelDataType result = typeOf(call);
        if (call.isA(SqlKind.BINARY_COMPARISON) || call.getKind() == SqlKind.BETWEEN) {
            compare(operands, call.isA(ORDERING) ? Comparison.ORDER : Comparison.EQUALITY);
        } else if (call.getKind() == SqlKind.IN || call.getKind() == SqlKind.NOT_IN) {
            compareWithList(operands.get(0), operands.get(1));
        } else if (result == null) {
            return;
        } else if (call instanceof SqlCase choice) {
            choice.getThenOperands().forEach(value -> keep(value, result));
            keep(choice.getElseOperand(), result);
        } else if (CHOOSING.contains(call.getOperator().getName().toUpperCase(Locale.ROOT))) {
            operands.forEach(value -> keep(value, result));
        } else if (call.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
            operands.forEach(value -> keep(value, result.getComponentType()));
        } else if (call.getKind() == SqlKind.MAP_VALUE_CONSTRUCTOR) {
            IntStream.range(0, operands.size()).forEach(i -> keep(operands.get(i), i % 2 == 0 ? result.getKeyType() : result.getValueType()));
        } else if (call.getKind() == SqlKind.CAST && !isWritten(call)) {
            keepArgument(operand(operands.get(0)), result);
        } else if (call.isA(SqlKind.SET_QUERY) || call.getKind() == SqlKind.VALUES) {
            operands.forEach(rows -> keepColumns(rows, result));
        }
    }

    private void compareWithList(SqlNode value, SqlNode list) {
        List<SqlNode> all = new ArrayList<>(List.of(value));
        if (list instanceof SqlNodeList values) {
            all.addAll(values);
        } else if (list instanceof SqlSelect select && select.getSelectList().size() == 1) {
            all.add(SqlUtil.stripAs(select.getSelectList().get(0)));
        }
        compare(all, list instanceof SqlNodeList ? Comparison.LIST : Comparison.EQUALITY);
    }

    private void compare(List<SqlNode> nodes, Comparison comparison) {
        if (nodes.stream().allMatch(node -> node.getKind() == SqlKind.ROW)) {
            for (int i = 0; i < ((SqlCall) nodes.get(0)).operandCount(); i++) {
                int field = i;
                compare(nodes.stream().map(row -> ((SqlCall) row).<SqlNode>operand(field)).toList(), comparison);
            }
            return;
        }
        List<Operand> operands = nodes.stream().map(this::operand).filter(Objects::nonNull).toList();
        operands.forEach(operand -> change(operand.node(), Conversions.forComparison(operand, operands, comparison)));
    }

    private void keepColumns(SqlNode rows, RelDataType result) {
        if (rows.isA(SqlKind.SET_QUERY)) {
            ((SqlCall) rows).getOperandList().forEach(inner -> keepColumns(inner, result));
            return;
        }
        List<SqlNode> columns = rows instanceof SqlSelect select ? select.getSelectList()
                : rows.getKind() == SqlKind.ROW ? ((SqlCall) rows).getOperandList() : List.of();
        IntStream.range(0, Math.min(columns.size(), result.getFieldCount()))
                .forEach(i -> keep(SqlUtil.stripAs(columns.get(i)), result.getFieldList().get(i).getType()));
    }

    private void keep(SqlNode value, RelDataType target) {
        Operand operand = operand(value);
        if (operand != null) {
            change(value, Conversions.toKeep(operand, target));
        }
    }

    /** Flink has added a cast of this argument of a function. */
    private void keepArgument(Operand argument, RelDataType target) {
        if (argument != null) {
            change(argument.node(), Conversions.forArgument(argument, target));
        }
    }

    /** A node that Flink has added begins in line 0. */
    private static boolean isWritten(SqlNode node) {
        return node.getParserPosition().getLineNum() > 0;
    }

    private Operand operand(SqlNode node) {
        RelDataType type = node == null || SqlUtil.isNullLiteral(node, false) ? null : typeOf(node);
        if (type == null && node instanceof SqlLiteral literal && literal.getValue() != null) {
            type = literal.createSqlType(validator.getTypeFactory());
        }
        return type == null ? null : new Operand(node, type);
    }

    /** Null for a node that has no type, such as a window or a ROLLUP. */
    private RelDataType typeOf(SqlNode node) {
        try {
            return validator.getValidatedNodeTypeIfKnown(node);
        } catch (UnsupportedOperationException untyped) {
            return null;
        }
    }

    private void change(SqlNode operand, UnaryOperator<SqlNode> change) {
        if (change != null && isWritten(operand)) {
            changes.putIfAbsent(operand.getParserPosition(), change);
        }
    }

    // ---- the fresh copy

    /** Changes a statement that is not validated yet. */
    void applyTo(SqlNode node) {
        if (node instanceof SqlNodeList list) {
            IntStream.range(0, list.size()).filter(i -> list.get(i) != null).forEach(i -> list.set(i, changed(list.get(i))));
        } else if (node instanceof SqlCall call) {
            List<SqlNode> operands = call.getOperandList();
            for (int i = 0; i < operands.size(); i++) {
                SqlNode next = operands.get(i) == null ? null : changed(operands.get(i));
                if (next != operands.get(i)) {
                    call.setOperand(i, next);
                }
            }
        }
    }

    private SqlNode changed(SqlNode node) {
        UnaryOperator<SqlNode> change = node instanceof SqlNodeList ? null : changes.get(node.getParserPosition());
        boolean isNullIf = node instanceof SqlCall call && call.getOperator().getName().equalsIgnoreCase("NULLIF") && call.operandCount() == 2;
        SqlNode result = isNullIf ? nullIf((SqlCall) node) : node;
        if (!isNullIf) {
            applyTo(node);
        }
        return change == null ? result : change.apply(result);
    }

    /** Only the comparison gets the converted operand, and the result keeps its type. */
    private SqlNode nullIf(SqlCall call) {
        SqlParserPos position = call.getParserPosition();
        SqlNode value = call.operand(0);
        SqlNode equal = SqlStdOperatorTable.EQUALS.createCall(position, changed(value), changed(call.operand(1)));
        return new SqlCase(position, null, SqlNodeList.of(equal), SqlNodeList.of(SqlLiteral.createNull(position)), SqlNode.clone(value));
    }
}
