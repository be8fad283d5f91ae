package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests CSV quoting, and the escaping of cells that a spreadsheet would evaluate as a formula. */
class CsvTest {

    @Test
    void quotesCellsAndEscapesFormulas() {
        assertThat(Csv.line("a,b", "say \"hi\"", null, "", "two\nlines")).isEqualTo("\"a,b\",\"say \"\"hi\"\"\",,\"\",\"two\nlines\"\r\n");
        for (String formula : new String[] {"=1+1", "+1", "-1+2", "-1;2", "@SUM(A1)", "\tKöln", "\rKöln", "\nKöln", "\uff1d1+1"}) {
            assertThat(Csv.cell(formula)).isEqualTo("\"'" + formula + "\"");
        }
    }

    @Test
    void noFormulaFollowsASeparatorOrLineBreak() {
        for (String separator : new String[] {",", ";", "\t", "\r", "\n", "\r\n", "\u2028", "; ", ";\0", ";\u00a0"}) {
            for (String formula : new String[] {"=1+2", "+1+2", "-1+2", "-A1", "@SUM(A1)", "\uff1d1"}) {
                assertThat(Csv.cell("Köln" + separator + formula + separator + "서울"))
                        .isEqualTo("\"Köln" + separator + "'" + formula + separator + "서울\"");
            }
        }
        assertThat(Csv.cell(" =1")).isEqualTo("\" '=1\"");
        assertThat(Csv.cell("\t=1")).isEqualTo("\"'\t'=1\"");
        assertThat(Csv.cell("ä;\"=1+2")).as("after an empty pair of quotes").isEqualTo("\"ä;\"\"'=1+2\"");
        assertThat(Csv.cell("ä;-1,2+A1")).as("a number only up to another separator").isEqualTo("\"ä;'-1,2+A1\"");
        assertThat(Csv.cell("ä;\t-1\t*A1")).isEqualTo("\"ä;\t'-1\t*A1\"");
    }

    @Test
    void ordinaryTextAndNegativeNumbersAreUnchanged() {
        for (String text : new String[] {"-1", "-12.5", "-1e-3", "Köln;-5;서울", "ä\t-5\r\n-6", "a=b; c=d, 5 € - 2", "kim@example.org",
            "{\"t\":[-1,-2.5, -3],\"@type\":\"서울\",\"n\":-4}"}) {
            assertThat(Csv.cell(text)).isEqualTo('"' + text.replace("\"", "\"\"") + '"');
        }
    }
}
