package org.milena.records.filter;

import org.milena.records.content.Format;

/**
 * The conditions that a record must meet. An empty string disables its condition.
 *
 * @param key         text that the key must contain
 * @param value       text that the value must contain
 * @param header      text that a header's name or value must contain; {@code name=text} or {@code name: text} searches the value of one header
 * @param text        text that any part of the record must contain
 * @param expression  a CEL expression that must be true
 * @param keyFormat   the format in which keys are displayed, and therefore searched
 * @param valueFormat the format in which values are displayed, and therefore searched
 */
public record Filter(String key, String value, String header, String text, String expression, Format keyFormat, Format valueFormat) {

    public static final Filter NONE = new Filter("", "", "", "", "");

    public Filter {
        key = stripped(key);
        value = stripped(value);
        header = stripped(header);
        text = stripped(text);
        expression = stripped(expression);
    }

    /** Creates a filter that detects the formats of keys and values automatically. */
    public Filter(String key, String value, String header, String text, String expression) {
        this(key, value, header, text, expression, Format.AUTO, Format.AUTO);
    }

    private static String stripped(String condition) {
        return condition == null ? "" : condition.strip();
    }

    /** Whether every record matches. */
    public boolean isEmpty() {
        return key.isEmpty() && value.isEmpty() && header.isEmpty() && text.isEmpty() && expression.isEmpty();
    }
}
