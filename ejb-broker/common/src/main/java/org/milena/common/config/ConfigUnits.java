package org.milena.common.config;

import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.milena.common.config.ConfigKey.Unit;
import org.milena.common.text.InvalidQuantityException;
import org.milena.common.text.Quantities;

/**
 * Converts a static value such as {@code 7d} or {@code 1GB} to a number in its key's unit. That happens once, where the value is read, so Kafka's
 * clients and other brokers see only plain numbers. A number without a unit is never changed.
 */
public final class ConfigUnits {

    private static final Pattern PLAIN = Pattern.compile("[+-]?\\d*");
    private static final Pattern DIGITS_AND_SEPARATORS = Pattern.compile("[\\d.,_' ]+");
    private static final Pattern RETENTION = Pattern.compile("log\\.(local\\.)?retention\\.(ms|minutes|hours|bytes)");
    private static final long MEBIBYTE = 1 << 20;

    private ConfigUnits() {
    }

    /** @throws ConfigException if the key is a duration or a size, and the text is neither a number nor a valid amount */
    public static String plain(ConfigKey key, String text) {
        if (key.unit() == Unit.NONE || key.unit() == Unit.COUNT || isNumber(text, key.type())) {
            return text;
        }
        if (Quantities.isUnlimited(text) && RETENTION.matcher(key.name()).matches()) {
            return "-1";
        }
        long number = convert(key.name(), key.unit(), text);
        if (key.type() == Type.INT && number > Integer.MAX_VALUE) {
            throw new ConfigException(key.name(), text, "It is " + number + " " + key.unit() + ", but at most " + Integer.MAX_VALUE + " are allowed");
        }
        return String.valueOf(number);
    }

    /** For a key of Kafka's clients or its Connect worker, whose name ends with its unit. Any other value is left to Kafka. */
    public static String plainForeign(String name, String text) {
        boolean hasUnit = text.matches("\\d.*\\p{L}");
        if (hasUnit && name.endsWith(".ms")) {
            return String.valueOf(convert(name, Unit.MILLISECONDS, text));
        }
        boolean size = name.matches(".*[.](bytes|buffer[.]memory|(batch|request)[.]size)");
        return hasUnit && size ? String.valueOf(convert(name, Unit.BYTES, text)) : text;
    }

    private static boolean isNumber(String text, Type type) {
        try {
            ConfigDef.parseType("", text, type);
            return true;
        } catch (ConfigException e) {
            return PLAIN.matcher(text).matches(); // Kafka's message says that it is out of range
        }
    }

    private static long convert(String name, Unit unit, String text) {
        try {
            if (DIGITS_AND_SEPARATORS.matcher(text).matches()) {
                return Quantities.parseCount(text);
            }
            return switch (unit) {
                case BYTES -> Quantities.parseBytes(text);
                case BYTES_PER_SECOND -> Quantities.parseBytes(text.replaceFirst("(?i) ?/ ?s(ec)?$", ""));
                case MEBIBYTES -> Quantities.parseBytes(text) / MEBIBYTE;
                default -> duration(name, unit, text);
            };
        } catch (InvalidQuantityException e) {
            throw new ConfigException(name, text, e.getMessage().replaceFirst("\\.$", ""));
        }
    }

    private static long duration(String name, Unit unit, String text) {
        long millis = Quantities.parseDurationMs(text);
        if (millis % unit.toMillis() != 0) {
            throw new ConfigException(name, text, "It must be a whole number of " + unit);
        }
        return millis / unit.toMillis();
    }
}
