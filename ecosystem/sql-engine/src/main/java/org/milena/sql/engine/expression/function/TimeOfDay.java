package org.milena.sql.engine.expression.function;

import java.time.DateTimeException;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.utils.DateTimeUtils;

/** The casts to and from TIME that keep a fraction of a second. Flink's planner takes every TIME for a TIME(0), so the precision is an argument. */
public final class TimeOfDay extends ScalarReplacement {
    private static final long serialVersionUID = 1;
    private static final int MILLIS = 3;

    TimeOfDay(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    /** Returns a time as text. A whole second has no fraction. */
    public StringData eval(Integer millis) {
        return millis == null ? null : StringData.fromString(DateTimeUtils.formatTimestampMillis(millis, millis % 1000 == 0 ? 0 : MILLIS));
    }

    /** Returns the time of day of a text or a timestamp. */
    public Integer eval(Object value, Integer precision) {
        if (value == null) {
            return null;
        }
        try {
            int millis = value instanceof TimestampData time ? (int) Math.floorMod(time.getMillisecond(), DateTimeUtils.MILLIS_PER_DAY)
                    : IsoTimes.millisOfDay(value.toString());
            return DateTimeUtils.applyTimePrecisionTruncation(millis, precision);
        } catch (DateTimeException e) {
            if (function == Replacement.TRY_TO_TIME) {
                return null;
            }
            throw e;
        }
    }
}
