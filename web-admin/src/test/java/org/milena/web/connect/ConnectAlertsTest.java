package org.milena.web.connect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ConnectAlertsTest {

    private static final Path ROOT = Path.of("..");
    private static final String RULES = "deploy/monitoring/connect-alerts.yaml";
    private static final String MANUAL = "docs/operate/connect/README.md";

    @Test
    void theManualListsEveryAlertAndHasItsRunbook() throws IOException {
        List<String> alerts = find("alert: (.*)", RULES);
        List<String> sections = find("(?m)^### (.*)", MANUAL).stream()
                .map(title -> MANUAL + "#" + title.toLowerCase(Locale.ROOT).replace(' ', '-')).toList();
        assertThat(alerts).isNotEmpty().containsExactlyInAnyOrderElementsOf(find("`(MilenaConnect\\w+)`", MANUAL));
        assertThat(find("runbook: (.*)", RULES)).hasSameSizeAs(alerts).isSubsetOf(sections);
    }

    private static List<String> find(String regex, String file) throws IOException {
        return Pattern.compile(regex).matcher(Files.readString(ROOT.resolve(file))).results().map(match -> match.group(1)).toList();
    }
}
