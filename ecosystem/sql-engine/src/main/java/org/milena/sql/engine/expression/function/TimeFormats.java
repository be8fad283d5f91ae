package org.milena.sql.engine.expression.function;

import java.text.SimpleDateFormat;
import java.util.Date;
import java.util.GregorianCalendar;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.utils.DateTimeUtils;

/** Writes times by a user's pattern as Flink does, but in SQL's calendar, which is Gregorian also before 1582. It is not thread-safe. */
final class TimeFormats {

    static final String DEFAULT_PATTERN = "yyyy-MM-dd HH:mm:ss";

    private SimpleDateFormat last;

    StringData format(long millis, String pattern) {
        if (last == null || !last.toPattern().equals(pattern)) {
            last = new SimpleDateFormat(pattern);
            last.setTimeZone(DateTimeUtils.UTC_ZONE);
            ((GregorianCalendar) last.getCalendar()).setGregorianChange(new Date(Long.MIN_VALUE));
        }
        return StringData.fromString(last.format(new Date(millis)));
    }
}
