package org.milena.common.text;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.milena.common.text.InvalidQuantityException.Problem;

/**
 * Parses durations, sizes and numbers as people type them, in English or Korean: {@code 7 days}, {@code 1d12h}, {@code 1,5 GB}, {@code 1,000}.
 * Ambiguous input is rejected, such as {@code 6M} (minutes or months) and {@code 10G} (GB or GiB). Every parse method returns a non-negative value or
 * throws an {@link InvalidQuantityException} that names the cause.
 */
public final class Quantities {

    private static final int MAX_INPUT_LENGTH = 100;
    /** A positive number without a unit is rejected below this value: a user who types 7 is unlikely to mean milliseconds or bytes. */
    private static final long MIN_WITHOUT_UNIT = 1000;

    private static final String NUMBER = "\\.?\\d++(?:[ _']\\d{3}(?!\\d))*+(?:[.,]\\d++)*+";
    private static final Pattern QUANTITY = Pattern.compile("(" + NUMBER + ") ?(\\p{L}*+)");
    private static final Pattern DURATION_PART = Pattern.compile(QUANTITY.pattern() + "(?:,? and |, ?| )?");
    /** Matches a number with thousands separators, all of the same kind. */
    private static final Pattern THOUSANDS_GROUPS = Pattern.compile("[1-9]\\d{0,2}([,._' ])\\d{3}(\\1\\d{3})*");
    /** Matches months and years, which are rejected because their length varies. */
    private static final Pattern CALENDAR_UNIT = Pattern.compile("mos?|mon|months?|y|yrs?|years?|개월|달|월|년");

    private static final Map<String, Long> TIME_UNITS = indexBySpelling(Map.of(
            "ms msec msecs milli millis millisecond milliseconds 밀리초", 1L,
            "s sec secs second seconds 초", 1000L,
            "m min mins minute minutes 분", 60_000L,
            "h hr hrs hour hours 시간", 3_600_000L,
            "d day days 일", 86_400_000L,
            "w wk wks week weeks 주 주일", 604_800_000L));
    private static final Map<String, Long> SIZE_UNITS = indexBySpelling(Map.ofEntries(
            Map.entry("b byte bytes 바이트", 1L),
            Map.entry("kb kilobyte kilobytes 킬로바이트", 1000L),
            Map.entry("mb megabyte megabytes 메가바이트", 1_000_000L),
            Map.entry("gb gigabyte gigabytes 기가바이트", 1_000_000_000L),
            Map.entry("tb terabyte terabytes 테라바이트", 1_000_000_000_000L),
            Map.entry("pb petabyte petabytes", 1_000_000_000_000_000L),
            Map.entry("kib ki kibibyte kibibytes", 1L << 10),
            Map.entry("mib mi mebibyte mebibytes", 1L << 20),
            Map.entry("gib gi gibibyte gibibytes", 1L << 30),
            Map.entry("tib ti tebibyte tebibytes", 1L << 40),
            Map.entry("pib pi pebibyte pebibytes", 1L << 50)));
    private static final Set<String> UNLIMITED_WORDS = Set.of("forever", "for ever", "infinite", "infinity", "inf", "unlimited", "no limit", "∞",
            "무기한", "무제한", "영구", "제한 없음");

    private Quantities() {
    }

    /** Parses a duration into milliseconds. Accepts units in descending order, ISO 8601 ({@code P7D}), or a number of milliseconds. */
    public static long parseDurationMs(String input) {
        String text = checkLengthAndNormalize(input, Problem.NOT_A_DURATION);
        if (text.matches("(?i)PT?\\d[\\d.,DTHMS]*")) {
            return parseIsoDuration(text, input);
        }
        if (text.matches(NUMBER)) {
            return parseWithoutUnit(input, Problem.DURATION_WITHOUT_UNIT);
        }
        BigDecimal millis = BigDecimal.ZERO;
        long previousUnit = Long.MAX_VALUE;
        Matcher part = DURATION_PART.matcher(text);
        do {
            if (!part.lookingAt()) {
                throw invalidInput(Problem.NOT_A_DURATION, input);
            }
            if (part.group(2).equals("M") && previousUnit == Long.MAX_VALUE) {
                throw invalidInput(Problem.MINUTES_OR_MONTHS, input);
            }
            String name = part.group(2).toLowerCase(Locale.ROOT);
            Long unit = TIME_UNITS.get(name);
            if (unit == null || unit >= previousUnit) {
                throw invalidInput(CALENDAR_UNIT.matcher(name).matches() ? Problem.CALENDAR_UNIT : Problem.NOT_A_DURATION, input);
            }
            millis = millis.add(parseNumber(part.group(1), unit == 1, input).multiply(BigDecimal.valueOf(unit)));
            previousUnit = unit;
        } while (part.region(part.end(), text.length()).regionStart() < text.length());
        return toLong(millis, input);
    }

