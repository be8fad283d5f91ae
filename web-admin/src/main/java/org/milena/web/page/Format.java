package org.milena.web.page;

import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.omnifaces.util.Faces;

/**
 * Formats numbers, sizes and times for display. Templates call these methods as the EL functions {@code m:bytes}, {@code m:count} and so on. An
 * unknown value (a negative size, count or duration, or a null time) is shown as a dash.
 */
public final class Format {

    static final String UNKNOWN = "–";

    private static final String[] SIZE_UNITS = {"B", "KB", "MB", "GB", "TB", "PB", "EB"};
    // The time units are days, hours, minutes and seconds, in this order.
    private static final String[] TIME_UNITS = {" d", " h", " min", " s"};
    private static final String[] KOREAN_TIME_UNITS = {"일", "시간", "분", "초"};

    private Format() {
    }

    /** Formats a size in the largest decimal unit that fits. A value below ten has one decimal place, unless the unit is bytes. */
    public static String bytes(long bytes) {
        if (bytes < 0) {
            return UNKNOWN;
        }
        double value = bytes;
        int unit = 0;
        while (value >= 999.5 && unit < SIZE_UNITS.length - 1) { // 999.5 and above would be rounded to 1000
            value /= 1000;
            unit++;
        }
        return (unit == 0 || value >= 10 ? String.valueOf(Math.round(value)) : String.format(Locale.ROOT, "%.1f", value)) + " " + SIZE_UNITS[unit];
    }

    public static String count(long number) {
        return number < 0 ? UNKNOWN : NumberFormat.getIntegerInstance(Faces.getLocale()).format(number);
    }

    /** Formats a number that may be only a lower bound. A lower bound of 0 says nothing, and is shown as unknown. */
    public static String countOrBound(long number, boolean isExact) {
        return isExact ? count(number) : number <= 0 ? UNKNOWN : "≥ " + count(number);
    }

    /** Formats a rate per second. A nonzero rate below ten has one decimal place. */
    public static String rate(double perSecond) {
        return perSecond >= 10 ? count(Math.round(perSecond)) : String.format(Locale.ROOT, perSecond == 0 ? "0" : "%.1f", perSecond);
    }

    /** Formats a short duration, such as a latency: {@code 0.25 ms}, {@code 2.5 ms}, {@code 25 ms} or {@code 2.5 s}. */
    public static String millis(double millis) {
        if (millis < 0) {
            return UNKNOWN;
        }
        return millis >= 999.5 ? String.format(Locale.ROOT, "%.1f s", millis / 1000)
                : String.format(Locale.ROOT, millis >= 9.95 ? "%.0f ms" : millis >= 0.995 ? "%.1f ms" : "%.2f ms", millis);
    }

    /** Formats a duration in its two largest units, such as {@code 3 h 20 min}. */
    public static String duration(long millis) {
        return duration(millis, Texts.locale());
    }

    static String duration(long millis, Locale locale) {
        if (millis < 0) {
            return UNKNOWN;
        }
        String[] units = locale.getLanguage().equals(Locale.KOREAN.getLanguage()) ? KOREAN_TIME_UNITS : TIME_UNITS;
        Duration duration = Duration.ofMillis(millis);
        long days = duration.toDays();
        if (days > 0) {
            return days + units[0] + (duration.toHoursPart() > 0 ? " " + duration.toHoursPart() + units[1] : "");
        }
        if (duration.toHours() > 0) {
            return duration.toHours() + units[1] + (duration.toMinutesPart() > 0 ? " " + duration.toMinutesPart() + units[2] : "");
        }
        if (duration.toMinutes() > 0) {
            return duration.toMinutes() + units[2] + (duration.toSecondsPart() > 0 ? " " + duration.toSecondsPart() + units[3] : "");
        }
        return millis >= 1000 || millis == 0 ? duration.toSeconds() + units[3] : millis + " ms";
    }

    /** Formats the time that has passed since an instant. */
    public static String age(Instant since) {
        return since == null ? UNKNOWN : duration(Math.max(0, Duration.between(since, Instant.now()).toMillis()));
    }

    /** Formats a time in the user's time zone. */
    public static String time(Instant time) {
        return time == null ? UNKNOWN : Times.format(time, Times.zone());
    }

    /** Replaces {@code {0}} in a text from a resource bundle by the value. */
    public static String text(String pattern, Object value) {
        return Texts.fill(pattern, value);
    }
}
