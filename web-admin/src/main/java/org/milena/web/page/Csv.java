package org.milena.web.page;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.milena.csv.SpreadsheetCells;

/** Formats CSV for spreadsheets. Cells are escaped so that no user-supplied text can be interpreted as a formula. */
public final class Csv {

    /** The byte order mark, from which spreadsheets recognize a file as UTF-8. */
    public static final String BOM = "\ufeff";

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
