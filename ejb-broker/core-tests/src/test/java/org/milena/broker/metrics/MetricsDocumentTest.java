package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the metrics reference, the Grafana dashboard and the alert rules with what a broker exports. Run it with {@code -DwriteDocs=true} to
 * regenerate the reference.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "Some metrics exist on Linux only")
class MetricsDocumentTest {

    private static final Path ROOT = Path.of("../..");
    private static final String GENERATED = "<!-- The rest is generated: run MetricsDocumentTest with -DwriteDocs=true. -->\n";

    private static final Set<String> TARGET_LABELS = Set.of("job", "instance");
    private static final String SELECTOR = "(\\w+)\\{([^{}]*)}";
    private static final String LABEL_LIST = "\\b(?:by|on|without|ignoring) ?\\(([^)]*)\\)";

    private static ExportedMetrics exported;

    @BeforeAll
    static void scrape(@TempDir Path dir) throws Exception {
        exported = ExportedMetrics.scrape(dir);
    }

    @Test
    void theReferenceListsEveryMetric() throws IOException {
        Path file = ROOT.resolve("docs/reference/metrics.md");
        String text = Files.readString(file);
        assertThat(text).contains(GENERATED);
        String expected = text.substring(0, text.indexOf(GENERATED)) + GENERATED + MetricsTable.markdown(exported.all());
        if (Boolean.getBoolean("writeDocs")) {
            Files.writeString(file, expected);
        }
        assertThat(Files.readString(file)).as("regenerate it with -DwriteDocs=true").isEqualTo(expected);
    }

    @Test
    void theDashboardUsesExportedMetricsAndLabels() throws IOException {
        List<String> queries = new ArrayList<>();
        try (JsonParser json = new JsonFactory().createParser(ROOT.resolve("deploy/monitoring/grafana-dashboard.json").toFile())) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                String field = token == JsonToken.VALUE_STRING ? json.currentName() : null;
                if ("expr".equals(field)) {
                    queries.add(json.getText());
                    check(json.getText(), List.of());
                } else if ("legendFormat".equals(field)) {
                    check(queries.get(queries.size() - 1), groups("\\{\\{(\\w+)}}", json.getText()));
                } else if ("query".equals(field)) {
                    matches("label_values\\((.*), (\\w+)\\)", json.getText()).forEach(call -> check(call.group(1), List.of(call.group(2))));
                }
            }
        }
        assertThat(queries).isNotEmpty();
    }

    @Test
    void theAlertRulesUseExportedMetricsAndLabels() throws IOException {
        List<String> rules = Arrays.stream(Files.readString(ROOT.resolve("deploy/monitoring/alerts.yaml")).split("- alert: ")).skip(1).toList();
        assertThat(rules).isNotEmpty()
                .allSatisfy(rule -> check(groups("(?s)expr: (.*?)\\n +(?:for|labels):", rule).get(0), groups("\\$labels\\.(\\w+)", rule)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka_log_size{}", "process_open_fds{} / process_fds", "kafka_log_log_size{group=~\"$group\"}",
        "sum by (listener) (kafka_log_log_size{})", "jvm_memory_used_bytes{area=\"direct\"}"})
    void aWrongQueryIsDetected(String query) {
        assertThatThrownBy(() -> check(query, List.of())).isInstanceOf(AssertionError.class);
    }

    /** Every metric must have a selector in braces, because nothing else is recognised as a metric. */
    private static void check(String query, List<String> shownLabels) {
        Set<String> available = new HashSet<>(TARGET_LABELS);
        matches(SELECTOR, query).stream().filter(selector -> !selector.group(1).equals("up"))
                .forEach(selector -> available.addAll(checkSelector(selector.group(1), selector.group(2))));
        List<String> used = new ArrayList<>(shownLabels);
        groups(LABEL_LIST, query).forEach(list -> used.addAll(groups("(\\w+)", list)));
        assertThat(used).as("labels in " + query).isSubsetOf(available);
        String rest = query.replaceAll(SELECTOR + "|" + LABEL_LIST + "|\\[[^]]*]|offset \\w+", "").replaceAll("\\w+\\s*\\(", "(");
        assertThat(groups("([a-zA-Z_]\\w*)", rest)).as("names without a selector in " + query).isSubsetOf("and", "or", "unless");
    }

    /** Returns the labels of the metric. */
    private static Set<String> checkSelector(String name, String matchers) {
        Map<String, Set<String>> labels = exported.series().get(name);
        assertThat(labels).as("the exported metric " + name).isNotNull();
        for (MatchResult matcher : matches("(\\w+)(=~|!~|!=|=)\"([^\"]*)\"", matchers)) {
            if (!TARGET_LABELS.contains(matcher.group(1))) {
                assertThat(labels).as("the labels of " + name).containsKey(matcher.group(1));
                if (matcher.group(2).equals("=") && !matcher.group(3).isEmpty()) {
                    assertThat(labels.get(matcher.group(1))).as(matcher.group(1) + " of " + name).contains(matcher.group(3));
                }
            }
        }
        return labels.keySet();
    }

    private static List<MatchResult> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().toList();
    }

    private static List<String> groups(String regex, String text) {
        return matches(regex, text).stream().map(match -> match.group(1)).toList();
    }
}
