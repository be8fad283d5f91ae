package org.milena.connector.json;

import jakarta.json.bind.annotation.JsonbDateFormat;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.stream.Stream;

/** Tells whether a text has one meaning by a property's {@code @JsonFormat}, and another for JSON-B. Thread-safe. */
final class JacksonFormat {

    private static final List<DateTimeFormatter> ISO = List.of(DateTimeFormatter.ISO_DATE_TIME, DateTimeFormatter.ISO_DATE,
            DateTimeFormatter.ISO_TIME, DateTimeFormatter.ofPattern("uuuu-MM"), DateTimeFormatter.ofPattern("--MM-dd"));
    private static final List<ChronoField> FIELDS = List.of(ChronoField.YEAR, ChronoField.MONTH_OF_YEAR, ChronoField.DAY_OF_MONTH,
            ChronoField.HOUR_OF_DAY, ChronoField.MINUTE_OF_HOUR, ChronoField.SECOND_OF_MINUTE, ChronoField.NANO_OF_SECOND);

    private final List<DateTimeFormatter> jackson;
    private final List<DateTimeFormatter> jsonb;
    /** Whether Jackson takes a time without an offset for one in another zone than UTC. */
    private final boolean shifted;
    private final boolean otherRadix;

    JacksonFormat(JacksonMark format, JsonClass.Property property) {
        jackson = format.values("pattern").isEmpty() ? ISO : formatters(format.values("pattern").get(0));
        JsonbDateFormat own = property.dateFormat();
        jsonb = own == null || own.value().equals(JsonbDateFormat.DEFAULT_FORMAT) ? ISO : formatters(own.value());
        shifted = JsonClass.findIn(property.declared(), JacksonFormat::isInstant) != null && format.values("timezone").stream()
                .anyMatch(zone -> !TimeZone.getTimeZone(zone).hasSameRules(TimeZone.getTimeZone(ZoneOffset.UTC)));
        otherRadix = !format.values("radix").isEmpty() && !format.has("radix", "-1", "10");
    }

    private static boolean isInstant(Class<?> type) {
        return type == Instant.class || Calendar.class.isAssignableFrom(type) || Date.class.isAssignableFrom(type);
    }

    /** Empty for a pattern that is not that of a time, such as the unit of a duration. */
    private static List<DateTimeFormatter> formatters(String pattern) {
        try {
            return List.of(new DateTimeFormatterBuilder().appendPattern(pattern).toFormatter(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    boolean isMisread(String text) {
        TemporalAccessor meant = parse(jackson, text);
        TemporalAccessor read = meant == null ? null : parse(jsonb, text);
        if (read == null) {
            return otherRadix;
        }
        boolean hasOffset = meant.isSupported(ChronoField.OFFSET_SECONDS) || meant.isSupported(ChronoField.INSTANT_SECONDS);
        return shifted && !hasOffset
                || FIELDS.stream().anyMatch(field -> meant.isSupported(field) && read.isSupported(field) && meant.get(field) != read.get(field));
    }

    /** Returns null if the text has none of the formats. */
    private static TemporalAccessor parse(List<DateTimeFormatter> formats, String text) {
        return formats.stream().flatMap(format -> {
            try {
                return Stream.of(format.parse(text));
            } catch (DateTimeException e) {
                return Stream.empty();
            }
        }).findFirst().orElse(null);
    }
}
