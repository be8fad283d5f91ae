package org.milena.web.page;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.milena.csv.SpreadsheetCells;

/** Files for spreadsheets, in which no cell is taken for a formula, whatever a user has written. */
public final class Csv {

    /** The byte order mark, by which spreadsheets know UTF-8. */
    public static final String BEGIN = "\ufeff";

    private Csv() {
    }

    /** @param text null for an empty cell */
    public static String cell(String text) {
        return SpreadsheetCells.of(text);
    }

    public static String line(String... cells) {
        return Arrays.stream(cells).map(Csv::cell).collect(Collectors.joining(",", "", "\r\n"));
    }
}
