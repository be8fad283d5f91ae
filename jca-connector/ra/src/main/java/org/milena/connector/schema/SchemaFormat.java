package org.milena.connector.schema;

import java.util.Arrays;
import java.util.Locale;

/** The formats that {@code keyFormat} and {@code valueFormat} can name. */
public enum SchemaFormat {
    AVRO, PROTOBUF;

    /** Returns the format of an Avro record class or a Protobuf message class, and null for any other class. */
    public static SchemaFormat of(Class<?> type) {
        if (hasSupertype(type, "org.apache.avro.generic.IndexedRecord")) {
            return AVRO;
        }
        return hasSupertype(type, "com.google.protobuf.Message") ? PROTOBUF : null;
    }

    private static boolean hasSupertype(Class<?> type, String name) {
        return type != null && (type.getName().equals(name) || hasSupertype(type.getSuperclass(), name)
                || Arrays.stream(type.getInterfaces()).anyMatch(each -> hasSupertype(each, name)));
    }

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
