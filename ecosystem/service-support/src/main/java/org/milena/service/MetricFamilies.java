package org.milena.service;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.milena.service.ServiceStatus.Metric;

/** The declared metrics of a service: the source of its samples and of its reference in the manual. It is filled once, by a static initializer. */
public final class MetricFamilies {

    /** One metric. It is a counter if its name ends with {@code _total}, and otherwise a gauge. */
    public record Family(String name, String help, List<String> labels) {

        /** @param labelValues in the order of the labels */
        public Metric sample(double value, String... labelValues) {
            if (labelValues.length != labels.size()) {
                throw new IllegalArgumentException("The metric " + name + " has the labels " + labels);
            }
            return new Metric(name, help, labels.stream().collect(Collectors.toMap(each -> each, each -> labelValues[labels.indexOf(each)])), value);
        }
    }

    private final ServiceKind kind;
    private final List<Family> families = new ArrayList<>();

    public MetricFamilies(ServiceKind kind) {
        this.kind = kind;
        families.add(up(kind));
    }

    /** The metric that every service has. */
    static Family up(ServiceKind kind) {
        return new Family("milena_" + kind.id() + "_up", "1 while the service is running on this server", List.of());
    }

    /** @param name without the service's prefix */
    public Family add(String name, String help, String... labels) {
        Family family = new Family("milena_" + kind.id() + "_" + name, help, List.of(labels));
        families.add(family);
        return family;
    }

    public String markdown() {
        return families.stream().map(family -> "| `" + family.name() + "` | " + (family.name().endsWith(MetricsText.COUNTER) ? "counter" : "gauge")
                + " | " + String.join(", ", family.labels()) + " | " + family.help() + " |\n").sorted()
                .collect(Collectors.joining("", "| metric | type | labels | meaning |\n|---|---|---|---|\n", ""));
    }
}
