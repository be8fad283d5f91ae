package org.milena.web.page;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Times and sizes as people type them: {@code 7 d}, {@code 1.5 GB}. */
public final class Amounts {

    private static final Pattern FORM = Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?)\\s*([a-z]*)");
    private static final Map<String, Long> TIMES =
            Map.ofEntries(Map.entry("ms", 1L), Map.entry("s", 1000L), Map.entry("min", 60_000L), Map.entry("m", 60_000L),
            Map.entry("h", 3_600_000L), Map.entry("d", 86_400_000L), Map.entry("w", 604_800_000L));
    private static final Map<String, Long> SIZES = Map.of("b", 1L, "kb", 1000L, "mb", 1_000_000L, "gb", 1_000_000_000L, "tb", 1_000_000_000_000L,
            "kib", 1L << 10, "mib", 1L << 20, "gib", 1L << 30, "tib", 1L << 40);

    private Amounts() {
    }

    /**
     * In milliseconds.
     *
     * @throws InputException it has another form, or no unit
     */
    public static long time(String text) {
        return amount(text, TIMES, "time");
    }

    /**
     * In bytes.
     *
     * @throws InputException it has another form, or no unit
     */
    public static long size(String text) {
        return amount(text, SIZES, "size");
    }

    /** The bytes of a unit in lower case, such as {@code mib}. */
    static Optional<Long> sizeUnit(String unit) {
        return Optional.ofNullable(SIZES.get(unit));
    }

    private static long amount(String text, Map<String, Long> units, String kind) {
        Matcher found = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
        Long unit = found.matches() ? units.get(found.group(2)) : null;
        if (unit == null) {
            throw new InputException(Texts.of("Common", "wrong." + kind, text));
        }
        BigDecimal amount = new BigDecimal(found.group(1)).multiply(BigDecimal.valueOf(unit));
        if (amount.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new InputException(Texts.of("Common", "wrong." + kind, text));
        }
        return amount.longValue();
    }
}
