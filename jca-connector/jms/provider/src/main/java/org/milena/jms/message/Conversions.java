package org.milena.jms.message;

import jakarta.jms.MessageFormatException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.milena.protocol.jms.ValueType;

/**
 * The conversions that Jakarta Messaging allows when a value of a property, map or stream is read. Null converts as {@code valueOf(String)}
 * converts it, which is why some methods throw {@link NumberFormatException} and others {@link NullPointerException}.
 */
final class Conversions {

    private Conversions() {
    }

    static boolean toBoolean(Object value) throws MessageFormatException {
        return value instanceof Boolean flag ? flag : Boolean.parseBoolean(text(value, "boolean"));
    }

    static byte toByte(Object value) throws MessageFormatException {
        return value instanceof Byte number ? number : Byte.parseByte(text(value, "byte"));
    }

    static short toShort(Object value) throws MessageFormatException {
        return value instanceof Short || value instanceof Byte ? ((Number) value).shortValue() : Short.parseShort(text(value, "short"));
    }

    static int toInt(Object value) throws MessageFormatException {
        return fitsInt(value) ? ((Number) value).intValue() : Integer.parseInt(text(value, "int"));
    }

    static long toLong(Object value) throws MessageFormatException {
        return value instanceof Long || fitsInt(value) ? ((Number) value).longValue() : Long.parseLong(text(value, "long"));
    }

    static float toFloat(Object value) throws MessageFormatException {
        return value instanceof Float number ? number : Float.parseFloat(text(value, "float"));
    }

    static double toDouble(Object value) throws MessageFormatException {
        return value instanceof Double || value instanceof Float ? ((Number) value).doubleValue() : Double.parseDouble(text(value, "double"));
    }

    static char toChar(Object value) throws MessageFormatException {
        if (value != null && !(value instanceof Character)) {
            throw refusal(value, "char");
        }
        return (Character) Objects.requireNonNull(value, "Null cannot be read as char");
    }

    static String toText(Object value) throws MessageFormatException {
        if (value instanceof byte[]) {
            throw refusal(value, "String");
        }
        return value == null ? null : value.toString();
    }

    /** Does not copy the array. */
    static byte[] toBytes(Object value) throws MessageFormatException {
        if (value != null && !(value instanceof byte[])) {
            throw refusal(value, "byte[]");
        }
        return (byte[]) value;
    }

    /** Returns a value that its receiver may keep: a copy of an array, or else the value itself. */
    static Object detached(Object value) {
        return value instanceof byte[] bytes ? bytes.clone() : value;
    }

    static byte[] slice(byte[] bytes, int offset, int length) {
        return Arrays.copyOfRange(bytes, Objects.checkFromIndexSize(offset, length, bytes.length), offset + length);
    }

    /** Checks the type of a value for a map or stream, and returns it {@link #detached}. */
    static Object bodyValue(Object value) throws MessageFormatException {
        if (ValueType.of(value) == null) {
            throw new MessageFormatException("A message can hold primitive values, strings and byte arrays, but no " + value.getClass().getName());
        }
        return detached(value);
    }

    /** Returns null for null. */
    static byte[] utf8(String text, String what) throws MessageFormatException {
        if (text == null) {
            return null;
        }
        checkEncodable(text, what);
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Refuses an unpaired surrogate, which {@link String#getBytes} would replace by a question mark. */
    static void checkEncodable(String text, String what) throws MessageFormatException {
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            if (Character.isSurrogate(unit) && Character.isBmpCodePoint(Character.isHighSurrogate(unit) ? text.codePointAt(i)
                    : text.codePointBefore(i + 1))) {
                throw new MessageFormatException("Cannot send " + what + " as UTF-8: it has an unpaired surrogate at index " + i);
            }
        }
    }

    static MessageFormatException formatError(String message, Throwable cause) {
        MessageFormatException error = new MessageFormatException(message, null, cause instanceof Exception linked ? linked : null);
        error.initCause(cause);
        return error;
    }

    private static boolean fitsInt(Object value) {
        return value instanceof Integer || value instanceof Short || value instanceof Byte;
    }

    private static String text(Object value, String target) throws MessageFormatException {
        if (value != null && !(value instanceof String)) {
            throw refusal(value, target);
        }
        return (String) value;
    }

    private static MessageFormatException refusal(Object value, String target) {
        return new MessageFormatException("A value of the type " + value.getClass().getSimpleName() + " cannot be read as " + target);
    }
}
