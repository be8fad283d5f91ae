package org.milena.sql.engine.statement;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.flink.sql.parser.type.ExtendedSqlCollectionTypeNameSpec;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.LogicalTypeRoot;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.table.types.logical.utils.LogicalTypeChecks;
import org.milena.sql.engine.expression.function.Replacement;

/** The explicit conversions that keep an operand's value where Flink's implicit ones would not. Each method returns null if none is needed. */
final class Conversions {

    /** An expression with its validated type. */
    record Operand(SqlNode node, RelDataType type) {
    }

    /** Flink converts the operands of each in another way. */
    enum Comparison {
        /** It casts text to the other operand's type. */
        ORDER,
        /** It casts both to a common type, and refuses text with a number. */
        EQUALITY,
        /** It casts each element to the type of the first operand. */
        LIST
    }

    private static final int NANOS = 9;
    private static final int FLOAT_DIGITS = 6;
    private static final Set<SqlKind> SUMS = Set.of(SqlKind.PLUS, SqlKind.MINUS);
    private static final Set<SqlKind> ROUNDING = Set.of(SqlKind.TIMES, SqlKind.DIVIDE, SqlKind.AVG);

    private Conversions() {
    }

    static UnaryOperator<SqlNode> forComparison(Operand operand, List<Operand> all, Comparison comparison) {
        if (has(all, SqlTypeUtil::isNumeric)) {
            return has(all, SqlTypeUtil::isCharacter) ? forTextAndNumbers(operand, all, comparison) : forNumbers(operand, all, comparison);
        } else if (has(all, SqlTypeUtil::isBoolean)) {
            return SqlTypeUtil.isCharacter(operand.type()) ? cast(SqlTypeName.BOOLEAN, -1, -1) : null;
        }
        return forTimes(operand, all, comparison);
    }

    private static boolean has(List<Operand> operands, Predicate<RelDataType> type) {
        return operands.stream().map(Operand::type).anyMatch(type);
    }

    private static UnaryOperator<SqlNode> forTextAndNumbers(Operand operand, List<Operand> all, Comparison comparison) {
        if (comparison == Comparison.LIST) {
            return call(Replacement.DIGITS);
        } else if (comparison == Comparison.EQUALITY || !SqlTypeUtil.isCharacter(operand.type())) {
            return null;
        }
        return has(all, SqlTypeUtil::isApproximateNumeric) ? cast(SqlTypeName.DOUBLE, -1, -1) : call(Replacement.NUMBER);
    }

    private static UnaryOperator<SqlNode> forNumbers(Operand operand, List<Operand> all, Comparison comparison) {
        boolean startsList = comparison == Comparison.LIST && operand.equals(all.get(0));
        SqlTypeName type = operand.type().getSqlTypeName();
        if (has(all, SqlTypeUtil::isApproximateNumeric)) {
            // As in PostgreSQL, a list of literals takes the type of a FLOAT.
            boolean widensList = startsList
                    && (type != SqlTypeName.FLOAT || !all.stream().skip(1).allMatch(each -> each.node() instanceof SqlLiteral));
            boolean meetsWider = comparison != Comparison.LIST && type == SqlTypeName.FLOAT && has(all, each ->
                    each.getSqlTypeName() == SqlTypeName.DOUBLE || SqlTypeUtil.isIntType(each) && each.getPrecision() > FLOAT_DIGITS);
            return type != SqlTypeName.DOUBLE && (widensList || meetsWider) ? cast(SqlTypeName.DOUBLE, -1, -1) : null;
        } else if (comparison == Comparison.ORDER || has(all, each -> !SqlTypeUtil.isExactNumeric(each))) {
            return null;
        }
        int whole = all.stream().mapToInt(each -> wholeDigits(each.type())).max().orElseThrow();
        int scale = all.stream().mapToInt(each -> each.type().getScale()).max().orElseThrow();
        if (whole + scale > DecimalType.MAX_PRECISION) {
            return call(Replacement.DIGITS);
        } else if (!startsList || whole == wholeDigits(operand.type()) && scale == operand.type().getScale() && holdsAll(operand, all)) {
            return null;
        }
        return has(all, SqlTypeUtil::isDecimal) ? cast(SqlTypeName.DECIMAL, whole + scale, scale) : cast(SqlTypeName.BIGINT, -1, -1);
    }

