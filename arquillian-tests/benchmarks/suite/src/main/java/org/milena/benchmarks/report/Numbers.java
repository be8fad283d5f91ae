package org.milena.benchmarks.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import org.milena.benchmarks.method.Figure;

/** Formats figures with three significant digits, and ratios with two decimals. */
public final class Numbers {

    private Numbers() {
    }

    static String value(double value) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(3));
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }

    static String ratio(double ratio) {
        return String.format(Locale.ROOT, ratio < 10 ? "%.2f" : "%.1f", ratio);
    }

    /** With its spread. */
    public static String ratio(Figure figure) {
        return ratio(figure.ratio()) + " (" + ratio(figure.lowestRatio()) + " to " + ratio(figure.highestRatio()) + ")";
    }
}
