package org.milena.connector.json;

import java.util.Locale;

/** How closely the members of a JSON object must match the properties of its class. */
public enum JsonMode {

    /** Unknown members are ignored, even if no other is left. */
    LENIENT,
    /** Unknown members are ignored, unless the object was evidently written for another class. */
    NORMAL,
    /** Unknown and missing members are refused. */
    STRICT;

    /**
     * @param text null if the property is not set
     * @throws IllegalArgumentException naming the property and its valid values
     */
    public static JsonMode parse(String text) {
        try {
            return text == null ? NORMAL : valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("jsonMode must be lenient, normal or strict, not \"" + text + "\"", e);
        }
    }
}
