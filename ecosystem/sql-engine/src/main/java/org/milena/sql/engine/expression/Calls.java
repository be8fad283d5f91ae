package org.milena.sql.engine.expression;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.apache.flink.table.planner.calcite.FlinkTypeFactory;
import org.apache.flink.table.planner.functions.casting.CastRuleProvider;
import org.apache.flink.table.planner.utils.ShortcutUtils;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.VarCharType;
import org.milena.sql.engine.expression.function.CheckedCast;
import org.milena.sql.engine.expression.function.Replacement;
import org.milena.sql.engine.format.ColumnTypes;

/** Replaces the scalar calls for which Flink can return a wrong value. Every expression keeps its type. */
final class Calls extends RexShuttle {

    private static final Set<SqlKind> NEVER_FAILING = Set.of(SqlKind.AND, SqlKind.OR, SqlKind.NOT, SqlKind.IS_NULL, SqlKind.IS_NOT_NULL,
            SqlKind.SEARCH, SqlKind.CASE, SqlKind.LIKE);
    private static final Set<SqlKind> EQUALITIES = Set.of(SqlKind.EQUALS, SqlKind.NOT_EQUALS, SqlKind.IS_DISTINCT_FROM, SqlKind.IS_NOT_DISTINCT_FROM);
    private static final Set<String> IGNORING_INVALID_REGEX = Set.of("REGEXP", "REGEXP_COUNT", "REGEXP_EXTRACT", "REGEXP_EXTRACT_ALL",
            "REGEXP_REPLACE", "REGEXP_SUBSTR");
    private static final Set<Replacement> NULL_FOR_BAD_TEXT = EnumSet.of(Replacement.TO_TIMESTAMP, Replacement.TO_DATE, Replacement.UNIX_TIMESTAMP,
            Replacement.DATE_FORMAT, Replacement.CONVERT_TZ);

    /** Flink cuts a BIGINT argument of these to an INT, or generates code that does not compile. */
    private static final Set<String> COUNTING = Set.of("SUBSTRING", "SUBSTR", "LEFT", "RIGHT", "LOCATE", "INSTR", "SPLIT_INDEX", "REGEXP_EXTRACT",
            "REGEXP_EXTRACT_ALL", "SHA2", "ELT");

    private final RelOptCluster cluster;
    private final RexBuilder builder;
    private final TimeCalls times;
    private final FloatCalls floats;
    private final OrderCalls comparisons;
    private final ElementCalls elements;
    private final Set<Replacement> lenient = EnumSet.noneOf(Replacement.class);

    Calls(RelOptCluster cluster) {
        this.cluster = cluster;
        this.times = new TimeCalls(cluster);
        this.floats = new FloatCalls(cluster);
        this.comparisons = new OrderCalls(cluster);
        this.elements = new ElementCalls(cluster.getRexBuilder());
        this.builder = cluster.getRexBuilder();
    }

    /** Returns the functions seen so far that return NULL for text that is no time. */
    Set<Replacement> lenientFunctions() {
        return lenient;
    }

    /** Returns false only if the expression has a value for every row. */
    static boolean canFail(RexNode expression) {
        if (!(expression instanceof RexCall call)) {
            return expression instanceof RexFieldAccess field && canFail(field.getReferenceExpr());
        }
        boolean safe = call.isA(SqlKind.CAST) ? !CastRuleProvider.canFail(type(call.getOperands().get(0)), type(call))
                : call.isA(NEVER_FAILING) || call.isA(SqlKind.COMPARISON);
        return !safe || call.getOperands().stream().anyMatch(Calls::canFail);
    }

