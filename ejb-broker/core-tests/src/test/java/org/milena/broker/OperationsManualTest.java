package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the operations pages and the files in {@code deploy} quote from the product and from each other. */
class OperationsManualTest {

    private static final Path ROOT = Path.of("../..");
    private static final String TROUBLESHOOTING = "docs/operate/troubleshooting.md";

    @Test
    void everyQuotedMessageIsInTheSources() throws IOException {
        String[] brokerAndServices = read(TROUBLESHOOTING).split("(?m)^## The registry, Connect and SQL$");
        assertThat(brokerAndServices).hasSize(2);
        assertQuotes(brokerAndServices[0], sources("ejb-broker/core") + sources("ejb-broker/ejb") + sources("persistence"));
        assertQuotes(brokerAndServices[1],
                sources("ecosystem/schema-registry") + sources("ecosystem/connect") + sources("ecosystem/sql") + sources("ecosystem/sql-engine"));
    }

    /** Each line of a {@code log} block is part of one message, with an ellipsis for its variable parts. */
    private static void assertQuotes(String text, String sources) {
        List<String> fragments = groups("(?s)```log\n(.*?)```", text).stream().flatMap(Pattern.compile("[\n…]")::splitAsStream)
                .map(String::strip).toList();
        assertThat(fragments).isNotEmpty().filteredOn(fragment -> !sources.contains(fragment)).isEmpty();
    }

    @Test
    void everyAlertLinksToASectionOnTroubleshooting() throws IOException {
        String rules = read("deploy/monitoring/alerts.yaml");
        List<String> sections = new ArrayList<>();
        for (String page : List.of(TROUBLESHOOTING, "docs/operate/retention-that-waits.md", "docs/operate/tiered-storage.md",
                "docs/operate/recovery-points.md")) {
            groups("(?m)^###? (.*)", read(page)).forEach(title -> sections.add(page + "#" + title.toLowerCase(Locale.ROOT).replace(' ', '-')));
        }
        assertThat(groups("runbook: (.*)", rules)).isNotEmpty().hasSameSizeAs(groups("alert: (.*)", rules)).isSubsetOf(sections);
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/compose.yaml", "deploy/kubernetes/milena.yaml", "deploy/monitoring/prometheus.yaml"})
    void everyProbeAndScrapePathIsServed(String file) throws IOException {
        String health = read("web-admin/src/main/java/org/milena/web/HealthServlet.java");
        String metrics = read("web-admin/src/main/java/org/milena/web/MetricsServlet.java");
        String contextRoot = groups("<contextRoot>(.*)</contextRoot>", read("ear/pom.xml")).get(0);
        String servletPath = "@WebServlet\\(\"(/\\w+)";
        String served = "%s(%s|%s(%s))".formatted(contextRoot, groups(servletPath, metrics).get(0), groups(servletPath, health).get(0),
                groups("!part\\.matches\\(\"(.*?)\"", health).get(0));
        assertThat(groups("(?m)^[^#\n]*(?:path: |:8080)(/[\\w/]+)", read(file))).isNotEmpty().allSatisfy(path -> assertThat(path).matches(served));
    }

    /** With concatenated string literals joined, and without the escapes of Java and MessageFormat. */
    private static String sources(String module) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file));
            }
        }
        return all.toString().replaceAll("\"\\s*\\+\\s*\"", "").replace("''", "'").replace("\\\"", "\"");
    }

    private static String read(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }

    private static List<String> groups(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
    }
}
