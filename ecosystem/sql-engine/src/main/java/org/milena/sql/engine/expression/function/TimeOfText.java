package org.milena.sql.engine.expression.function;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.TimeZone;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;
import org.apache.flink.table.utils.DateTimeUtils;

/** The functions that read a time from text. For text that is no time, Flink's return NULL, and those named PARSE fail the row. */
public final class TimeOfText extends ScalarReplacement {
    private static final long serialVersionUID = 1;
    private static final int CACHED_PATTERNS = 64;

    private transient Map<String, TimePattern> patterns;
    private transient TimeFormats formats;

    TimeOfText(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(StringData text) {
        return text == null ? null : apply(text.toString(), null, null);
    }

    public Object eval(StringData text, StringData pattern) {
        return text == null || pattern == null ? null : apply(text.toString(), pattern.toString(), null);
    }

    public Object eval(StringData text, StringData patternOrZone, StringData zone) {
        if (text == null || patternOrZone == null || zone == null) {
            return null;
        }
        return function == Replacement.CONVERT_TZ ? convert(text.toString(), zone(patternOrZone.toString()), zone(zone.toString()))
                : apply(text.toString(), patternOrZone.toString(), zone.toString());
    }

    private Object apply(String text, String pattern, String zone) {
        try {
            return switch (function) {
                case UNIX_TIMESTAMP -> readStart(text, pattern, ZoneOffset.UTC).toEpochSecond();
                case TO_DATE, PARSE_DATE ->
                        pattern == null ? IsoTimes.epochDay(text) : (int) readStart(text, pattern, ZoneOffset.UTC).toLocalDate().toEpochDay();
                case DATE_FORMAT -> formats().format(readStart(text, null, ZoneOffset.UTC).toInstant().toEpochMilli(), pattern);
                default -> IsoTimes.timestamp(read(text, pattern, zone == null ? ZoneOffset.UTC : zone(zone)), type);
            };
        } catch (DateTimeException e) {
            if (function.isCallable() && pattern != null) {
                throw new DateTimeException("'" + text + "' is not a time with the pattern '" + pattern + "'" + (zone == null ? "" : " in " + zone));
            } else if (function.isCallable() || function == Replacement.TO_TIMESTAMP_LTZ && pattern == null || !type.isNullable()) {
                throw e;
            }
            return null;
        }
    }

    private StringData convert(String text, ZoneId from, ZoneId to) {
        try {
            LocalDateTime local = readStart(text, null, from).withLaterOffsetAtOverlap().withZoneSameInstant(to).toLocalDateTime();
            return StringData.fromString(DateTimeUtils.formatTimestamp(TimestampData.fromLocalDateTime(local), TimeFormats.DEFAULT_PATTERN));
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Like Flink, this accepts SQL's notation whatever the pattern. */
    private ZonedDateTime read(String text, String pattern, ZoneId zone) {
        if (pattern == null) {
            return IsoTimes.parse(text, zone);
        }
        try {
            return pattern(pattern).parse(text, zone);
        } catch (DateTimeException e) {
            if (text.contains("T")) {
                throw e;
            }
            return IsoTimes.parse(text, zone);
        }
    }

    private ZonedDateTime readStart(String text, String pattern, ZoneId zone) {
        if (pattern != null) {
            return pattern(pattern).parseStart(text, zone);
        }
        try {
            return IsoTimes.parse(text, zone);
        } catch (DateTimeException e) {
            return pattern(TimeFormats.DEFAULT_PATTERN).parseStart(text, zone);
        }
    }

    private TimeFormats formats() {
        if (formats == null) {
            formats = new TimeFormats();
        }
        return formats;
    }

    private TimePattern pattern(String pattern) {
        if (patterns == null || patterns.size() > CACHED_PATTERNS) {
            patterns = new HashMap<>();
        }
        return patterns.computeIfAbsent(pattern, TimePattern::new);
    }

    /** Only {@link TimeZone} knows forms such as GMT+9:30, but it takes every unknown name for GMT. */
    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name, ZoneId.SHORT_IDS);
        } catch (DateTimeException e) {
            TimeZone zone = TimeZone.getTimeZone(name);
            if (zone.getID().equals("GMT") && !name.equalsIgnoreCase("UTC") && !name.equalsIgnoreCase("GMT")) {
                throw e;
            }
            return zone.toZoneId();
        }
    }
}
