package org.milena.service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.service.ServiceStatus.Metric;

/** Writes a service's metrics in Prometheus's text format, or as a part of an OpenMetrics document. */
final class MetricsText {

    static final String COUNTER = "_total";

    private MetricsText() {
    }

    static String of(ServiceKind kind, ServiceStatus status, boolean openMetrics) {
        Metric up = MetricFamilies.up(kind).sample(status.state() == ServiceStatus.State.RUNNING ? 1 : 0);
        Map<String, List<Metric>> families = Stream.concat(Stream.of(up), status.metrics().stream().filter(each -> !each.name().equals(up.name())))
                .collect(Collectors.groupingBy(Metric::name, LinkedHashMap::new, Collectors.toList()));
        StringBuilder text = new StringBuilder();
        families.forEach((name, samples) -> {
            boolean counter = name.endsWith(COUNTER);
            String family = counter && openMetrics ? name.substring(0, name.length() - COUNTER.length()) : name;
            String help = escape(samples.get(0).help());
            text.append("# HELP ").append(family).append(' ').append(openMetrics ? help.replace("\"", "\\\"") : help).append('\n');
            text.append("# TYPE ").append(family).append(counter ? " counter\n" : " gauge\n");
            samples.forEach(sample -> text.append(name).append(labels(sample.labels())).append(' ').append(number(sample.value())).append('\n'));
        });
        return text.toString();
    }

    private static String labels(Map<String, String> labels) {
        return labels.isEmpty() ? "" : new TreeMap<>(labels).entrySet().stream()
                .map(label -> label.getKey() + "=\"" + escape(label.getValue()).replace("\"", "\\\"") + "\"")
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    private static String number(double value) {
        return Double.isInfinite(value) ? value > 0 ? "+Inf" : "-Inf" : Double.toString(value);
    }
}