    /** Parses a size into bytes. KB, MB and GB are powers of 1000; KiB, MiB and GiB are powers of 1024. */
    public static long parseBytes(String input) {
        Matcher quantity = QUANTITY.matcher(checkLengthAndNormalize(input, Problem.NOT_A_SIZE));
        if (!quantity.matches()) {
            throw invalidInput(Problem.NOT_A_SIZE, input);
        }
        String name = quantity.group(2);
        if (name.isEmpty()) {
            return parseWithoutUnit(input, Problem.SIZE_WITHOUT_UNIT);
        }
        if (name.matches("(?i)[KMGTP]")) {
            throw new InvalidQuantityException(Problem.UNKNOWN_BASE, input.strip(), name.toUpperCase(Locale.ROOT));
        }
        if (name.matches("[KMGTP]i?b")) {
            throw invalidInput(Problem.BITS, input);
        }
        long unit = bytesPerUnit(name.toLowerCase(Locale.ROOT)).orElseThrow(() -> invalidInput(Problem.NOT_A_SIZE, input));
        return toLong(parseNumber(quantity.group(1), unit == 1, input).multiply(BigDecimal.valueOf(unit)), input);
    }

    /** Parses a whole number, with or without thousands separators. */
    public static long parseCount(String input) {
        String text = checkLengthAndNormalize(input, Problem.NOT_A_COUNT);
        if (!text.matches(NUMBER)) {
            throw invalidInput(Problem.NOT_A_COUNT, input);
        }
        return toLong(parseNumber(text, true, input), input);
    }

    /** Parses a number with a decimal point or comma, or a percentage. */
    public static BigDecimal parseDecimal(String input) {
        String text = checkLengthAndNormalize(input, Problem.NOT_A_NUMBER);
        String digits = text.replaceFirst(" ?%$", "");
        if (!digits.matches(NUMBER)) {
            throw invalidInput(Problem.NOT_A_NUMBER, input);
        }
        return parseNumber(digits, false, input).movePointLeft(text.endsWith("%") ? 2 : 0);
    }

    /** Whether the input is a word for no limit, such as {@code forever}. The caller chooses the number that means "no limit" for its config. */
    public static boolean isUnlimited(String input) {
        return UNLIMITED_WORDS.contains(normalized(input).toLowerCase(Locale.ROOT));
    }

    /**
     * Replaces full-width characters, minus signs and all kinds of spaces by their ASCII forms. Superscripts become question marks, so that 10² is
     * not read as 102.
     */
    public static String normalized(String input) {
        String marked = input.replaceAll("\\p{No}", "?").replaceAll("\\p{Cf}", "");
        return Normalizer.normalize(marked, Normalizer.Form.NFKC).replace('−', '-').replace('–', '-').replaceAll("\\s+", " ").strip();
    }

    /** Returns the number of bytes in a unit. The name of the unit must be in lower case, such as {@code mib}. */
    public static Optional<Long> bytesPerUnit(String unit) {
        return Optional.ofNullable(SIZE_UNITS.get(unit));
    }

    private static String checkLengthAndNormalize(String input, Problem problem) {
        if (input.length() > MAX_INPUT_LENGTH) {
            throw invalidInput(problem, input.substring(0, MAX_INPUT_LENGTH) + "…");
        }
        return normalized(input);
    }

    private static long parseIsoDuration(String text, String input) {
        try {
            return Duration.parse(text).toMillis();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw invalidInput(text.matches("(?i)P\\d+M") ? Problem.CALENDAR_UNIT : Problem.NOT_A_DURATION, input);
        }
    }

    private static long parseWithoutUnit(String input, Problem problem) {
        long number = parseCount(input);
        if (number > 0 && number < MIN_WITHOUT_UNIT) {
            throw invalidInput(problem, input);
        }
        return number;
    }

    /**
     * Parses a number whose point or comma may be a decimal mark or a thousands separator.
     *
     * @param mustBeInteger if true, {@code 1,500} is 1500; if false, it is rejected as ambiguous
     * @param input         the user's complete input, for error messages
     */
    private static BigDecimal parseNumber(String digits, boolean mustBeInteger, String input) {
        if (digits.matches("\\d+")) {
            return new BigDecimal(digits);
        }
        boolean grouped = THOUSANDS_GROUPS.matcher(digits).matches();
        boolean fraction = digits.matches("\\d*[.,]\\d+");
        if (grouped && (!fraction || mustBeInteger && digits.contains(","))) {
            return new BigDecimal(digits.replaceAll("\\D", ""));
        }
        if (mustBeInteger || !fraction) {
            throw invalidInput(mustBeInteger ? Problem.NOT_A_COUNT : Problem.NOT_A_NUMBER, input);
        }
        if (grouped && digits.contains(",")) {
            throw new InvalidQuantityException(Problem.AMBIGUOUS_COMMA, input.strip(), digits.replace(",", ""), digits.replace(',', '.'));
        }
        return new BigDecimal(digits.replace(',', '.'));
    }

    private static long toLong(BigDecimal amount, String input) {
        if (amount.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw invalidInput(Problem.TOO_LARGE, input);
        }
        if (amount.signum() > 0 && amount.longValue() == 0) {
            throw invalidInput(Problem.TOO_SMALL, input);
        }
        return amount.longValue();
    }

    private static InvalidQuantityException invalidInput(Problem problem, String input) {
        return new InvalidQuantityException(problem, input.strip());
    }

    private static Map<String, Long> indexBySpelling(Map<String, Long> bySpellings) {
        Map<String, Long> units = new HashMap<>();
        bySpellings.forEach((spellings, unit) -> List.of(spellings.split(" ")).forEach(name -> units.put(name, unit)));
        return Map.copyOf(units);
    }
}