    @Override
    public RexNode visitCall(RexCall original) {
        RexCall call = (RexCall) super.visitCall(original);
        if (call.getOperands().isEmpty() || call.getOperands().stream().anyMatch(operand -> SqlTypeUtil.isNull(operand.getType()))) {
            return call;
        }
        String name = call.getOperator().getName().toUpperCase(Locale.ROOT);
        if (call.isA(EQUALITIES) && areComposites(call.getOperands())) {
            return compareComposites(call);
        }
        RexNode withTotalOrder = floats.correct(name, call);
        if (withTotalOrder != null) {
            return withTotalOrder;
        }
        RexNode withExactBounds = comparisons.withExactBounds(call);
        if (withExactBounds != null) {
            return withExactBounds;
        }
        call = elements.correct(name, comparisons.withCodePointOrder(name, withCheckedPositions(name, call)));
        if ((name.equals("GREATEST") || name.equals("LEAST")) && SqlTypeUtil.isDecimal(call.getType())) {
            return withOperandsOfItsType(call);
        } else if (name.equals("COALESCE") || name.equals("IFNULL")) {
            return lazyCoalesce(call);
        } else if ((call.isA(SqlKind.SUM) || call.isA(SqlKind.SUM0)) && isInteger(call)) {
            return sumOfMatch(call);
        } else if (Sums.statistic(call.getOperator()) != null) {
            return builder.makeCall(call.getType(), Sums.operator(cluster, Sums.statistic(call.getOperator()), call.getType()), call.getOperands());
        } else if (IGNORING_INVALID_REGEX.contains(name)) {
            return ReplacementModule.onOperand(cluster, Replacement.REGEX, call, 1);
        } else if (name.startsWith("IS JSON") || name.startsWith("IS NOT JSON") || name.endsWith("PARSE_JSON")) {
            return ReplacementModule.onOperand(cluster, Replacement.WHOLE_JSON, call, 0);
        } else if (name.equals("JSON_EXISTS") && isPathWithoutFilter(call.getOperands().get(1))) {
            return ReplacementModule.onOperand(cluster, Replacement.WITHOUT_NULLS, call, 0);
        } else if (name.equals("SPLIT")) {
            return ReplacementModule.call(cluster, Replacement.SPLIT, call.getType(), call.getOperands());
        } else if (name.equals("MAP_FROM_ARRAYS") || name.equals("MAP_UNION")) {
            return ReplacementModule.call(cluster, Replacement.PLAIN_MAP, call.getType(), List.of(call));
        } else if (name.equals("JSON_VALUE") && SqlTypeUtil.isApproximateNumeric(call.getType())) {
            // Flink fails for a number without a fraction.
            RelDataType text = ShortcutUtils.unwrapTypeFactory(cluster).createFieldTypeFromLogicalType(VarCharType.STRING_TYPE);
            return builder.makeCall(call.getType(), SqlStdOperatorTable.CAST, List.of(call.clone(text, call.getOperands())));
        }
        RexNode withFraction = times.withFraction(call);
        Replacement replacement = replacement(name, call);
        if (withFraction != null) {
            return withFraction;
        } else if (replacement == null) {
            return times.correct(call);
        } else if (type(call).getChildren().isEmpty()) {
            if (NULL_FOR_BAD_TEXT.contains(replacement) || replacement == Replacement.TO_TIMESTAMP_LTZ && call.getOperands().size() > 1) {
                lenient.add(replacement);
            }
            return ReplacementModule.call(cluster, replacement, call.getType(), call.getOperands());
        }
        RexNode composite = call.getOperands().get(0);
        RelDataType checked = cluster.getTypeFactory().createTypeWithNullability(composite.getType(),
                call.getType().isNullable() || composite.getType().isNullable());
        return call.clone(call.getType(),
                List.of(ReplacementModule.call(cluster, replacement, checked, List.of(composite, builder.makeNullLiteral(call.getType())))));
    }

    /** Calcite casts a literal by changing its type, even if the value does not fit. This restores the cast. */
    @Override
    public RexNode visitLiteral(RexLiteral literal) {
        if (!SqlTypeUtil.isNumeric(literal.getType()) || !(literal.getValue() instanceof BigDecimal value)
                || CheckedCast.fits(value, type(literal))) {
            return literal;
        }
        RexNode source = SqlTypeUtil.isExactNumeric(literal.getType()) ? builder.makeLiteral(value.toPlainString())
                : builder.makeApproxLiteral(value);
        return ReplacementModule.call(cluster, Replacement.CAST, literal.getType(), List.of(source));
    }

    private static boolean isPathWithoutFilter(RexNode path) {
        return path instanceof RexLiteral literal && !literal.isNull() && !literal.getValueAs(String.class).contains("?(");
    }

