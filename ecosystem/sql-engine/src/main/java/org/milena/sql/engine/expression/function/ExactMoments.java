package org.milena.sql.engine.expression.function;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.stream.IntStream;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.inference.CallContext;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.types.Row;

/**
 * Variances, and sums and averages of floating-point numbers, from exact totals. Flink's rounded totals keep the error of a row that has been
 * retracted, and make the variance of large, similar values negative.
 */
public final class ExactMoments extends CheckedSum<Row> {

    private static final long serialVersionUID = 1L;
    private static final int COUNT = 0;
    /** The numbers of infinite values. NaN counts as both. */
    private static final int ABOVE = 1;
    private static final int BELOW = 2;
    /** As text, because they can have more digits than a DECIMAL. */
    private static final int TOTAL = 3;
    private static final int SQUARES = 4;
    private static final MathContext DIGITS = new MathContext(60);

    ExactMoments(Replacement function, CallContext call) {
        super(function, call);
    }

    @Override
    DataType accumulatorType() {
        return DataTypes.ROW(DataTypes.BIGINT(), DataTypes.BIGINT(), DataTypes.BIGINT(), DataTypes.STRING(), DataTypes.STRING());
    }

    @Override
    public Row createAccumulator() {
        return Row.of(0L, 0L, 0L, "0", "0");
    }

    public void accumulate(Row sums, Object value) {
        change(sums, value, 1);
    }

    public void retract(Row sums, Object value) {
        change(sums, value, -1);
    }

    public void merge(Row sums, Iterable<Row> others) {
        for (Row other : others) {
            IntStream.of(COUNT, ABOVE, BELOW).forEach(field -> add(sums, field, count(other, field)));
            IntStream.of(TOTAL, SQUARES).forEach(field -> add(sums, field, total(other, field)));
        }
    }

    private void change(Row sums, Object value, int rows) {
        if (value == null) {
            return;
        }
        add(sums, COUNT, rows);
        if (value instanceof Number number && !Double.isFinite(number.doubleValue())) {
            add(sums, ABOVE, number.doubleValue() < 0 ? 0 : rows);
            add(sums, BELOW, number.doubleValue() > 0 ? 0 : rows);
            return;
        }
        BigDecimal number = Numbers.decimal(value);
        BigDecimal signed = rows < 0 ? number.negate() : number;
        add(sums, TOTAL, signed);
        if (function.isStatistic()) {
            add(sums, SQUARES, signed.multiply(number));
        }
    }

    private static long count(Row sums, int field) {
        return sums.<Long>getFieldAs(field);
    }

    private static BigDecimal total(Row sums, int field) {
        return new BigDecimal(sums.<String>getFieldAs(field));
    }

    private static void add(Row sums, int field, long rows) {
        sums.setField(field, count(sums, field) + rows);
    }

    private static void add(Row sums, int field, BigDecimal amount) {
        sums.setField(field, total(sums, field).add(amount).stripTrailingZeros().toString());
    }

    @Override
    public Object getValue(Row sums) {
        long rows = count(sums, COUNT);
        boolean sample = function.isStatistic() && function != Replacement.VAR_POP && function != Replacement.STDDEV_POP;
        long divisor = sample ? rows - 1 : rows;
        if (divisor <= 0 && function != Replacement.SUM0) {
            return null;
        }
        boolean above = count(sums, ABOVE) > 0;
        boolean below = count(sums, BELOW) > 0;
        if (above || below) {
            return floatingPoint(function.isStatistic() || above && below ? Double.NaN : above ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY);
        }
        BigDecimal result = switch (function) {
            case SUM, SUM0 -> total(sums, TOTAL);
            case AVG -> total(sums, TOTAL).divide(BigDecimal.valueOf(rows), DIGITS);
            case STDDEV, STDDEV_POP, STDDEV_SAMP -> variance(sums, divisor).sqrt(DIGITS);
            default -> variance(sums, divisor);
        };
        try {
            return type.is(LogicalTypeFamily.APPROXIMATE_NUMERIC) ? floatingPoint(result.doubleValue()) : Numbers.fit(result, type);
        } catch (ArithmeticException e) {
            throw overflow(e);
        }
    }

    /** The difference is negative only while a retraction has overtaken its row. */
    private static BigDecimal variance(Row sums, long divisor) {
        BigDecimal rows = BigDecimal.valueOf(count(sums, COUNT));
        return total(sums, SQUARES).multiply(rows).subtract(total(sums, TOTAL).pow(2)).max(BigDecimal.ZERO)
                .divide(rows.multiply(BigDecimal.valueOf(divisor)), DIGITS);
    }

    private Object floatingPoint(double value) {
        return Numbers.floatingPoint(value, type);
    }
}
