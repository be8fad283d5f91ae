package org.milena.broker.ejb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.milena.broker.Broker;

/** The metric names and label names that real servers of a release exposed. */
final class ReleasedMetrics {

    private static final Pattern SAMPLE = Pattern.compile("^([\\w:]+)(\\{.*})? ", Pattern.MULTILINE);
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    private final List<String> released;

    ReleasedMetrics(String commit) throws IOException {
        released = Files.readAllLines(Path.of("src", "test", "resources", "release", "metrics-" + commit + ".txt"));
    }

    /** Returns the released series that none of the brokers exposes. A series may gain labels, unless it had none: that one is a total. */
    List<String> missingIn(List<Broker> brokers) throws IOException {
        Set<Series> exposed = new HashSet<>();
        for (Broker broker : brokers) {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            broker.metrics().scrape(text, "text/plain");
            SAMPLE.matcher(text.toString(StandardCharsets.UTF_8)).results().forEach(sample -> exposed.add(new Series(sample.group(1),
                    LABEL.matcher(sample.group()).results().map(label -> label.group(1)).collect(Collectors.toSet()))));
        }
        return released.stream().filter(line -> exposed.stream().noneMatch(Series.parse(line)::isServedBy)).toList();
    }

    private record Series(String name, Set<String> labels) {

        static Series parse(String line) {
            String[] parts = line.split(" ");
            return new Series(parts[0], parts.length == 1 ? Set.of() : Set.of(parts[1].split(",")));
        }

        boolean isServedBy(Series other) {
            return name.equals(other.name) && (labels.isEmpty() ? other.labels.isEmpty() : other.labels.containsAll(labels));
        }
    }
}
