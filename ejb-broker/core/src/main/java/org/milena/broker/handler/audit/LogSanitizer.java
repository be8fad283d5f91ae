package org.milena.broker.handler.audit;

/** Escapes and truncates client-supplied text for a log line, so that it cannot start a new line, control a terminal or flood the log. */
final class LogSanitizer {

    /** Longer than the longest legal topic name. */
    private static final int DEFAULT_MAX_LENGTH = 300;

    private LogSanitizer() {
    }

    static String quoted(String text) {
        return '"' + sanitize(text).replace("\"", "\\\"") + '"';
    }

    static String sanitize(String text) {
        return sanitize(text, DEFAULT_MAX_LENGTH);
    }

    /** @param maxLength the number of code points after which the text is truncated */
    static String sanitize(String text, int maxLength) {
        StringBuilder line = new StringBuilder();
        text.codePoints().limit(maxLength).forEach(character -> {
            if (character == '\\') {
                line.append("\\\\");
            } else if (isPrintable(character)) {
                line.appendCodePoint(character);
            } else {
                line.append(character == '\n' ? "\\n" : character == '\r' ? "\\r" : String.format("\\u%04x", character));
            }
        });
        return line.append(text.codePointCount(0, text.length()) > maxLength ? "…" : "").toString();
    }

    private static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SURROGATE -> false;
            default -> true;
        };
    }
}
