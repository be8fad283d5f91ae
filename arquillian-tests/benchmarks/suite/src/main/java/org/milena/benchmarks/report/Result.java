package org.milena.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.milena.benchmarks.method.Figure;
import org.milena.benchmarks.method.Measurement;

/**
 * A workload's entry in the result file.
 *
 * @param peer the other product and its version
 */
public record Result(String version, String commit, String date, String machine, String peer, Measurement measurement) {

    /** Describes this machine, the file system of the servers' directory, and the JDK. */
    public static String thisMachine(Path directory) throws IOException {
        String processor = field(Path.of("/proc/cpuinfo"), "model name").orElse(System.getProperty("os.arch"));
        long kib = Long.parseLong(field(Path.of("/proc/meminfo"), "MemTotal").orElseThrow().split(" ")[0]);
        return String.format(Locale.ROOT, "%d cores (%s), %.0f GiB, %s, JDK %s", Runtime.getRuntime().availableProcessors(), processor,
                kib / (double) (1 << 20), Files.getFileStore(directory).type(), System.getProperty("java.version"));
    }

    private static Optional<String> field(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream().filter(line -> line.startsWith(name)).map(line -> line.split(":", 2)[1].strip()).findFirst();
    }

    /** Describes each ratio that is worse than the stored one beyond the spread. */
    public List<String> regressions(Result stored) {
        List<String> found = new ArrayList<>();
        measurement.figures().forEach((metric, figure) -> {
            Figure before = stored.measurement.figures().get(metric);
            if (before != null && figure.isWorseThan(before, metric)) {
                found.add(metric.label() + " " + Numbers.ratio(figure) + ", but " + Numbers.ratio(before) + " at " + stored.commit);
            }
        });
        return found;
    }
}