    private static boolean areComposites(List<RexNode> operands) {
        return !type(operands.get(0)).getChildren().isEmpty()
                && ColumnTypes.name(type(operands.get(0))).equals(ColumnTypes.name(type(operands.get(1))));
    }

    private RexNode compareComposites(RexCall comparison) {
        List<RexNode> operands = comparison.getOperands().stream()
                .map(operand -> FloatCalls.hasFloatingPoint(operand.getType()) ? floats.normalized(operand) : operand).toList();
        RelDataType truth = cluster.getTypeFactory().createTypeWithNullability(comparison.getType(), true);
        RexNode equal = ReplacementModule.call(cluster, Replacement.EQUAL, truth, operands);
        if (comparison.isA(SqlKind.IS_DISTINCT_FROM) || comparison.isA(SqlKind.IS_NOT_DISTINCT_FROM)) {
            List<RexNode> absent = operands.stream().map(operand -> builder.makeCall(SqlStdOperatorTable.IS_NULL, operand)).toList();
            equal = builder.makeCall(SqlStdOperatorTable.OR, builder.makeCall(SqlStdOperatorTable.AND, absent),
                    builder.makeCall(SqlStdOperatorTable.IS_TRUE, equal));
        } else {
            equal = ((RexCall) equal).clone(comparison.getType(), operands);
        }
        boolean isNegated = comparison.isA(SqlKind.NOT_EQUALS) || comparison.isA(SqlKind.IS_DISTINCT_FROM);
        return isNegated ? builder.makeCall(SqlStdOperatorTable.NOT, equal) : equal;
    }

    /** Flink's own conversion of these operands fails at NULL. */
    private RexCall withOperandsOfItsType(RexCall call) {
        return call.clone(call.getType(), call.getOperands().stream().map(operand -> {
            RelDataType type = cluster.getTypeFactory().createTypeWithNullability(call.getType(), operand.getType().isNullable());
            return type.equals(operand.getType()) ? operand : ReplacementModule.call(cluster, Replacement.CAST, type, List.of(operand));
        }).toList());
    }

    private RexCall withCheckedPositions(String name, RexCall call) {
        boolean isIndex = call.isA(SqlKind.ITEM) && SqlTypeUtil.isArray(call.getOperands().get(0).getType());
        if (!COUNTING.contains(name) && !isIndex) {
            return call;
        }
        List<RexNode> operands = new ArrayList<>(call.getOperands());
        for (int i = 0; i < (name.equals("ELT") ? 1 : operands.size()); i++) {
            RelDataType type = operands.get(i).getType();
            if (type.getSqlTypeName() == SqlTypeName.BIGINT) {
                RelDataType narrow = cluster.getTypeFactory().createTypeWithNullability(cluster.getTypeFactory().createSqlType(SqlTypeName.INTEGER),
                        type.isNullable());
                operands.set(i, ReplacementModule.call(cluster, Replacement.CAST, narrow, List.of(operands.get(i))));
            }
        }
        return call.clone(call.getType(), operands);
    }

