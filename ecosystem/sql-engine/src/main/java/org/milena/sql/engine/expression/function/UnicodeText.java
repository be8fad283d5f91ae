package org.milena.sql.engine.expression.function;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.functions.SpecializedFunction.SpecializedContext;

/** Functions on whole characters. Flink's split emoji, cut a character to one byte, or take every letter outside ASCII for the end of a word. */
public final class UnicodeText extends ScalarReplacement {
    private static final long serialVersionUID = 1;

    UnicodeText(Replacement function, SpecializedContext context) {
        super(function, context);
    }

    public Object eval(Object... arguments) {
        if (function == Replacement.IS_DECIMAL) {
            return arguments[0] != null && CheckedCast.isNumber(arguments[0].toString());
        } else if (Arrays.asList(arguments).contains(null)) {
            return null;
        }
        String text = arguments[0].toString();
        if (function == Replacement.ASCII) {
            return text.isEmpty() ? 0 : text.codePointAt(0);
        } else if (function == Replacement.ENCODE) {
            return encode(text, Charset.forName(arguments[1].toString()));
        } else if (function == Replacement.SPLIT) {
            return new GenericArrayData(split(text, arguments[1].toString()).map(StringData::fromString).toArray());
        }
        return StringData.fromString(switch (function) {
            case INITCAP -> capitalize(text);
            case CHR -> character(((Number) arguments[0]).longValue());
            case REPLACE -> arguments[1].toString().isEmpty() ? text : text.replace(arguments[1].toString(), arguments[2].toString());
            case OVERLAY -> overlay(text, arguments[1].toString(), integer(arguments[2]),
                    arguments.length > 3 ? integer(arguments[3]) : length(arguments[1].toString()));
            default -> pad(text, integer(arguments[1]), arguments[2].toString());
        });
    }

    private static Stream<String> split(String text, String separator) {
        return text.isEmpty() || separator.isEmpty() ? text.codePoints().mapToObj(Character::toString)
                : Arrays.stream(text.split(Pattern.quote(separator), -1));
    }

    private static byte[] encode(String text, Charset charset) {
        if (!charset.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the text has a character that " + charset + " lacks");
        }
        return text.getBytes(charset);
    }

    private static String character(long code) {
        if (code > Character.MAX_CODE_POINT || Character.getType((int) Math.max(0, code)) == Character.SURROGATE) {
            throw new IllegalArgumentException(code + " is no character");
        }
        return code < 0 ? "" : Character.toString((int) code);
    }

    private static String capitalize(String text) {
        StringBuilder result = new StringBuilder();
        boolean inWord = false;
        for (int character : text.codePoints().toArray()) {
            result.appendCodePoint(inWord ? Character.toLowerCase(character) : Character.toTitleCase(character));
            inWord = Character.isLetterOrDigit(character);
        }
        return result.toString();
    }

    private static String overlay(String text, String insert, long from, long replaced) {
        return from < 1 ? text : start(text, from - 1) + insert + text.substring(start(text, from - 1 + Math.max(0, replaced)).length());
    }

    private String pad(String text, int length, String fill) {
        if (length < 0 || fill.isEmpty()) {
            return null;
        }
        int missing = Math.max(0, length - length(text));
        String padding = fill.repeat(missing / length(fill)) + start(fill, missing % length(fill));
        return function == Replacement.LPAD ? padding + start(text, length) : start(text, length) + padding;
    }

    private static String start(String text, long characters) {
        return characters >= length(text) ? text : text.substring(0, text.offsetByCodePoints(0, (int) characters));
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static int integer(Object number) {
        return Math.toIntExact(((Number) number).longValue());
    }
}
