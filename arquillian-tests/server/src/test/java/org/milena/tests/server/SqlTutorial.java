package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** Runs the commands of docs/start/sql.md, with topic names that no other test has, and compares their output with the page. */
final class SqlTutorial {

    private static final Pattern STEP = Pattern.compile("```bash\n(.*?)```\\s*(?:```text\n(.*?)```)?", Pattern.DOTALL);

    private final AppServer server;
    private final String page;
    private final String preamble;

    SqlTutorial(AppServer server) throws IOException {
        this.server = server;
        page = Files.readString(Path.of("../../docs/start/sql.md")).replaceAll("\\b(orders|customers)\\b", "tutorial_$1");
        preamble = "set -e\nSERVER=" + server.url() + "\nLOGIN='admin:" + Servers.ADMIN_PASSWORD + "'\n" + steps(page).get(1).group(1);
    }

    private static List<MatchResult> steps(String text) {
        return STEP.matcher(text).results().toList();
    }

    /** Runs the steps from one heading up to another. A step that shows its output only reads, and is repeated until the output appears. */
    void run(String from, String upTo) throws Exception {
        List<MatchResult> steps = steps(page.substring(page.indexOf("## " + from), upTo == null ? page.length() : page.indexOf("## " + upTo)));
        assertThat(steps).isNotEmpty();
        for (MatchResult step : steps) {
            if (step.group(2) == null) {
                assertThat(bash(step.group(1))).as(step.group(1)).doesNotContain("\"detail\"", "\"error_code\"");
                continue;
            }
            List<String> expected = step.group(2).lines().toList();
            Wait.untilAsserted(step.group(1), SqlOnServer.TIMEOUT, () -> {
                String output = bash(step.group(1));
                assertThat(output).contains(expected);
                assertThat(rows(output.lines().toList())).isEqualTo(rows(expected));
            });
        }
    }

    private static List<String> rows(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith("{\"op\"")).toList();
    }

    /** The script is a file because the encoding of arguments depends on the locale. */
    private String bash(String commands) throws IOException, InterruptedException {
        Path script = Files.writeString(server.directory().resolve("tutorial.sh"), preamble + commands);
        ProcessBuilder builder = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true);
        builder.environment().put("no_proxy", "*");
        Process bash = builder.start();
        String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(bash.waitFor()).as(output).isZero();
        return output;
    }
}