    private static int wholeDigits(RelDataType number) {
        return number.getPrecision() - number.getScale();
    }

    /** An integer type does not hold every DECIMAL with as many digits. */
    private static boolean holdsAll(Operand operand, List<Operand> all) {
        return SqlTypeUtil.isDecimal(operand.type()) || !has(all, SqlTypeUtil::isDecimal);
    }

    private static UnaryOperator<SqlNode> forTimes(Operand operand, List<Operand> all, Comparison comparison) {
        List<RelDataType> times = all.stream().map(Operand::type)
                .filter(each -> SqlTypeUtil.isDatetime(each) && each.getSqlTypeName() != SqlTypeName.TIME).toList();
        int precision = times.stream().mapToInt(Conversions::digitsOfDay).min().orElse(NANOS);
        Predicate<Operand> loses = each -> SqlTypeUtil.isCharacter(each.type()) ? !fits(each.node(), precision)
                : times.contains(each.type()) && digitsOfDay(each.type()) > precision;
        boolean isConverted = SqlTypeUtil.isCharacter(operand.type()) || SqlTypeUtil.isDate(operand.type())
                || comparison == Comparison.LIST && operand.equals(all.get(0));
        if (times.isEmpty() || all.stream().noneMatch(loses) || !isConverted) {
            return null;
        }
        boolean isInstant = times.stream().anyMatch(each -> each.getSqlTypeName() == SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE);
        return cast(isInstant ? SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE : SqlTypeName.TIMESTAMP, NANOS, -1);
    }

    /** The digits of the seconds; -1 for a date. */
    private static int digitsOfDay(RelDataType time) {
        return SqlTypeUtil.isDate(time) ? -1 : time.getPrecision();
    }

    /** Whether text is a literal without more digits. Flink can push such a comparison into the source. */
    private static boolean fits(SqlNode text, int digitsOfDay) {
        Pattern more = Pattern.compile(digitsOfDay < 0 ? "\\d[ T]\\d" : "[.,]\\d{" + digitsOfDay + "}0*[1-9]");
        return text instanceof SqlCharStringLiteral literal && !more.matcher(literal.getValueAs(String.class)).find();
    }

    /** Flink takes the first of FLOAT and DOUBLE for the wider one. */
    static UnaryOperator<SqlNode> forFloats(Operand operand, List<Operand> all, RelDataType result) {
        boolean narrows = result.getSqlTypeName() == SqlTypeName.FLOAT && has(all, each -> each.getSqlTypeName() == SqlTypeName.DOUBLE);
        return narrows && SqlTypeUtil.isApproximateNumeric(operand.type()) ? cast(SqlTypeName.DOUBLE, -1, -1) : null;
    }

    /** Flink gives up the last decimal place of a sum, to make room for a carry. That of a product or quotient is rounded anyway. */
    static UnaryOperator<SqlNode> forSum(SqlCall call, List<Operand> all, RelDataType result) {
        if (!call.isA(SUMS) || !SqlTypeUtil.isDecimal(result) || all.size() != 2 || has(all, each -> !SqlTypeUtil.isExactNumeric(each))) {
            return null;
        }
        int whole = all.stream().mapToInt(each -> wholeDigits(each.type())).max().orElseThrow();
        int scale = all.stream().mapToInt(each -> each.type().getScale()).max().orElseThrow();
        if (result.getScale() >= scale || whole + scale > DecimalType.MAX_PRECISION || isRounded(call)) {
            return null;
        }
        Replacement exact = call.getKind() == SqlKind.PLUS ? Replacement.ADD : Replacement.SUBTRACT;
        return node -> function(exact, node.getParserPosition(), ((SqlCall) node).getOperandList().toArray(SqlNode[]::new));
    }

