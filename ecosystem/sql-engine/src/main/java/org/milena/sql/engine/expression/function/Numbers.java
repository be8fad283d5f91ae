package org.milena.sql.engine.expression.function;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.flink.table.data.DecimalData;
import org.apache.flink.table.types.logical.DecimalType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;

/** Converts numbers to the internal form of a SQL type, and throws {@link ArithmeticException} if they do not fit. */
final class Numbers {

    private Numbers() {
    }

    static Object integer(long value, LogicalType type) {
        Number narrow = switch (type.getTypeRoot()) {
            case TINYINT -> Byte.valueOf((byte) value);
            case SMALLINT -> Short.valueOf((short) value);
            case INTEGER -> Integer.valueOf((int) value);
            default -> Long.valueOf(value);
        };
        if (narrow.longValue() != value) {
            throw outOfRange(value, type);
        }
        return narrow;
    }

    /** Like Flink, this rounds to a DECIMAL and truncates to an integer. */
    static Object fit(BigDecimal value, LogicalType type) {
        if (type instanceof DecimalType decimal) {
            DecimalData result = DecimalData.fromBigDecimal(value, decimal.getPrecision(), decimal.getScale());
            if (result == null) {
                throw outOfRange(value, type);
            }
            return result;
        }
        BigInteger whole = value.toBigInteger();
        if (whole.bitLength() >= Long.SIZE) {
            throw outOfRange(value, type);
        }
        return integer(whole.longValue(), type);
    }

    static BigDecimal decimal(Object number) {
        if (number instanceof DecimalData decimal) {
            return decimal.toBigDecimal();
        } else if (!isFloatingPoint(number)) {
            return BigDecimal.valueOf(((Number) number).longValue());
        } else if (!Double.isFinite(((Number) number).doubleValue())) {
            throw new ArithmeticException(number + " is not a finite number");
        }
        return BigDecimal.valueOf(((Number) number).doubleValue());
    }

    static Object floatingPoint(double value, LogicalType type) {
        if (type.is(LogicalTypeRoot.FLOAT)) {
            return (float) value;
        }
        return value;
    }

    static boolean isFloatingPoint(Object number) {
        return number instanceof Double || number instanceof Float;
    }

    static ArithmeticException outOfRange(Object value, LogicalType type) {
        return new ArithmeticException(value + " is out of range for " + type.copy(true).asSummaryString());
    }
}
