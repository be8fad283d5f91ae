package org.milena.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.milena.benchmarks.method.Figure;
import org.milena.benchmarks.method.Metric;

/** Draws the ratios of the rates as bars with their spread, in SVG. The scale is logarithmic, so a loss is as long as an equal win. */
final class Chart {

    private static final int WIDTH = 760;
    private static final int ROW_HEIGHT = 24;
    private static final int TOP = 52;
    private static final int LABEL_X = 12;
    /** Where the ratio is 1. */
    private static final int EVEN_X = 400;
    private static final int DOUBLING_WIDTH = 120;
    /** Longer bars are cut off at this ratio or its inverse. */
    private static final double LIMIT = 4;
    private static final int VALUE_X = 650;

    private Chart() {
    }

    static String draw(List<Row> rows) {
        int height = TOP + rows.size() * ROW_HEIGHT + 8;
        List<String> lines = new ArrayList<>();
        lines.add(format("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='13' role='img'>", WIDTH,
                height));
        lines.add("<rect width='100%' height='100%' fill='#ffffff'/>");
        lines.add(format("<text x='%d' y='20' font-weight='bold'>Milena's rate divided by the other broker's</text>", LABEL_X));
        for (String tick : List.of("0.5", "1", "2", "4")) {
            double x = x(Double.parseDouble(tick));
            lines.add(format("<path d='M%.1f %d V%d' stroke='%s'/>", x, TOP - 6, height - 6, tick.equals("1") ? "#000000" : "#d0d0d0"));
            lines.add(format("<text x='%.1f' y='%d' text-anchor='middle'>%s</text>", x, TOP - 12, tick));
        }
        for (int index = 0; index < rows.size(); index++) {
            lines.addAll(bar(rows.get(index), TOP + index * ROW_HEIGHT));
        }
        return String.join("\n", lines) + "\n</svg>\n";
    }

    private static List<String> bar(Row row, int y) {
        Figure rate = row.figure(Metric.RATE);
        double end = x(rate.ratio());
        return List.of(
                format("<text x='%d' y='%d'>%s, against %s</text>", LABEL_X, y + 14, row.workload().name(), row.workload().other().name()),
                format("<rect x='%.1f' y='%d' width='%.1f' height='14' fill='%s'/>", Math.min(EVEN_X, end), y + 3, Math.abs(end - EVEN_X),
                        rate.ratio() < 1 ? "#e08a3c" : "#5b9bd5"),
                format("<path d='M%.1f %d H%.1f' stroke='#000000'/>", x(rate.lowestRatio()), y + 10, x(rate.highestRatio())),
                format("<text x='%d' y='%d'>%s</text>", VALUE_X, y + 14, Numbers.ratio(rate.ratio())));
    }

    private static double x(double ratio) {
        return EVEN_X + DOUBLING_WIDTH * Math.log(Math.max(1 / LIMIT, Math.min(LIMIT, ratio))) / Math.log(2);
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
