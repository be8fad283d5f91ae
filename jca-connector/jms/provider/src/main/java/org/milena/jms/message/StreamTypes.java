package org.milena.jms.message;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.milena.protocol.jms.ValueType;

/**
 * The types of a stream's values in its header: a letter for each, with a count before a letter that repeats. A hyphen is a value whose type JSON
 * implies, and those at the end are left out. An instance reads one header.
 */
final class StreamTypes {

    private static final char IMPLIED = '-';
    private static final String LETTERS = "bsilfdcx";
    private static final List<ValueType> TYPES = List.of(ValueType.BYTE, ValueType.SHORT, ValueType.INT, ValueType.LONG, ValueType.FLOAT,
            ValueType.DOUBLE, ValueType.CHAR, ValueType.BYTES);

    private final byte[] header;
    private int index;
    private long repeats;
    private ValueType type;

    /** @param header null if the record has none */
    StreamTypes(byte[] header) {
        this.header = header == null ? new byte[0] : header;
    }

    /**
     * Returns the header, or null if none is needed.
     *
     * @param types null for each value whose type is implied
     */
    static byte[] format(ValueType[] types) {
        StringBuilder text = new StringBuilder();
        for (int start = 0, end = 1; end <= types.length; end++) {
            if (end == types.length ? types[start] != null : types[end] != types[start]) {
                text.append(end - start > 1 ? Integer.toString(end - start) : "");
                text.append(types[start] == null ? IMPLIED : LETTERS.charAt(TYPES.indexOf(types[start])));
                start = end;
            }
        }
        return text.isEmpty() ? null : text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    boolean hasNext() {
        return repeats > 0 || index < header.length;
    }

    /** Returns the type of the next value, or null if it is implied. */
    ValueType next() throws IOException {
        if (!hasNext()) {
            return null;
        }
        if (repeats == 0) {
            readRun();
        }
        repeats--;
        return type;
    }

    private void readRun() throws IOException {
        int start = index;
        while (index < header.length && header[index] >= '0' && header[index] <= '9' && repeats < Integer.MAX_VALUE) {
            repeats = repeats * 10 + header[index++] - '0';
        }
        repeats = index == start ? 1 : repeats;
        int letter = index == header.length ? -1 : (LETTERS + IMPLIED).indexOf(header[index++]);
        if (letter < 0 || repeats == 0) {
            throw new IOException("the header with the types is malformed at position " + start);
        }
        type = letter < TYPES.size() ? TYPES.get(letter) : null;
    }
}
