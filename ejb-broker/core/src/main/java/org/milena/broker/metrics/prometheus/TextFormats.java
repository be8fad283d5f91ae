package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.OpenMetricsTextFormatWriter;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.util.Arrays;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * Chooses between OpenMetrics and the Prometheus text format by a request's {@code Accept} header (RFC 9110). Protobuf is not supported. A Prometheus
 * server that scrapes native histograms prefers Protobuf, but accepts the text formats as well.
 */
final class TextFormats {

    private final ExpositionFormatWriter openMetrics = OpenMetricsTextFormatWriter.create();
    private final ExpositionFormatWriter prometheus = PrometheusTextFormatWriter.create();

    /** Returns the Prometheus text format if the header is missing or accepts neither format. */
    ExpositionFormatWriter negotiate(String acceptHeader) {
        double openMetricsWeight = weight(acceptHeader, "application/openmetrics-text");
        return openMetricsWeight > 0 && openMetricsWeight >= weight(acceptHeader, "text/plain", "text/*", "*/*") ? openMetrics : prometheus;
    }

    /**
     * Returns the weight of the first of these media ranges that the header lists, or 0 if it lists none. If a range is listed with several format
     * versions, the largest weight counts.
     */
    private static double weight(String acceptHeader, String... ranges) {
        String[] accepted = acceptHeader == null ? new String[0] : acceptHeader.toLowerCase(Locale.ROOT).split(",");
        for (String range : ranges) {
            OptionalDouble weight = Arrays.stream(accepted).map(each -> each.split(";"))
                    .filter(parts -> parts[0].trim().equals(range)).mapToDouble(TextFormats::quality).max();
            if (weight.isPresent()) {
                return weight.getAsDouble();
            }
        }
        return 0;
    }

    private static double quality(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].trim();
            if (parameter.startsWith("q=")) {
                try {
                    return Double.parseDouble(parameter.substring(2));
                } catch (NumberFormatException e) {
                    return 0; // an unparsable weight counts as not acceptable
                }
            }
        }
        return 1;
    }
}
