package org.milena.benchmarks.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.milena.benchmarks.method.Scene;
import org.milena.benchmarks.method.Workload;
import org.milena.testing.GeneratedSection;

/** The tables of the performance page, its chart, and the README's figures. */
public final class Manual {

    private static final Set<String> HEADLINES = Set.of("produce", "produce-small", "consume", "share", "history", "xa-send", "xa-receive",
            "xa-queue", "xa-batch", "jms-queue");

    private Manual() {
    }

    /** Returns the text of each file as it follows from the stored results. */
    public static Map<Path, String> generate(Path checkout, List<Scene> scenes) throws IOException {
        Map<String, Result> results = ResultFile.storedIn(checkout).read();
        Path page = checkout.resolve("docs/reference/performance.md");
        Path readme = checkout.resolve("README.md");
        String text = Files.readString(page);
        List<Row> all = new ArrayList<>();
        for (Scene scene : scenes) {
            List<Row> rows = Row.of(scene, results);
            String table = rows.isEmpty() ? "" : Tables.scene(rows);
            String missing = Tables.missing(scene.workloads().stream().map(Workload::name).filter(name -> !results.containsKey(name)).toList());
            text = GeneratedSection.replace(text, "benchmarks " + scene.name(), (table + "\n" + missing).strip() + "\n");
            all.addAll(rows);
        }
        String headlines = Tables.headlines(all.stream().filter(row -> HEADLINES.contains(row.workload().name())).toList());
        return Map.of(page, text, readme, GeneratedSection.replace(Files.readString(readme), "benchmarks", headlines),
                page.resolveSibling("benchmarks.svg"), Chart.draw(all.stream().filter(Row::hasRateAgainstPeer).toList()));
    }
}
