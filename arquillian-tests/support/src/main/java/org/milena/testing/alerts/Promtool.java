package org.milena.testing.alerts;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates the rules of one file. Each scrape is repeated for a phase of 70 minutes, which is longer than any rule's {@code for} or range, so a
 * test need not wait. The phases are before, during and after the states.
 */
public record Promtool(Path ruleFile) {

    private static final int PHASE_MINUTES = 70;
    private static final int DURING = 1;

    /** The names of the rules. */
    public List<String> rules() throws IOException {
        return find("- alert: (\\w+)", Files.readString(ruleFile)).toList();
    }

    private static Stream<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }

    /** Copies the rules of these alerts out of the file. Evaluating all rules would take seconds. */
    private String rulesOf(List<Alert> alerts) throws IOException {
        String all = Files.readString(ruleFile);
        return alerts.stream().flatMap(alert -> find("(?m)^( {6}- alert: " + alert.rule() + "\n(?: {8}.*\n)+)", all))
            .collect(Collectors.joining("", "groups:\n  - name: selected\n    rules:\n", ""));
    }

    /** Runs a command in the directory of the rule file, and asserts that it succeeds. */
    public void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        Path directory = ruleFile.toAbsolutePath().resolve("..").normalize();
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new AssertionError(command + " failed:\n" + output);
        }
    }

    /** Asserts that each alert has fired in the last phase if that is the second, and otherwise that none is left at its end. */
    public void verify(List<Alert> alerts, List<Scrape> phases, Path directory) throws IOException, InterruptedException {
        String rules = rulesOf(alerts);
        Files.writeString(directory.resolve("rules.yaml"), rules);
        Path test = Files.writeString(directory.resolve("promtool.yaml"), "{rule_files: [rules.yaml], tests: [{interval: 1m, input_series: ["
            + series(rules, alerts, phases) + "], promql_expr_test: ["
            + alerts.stream().map(alert -> check(alert, phases.size())).collect(Collectors.joining(", ")) + "]}]}");
        run("test", "rules", test.toAbsolutePath().toString());
    }

    private static String check(Alert alert, int phases) {
        boolean fires = phases - 1 == DURING;
        String labels = "alertname=\"" + alert.rule() + "\"," + alert.labels();
        String found = fires ? "max_over_time(ALERTS{alertstate=\"firing\"," + labels + "}[" + (PHASE_MINUTES - 1) + "m])" : "ALERTS{" + labels + "}";
        return "{expr: " + quoted("clamp_max(count(" + found + "), 1) or vector(0)") + ", eval_time: " + (phases * PHASE_MINUTES - 1)
            + "m, exp_samples: [{labels: '{}', value: " + (fires ? 1 : 0) + "}]}";
    }

    private static String series(String rules, List<Alert> alerts, List<Scrape> phases) {
        Set<String> used = find("(\\w+)\\{job", rules).collect(Collectors.toSet());
        Set<String> all = new TreeSet<>();
        phases.forEach(scrape -> all.addAll(scrape.values().keySet()));
        return all.stream().filter(series -> used.contains(metric(series))).map(series -> {
            boolean grows = alerts.stream().anyMatch(alert -> metric(series).equals(alert.growing()));
            return "{series: " + quoted(series) + ", values: " + quoted(IntStream.range(0, phases.size() * PHASE_MINUTES)
                .mapToObj(minute -> value(series, grows, phases, minute)).collect(Collectors.joining(" "))) + "}";
        }).collect(Collectors.joining(", "));
    }

    private static String metric(String series) {
        return series.substring(0, series.indexOf('{'));
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static String value(String series, boolean grows, List<Scrape> phases, int minute) {
        int phase = minute / PHASE_MINUTES;
        Scrape scrape = phases.get(phase);
        Double value = scrape.values().get(series);
        if (value == null) {
            return "stale";
        }
        if (series.contains("_timestamp_seconds{")) { // promtool's clock begins in 1970
            value += Duration.ofMinutes(minute).minusMillis(scrape.timeMs()).toSeconds();
        }
        if (grows && phase == DURING) {
            Scrape before = phases.get(0);
            double start = before.values().getOrDefault(series, 0.0);
            value = start + (value - start) * Duration.ofMinutes(minute - PHASE_MINUTES).toMillis() / (scrape.timeMs() - before.timeMs());
        }
        return BigDecimal.valueOf(value).toPlainString();
    }
}
