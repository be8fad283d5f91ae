package org.milena.records.content;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;

/** Decodes bytes as UTF-8 text, and prepares text for display by making invisible characters visible. */
public final class PlainText {

    private PlainText() {
    }

    /** Returns the text, or null if the content is not valid UTF-8. An incomplete last character of truncated content is omitted. */
    public static String decode(Content content) {
        byte[] bytes = content.bytes();
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = decoder.decode(in, out, !content.isTruncated());
        return result.isError() ? null : out.flip().toString();
    }

    /**
     * Whether the text has no NUL character, and at most a quarter of its characters are control characters. A binary number may be valid UTF-8 by
     * chance, but then consists mostly of control characters.
     */
    static boolean isReadable(String text) {
        int controls = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == 0) {
                return false;
            }
            if (Character.isISOControl(c) && !isLineBreakOrTab(c)) {
                controls++;
            }
        }
        return controls * 4 <= text.length();
    }

    /**
     * Replaces characters that are invisible or could mislead a user. ASCII control characters become their Unicode control pictures. Others, such
     * as zero-width characters and those that change the text direction, become their code, as in {@code <U+202E>}. Line breaks and tabs remain.
     */
    public static String escapeInvisible(String text) {
        StringBuilder result = null;
        int i = 0;
        while (i < text.length()) {
            int c = text.codePointAt(i);
            String replacement = isLineBreakOrTab(c) ? null : replacement(c);
            if (replacement != null && result == null) {
                result = new StringBuilder(text.length() + 16).append(text, 0, i);
            }
            if (result != null) {
                result.append(replacement == null ? Character.toString(c) : replacement);
            }
            i += Character.charCount(c);
        }
        return result == null ? text : result.toString();
    }

    /**
     * Truncates text to a length, without splitting a surrogate pair, and marks the truncation with an ellipsis.
     *
     * @param continues whether the text is already truncated, so that it needs an ellipsis even if it fits
     */
    public static String abbreviate(String text, int length, boolean continues) {
        if (text.length() <= length) {
            return continues ? text + "…" : text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "…";
    }

    private static boolean isLineBreakOrTab(int c) {
        return c == '\n' || c == '\r' || c == '\t';
    }

    /** Returns the visible replacement of a character, or null if it needs none. U+2400 to U+2421 are the control pictures. */
    private static String replacement(int c) {
        if (c < ' ') {
            return String.valueOf((char) ('\u2400' + c));
        }
        if (c == 0x7f) {
            return "\u2421";
        }
        int type = Character.getType(c);
        // The zero-width joiner and non-joiner are kept, because emoji and some scripts need them.
        boolean hidden = type == Character.CONTROL || type == Character.FORMAT && c != '\u200d' && c != '\u200c'
                || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR || c == 0xfffe || c == 0xffff;
        return hidden ? String.format("<U+%04X>", c) : null;
    }
}