    private static boolean isRounded(SqlNode number) {
        return number instanceof SqlCall call && (call.isA(ROUNDING) || call.getOperandList().stream().anyMatch(Conversions::isRounded));
    }

    /** Flink cuts the text that a function adds to an array, or seeks in it, to the length of the array's elements. */
    static UnaryOperator<SqlNode> forArrayOfText(Operand array) {
        RelDataType element = array.type().getComponentType();
        boolean isShort = SqlTypeUtil.isArray(array.type()) && SqlTypeUtil.isCharacter(element) && element.getPrecision() < VarCharType.MAX_LENGTH;
        return isShort ? castToArray(new SqlBasicTypeNameSpec(SqlTypeName.VARCHAR, VarCharType.MAX_LENGTH, SqlParserPos.ZERO)) : null;
    }

    /** Two lists of values are compared pair by pair, so a NULL makes the result unknown. In a value of a row type, NULL equals NULL. */
    static UnaryOperator<SqlNode> forRows(SqlCall comparison) {
        boolean isEquality = comparison.getKind() == SqlKind.EQUALS || comparison.getKind() == SqlKind.NOT_EQUALS;
        return isEquality && areRows(comparison) ? node -> byPairs((SqlCall) node) : null;
    }

    /** For IS DISTINCT FROM, Flink gives two arrays no common type, and takes a row of NULLs for NULL. */
    static UnaryOperator<SqlNode> forDistinct(SqlCall comparison, List<Operand> all) {
        boolean isDistinct = comparison.getKind() == SqlKind.IS_DISTINCT_FROM;
        if (!isDistinct && comparison.getKind() != SqlKind.IS_NOT_DISTINCT_FROM || all.size() != 2 || has(all, SqlTypeUtil::isAtomic)
                || all.stream().anyMatch(each -> each.node().getKind() == SqlKind.ROW)) {
            return null;
        }
        return node -> {
            SqlParserPos position = node.getParserPosition();
            List<SqlNode> operands = ((SqlCall) node).getOperandList();
            SqlNode absent = SqlStdOperatorTable.AND.createCall(position,
                    operands.stream().map(each -> SqlStdOperatorTable.IS_NULL.createCall(position, SqlNode.clone(each))).toList());
            SqlNode equal = SqlStdOperatorTable.OR.createCall(position, absent,
                    SqlStdOperatorTable.IS_TRUE.createCall(position, SqlStdOperatorTable.EQUALS.createCall(position, operands)));
            return isDistinct ? SqlStdOperatorTable.NOT.createCall(position, equal) : equal;
        };
    }

    private static boolean areRows(SqlCall comparison) {
        return comparison.getOperandList().stream().allMatch(operand -> operand.getKind() == SqlKind.ROW);
    }

    private static SqlNode byPairs(SqlCall comparison) {
        if (!areRows(comparison)) {
            return comparison;
        }
        SqlParserPos position = comparison.getParserPosition();
        SqlCall left = comparison.operand(0);
        SqlCall right = comparison.operand(1);
        SqlOperator junction = comparison.getKind() == SqlKind.EQUALS ? SqlStdOperatorTable.AND : SqlStdOperatorTable.OR;
        return IntStream.range(0, left.operandCount())
                .mapToObj(i -> byPairs(comparison.getOperator().createCall(position, left.<SqlNode>operand(i), right.<SqlNode>operand(i))))
                .reduce((first, second) -> junction.createCall(position, first, second)).orElseThrow();
    }

