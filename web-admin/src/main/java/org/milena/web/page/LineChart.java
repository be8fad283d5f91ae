package org.milena.web.page;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A time series chart for the tag {@code m:line}, with up to three lines and a value axis that starts at zero. The server computes the SVG paths, the
 * ticks and the tooltip texts; {@code chart.js} only positions the tooltip. A chart belongs to one request and is not thread-safe.
 */
public final class LineChart {

    private static final long MIN_SPAN_MS = Duration.ofMinutes(5).toMillis();
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final long[] TIME_STEPS_MS = LongStream.of(1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720).map(minutes -> minutes * 60_000).toArray();
    private static final int MAX_TIME_STEPS = 6;
    private static final int MAX_VALUE_STEPS = 4;
    private static final String SEPARATOR = "|";

    /**
     * One line of the chart.
     *
     * @param path   the SVG path of the line
     * @param area   the SVG path of the area below the line
     * @param latest the last value, formatted
     * @param values all values, formatted and separated by {@code |}
     */
    public record Line(String label, String path, String area, String latest, String values) {
    }

    /**
     * A label on an axis.
     *
     * @param percent the distance from the left or top edge of the plot
     */
    public record Tick(double percent, String label) {
    }

    private record Series(String label, double[] values) {
    }

    private final long[] times;
    private final DoubleFunction<String> format;
    private final ZoneId zone;
    private final long span;
    private final long start;
    private final List<Series> series = new ArrayList<>();
    /** The value set by {@link #upTo}; 0 if the value axis ends according to the data. */
    private double axisMaximum;
    private List<Line> lines;

    LineChart(long[] times, DoubleFunction<String> format, ZoneId zone) {
        this.times = times.clone();
        this.format = format;
        this.zone = zone;
        this.span = times.length == 0 ? MIN_SPAN_MS : Math.max(MIN_SPAN_MS, times[times.length - 1] - times[0]);
        this.start = times.length == 0 ? 0 : times[times.length - 1] - span;
    }

    /**
     * Creates a chart in the user's time zone. Its time axis ends at the last time and spans at least five minutes.
     *
     * @param epochMillis the times of the samples, in ascending order
     * @param format      formats a value with its unit
     */
    public static LineChart of(long[] epochMillis, DoubleFunction<String> format) {
        return new LineChart(epochMillis, format, Times.zone());
    }

    /** Adds a line with one value for each time. NaN or a negative value is a gap. */
    public LineChart line(String label, double[] values) {
        if (values.length != times.length) {
            throw new IllegalArgumentException(values.length + " values for " + times.length + " times");
        }
        series.add(new Series(label, values.clone()));
        lines = null;
        return this;
    }

    /** Ends the value axis at a natural maximum, such as 100 %, unless a value exceeds it. */
    public LineChart upTo(double maximum) {
        axisMaximum = maximum;
        lines = null;
        return this;
    }

    public List<Line> getLines() {
        if (lines == null) {
            double axisTop = axisTop();
            int[] x = positions();
            lines = series.stream().map(each -> {
                SvgPath path = SvgPath.of(x, each.values, axisTop);
                return new Line(each.label, path.line(), path.area(), formatted(x.length == 0 ? Double.NaN : each.values[x.length - 1]),
                        join(Arrays.stream(each.values).mapToObj(this::formatted)));
            }).toList();
        }
        return lines;
    }

    /** Ticks at round values, written as "5 KB" rather than "5.0 KB". */
    public List<Tick> getValueTicks() {
        double axisTop = axisTop();
        double step = valueStep(axisTop);
        List<Tick> ticks = new ArrayList<>();
        for (double value = 0; value <= axisTop; value += step) {
            ticks.add(new Tick(percent(axisTop - value, axisTop), format.apply(value).replaceFirst("\\.0(?!\\d)", "")));
        }
        return ticks;
    }

    /** Ticks at round times of the chart's zone; none for an empty chart. */
    public List<Tick> getTimeTicks() {
        if (times.length == 0) {
            return List.of();
        }
        long step = Arrays.stream(TIME_STEPS_MS).filter(each -> span / each <= MAX_TIME_STEPS).findFirst()
                .orElse((span / DAY_MS / MAX_TIME_STEPS + 1) * DAY_MS);
        DateTimeFormatter labels = DateTimeFormatter.ofPattern(step < DAY_MS ? "HH:mm" : "MM-dd").withZone(zone);
        long offset = zone.getRules().getOffset(Instant.ofEpochMilli(start)).getTotalSeconds() * 1000L;
        List<Tick> ticks = new ArrayList<>();
        // The first tick is the first multiple of the step, in local time, that is not before the start.
        for (long time = start + Math.floorMod(-start - offset, step); time <= start + span; time += step) {
            ticks.add(new Tick(percent(time - start, span), labels.format(Instant.ofEpochMilli(time))));
        }
        return ticks;
    }

    /** The x coordinate of each time, separated by {@code |}. */
    public String getPositions() {
        return join(Arrays.stream(positions()).mapToObj(String::valueOf));
    }

    /** The tooltip's title for each time, separated by {@code |}. */
    public String getTimes() {
        DateTimeFormatter titles = DateTimeFormatter.ofPattern(span < DAY_MS ? "HH:mm:ss" : "yyyy-MM-dd HH:mm").withZone(zone);
        return join(Arrays.stream(times).mapToObj(time -> titles.format(Instant.ofEpochMilli(time))));
    }

    private int[] positions() {
        return Arrays.stream(times).mapToInt(time -> (int) (Math.max(0, Math.min(span, time - start)) * SvgPath.WIDTH / span)).toArray();
    }

    /** Returns the value at the upper end of the value axis. */
    private double axisTop() {
        double highest = series.stream().mapToDouble(each -> SvgPath.highest(each.values)).max().orElse(0);
        if (axisMaximum > 0 && highest <= axisMaximum) {
            return axisMaximum;
        }
        double step = valueStep(highest);
        return Math.max(1, Math.ceil(highest / step)) * step;
    }

    /** Returns the smallest step of 1, 2, 5, 10, 20 and so on that reaches the value in at most {@value #MAX_VALUE_STEPS} steps. */
    private static double valueStep(double value) {
        double minStep = value / MAX_VALUE_STEPS;
        double unit = 1;
        while (unit * 10 < minStep) {
            unit *= 10;
        }
        return unit * (minStep <= unit ? 1 : minStep <= 2 * unit ? 2 : minStep <= 5 * unit ? 5 : 10);
    }

    private String formatted(double value) {
        return SvgPath.isGap(value) ? Format.UNKNOWN : format.apply(value);
    }

    private static double percent(double part, double whole) {
        return Math.round(part * 1000 / whole) / 10.0;
    }

    private static String join(Stream<String> texts) {
        return texts.collect(Collectors.joining(SEPARATOR));
    }
}
