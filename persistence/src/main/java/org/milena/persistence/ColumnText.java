package org.milena.persistence;

/** Makes arbitrary text storable. PostgreSQL rejects NUL, UTF-8 cannot encode an unpaired surrogate, and a column has a maximum length. */
final class ColumnText {

    /** ASCII, so that every database encoding has it. */
    private static final String TRUNCATED = "...";

    private ColumnText() {
    }

    /**
     * Replaces NUL and unpaired surrogates by Java's Unicode escapes and truncates the result; null stays null.
     *
     * @param length in UTF-16 code units, as H2 counts; PostgreSQL counts code points, which are never more
     */
    static String fit(String text, int length) {
        if (text == null) {
            return null;
        }
        StringBuilder fitted = new StringBuilder();
        text.codePoints().limit(length + 1L).forEach(character -> {
            if (character == 0 || Character.getType(character) == Character.SURROGATE) {
                fitted.append(String.format("\\u%04x", character));
            } else {
                fitted.appendCodePoint(character);
            }
        });
        if (fitted.length() <= length) {
            return fitted.toString();
        }
        int end = length - TRUNCATED.length();
        return fitted.substring(0, Character.isLowSurrogate(fitted.charAt(end)) ? end - 1 : end) + TRUNCATED;
    }
}
