package org.milena.jms.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/** The values of the header {@value org.milena.protocol.jms.JmsHeaders#BODY}. */
enum BodyKind {
    TEXT, BYTES, MAP, STREAM, OBJECT, NONE;

    private static final BodyKind[] ALL = values();

    private final byte[] header = name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);

    /** Returns null for an unknown value. */
    static BodyKind of(byte[] header) {
        for (BodyKind kind : ALL) {
            if (Arrays.equals(kind.header, header)) {
                return kind;
            }
        }
        return null;
    }

    byte[] header() {
        return header.clone();
    }
}