    /** Fails the row if the operand does not keep its value in the type that Flink converts it to. */
    static UnaryOperator<SqlNode> toKeep(Operand operand, RelDataType target) {
        boolean isKnown = target.getSqlTypeName() != SqlTypeName.NULL && operand.type().getSqlTypeName() != SqlTypeName.NULL;
        if (!isKnown || !mayChange(FlinkTypeFactory.toLogicalType(operand.type()), FlinkTypeFactory.toLogicalType(target))) {
            return null;
        }
        return node -> function(Replacement.EXACT, node, SqlStdOperatorTable.CAST.createCall(node.getParserPosition(),
                SqlLiteral.createNull(node.getParserPosition()), SqlTypeUtil.convertTypeToSpec(target)));
    }

    /** As {@link #toKeep}. Flink's own cast of an array also fails at an element that is NULL. */
    static UnaryOperator<SqlNode> forArgument(Operand argument, RelDataType target) {
        UnaryOperator<SqlNode> checked = toKeep(argument, target);
        if (!SqlTypeUtil.isArray(target) || !SqlTypeUtil.isAtomic(target.getComponentType())) {
            return checked;
        }
        UnaryOperator<SqlNode> cast = castToArray(SqlTypeUtil.convertTypeToSpec(target.getComponentType()).getTypeNameSpec());
        return node -> cast.apply(checked == null ? node : checked.apply(node));
    }

    private static UnaryOperator<SqlNode> castToArray(SqlTypeNameSpec element) {
        return node -> {
            SqlParserPos position = node.getParserPosition();
            SqlTypeNameSpec array = new ExtendedSqlCollectionTypeNameSpec(element, true, SqlTypeName.ARRAY, false, position);
            return SqlStdOperatorTable.CAST.createCall(position, node, new SqlDataTypeSpec(array, position));
        };
    }

    /** A floating-point type rounds an exact number, as in PostgreSQL. */
    private static boolean mayChange(LogicalType from, LogicalType to) {
        if (to.is(LogicalTypeRoot.FLOAT)) {
            return from.is(LogicalTypeRoot.DOUBLE);
        } else if (to instanceof DecimalType decimal && from.is(LogicalTypeFamily.NUMERIC)) {
            return from.is(LogicalTypeFamily.APPROXIMATE_NUMERIC) || LogicalTypeChecks.getScale(from) > decimal.getScale()
                    || LogicalTypeChecks.getPrecision(from) - LogicalTypeChecks.getScale(from) > decimal.getPrecision() - decimal.getScale();
        } else if (from.is(LogicalTypeFamily.TIMESTAMP)) {
            return to.is(LogicalTypeRoot.DATE)
                    || to.is(LogicalTypeFamily.TIMESTAMP) && LogicalTypeChecks.getPrecision(from) > LogicalTypeChecks.getPrecision(to);
        }
        List<LogicalType> parts = from.getChildren();
        return from.is(to.getTypeRoot()) && parts.size() == to.getChildren().size()
                && IntStream.range(0, parts.size()).anyMatch(i -> mayChange(parts.get(i), to.getChildren().get(i)));
    }

    private static UnaryOperator<SqlNode> cast(SqlTypeName type, int precision, int scale) {
        return node -> SqlStdOperatorTable.CAST.createCall(node.getParserPosition(), node,
                new SqlDataTypeSpec(new SqlBasicTypeNameSpec(type, precision, scale, node.getParserPosition()), node.getParserPosition()));
    }

    private static UnaryOperator<SqlNode> call(Replacement function) {
        return node -> function(function, node);
    }

    private static SqlNode function(Replacement function, SqlNode... operands) {
        return function(function, operands[0].getParserPosition(), operands);
    }

    private static SqlNode function(Replacement function, SqlParserPos position, SqlNode... operands) {
        return new SqlUnresolvedFunction(new SqlIdentifier(function.storedName(), position), null, null, null, null,
                SqlFunctionCategory.USER_DEFINED_FUNCTION).createCall(position, operands);
    }
}
