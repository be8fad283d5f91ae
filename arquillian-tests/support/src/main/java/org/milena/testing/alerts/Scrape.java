package org.milena.testing.alerts;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What Prometheus stores of one scrape of all servers.
 *
 * @param values by series, with the labels {@code job} and {@code instance}
 */
public record Scrape(long timeMs, Map<String, Double> values) {

    /** @param responses each instance's metrics in the text format; empty for one that is down */
    public static Scrape of(long timeMs, Map<Integer, Optional<String>> responses) {
        Map<String, Double> values = new TreeMap<>();
        responses.forEach((instance, response) -> {
            String labels = "job=\"milena\",instance=\"" + instance + "\"";
            values.put("up{" + labels + "}", response.isPresent() ? 1.0 : 0.0);
            response.orElse("").lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                String series = line.substring(0, line.lastIndexOf(' '));
                values.put(series.contains("{") ? series.replaceFirst("\\{", "{" + labels + ",") : series + "{" + labels + "}",
                    Double.valueOf(line.substring(series.length() + 1).replace("Inf", "Infinity")));
            });
        });
        return new Scrape(timeMs, values);
    }
}
