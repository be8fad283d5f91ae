package org.milena.testing.alerts;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.milena.testing.Wait;

/** Follows Connect or SQL through the states of its alert rules. The overview turns each entry of the service's report into a line. */
public final class ServiceAlerts {

    /** Something that is done to the service. */
    @FunctionalInterface
    public interface Step {

        void run() throws Exception;
    }

    private final Promtool promtool;
    private final Callable<Map<String, Object>> status;
    private final Path directory;
    private final Set<String> covered = new HashSet<>();

    /** @param status returns what the console reads from the service: its report as {@code json}, and its metrics as {@code prometheus} */
    public ServiceAlerts(Path ruleFile, Callable<Map<String, Object>> status, Path directory) {
        this.promtool = new Promtool(ruleFile);
        this.status = status;
        this.directory = directory;
    }

    /**
     * Asserts that neither the rule nor the report has the state at first, that both have it after one step, and that both clear after the other.
     *
     * @param reported a regular expression that is found in the report
     */
    public void verify(Alert alert, String reported, Step enter, Step leave) throws Exception {
        List<Scrape> phases = new ArrayList<>();
        await(alert, reported, phases, false);
        enter.run();
        await(alert, reported, phases, true);
        leave.run();
        await(alert, reported, phases, false);
        covered.add(alert.rule());
    }

    private void await(Alert alert, String reported, List<Scrape> phases, boolean holds) {
        int phase = phases.size();
        phases.add(null);
        Wait.untilAsserted(alert.rule() + ", phase " + phase, () -> {
            Map<String, Object> now = status.call();
            if (!now.containsKey("prometheus") || Pattern.compile(reported).matcher((String) now.get("json")).find() != holds) {
                throw new AssertionError("The report is " + now.get("json"));
            }
            phases.set(phase, Scrape.of(System.currentTimeMillis(), Map.of(1, Optional.of((String) now.get("prometheus")))));
            promtool.verify(List.of(alert), phases, directory);
        });
    }

    public void assertEveryRuleWasVerified() throws IOException {
        if (!covered.equals(Set.copyOf(promtool.rules()))) {
            throw new AssertionError("The rules are " + promtool.rules() + ", but only these have a state: " + covered);
        }
    }
}
