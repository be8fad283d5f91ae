package org.milena.connector.json;

import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbDateFormat;
import java.lang.reflect.Type;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.Locale;
import java.util.SimpleTimeZone;
import java.util.TimeZone;
import java.util.regex.Pattern;
import javax.xml.datatype.XMLGregorianCalendar;

/**
 * Rewrites the times that Yasson would misread or refuse as others that mean the same. An adapter for these classes would be simpler, but would
 * override their {@code @JsonbDateFormat}.
 */
final class Times {

    private static final Pattern DAY = Pattern.compile("\\d{4}-\\d\\d-\\d\\dZ");

    /** Yasson reads a zone as its current offset without daylight saving time, and refuses the short IDs that it writes. */
    public static final class ZoneAdapter implements JsonbAdapter<TimeZone, String> {

        @Override
        public String adaptToJson(TimeZone zone) {
            return zone.getID();
        }

        @Override
        public TimeZone adaptFromJson(String id) {
            return id == null ? null : zone(id);
        }
    }

    /** Keeps {@link ZoneAdapter} from a property of this subclass, which it could not fill. */
    public static final class SimpleZoneAdapter implements JsonbAdapter<SimpleTimeZone, String> {

        @Override
        public String adaptToJson(SimpleTimeZone zone) {
            return zone.getID();
        }

        @Override
        public SimpleTimeZone adaptFromJson(String id) {
            return id == null ? null : new SimpleTimeZone(zone(id).getOffset(System.currentTimeMillis()), id);
        }
    }

    private Times() {
    }

    /** {@link TimeZone#getTimeZone(String)} returns GMT for an ID that it does not know, such as UTC+01:00. */
    private static TimeZone zone(String id) {
        TimeZone zone = TimeZone.getTimeZone(id);
        return zone.getID().equals(id) ? zone : TimeZone.getTimeZone(ZoneId.of(id).normalized());
    }

    /** Whether the type contains a class that may need a correction. */
    static boolean occurIn(Type type) {
        return JsonClass.findIn(type, each -> each == Date.class || hasOffset(each)) != null;
    }

    private static boolean hasOffset(Class<?> type) {
        return type == Timestamp.class || type == XMLGregorianCalendar.class || Calendar.class.isAssignableFrom(type);
    }

    /** Whether an application's mapper is a Yasson with the default format of times. */
    static boolean areMisreadBy(ApplicationMapper mapper) {
        try {
            Timestamp[] epoch = (Timestamp[]) mapper.readers().apply(Timestamp[].class).apply("[\"1970-01-01T01:00:00+01:00\"]");
            return epoch[0].getTime() != 0;
        } catch (RuntimeException otherFormat) {
            return false;
        }
    }

    /**
     * Returns the text that Yasson must get instead, or null.
     *
     * @param format that of the property, or null
     */
    static String corrected(String text, Class<?> type, JsonbDateFormat format) {
        if (type == Date.class) {
            return formatter(format) == null && DAY.matcher(text).matches() ? startOfDay(text) : null;
        }
        if (!hasOffset(type)) {
            return null;
        }
        DateTimeFormatter own = formatter(format);
        String corrected = own == null ? null : keepInstant(text, type, own);
        return corrected != null ? corrected : keepInstant(text, type, DateTimeFormatter.ISO_DATE_TIME);
    }

    /** Yasson writes a {@code java.sql.Date} in a {@code Date} property as its day. Such a date is midnight in the JVM's zone. */
    private static String startOfDay(String text) {
        try {
            return Instant.ofEpochMilli(java.sql.Date.valueOf(LocalDate.parse(text, DateTimeFormatter.ISO_DATE)).getTime()).toString();
        } catch (DateTimeException invalid) {
            return null; // Yasson reports it
        }
    }

    /** Yasson ignores the offset: it takes a timestamp's local time for UTC, and a calendar's repeated hour for the first one. */
    private static String keepInstant(String text, Class<?> type, DateTimeFormatter formatter) {
        try {
            ZonedDateTime time = ZonedDateTime.parse(text, formatter);
            boolean isTimestamp = type == Timestamp.class;
            ZonedDateTime misread = time.toLocalDateTime().atZone(isTimestamp ? ZoneOffset.UTC : time.getZone());
            return misread.isEqual(time) ? null : formatter.format(time.withZoneSameInstant(isTimestamp ? ZoneOffset.UTC : time.getOffset()));
        } catch (DateTimeException withoutZone) {
            return null;
        }
    }

    /** Whether the class needs a time of day that the property's format does not write. */
    static boolean lacksTimeOfDay(String text, Class<?> type, JsonbDateFormat format) {
        DateTimeFormatter formatter = type == Date.class || type == Instant.class || type == Timestamp.class ? formatter(format) : null;
        try {
            TemporalAccessor parsed = formatter == null ? null : formatter.parse(text);
            return parsed != null && !parsed.isSupported(ChronoField.HOUR_OF_DAY) && !parsed.isSupported(ChronoField.HOUR_OF_AMPM);
        } catch (DateTimeException invalid) {
            return false;
        }
    }

    /** Returns null unless the format has a pattern. */
    private static DateTimeFormatter formatter(JsonbDateFormat format) {
        if (format == null || format.value().equals(JsonbDateFormat.DEFAULT_FORMAT) || format.value().equals(JsonbDateFormat.TIME_IN_MILLIS)) {
            return null;
        }
        boolean hasLocale = !format.locale().equals(JsonbDateFormat.DEFAULT_LOCALE);
        return DateTimeFormatter.ofPattern(format.value(), hasLocale ? Locale.forLanguageTag(format.locale()) : Locale.getDefault());
    }
}
