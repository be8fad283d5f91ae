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
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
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

    /** By the position of the operand, which validation keeps. */
    private final Map<SqlParserPos, UnaryOperator<SqlNode>> changes = new HashMap<>();
    /** The changes that give a result another type, on which the others depend. */
    private final Map<SqlParserPos, UnaryOperator<SqlNode>> widenings = new HashMap<>();
    private final Stars stars;
    private SqlValidator validator;

    /** @param query is not validated yet */
    ImplicitConversions(SqlNode query) {
        stars = new Stars(query);
    }

    /**
     * Finds the conversions that a statement needs. It may be a copy that has those of the previous call.
     *
     * @return false if the result is provisional, so that this has to be repeated with a copy that has them
     */
    boolean find(SqlValidator source, SqlNode validated) {
        validator = source;
        int before = widenings.size() + stars.requested();
        validated.accept(new SqlBasicVisitor<Void>() {
            @Override
            public Void visit(SqlCall call) {
                inspect(call);
                return super.visit(call);
            }
        });
        boolean isFinal = widenings.size() + stars.requested() == before;
        if (!isFinal) {
            changes.clear();
        }
        return isFinal;
    }

    /** Whether the copy that {@link #find} has last seen lacks a conversion. */
    boolean hasChanges() {
        return !changes.isEmpty();
    }

    private void inspect(SqlCall call) {
        List<SqlNode> operands = call.getOperandList();
        RelDataType result = typeOf(call);
        if (call instanceof SqlSelect select) {
            stars.learn(select.getSelectList().stream().map(item -> withoutAddedCast(SqlUtil.stripAs(item))).toList());
        } else if (call.isA(SqlKind.BINARY_COMPARISON) || call.getKind() == SqlKind.BETWEEN) {
            compare(operands, call.isA(ORDERING) ? Comparison.ORDER : Comparison.EQUALITY);
            change(call, Conversions.forRows(call));
            change(call, Conversions.forDistinct(call, writtenOperands(operands)));
        } else if (call.getKind() == SqlKind.IN || call.getKind() == SqlKind.NOT_IN) {
            compareWithList(operands.get(0), operands.get(1));
        } else if (result == null) {
            return;
        } else if (call instanceof SqlCase choice) {
            keepAll(Stream.concat(choice.getThenOperands().stream(), Stream.ofNullable(choice.getElseOperand())).toList(), result);
        } else if (CHOOSING.contains(call.getOperator().getName().toUpperCase(Locale.ROOT))) {
            keepAll(operands, result);
        } else if (call.isA(SqlKind.BINARY_ARITHMETIC)) {
            widenFloats(operands, result);
            widen(call, Conversions.forSum(call, operands.stream().map(this::operand).filter(Objects::nonNull).toList(), result));
        } else if (call.getOperator().getName().toUpperCase(Locale.ROOT).startsWith("ARRAY_")) {
            writtenOperands(operands).forEach(array -> change(array.node(), Conversions.forArrayOfText(array)));
        } else if (call.getKind() == SqlKind.ARRAY_VALUE_CONSTRUCTOR) {
            keepAll(operands, result.getComponentType());
        } else if (call.getKind() == SqlKind.MAP_VALUE_CONSTRUCTOR) {
            keepAll(IntStream.range(0, operands.size() / 2).mapToObj(i -> operands.get(2 * i)).toList(), result.getKeyType());
            keepAll(IntStream.range(0, operands.size() / 2).mapToObj(i -> operands.get(2 * i + 1)).toList(), result.getValueType());
        } else if (call.getKind() == SqlKind.CAST && !isWritten(call)) {
            keepArgument(operand(operands.get(0)), result);
        } else if (call.isA(SqlKind.SET_QUERY) || call.getKind() == SqlKind.VALUES) {
            List<List<SqlNode>> rows = operands.stream().flatMap(ImplicitConversions::columnsOf).toList();
            result.getFieldList().forEach(field -> keepAll(rows.stream().filter(row -> row.size() > field.getIndex())
                    .map(row -> SqlUtil.stripAs(row.get(field.getIndex()))).toList(), field.getType()));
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

    /** The expressions of each SELECT or row in a set operation. */
    private static Stream<List<SqlNode>> columnsOf(SqlNode rows) {
        if (rows.isA(SqlKind.SET_QUERY)) {
            return ((SqlCall) rows).getOperandList().stream().flatMap(ImplicitConversions::columnsOf);
        }
        return Stream.ofNullable(rows instanceof SqlSelect select ? select.getSelectList()
                : rows.getKind() == SqlKind.ROW ? ((SqlCall) rows).getOperandList() : null);
    }

    /** For the values that get one common type. */
    private void keepAll(List<SqlNode> values, RelDataType target) {
        widenFloats(values, target);
        values.stream().map(this::operand).filter(Objects::nonNull).forEach(value -> change(value.node(), Conversions.toKeep(value, target)));
    }

    private void widenFloats(List<SqlNode> values, RelDataType target) {
        List<Operand> operands = writtenOperands(values);
        operands.forEach(operand -> widen(operand.node(), Conversions.forFloats(operand, operands, target)));
    }

    private List<Operand> writtenOperands(List<SqlNode> nodes) {
        return nodes.stream().map(ImplicitConversions::withoutAddedCast).map(this::operand).filter(Objects::nonNull).toList();
    }

    private static SqlNode withoutAddedCast(SqlNode node) {
        return node instanceof SqlCall cast && cast.getKind() == SqlKind.CAST && !isWritten(cast) ? cast.operand(0) : node;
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
        if (change != null && isWritten(operand) && !stars.request(operand)) {
            changes.putIfAbsent(operand.getParserPosition(), change);
        }
    }

    private void widen(SqlNode operand, UnaryOperator<SqlNode> change) {
        if (change != null && isWritten(operand) && !stars.request(operand)) {
            widenings.putIfAbsent(operand.getParserPosition(), change);
        }
    }

    // ---- the fresh copy

    /** Changes a statement that is not validated yet. */
    void applyTo(SqlNode node) {
        if (node instanceof SqlNodeList list) {
            IntStream.range(0, list.size()).filter(i -> list.get(i) != null).forEach(i -> list.set(i, changed(list.get(i))));
        } else if (node instanceof SqlCall call) {
            if (call instanceof SqlSelect select) {
                SqlNodeList selected = select.getSelectList();
                select.setSelectList(new SqlNodeList(selected.stream().flatMap(stars::expand).map(this::named).toList(),
                        selected.getParserPosition()));
            }
            List<SqlNode> operands = call.getOperandList();
            for (int i = 0; i < operands.size(); i++) {
                SqlNode next = operands.get(i) == null ? null : changed(operands.get(i));
                if (next != operands.get(i)) {
                    call.setOperand(i, next);
                }
            }
        }
    }

    /** A selected column keeps its name when it is converted. */
    private SqlNode named(SqlNode item) {
        SqlParserPos position = item.getParserPosition();
        return item instanceof SqlIdentifier column && (changes.containsKey(position) || widenings.containsKey(position))
                ? new SqlBasicCall(SqlStdOperatorTable.AS, List.of(item, new SqlIdentifier(column.names.get(column.names.size() - 1),
                        SqlParserPos.ZERO)), SqlParserPos.ZERO) : item;
    }

    private SqlNode changed(SqlNode node) {
        boolean isNullIf = node instanceof SqlCall call && call.getOperator().getName().equalsIgnoreCase("NULLIF") && call.operandCount() == 2;
        SqlNode result = isNullIf ? nullIf((SqlCall) node) : node;
        if (!isNullIf) {
            applyTo(node);
        }
        SqlParserPos position = node.getParserPosition();
        return node instanceof SqlNodeList ? node : changes.getOrDefault(position, UnaryOperator.identity())
                .apply(widenings.getOrDefault(position, UnaryOperator.identity()).apply(result));
    }

    /** Only the comparison gets the converted operand, and the result keeps its type. */
    private SqlNode nullIf(SqlCall call) {
        SqlParserPos position = call.getParserPosition();
        SqlNode value = call.operand(0);
        SqlNode equal = SqlStdOperatorTable.EQUALS.createCall(position, changed(value), changed(call.operand(1)));
        return new SqlCase(position, null, SqlNodeList.of(equal), SqlNodeList.of(SqlLiteral.createNull(position)), SqlNode.clone(value));
    }
}
