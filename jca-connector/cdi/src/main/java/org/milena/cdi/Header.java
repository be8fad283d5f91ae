package org.milena.cdi;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A header of a record. Names need not be unique. Headers with equal names and bytes are equal.
 *
 * @param value may be null, and is not copied
 */
public record Header(String name, byte[] value) {

    public Header {
        Objects.requireNonNull(name, "A header needs a name");
    }

    /** Returns a header whose value is the text in UTF-8. */
    public static Header of(String name, String text) {
        return new Header(name, text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the value as UTF-8 text, or null. */
    public String text() {
        return value == null ? null : new String(value, StandardCharsets.UTF_8);
    }

    static String lastText(List<Header> headers, String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).name.equals(name)) {
                return headers.get(i).text();
            }
        }
        return null;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Header that && name.equals(that.name) && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return name + "=" + text();
    }
}
