package org.milena.web.alerts;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.milena.broker.Broker;

/**
 * What Prometheus stores of one scrape of all brokers.
 *
 * @param values by series, with the labels {@code job} and {@code instance}
 */
record Scrape(long timeMs, Map<String, Double> values) {

    static Scrape of(Stage stage) throws IOException {
        Map<String, Double> values = new TreeMap<>();
        for (Map.Entry<Integer, Optional<Broker>> target : stage.targets().entrySet()) {
            String labels = "job=\"milena\",instance=\"" + target.getKey() + "\"";
            values.put("up{" + labels + "}", target.getValue().isPresent() ? 1.0 : 0.0);
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            if (target.getValue().isPresent()) {
                target.getValue().get().metrics().scrape(out, "text/plain");
            }
            out.toString(StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("#")).forEach(line -> {
                String series = line.substring(0, line.lastIndexOf(' '));
                values.put(series.contains("{") ? series.replaceFirst("\\{", "{" + labels + ",") : series + "{" + labels + "}",
                        Double.valueOf(line.substring(series.length() + 1).replace("Inf", "Infinity")));
            });
        }
        return new Scrape(stage.console().environment().platform().clock().millis(), values);
    }
}
