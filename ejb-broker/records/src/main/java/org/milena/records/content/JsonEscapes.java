package org.milena.records.content;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes the escape sequences of JSON strings in place. Python's json module, for one, escapes every non-ASCII character by default. */
public final class JsonEscapes {

    /** A surrogate pair, any other code unit, or a short escape. */
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:u([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})|u(\\p{XDigit}{4})|([\"\\\\/bfnrt]))");

    private JsonEscapes() {
    }

    /** Decodes only visible non-ASCII characters, so that the result is the same JSON value. */
    static String decodeLetters(String json) {
        return json.indexOf('\\') < 0 ? json : ESCAPE.matcher(json).replaceAll(escape -> {
            String decoded = decode(escape);
            int c = decoded.codePointAt(0);
            boolean letter = c > 0x7f && Character.getType(c) != Character.SURROGATE && PlainText.escapeInvisible(decoded).equals(decoded);
            return Matcher.quoteReplacement(letter ? decoded : escape.group());
        });
    }

    /** Decodes all escapes. The result is for searching: it may no longer be valid JSON. */
    public static String decodeAll(String text) {
        return text.indexOf('\\') < 0 ? text : ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(decode(escape)));
    }

    private static String decode(MatchResult escape) {
        if (escape.group(4) != null) {
            return String.valueOf("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(escape.group(4))));
        }
        return escape.group(3) != null ? unit(escape.group(3)) : unit(escape.group(1)) + unit(escape.group(2));
    }

    private static String unit(String digits) {
        return String.valueOf((char) Integer.parseInt(digits, 16));
    }
}
