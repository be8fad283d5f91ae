package org.milena.records.filter;

import java.nio.charset.StandardCharsets;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;

/**
 * What a record must have to be found; "" for whatever it may be.
 *
 * @param key        text in the key
 * @param value      text in the value
 * @param header     text in a header's name or value; or {@code name=text}: text in the value of the header of that name
 * @param text       text anywhere in it
 * @param expression in CEL
 */
public record Filter(String key, String value, String header, String text, String expression) {

    public static final Filter NONE = new Filter("", "", "", "", "");

    public Filter {
        key = stripped(key);
        value = stripped(value);
        header = stripped(header);
        text = stripped(text);
        expression = stripped(expression);
    }

    private static String stripped(String given) {
        return given == null ? "" : given.strip();
    }

    /** Finds every record. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** By its fields but for the expression, which takes longer and comes after them. */
    TextMatch texts() {
        int equals = header.indexOf('=');
        return new TextMatch(search(key), search(value), equals > 0 ? header.substring(0, equals).strip() : null,
                search(equals > 0 ? header.substring(equals + 1).strip() : header), search(text));
    }

    private static TextSearch search(String text) {
        return text.isEmpty() ? null : new TextSearch(text);
    }

    /** A search for text in each part; null where any will do. */
    record TextMatch(TextSearch key, TextSearch value, String headerName, TextSearch header, TextSearch anywhere) {

        boolean matches(StoredRecord stored) {
            return (key == null || key.isIn(stored.key())) && (value == null || value.isIn(stored.value()))
                    && (header == null && headerName == null || hasHeader(stored)) && (anywhere == null || isAnywhere(stored));
        }

        private boolean hasHeader(StoredRecord stored) {
            for (Header candidate : stored.headers()) {
                if (headerName == null ? isIn(header, candidate)
                        : candidate.name().equalsIgnoreCase(headerName) && (header == null || header.isIn(candidate.value()))) {
                    return true;
                }
            }
            return false;
        }

        private boolean isAnywhere(StoredRecord stored) {
            return anywhere.isIn(stored.key()) || anywhere.isIn(stored.value())
                    || stored.headers().stream().anyMatch(candidate -> isIn(anywhere, candidate));
        }

        private static boolean isIn(TextSearch wanted, Header header) {
            return wanted.isIn(header.value()) || wanted.isIn(header.name().getBytes(StandardCharsets.UTF_8));
        }
    }
}
