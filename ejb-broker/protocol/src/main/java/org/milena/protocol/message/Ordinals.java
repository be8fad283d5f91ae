package org.milena.protocol.message;

/** Reads an enum that was sent as its ordinal. */
public final class Ordinals {

    private Ordinals() {
    }

    /** Null if this release has no such constant. */
    public static <E extends Enum<E>> E find(E[] constants, byte ordinal) {
        return ordinal >= 0 && ordinal < constants.length ? constants[ordinal] : null;
    }
}
