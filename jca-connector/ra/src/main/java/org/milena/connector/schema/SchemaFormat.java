package org.milena.connector.schema;

import java.util.Locale;

/** The formats that {@code keyFormat} and {@code valueFormat} can name. */
public enum SchemaFormat {
    AVRO, PROTOBUF;

    /**
     * @param text null if the property is not set
     * @return null if the property is not set
     * @throws IllegalArgumentException naming the property and its valid values
     */
    public static SchemaFormat parse(String property, String text) {
        try {
            return text == null ? null : valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(property + " must be avro or protobuf, not \"" + text + "\"", e);
        }
    }
}
