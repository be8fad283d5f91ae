package org.milena.web.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates the alert rules on real scrapes with Prometheus' own tool. Each scrape is repeated for a phase of 70 minutes, which is longer than any
 * rule's {@code for} or range, so the test need not wait. The phases are before, during and after the states.
 */
final class Promtool {

    static final Path DIRECTORY = Path.of("../deploy/monitoring").toAbsolutePath().normalize();

    private static final Path RULES = DIRECTORY.resolve("alerts.yaml");
    private static final int PHASE_MINUTES = 70;
    private static final int DURING = 1;

    private Promtool() {
    }

    /** The names of the rules. */
    static List<String> rules() throws IOException {
        return find("- alert: (\\w+)", Files.readString(RULES)).toList();
    }

    private static Stream<String> find(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }

    /** Copies the rules of these states out of the file. Evaluating all rules would take seconds. */
    private static String rulesOf(List<? extends State<?>> states) throws IOException {
        String all = Files.readString(RULES);
        return states.stream().flatMap(state -> find("(?m)^( {6}- alert: " + state.rule() + "\n(?: {8}.*\n)+)", all))
                .collect(Collectors.joining("", "groups:\n  - name: selected\n    rules:\n", ""));
    }

    static void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("promtool"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command).directory(DIRECTORY.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).withFailMessage("%s failed:%n%s", command, output).isZero();
    }

    /** Asserts that the alert of each state has fired in the last phase if that is the second, and otherwise that none is left at its end. */
    static void verify(List<? extends State<?>> states, List<Scrape> phases, Path directory) throws IOException, InterruptedException {
        boolean fires = phases.size() - 1 == DURING;
        JsonArrayBuilder checks = Json.createArrayBuilder();
        for (State<?> state : states) {
            String labels = "alertname=\"" + state.rule() + "\"," + state.labels();
            String found = fires ? "max_over_time(ALERTS{alertstate=\"firing\"," + labels + "}[" + (PHASE_MINUTES - 1) + "m])"
                    : "ALERTS{" + labels + "}";
            checks.add(Json.createObjectBuilder().add("expr", "clamp_max(count(" + found + "), 1) or vector(0)")
                    .add("eval_time", phases.size() * PHASE_MINUTES - 1 + "m")
                    .add("exp_samples", Json.createArrayBuilder().add(Json.createObjectBuilder().add("labels", "{}").add("value", fires ? 1 : 0))));
        }
        String rules = rulesOf(states);
        Path ruleFile = Files.writeString(directory.resolve("rules.yaml"), rules);
        JsonObjectBuilder test = Json.createObjectBuilder().add("interval", "1m").add("input_series", series(rules, states, phases))
                .add("promql_expr_test", checks);
        Path file = Files.writeString(directory.resolve("promtool.yaml"), Json.createObjectBuilder() // JSON is YAML
                .add("rule_files", Json.createArrayBuilder().add(ruleFile.toString())).add("tests", Json.createArrayBuilder().add(test))
                .build().toString());
        run("test", "rules", file.toString());
    }

    private static JsonArrayBuilder series(String rules, List<? extends State<?>> states, List<Scrape> phases) {
        Set<String> used = find("(\\w+)\\{job", rules).collect(Collectors.toSet());
        Set<String> all = new TreeSet<>();
        phases.forEach(scrape -> all.addAll(scrape.values().keySet()));
        JsonArrayBuilder input = Json.createArrayBuilder();
        for (String series : all) {
            String metric = series.substring(0, series.indexOf('{'));
            if (used.contains(metric)) {
                boolean grows = states.stream().anyMatch(state -> metric.equals(state.growing()));
                StringJoiner values = new StringJoiner(" ");
                for (int minute = 0; minute < phases.size() * PHASE_MINUTES; minute++) {
                    values.add(value(series, grows, phases, minute));
                }
                input.add(Json.createObjectBuilder().add("series", series).add("values", values.toString()));
            }
        }
        return input;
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
