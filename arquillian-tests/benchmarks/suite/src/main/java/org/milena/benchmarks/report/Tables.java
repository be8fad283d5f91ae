package org.milena.benchmarks.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.benchmarks.method.Figure;
import org.milena.benchmarks.method.Measurement;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.method.Workload;

/** Writes results in Markdown. */
final class Tables {

    private Tables() {
    }

    /** All figures of a scene, and where they come from. */
    static String scene(List<Row> rows) {
        Workload first = rows.get(0).workload();
        StringBuilder text = new StringBuilder(line("workload", "", first.ours().name(), first.other().name(), "ratio") + "|---|---|---|---|---|\n");
        for (Row row : rows) {
            Measurement measurement = row.result().measurement();
            String title = "`" + row.workload().name() + "`: " + row.workload().description();
            append(text, title + (measurement.isWarm() ? "" : ". **The JIT compilers were still busy**"), measurement.figures());
            append(text, "the same in the first minute", measurement.firstMinute());
        }
        Map<String, List<String>> byOrigin = rows.stream().collect(Collectors.groupingBy(row -> origin(row.result()), LinkedHashMap::new,
                Collectors.mapping(row -> "`" + row.workload().name() + "`", Collectors.toList())));
        byOrigin.forEach((origin, names) -> text.append('\n').append(byOrigin.size() == 1 ? "" : String.join(", ", names) + ": ").append(origin));
        return text.toString();
    }

    /** Empty if every workload has a result. */
    static String missing(List<String> workloads) {
        return workloads.isEmpty() ? "" : "Without a published result: `" + String.join("`, `", workloads) + "`.";
    }

    private static void append(StringBuilder text, String title, Map<Metric, Figure> figures) {
        String cell = title;
        for (Map.Entry<Metric, Figure> each : figures.entrySet()) {
            Metric metric = each.getKey();
            Figure figure = each.getValue();
            text.append(line(cell, metric.label(), median(figure.ours(), metric), median(figure.other(), metric), Numbers.ratio(figure)));
            cell = "";
        }
    }

    private static String median(List<Double> values, Metric metric) {
        return Numbers.value(Figure.median(values)) + metric.unit();
    }

    private static String origin(Result result) {
        return "Milena " + result.version() + " (" + result.commit() + ")" + (result.peer().isEmpty() ? "" : " and " + result.peer()) + " on "
                + result.date() + ",\nwith " + result.machine() + ".\n";
    }

    /** Only the ratios of the rate and the CPU time, with their spreads. */
    static String headlines(List<Row> rows) {
        StringBuilder text = new StringBuilder("| workload | against | rate | CPU for each |\n|---|---|---|---|\n");
        rows.forEach(row -> text.append(line(row.workload().description(), row.result().peer(), Numbers.ratio(row.figure(Metric.RATE)),
                Numbers.ratio(row.figure(Metric.CPU)))));
        return text.toString();
    }

    private static String line(String... cells) {
        return Stream.of(cells).map(cell -> cell.isEmpty() ? " " : " " + cell + " ").collect(Collectors.joining("|", "|", "|\n"));
    }
}
