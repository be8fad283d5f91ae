package org.milena.web.rest;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import org.milena.web.rest.json.EnumNames;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.json.JsonInput;

/**
 * Parses query and path parameters. Resources declare them all as strings, because JAX-RS would respond to a malformed number with 404. In each
 * method, {@code text} is the parameter's raw value, or null if the parameter is absent. An invalid value causes an {@link InvalidFieldException}.
 */
final class Parameters {

    private Parameters() {
    }

    static long number(String name, String text, long defaultValue, long min, long max) {
        if (text == null) {
            return defaultValue;
        }
        if (text.matches("\\d{1,19}")) {
            BigInteger number = new BigInteger(text);
            if (number.compareTo(BigInteger.valueOf(min)) >= 0 && number.compareTo(BigInteger.valueOf(max)) <= 0) {
                return number.longValue();
            }
        }
        throw new InvalidFieldException(name,
                "must be an integer " + (max == Long.MAX_VALUE ? "of at least " + min : "from " + min + " to " + max));
    }

    static int number(String name, String text, int defaultValue, int min, int max) {
        return (int) number(name, text, (long) defaultValue, min, max);
    }

    static boolean bool(String name, String text, boolean defaultValue) {
        if (text == null || text.equals("true") || text.equals("false")) {
            return text == null ? defaultValue : text.equals("true");
        }
        throw new InvalidFieldException(name, "must be true or false");
    }

    static <E extends Enum<E>> E enumValue(String name, String text, Class<E> type, E defaultValue) {
        return text == null ? defaultValue
                : EnumNames.find(type, text).orElseThrow(() -> new InvalidFieldException(name, "must be one of: " + EnumNames.all(type)));
    }

    /** Returns null if the parameter is absent. Spaces are read as "+", because URL decoding turns an unescaped "+" of a zone offset into a space. */
    static Instant parseTimestamp(String name, String text) {
        return text == null ? null : JsonInput.parseTimestamp(name, text.replace(' ', '+'));
    }

    /**
     * Parses the {@code sort} parameter: a column name, with a leading minus sign for descending order.
     *
     * @param columns the sortable columns by name
     */
    static <E> Sort<E> sort(String text, Map<String, E> columns, E defaultValue) {
        if (text == null) {
            return new Sort<>(defaultValue, false);
        }
        boolean descending = text.startsWith("-");
        E column = columns.get(descending ? text.substring(1) : text);
        if (column == null) {
            throw new InvalidFieldException("sort", "must be one of " + String.join(", ", columns.keySet().stream().sorted().toList())
                    + ". A leading minus sign sorts in descending order");
        }
        return new Sort<>(column, descending);
    }

    record Sort<E>(E column, boolean descending) {
    }
}
