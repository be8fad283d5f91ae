package org.milena.sql.engine.expression.function;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.types.DataType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.LogicalTypeRoot;

/**
 * EXTRACT, FLOOR and CEIL of a time, and the time between two, in the Gregorian calendar and in UTC. Flink's ignore what is below a millisecond,
 * divide towards 1970, and take the Julian calendar for an old TIMESTAMP_LTZ.
 */
public final class TimeFields extends ScalarReplacement {

    private static final long serialVersionUID = 1;
    private static final int NANOS_PER_MILLI = 1_000_000;

    private final List<LogicalType> arguments;

    TimeFields(Replacement function, SpecializedContext context) {
        super(function, context);
        this.arguments = context.getCallContext().getArgumentDataTypes().stream().map(DataType::getLogicalType).toList();
    }

    public Object eval(Object time, Object unit) {
        if (time == null) {
            return null;
        }
        LocalDateTime value = read(time, 0);
        if (function == Replacement.EXTRACT) {
            return Numbers.integer(field(value, unit.toString()), type);
        }
        LocalDateTime floor = floor(value, unit.toString());
        return write(function == Replacement.FLOOR || floor.equals(value) ? floor : next(floor, unit.toString()));
    }

    /** Returns the whole months or milliseconds from the second time to the first. */
    public Object eval(Object end, Object start, StringData unit) {
        if (end == null || start == null) {
            return null;
        }
        LocalDateTime from = read(start, 1);
        LocalDateTime to = read(end, 0);
        Duration length = Duration.between(from, to);
        long magnitude = !unit.toString().equals("MONTH") ? length.abs().toMillis() : length.isNegative() ? months(to, from) : months(from, to);
        return Numbers.integer(length.isNegative() ? -magnitude : magnitude, type);
    }

    /** As many as can be added, so that one passes from 31 January to 28 February. */
    private static long months(LocalDateTime from, LocalDateTime to) {
        long months = ChronoUnit.MONTHS.between(from, to);
        return from.plusMonths(months + 1).isAfter(to) ? months : months + 1;
    }

    private LocalDateTime read(Object time, int position) {
        return switch (arguments.get(position).getTypeRoot()) {
            case DATE -> LocalDate.ofEpochDay((Integer) time).atStartOfDay();
            case TIME_WITHOUT_TIME_ZONE -> LocalDate.EPOCH.atTime(LocalTime.ofNanoOfDay((long) (Integer) time * NANOS_PER_MILLI));
            default -> LocalDateTime.ofInstant(((TimestampData) time).toInstant(), ZoneOffset.UTC);
        };
    }

    private Object write(LocalDateTime time) {
        if (type.is(LogicalTypeRoot.DATE)) {
            return Math.toIntExact(time.toLocalDate().toEpochDay());
        } else if (type.is(LogicalTypeRoot.TIME_WITHOUT_TIME_ZONE)) {
            return (int) (time.toLocalTime().toNanoOfDay() / NANOS_PER_MILLI);
        }
        return TimestampData.fromLocalDateTime(time);
    }

    private static long field(LocalDateTime time, String unit) {
        return switch (unit) {
            case "MILLENNIUM" -> Math.floorDiv(time.getYear() - 1, 1000) + 1;
            case "CENTURY" -> Math.floorDiv(time.getYear() - 1, 100) + 1;
            case "DECADE" -> Math.floorDiv(time.getYear(), 10);
            case "YEAR" -> time.getYear();
            case "ISOYEAR" -> time.get(IsoFields.WEEK_BASED_YEAR);
            case "QUARTER" -> time.get(IsoFields.QUARTER_OF_YEAR);
            case "MONTH" -> time.getMonthValue();
            case "WEEK" -> time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR);
            case "DAY" -> time.getDayOfMonth();
            case "DOY" -> time.getDayOfYear();
            case "DOW" -> time.getDayOfWeek().plus(1).getValue();
            case "ISODOW" -> time.getDayOfWeek().getValue();
            case "HOUR" -> time.getHour();
            case "MINUTE" -> time.getMinute();
            case "SECOND" -> time.getSecond();
            case "MILLISECOND" -> time.getNano() / NANOS_PER_MILLI;
            case "MICROSECOND" -> time.getNano() / 1000;
            case "NANOSECOND" -> time.getNano();
            case "EPOCH" -> time.toEpochSecond(ZoneOffset.UTC);
            default -> throw new IllegalArgumentException("A time has no field " + unit);
        };
    }

    private static LocalDateTime floor(LocalDateTime time, String unit) {
        LocalDateTime day = time.truncatedTo(ChronoUnit.DAYS);
        return switch (unit) {
            case "MILLENNIUM" -> day.withDayOfYear(1).minusYears(Math.floorMod(time.getYear() - 1, 1000));
            case "CENTURY" -> day.withDayOfYear(1).minusYears(Math.floorMod(time.getYear() - 1, 100));
            case "DECADE" -> day.withDayOfYear(1).minusYears(Math.floorMod(time.getYear(), 10));
            case "YEAR" -> day.withDayOfYear(1);
            case "QUARTER" -> day.with(IsoFields.DAY_OF_QUARTER, 1);
            case "MONTH" -> day.withDayOfMonth(1);
            case "WEEK" -> day.with(TemporalAdjusters.previousOrSame(DayOfWeek.SUNDAY));
            default -> time.truncatedTo(length(unit));
        };
    }

    private static LocalDateTime next(LocalDateTime start, String unit) {
        return unit.equals("QUARTER") ? start.plus(1, IsoFields.QUARTER_YEARS) : start.plus(1, length(unit));
    }

    private static ChronoUnit length(String unit) {
        return switch (unit) {
            case "MILLENNIUM" -> ChronoUnit.MILLENNIA;
            case "CENTURY" -> ChronoUnit.CENTURIES;
            case "MILLISECOND", "MICROSECOND", "NANOSECOND" -> ChronoUnit.valueOf(unit.replace("SECOND", "S"));
            default -> ChronoUnit.valueOf(unit + "S");
        };
    }
}