    private static Replacement replacement(String name, RexCall call) {
        List<RexNode> operands = call.getOperands();
        boolean text = operands.stream().allMatch(operand -> SqlTypeUtil.isCharacter(operand.getType()));
        boolean binary = operands.size() == 2;
        return switch (name) {
            case "+" -> when(binary && canOverflow(call), Replacement.ADD);
            case "-" -> binary ? when(canOverflow(call), Replacement.SUBTRACT) : when(isInteger(call) && canOverflow(call), Replacement.NEGATE);
            case "*" -> when(canOverflow(call), Replacement.MULTIPLY);
            case "/" -> when(canOverflow(call), Replacement.DIVIDE);
            case "ABS" -> when(isInteger(call), Replacement.ABS);
            case "ROUND", "TRUNCATE" -> when(SqlTypeUtil.isNumeric(call.getType()), Replacement.valueOf(name));
            case "MOD", "%" -> when(SqlTypeUtil.isExactNumeric(call.getType()) && !operands.stream().allMatch(operand ->
                    isInteger(operand) && operand.getType().getPrecision() <= call.getType().getPrecision()), Replacement.MOD);
            case "CHR" -> Replacement.CHR;
            case "REPLACE", "ENCODE", "IS_DECIMAL", "PARSE_URL", "JSON_QUOTE", "JSON_UNQUOTE", "REGEXP_INSTR" ->
                    when(text, Replacement.valueOf(name));
            case "CAST" -> when(CheckedCast.replaces(type(operands.get(0)), type(call)), Replacement.CAST);
            case "TRY_CAST" -> when(CheckedCast.replaces(type(operands.get(0)), type(call)), Replacement.TRY_CAST);
            case "LIKE" -> when(text && mayContainUnderscore(operands.get(1)), Replacement.LIKE);
            case "SIMILAR TO" -> when(text, Replacement.SIMILAR);
            case "ASCII", "INITCAP", "LPAD", "RPAD", "OVERLAY" ->
                    when(SqlTypeUtil.isCharacter(operands.get(0).getType()), Replacement.valueOf(name));
            case "TO_TIMESTAMP" -> when(text, Replacement.TO_TIMESTAMP);
            case "TO_TIMESTAMP_LTZ" -> text ? Replacement.TO_TIMESTAMP_LTZ : when(binary && !isInteger(operands.get(0)), Replacement.FROM_EPOCH);
            case "UNIX_TIMESTAMP" -> when(text, Replacement.UNIX_TIMESTAMP);
            case "FROM_UNIXTIME" -> when(isInteger(operands.get(0)), Replacement.FROM_UNIXTIME);
            case "TO_DATE" -> when(text, Replacement.TO_DATE);
            case "DATE_FORMAT" -> when(text, Replacement.DATE_FORMAT);
            case "CONVERT_TZ" -> when(text && operands.size() == 3, Replacement.CONVERT_TZ);
            default -> null;
        };
    }

    private static Replacement when(boolean needed, Replacement replacement) {
        return needed ? replacement : null;
    }

    /** A DECIMAL result has room for every value, unless its precision was capped. */
    private static boolean canOverflow(RexCall call) {
        if (SqlTypeUtil.isDecimal(call.getType())) {
            return call.getType().getPrecision() == DecimalType.MAX_PRECISION
                    && call.getOperands().stream().allMatch(operand -> SqlTypeUtil.isExactNumeric(operand.getType()));
        }
        return isInteger(call) && call.getOperands().stream().allMatch(Calls::isInteger);
    }

    private static boolean mayContainUnderscore(RexNode pattern) {
        return !(pattern instanceof RexLiteral literal) || !literal.isNull() && literal.getValueAs(String.class).contains("_");
    }

    /** Only in MATCH_RECOGNIZE is an aggregate part of an expression. */
    private RexNode sumOfMatch(RexCall sum) {
        RexNode argument = sum.getOperands().get(0);
        RexNode wide = sum.clone(WideRunningSums.wide(builder, sum.getType()),
                List.of(builder.makeCast(WideRunningSums.wide(builder, argument.getType()), argument)));
        return ReplacementModule.call(cluster, Replacement.CAST, sum.getType(), List.of(wide));
    }

    /** Flink evaluates all arguments of COALESCE, so one that is not needed could fail the row. */
    private RexNode lazyCoalesce(RexCall call) {
        List<RexNode> operands = call.getOperands();
        List<RexNode> tested = operands.subList(0, operands.size() - 1);
        // A tested operand is evaluated twice, so nesting would multiply the code.
        if (operands.stream().skip(1).noneMatch(Calls::canFail) || !tested.stream().allMatch(operand ->
                RexUtil.isDeterministic(operand) && RexUtil.findOperatorCall(SqlStdOperatorTable.CASE, operand) == null)) {
            return call;
        }
        List<RexNode> branches = new ArrayList<>();
        for (RexNode operand : tested) {
            branches.add(builder.makeCall(SqlStdOperatorTable.IS_NOT_NULL, operand));
            branches.add(operand);
        }
        branches.add(operands.get(tested.size()));
        return builder.makeCall(call.getType(), SqlStdOperatorTable.CASE, branches);
    }

    private static boolean isInteger(RexNode expression) {
        return SqlTypeUtil.isIntType(expression.getType());
    }

    private static LogicalType type(RexNode expression) {
        return FlinkTypeFactory.toLogicalType(expression.getType());
    }
}
