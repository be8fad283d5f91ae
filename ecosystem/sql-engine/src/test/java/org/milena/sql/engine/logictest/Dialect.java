package org.milena.sql.engine.logictest;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes a query so that it means here what it means in SQLite. There, REAL has 64 bits, and the average of integers is a REAL. */
final class Dialect {
    private static final Pattern REAL = Pattern.compile("\\bAS\\s+REAL\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern AVG = Pattern.compile("\\bAVG\\s*\\(\\s*(?:(?:ALL|DISTINCT)\\b)?", Pattern.CASE_INSENSITIVE);

    private Dialect() {
    }

    static String translate(String query) {
        return averageDoubles(REAL.matcher(query).replaceAll("AS DOUBLE"));
    }

    private static String averageDoubles(String text) {
        Matcher call = AVG.matcher(text);
        if (!call.find()) {
            return text;
        }
        int end = closingParenthesis(text, call.end());
        return text.substring(0, call.end()) + " CAST(" + text.substring(call.end(), end) + " AS DOUBLE)" + averageDoubles(text.substring(end));
    }

    private static int closingParenthesis(String text, int from) {
        int depth = 0;
        for (int at = from; ; at++) {
            if (text.charAt(at) == '(') {
                depth++;
            } else if (text.charAt(at) == ')' && depth-- == 0) {
                return at;
            }
        }
    }
}
