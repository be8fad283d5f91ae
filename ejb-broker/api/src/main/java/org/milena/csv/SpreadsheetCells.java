package org.milena.csv;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Quotes the cells of a CSV file for spreadsheets, so that none is taken for a formula, whatever a user has written.
 *
 * <p>A spreadsheet that splits at semicolons or tabs, as it does in many locales, ignores the quotes around a comma-separated cell. A cell may
 * therefore also begin after any separator or line break within the text, and a formula is escaped with an apostrophe there too.
 */
public final class SpreadsheetCells {

    /** What makes a formula of a cell, in the wide letters of East Asia too. */
    private static final String FORMULA = "=+-@\uff1d\uff0b\uff0d\uff20";
    private static final String LINE_BREAKS = "\r\n\013\f\u0085\u2028\u2029";
    private static final String SEPARATORS = ",;\t" + LINE_BREAKS;
    /** With the brackets that may follow it in JSON. */
    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-\\d++(?:\\.\\d++)?(?:[eE][+-]?\\d++)?[\\]} ]*+");

    private SpreadsheetCells() {
    }

    /** @param text null for an empty cell */
    public static String of(String text) {
        return text == null ? "" : '"' + escapeFormulas(text).replace("\"", "\"\"") + '"';
    }

    private static String escapeFormulas(String text) {
        StringBuilder safe = new StringBuilder(text.length() + 1);
        boolean atStart = true;
        // The separators after which a cell would begin here, with at most padding in between.
        String opened = "";
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean formula = (atStart || !opened.isEmpty()) && FORMULA.indexOf(c) >= 0 && !isNumber(text, i, atStart, opened);
            if (formula || i == 0 && "\t\r\n".indexOf(c) >= 0) {
                safe.append('\'');
            }
            safe.append(c);
            atStart &= isPadding(c);
            if (c == '"') { // a reader that splits at this comma ignores quotes, so that the cell begins with a literal one
                opened = opened.replace(",", "");
            } else if (!isPadding(c)) {
                opened = "";
            }
            if (SEPARATORS.indexOf(c) >= 0 && opened.indexOf(c) < 0) {
                opened += c;
            }
        }
        return safe.toString();
    }

    /** What a spreadsheet may trim from the start of a cell. */
    private static boolean isPadding(char c) {
        return Character.isSpaceChar(c) || Character.isISOControl(c) || Character.getType(c) == Character.FORMAT;
    }

    /** Whether the cell that begins here holds only a negative number, however the file is split. */
    private static boolean isNumber(String text, int from, boolean atStart, String opened) {
        Matcher number = NEGATIVE_NUMBER.matcher(text).region(from, text.length());
        if (!number.lookingAt()) {
            return false;
        }
        if (number.end() == text.length()) {
            return true;
        }
        char next = text.charAt(number.end());
        return !atStart && (next == '\r' || next == '\n' || opened.equals(String.valueOf(next)) && LINE_BREAKS.indexOf(next) < 0);
    }
}
