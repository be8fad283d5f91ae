package org.milena.web.page;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.milena.common.text.InvalidQuantityException;
import org.milena.common.text.Quantities;

/**
 * Parses durations, sizes and numbers by the rules of {@link Quantities}. Every parse method returns a non-negative value or throws an
 * {@link InputException} that names the cause in the user's language. The format methods do the reverse: they write a duration or size as text that
 * parses back to exactly the same value.
 */
public final class Amounts {

    private static final List<String> OUTPUT_SIZE_UNITS = List.of("TB", "TiB", "GB", "GiB", "MB", "MiB", "KB", "KiB");

    private Amounts() {
    }

    /** See {@link Quantities#parseDurationMs}. */
    public static long parseDurationMs(String input) {
        return translated(() -> Quantities.parseDurationMs(input));
    }

    /** See {@link Quantities#parseBytes}. */
    public static long parseBytes(String input) {
        return translated(() -> Quantities.parseBytes(input));
    }

    /** See {@link Quantities#parseCount}. */
    public static long parseCount(String input) {
        return translated(() -> Quantities.parseCount(input));
    }

    /** Parses a whole number from {@code min} to {@code max}. An error message starts with the label of the field. */
    public static int parseCount(String label, String input, int min, int max) {
        long count;
        try {
            count = parseCount(input);
        } catch (InputException e) {
            throw new InputException(label + ": " + e.getMessage());
        }
        if (count < min || count > max) {
            throw new InputException(label + ": " + Texts.of("Settings", "wrong.range", Format.count(count), Format.count(min), Format.count(max)));
        }
        return (int) count;
    }

    /** See {@link Quantities#parseDecimal}. */
    public static BigDecimal parseDecimal(String input) {
        return translated(() -> Quantities.parseDecimal(input));
    }

    /** See {@link Quantities#isUnlimited}. */
    public static boolean isUnlimited(String input) {
        return Quantities.isUnlimited(input);
    }

    /** See {@link Quantities#normalized}. */
    public static String normalized(String input) {
        return Quantities.normalized(input);
    }

    /** Formats a duration so that {@link #parseDurationMs} parses it back without rounding. */
    public static String formatExactDuration(long millis) {
        String readable = Format.duration(millis);
        return parseDurationMs(readable) == millis ? readable : millis + " ms";
    }

    /** Formats a size so that {@link #parseBytes} parses it back without rounding. */
    public static String formatExactSize(long bytes) {
        for (String name : OUTPUT_SIZE_UNITS) {
            long unit = bytesPerUnit(name.toLowerCase(Locale.ROOT)).orElseThrow();
            if (bytes > 0 && bytes % unit == 0) {
                return bytes / unit + " " + name;
            }
        }
        return bytes + " B";
    }

    /** See {@link Quantities#bytesPerUnit}. */
    static Optional<Long> bytesPerUnit(String unit) {
        return Quantities.bytesPerUnit(unit);
    }

    private static <T> T translated(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (InvalidQuantityException e) {
            throw new InputException(Texts.of("Settings", textKey(e.problem()), e.arguments().toArray()));
        }
    }

    private static String textKey(InvalidQuantityException.Problem problem) {
        return switch (problem) {
            case NOT_A_DURATION -> "wrong.time";
            case MINUTES_OR_MONTHS -> "wrong.time.m";
            case CALENDAR_UNIT -> "wrong.time.calendar";
            case DURATION_WITHOUT_UNIT -> "wrong.time.unit";
            case NOT_A_SIZE -> "wrong.size";
            case SIZE_WITHOUT_UNIT -> "wrong.size.unit";
            case UNKNOWN_BASE -> "wrong.size.base";
            case BITS -> "wrong.size.bits";
            case AMBIGUOUS_COMMA -> "wrong.comma";
            case NOT_A_COUNT -> "wrong.count";
            case NOT_A_NUMBER -> "wrong.number";
            case TOO_LARGE -> "wrong.large";
            case TOO_SMALL -> "wrong.small";
        };
    }
}
