package org.milena.testing.report;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.milena.testing.report.Outcome.Kind;

/**
 * Prints a {@link Journal}. With one argument, the journal, it lists skips and failures. A second argument names a file of expected skips: it then
 * also lists the slowest classes, and exits with 1 after a failure, after another skip, or if no test ran.
 */
public final class TestReport {
    private static final int SLOWEST = 30;

    private final List<Outcome> outcomes;
    private final PrintStream out;

    TestReport(Path journal, PrintStream out) throws IOException {
        outcomes = Files.exists(journal) ? Files.readAllLines(journal).stream().map(Outcome::parse).toList() : List.of();
        this.out = out;
    }

    public static void main(String[] args) throws IOException {
        TestReport report = new TestReport(Path.of(args[0]), System.out);
        if (args.length == 1) {
            report.printSummary();
            return;
        }
        report.printSlowest();
        report.printSummary();
        System.exit(report.check(Files.readAllLines(Path.of(args[1]))) ? 0 : 1);
    }

    void printSummary() {
        out.printf("%n%d tests passed, %d failed, and %d tests or classes were skipped.%n",
                all(Kind.PASSED).size(), failures().size(), all(Kind.SKIPPED).size());
        all(Kind.SKIPPED).stream().collect(Collectors.groupingBy(Outcome::detail, TreeMap::new, Collectors.toList())).forEach((reason, skips) -> {
            out.println("Skipped: " + reason);
            skips.forEach(skip -> out.println("    " + skip.test()));
        });
        failures().forEach(failure -> out.printf("FAILED: %s%n    %s%n", failure.test(), failure.detail()));
    }

    /** @param expectedSkips regular expressions for the whole name of a test, and comments that start with # */
    boolean check(List<String> expectedSkips) {
        List<String> patterns = expectedSkips.stream().filter(line -> !line.startsWith("#")).toList();
        List<Outcome> unexpected = all(Kind.SKIPPED).stream().filter(skip -> patterns.stream().noneMatch(skip.test()::matches)).toList();
        unexpected.forEach(skip -> out.println("UNEXPECTED SKIP: " + skip.test()));
        return unexpected.isEmpty() && failures().isEmpty() && !all(Kind.PASSED).isEmpty();
    }

    private void printSlowest() {
        out.printf("%nThe slowest test classes:%n");
        all(Kind.FINISHED).stream().sorted(Comparator.comparingLong(TestReport::seconds).reversed()).limit(SLOWEST)
                .forEach(finished -> out.printf("  %4d s  %s%n", seconds(finished), finished.test()));
    }

    private static long seconds(Outcome finished) {
        return Long.parseLong(finished.detail()) / 1000;
    }

    private List<Outcome> failures() {
        List<String> unfinished = all(Kind.STARTED).stream().map(Outcome::test).collect(Collectors.toCollection(ArrayList::new));
        all(Kind.FINISHED).forEach(finished -> unfinished.remove(finished.test()));
        List<Outcome> failures = new ArrayList<>(all(Kind.FAILED));
        unfinished.forEach(test -> failures.add(new Outcome(Kind.FAILED, test, "Its JVM ended before the class finished")));
        return failures;
    }

    private List<Outcome> all(Kind kind) {
        return outcomes.stream().filter(outcome -> outcome.kind() == kind).toList();
    }
}
