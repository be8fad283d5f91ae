package org.milena.web.page;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes points in time in the user's time zone. Whatever this class writes, it reads back as the same second. */
public final class Times {

    private static final DateTimeFormatter SHOWN = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final Pattern DATE_TIME = Pattern.compile("(?i)(?<date>\\d{4}-\\d\\d-\\d\\d)"
            + "(?:(?:T| +)(?<time>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) *(?<offset>Z|UTC|GMT|(?:UTC|GMT)?[+-]\\d\\d?(?::?\\d\\d){0,2})?)?");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    /** Both cover the years 2001 to 2286. A number of another length is more likely a mistake than a time outside them. */
    private static final Pattern EPOCH_SECONDS = Pattern.compile("[1-9]\\d{9}(\\.\\d{1,9})?");
    private static final Pattern EPOCH_MILLIS = Pattern.compile("[1-9]\\d{12}|0");
    private static final Pattern AGO = Pattern.compile("(?i)(?:now *)?- *(\\d.{0,40}\\p{L})|(\\d.{0,40}?\\p{L}) *(?: ago|전)");

    private Times() {
    }

    /** The time zone of the current request's user; UTC if it is not known. */
    public static ZoneId zone() {
        return UserZone.current();
    }

    /**
     * Reads a date with an optional time and offset, epoch milliseconds or seconds, {@code now}, {@code 15 min ago} or {@code -15m}.
     *
     * @throws InputException if the text is none of these, is before 1970, or is a local time that a clock change skips or repeats
     */
    public static Instant parse(String text) {
        return parse(text, zone(), Instant.now());
    }

    /** Like {@link #parse(String)}, with the given zone and current time. */
    public static Instant parse(String text, ZoneId zone, Instant now) {
        String typed = text == null ? "" : text.strip();
        Instant time = read(typed, zone, now);
        if (time.isBefore(Instant.EPOCH)) { // negative timestamps have special meanings in Kafka
            throw refusal("before1970", typed);
        }
        return time;
    }

    /** The value of a time field, to the second; empty for null. */
    public static String forInput(Instant time) {
        return time == null ? "" : format(time, zone()).replace(' ', 'T');
    }

    /** A local time that occurs twice gets its offset. */
    static String format(Instant time, ZoneId zone) {
        ZonedDateTime local = time.atZone(zone);
        return SHOWN.format(local) + (zone.getRules().getValidOffsets(local.toLocalDateTime()).size() > 1 ? local.getOffset().getId() : "");
    }

    private static Instant read(String typed, ZoneId zone, Instant now) {
        if (typed.isEmpty()) {
            throw refusal("missing");
        }
        if (typed.equalsIgnoreCase("now") || typed.equals("지금")) {
            return now;
        }
        if (NUMBER.matcher(typed).matches()) {
            return epoch(typed);
        }
        Matcher ago = AGO.matcher(typed);
        if (ago.matches()) {
            return now.minusMillis(Amounts.parseDurationMs(ago.group(1) == null ? ago.group(2) : ago.group(1)));
        }
        Matcher dateTime = DATE_TIME.matcher(typed);
        if (!dateTime.matches()) {
            throw refusal("unreadable", typed);
        }
        try {
            return dateTime(dateTime, zone);
        } catch (DateTimeException e) {
            throw refusal("impossible", typed);
        }
    }

    private static Instant epoch(String number) {
        if (EPOCH_MILLIS.matcher(number).matches()) {
            return Instant.ofEpochMilli(Long.parseLong(number));
        }
        if (EPOCH_SECONDS.matcher(number).matches()) {
            return Instant.ofEpochMilli(new BigDecimal(number).movePointRight(3).longValue());
        }
        throw refusal("number", number);
    }

    private static Instant dateTime(Matcher typed, ZoneId zone) {
        LocalDate date = LocalDate.parse(typed.group("date"));
        if (typed.group("time") == null) {
            return date.atStartOfDay(zone).toInstant();
        }
        LocalDateTime local = date.atTime(LocalTime.parse(typed.group("time").replace(',', '.').replaceFirst("^\\d:", "0$0")));
        if (typed.group("offset") != null) {
            return local.atZone(ZoneId.of(typed.group("offset").toUpperCase(Locale.ROOT))).toInstant();
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        if (offsets.isEmpty()) {
            throw refusal("skipped", SHOWN.format(local), zone, SHOWN.format(zone.getRules().getTransition(local).getDateTimeAfter()));
        }
        if (offsets.size() > 1) {
            throw refusal("repeated", SHOWN.format(local), zone, offsets.get(0), offsets.get(1));
        }
        return local.toInstant(offsets.get(0));
    }

    private static InputException refusal(String key, Object... values) {
        return new InputException(Texts.of("Times", key, values));
    }
}
