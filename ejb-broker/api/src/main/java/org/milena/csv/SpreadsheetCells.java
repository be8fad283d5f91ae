package org.milena.csv;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Quotes and escapes the cells of a CSV file, so that a spreadsheet does not evaluate user-supplied text as a formula (CSV injection).
 *
 * <p>A spreadsheet that splits at semicolons or tabs, as it does in many locales, ignores the quotes around a comma-separated cell. A cell may
 * therefore also begin after any separator or line break within the text, and a formula is escaped with an apostrophe there too.
 */
public final class SpreadsheetCells {

    /** The characters that start a formula, including their full-width East Asian forms. */
    private static final String FORMULA_PREFIXES = "=+-@\uff1d\uff0b\uff0d\uff20";
    private static final String LINE_BREAKS = "\r\n\013\f\u0085\u2028\u2029";
    private static final String SEPARATORS = ",;\t" + LINE_BREAKS;
    /** A negative number, optionally followed by spaces and the closing brackets that may follow it in JSON. */
    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-\\d++(?:\\.\\d++)?(?:[eE][+-]?\\d++)?[\\]} ]*+");

    private SpreadsheetCells() {
    }

    /** Returns the text as a quoted and escaped cell, or an empty cell if the text is null. */
    public static String of(String text) {
        return text == null ? "" : '"' + escapeFormulas(text).replace("\"", "\"\"") + '"';
    }

    private static String escapeFormulas(String text) {
        StringBuilder escaped = new StringBuilder(text.length() + 1);
        boolean atStart = true; // whether only padding precedes the current character
        // The separators that precede the current character with only padding in between. A parser that splits at one of them starts a cell here.
        String openingSeparators = "";
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean formula = (atStart || !openingSeparators.isEmpty()) && FORMULA_PREFIXES.indexOf(c) >= 0
                    && !isNegativeNumberCell(text, i, atStart, openingSeparators);
            if (formula || i == 0 && "\t\r\n".indexOf(c) >= 0) {
                escaped.append('\'');
            }
            escaped.append(c);
            atStart &= isPadding(c);
            // A parser that splits at a comma inside the text ignores quoting. After a comma, it reads a quote as the cell's first character, so
            // no formula can start there. After other separators, a quote may be stripped, so they stay open.
            if (c == '"') {
                openingSeparators = openingSeparators.replace(",", "");
            } else if (!isPadding(c)) {
                openingSeparators = "";
            }
            if (SEPARATORS.indexOf(c) >= 0 && openingSeparators.indexOf(c) < 0) {
                openingSeparators += c;
            }
        }
        return escaped.toString();
    }

    /** Whether a spreadsheet may trim this character from the start of a cell. */
    private static boolean isPadding(char c) {
        return Character.isSpaceChar(c) || Character.isISOControl(c) || Character.getType(c) == Character.FORMAT;
    }

    /** Whether the cell that begins at {@code from} holds only a negative number, however the file is split. Such a minus sign needs no escape. */
    private static boolean isNegativeNumberCell(String text, int from, boolean atStart, String openingSeparators) {
        Matcher number = NEGATIVE_NUMBER.matcher(text).region(from, text.length());
        if (!number.lookingAt()) {
            return false;
        }
        if (number.end() == text.length()) {
            return true;
        }
        char next = text.charAt(number.end());
        // More text follows. At the start, that text is part of the cell. Elsewhere the number must be followed by something that ends the cell in
        // every parser: CR, LF, or the same comma, semicolon or tab that opened the cell.
        return !atStart && (next == '\r' || next == '\n' || openingSeparators.equals(String.valueOf(next)) && LINE_BREAKS.indexOf(next) < 0);
    }
}
