package org.milena.records.content;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Makes bytes of what a user typed. */
public final class ContentWriter {

    private ContentWriter() {
    }

    /**
     * The bytes that a text stands for. A browser sends lines that end in CR and LF; those of text end in LF.
     *
     * @param format TEXT, JSON, HEX or BASE64
     * @throws IllegalArgumentException it is not written in that format; the message says where
     */
    public static byte[] write(String typed, Format format) {
        String text = typed.replace("\r\n", "\n");
        switch (format) {
            case JSON:
                String problem = JsonText.problem(text);
                if (problem != null) {
                    throw new IllegalArgumentException("This is no JSON: " + problem);
                }
                return text.getBytes(StandardCharsets.UTF_8);
            case HEX:
                return hex(text);
            case BASE64:
                try {
                    return Base64.getMimeDecoder().decode(checked(text));
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException("This is no base64: " + e.getMessage(), e);
                }
            default:
                return text.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** Java's decoder for text with line breaks passes over all other letters, too. */
    private static String checked(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!Character.isWhitespace(c) && !(c < 128 && Character.isLetterOrDigit(c)) && "+/=".indexOf(c) < 0) {
                throw new IllegalArgumentException("character " + (i + 1) + " is " + c);
            }
        }
        return text;
    }

    private static byte[] hex(String text) {
        String digits = text.replaceAll("\\s", "");
        if (digits.length() % 2 != 0) {
            throw new IllegalArgumentException("This is no hex: a byte has two digits, but there are " + digits.length());
        }
        byte[] bytes = new byte[digits.length() / 2];
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(i) < 128 ? Character.digit(digits.charAt(i), 16) : -1;
            if (digit < 0) {
                throw new IllegalArgumentException("This is no hex: " + digits.charAt(i) + " is no digit");
            }
            bytes[i / 2] = (byte) (bytes[i / 2] << 4 | digit);
        }
        return bytes;
    }

    /** The format in which a user can change bytes without losing any. */
    public static Format formatFor(byte[] bytes) {
        String text = bytes == null ? "" : PlainText.decode(Content.of(bytes));
        if (text == null || !PlainText.isReadable(text) || text.indexOf('\r') >= 0) {
            return Format.BASE64;
        }
        return JsonText.mayBe(text) && JsonText.problem(text) == null ? Format.JSON : Format.TEXT;
    }

    /** Bytes as {@link #write} takes them. */
    public static String text(byte[] bytes, Format format) {
        return bytes == null ? "" : format == Format.BASE64 ? Base64.getEncoder().encodeToString(bytes) : new String(bytes, StandardCharsets.UTF_8);
    }
}
