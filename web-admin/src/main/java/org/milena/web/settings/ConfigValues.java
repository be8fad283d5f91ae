package org.milena.web.settings;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.web.page.Amounts;
import org.milena.web.page.Format;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/** Converts between the values of configs and what people type and read. Kafka's naming conventions give the unit of a config. */
public final class ConfigValues {

    /** What the value of a config measures. */
    enum Unit {
        MILLISECONDS(".*\\.ms", 1), SECONDS(".*\\.seconds", 1000), MINUTES(".*\\.minutes", 60_000), HOURS(".*\\.hours", 3_600_000),
        BYTES(".*\\.(bytes|min\\.free|(buffer|receive)\\.size)", 0), BYTES_PER_SECOND(".*\\.(bytes\\.per\\.second|throttled\\.rate)", 0),
        NONE(".*", 0);

        private final Pattern names;
        private final long millis;

        Unit(String names, long millis) {
            this.names = Pattern.compile(names, Pattern.DOTALL);
            this.millis = millis;
        }

        static Unit of(String name) {
            return Stream.of(values()).filter(unit -> unit.names.matcher(name).matches()).findFirst().orElseThrow();
        }

        boolean isTime() {
            return millis > 0;
        }
    }

    private static final String MAX = String.valueOf(Long.MAX_VALUE);
    /** -1 removes the limit of these configs. */
    private static final Pattern RETENTION = Pattern.compile("(log\\.)?(local\\.)?retention\\.(ms|minutes|hours|bytes)");
    /** The largest long removes the limit of these configs. */
    private static final Pattern UNLIMITED_AT_MAX = Pattern.compile("(log\\.)?flush\\.(interval\\.)?(ms|messages)|.*max\\.compaction\\.lag\\.ms"
            + "|.*timestamp\\.(before|after)\\.max\\.ms|.*\\.(bytes\\.per\\.second|throttled\\.rate)");
    private static final Pattern NUMERIC_TYPE = Pattern.compile("SHORT|INT|LONG|DOUBLE");
    private static final Pattern LOWER_CASE = Pattern.compile("(log\\.)?cleanup\\.policy|compression\\.type");

    private ConfigValues() {
    }

    /**
     * The value for the broker: {@code 1 h} becomes 3600000 for a config in milliseconds. A number without a unit is in the config's own unit. The
     * broker checks the range.
     *
     * @param type Kafka's type of the config, such as {@code LONG}; null for a topic config, which is a number if it looks like one
     * @throws InputException with the name of the config and the cause
     */
    public static String parse(String name, String type, String typed) {
        String text = Amounts.normalized(typed);
        Unit unit = Unit.of(name);
        boolean numeric = unit != Unit.NONE || UNLIMITED_AT_MAX.matcher(name).matches()
                || (type == null ? text.matches("-?[\\d.,_' ]+%?") : NUMERIC_TYPE.matcher(type).matches());
        if (!numeric) {
            return LOWER_CASE.matcher(name).matches() ? text.toLowerCase(Locale.ROOT).replaceAll("[\\[\\] ]", "") : typed.strip();
        }
        try {
            return number(name, unit, text);
        } catch (InputException e) {
            throw new InputException(name + ": " + e.getMessage());
        }
    }

    private static String number(String name, Unit unit, String text) {
        if (text.isEmpty()) {
            throw new InputException(Texts.of("Settings", "wrong.empty"));
        } else if (text.matches("-?\\d+|\\d(\\.\\d+)?E-?\\d+")) { // the second is how the broker prints a double
            return text;
        } else if (Amounts.isUnlimited(text)) {
            return unlimited(name, text);
        } else if (name.endsWith(".ratio")) {
            return Amounts.parseDecimal(text).toPlainString();
        } else if (unit == Unit.NONE || text.matches("[\\d.,_' ]+")) {
            return String.valueOf(Amounts.parseCount(text));
        } else if (!unit.isTime()) {
            return String.valueOf(Amounts.parseBytes(unit == Unit.BYTES ? text : text.replaceFirst("(?i) ?/ ?s(ec)?$", "")));
        }
        long millis = Amounts.parseDurationMs(text);
        if (millis % unit.millis != 0) {
            throw new InputException(Texts.of("Settings", "wrong.multiple", text, Format.duration(unit.millis)));
        }
        return String.valueOf(millis / unit.millis);
    }

    private static String unlimited(String name, String text) {
        if (RETENTION.matcher(name).matches()) {
            return "-1";
        } else if (UNLIMITED_AT_MAX.matcher(name).matches()) {
            return MAX;
        }
        throw new InputException(Texts.of("Settings", "wrong.unlimited", text));
    }

    /** A duration or size in readable units, marked if it is rounded; empty for any other value. */
    public static String inWords(String name, String value) {
        if (value == null) {
            return "";
        }
        Unit unit = Unit.of(name);
        boolean retention = RETENTION.matcher(name).matches();
        if (retention && name.contains("local.") && value.equals("-2")) {
            return Texts.of("Settings", "same.as", name.replace("local.", ""));
        }
        if (retention && value.equals("-1") || value.equals(MAX) && (retention || UNLIMITED_AT_MAX.matcher(name).matches())) {
            return Texts.of("Settings", retention && unit.isTime() ? "forever" : "unlimited");
        }
        if (unit == Unit.NONE || !value.matches(unit.millis > 1 ? "\\d{1,10}" : "\\d{1,18}")) {
            return "";
        }
        long number = Long.parseLong(value);
        if (unit.isTime()) {
            String readable = Format.duration(number * unit.millis);
            return readable.equals(Amounts.formatExactDuration(number * unit.millis)) ? readable : "≈ " + readable;
        }
        String exact = Amounts.formatExactSize(number);
        return (exact.matches("\\d{1,4} .*") ? exact : "≈ " + Format.bytes(number)) + (unit == Unit.BYTES ? "" : "/s");
    }

    /** The value, followed by {@link #inWords} in parentheses. */
    public static String describe(String name, String value) {
        String words = inWords(name, value);
        return value.isEmpty() ? Texts.of("Settings", "empty") : words.isEmpty() ? value : value + " (" + words + ")";
    }

    /** {@code retention.ms = 3600000 (1 h)} */
    public static String assignment(String name, String value) {
        return name + " = " + describe(name, value);
    }
}
