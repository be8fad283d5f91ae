package org.milena.web.health;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.ServletContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.BrokerStatus.Phase;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.Monitoring.Machine;
import org.milena.broker.api.Monitoring.RequestTimes;
import org.milena.web.login.CurrentUser;
import org.milena.web.overview.DiskAdvice;
import org.milena.web.overview.DiskReserve;
import org.milena.web.page.Texts;

/** This broker's health checks, request latency, JVM figures and startup phases. */
@Named
@RequestScoped
public class HealthPage {

    /** The checks whose names are translated; others are shown as they are. */
    private static final Set<String> TRANSLATED_CHECKS = Set.of(CheckNames.METADATA, CheckNames.LOGS, CheckNames.DISK_SPACE, CheckNames.TOPICS,
            CheckNames.CLUSTER, CheckNames.DEAD_LETTERS, CheckNames.BACKUP, CheckNames.TRANSACTIONS, CheckNames.THREADS);
    /** The startup phases whose names are translated; others are shown as they are. */
    private static final Set<String> TRANSLATED_PHASES = Set.of("server", "configuration", "metadata", "logs", "partitions", "groups", "transactions",
            "housekeeping", "users", "listener");
    /** The checks whose details are shown only if they fail. */
    private static final Set<String> DETAILS_ON_FAILURE = Set.of(CheckNames.LOGS, CheckNames.THREADS);

    /**
     * The result of a check.
     *
     * @param warning whether the check reports a problem that needs an operator, even if it is up
     * @param details the check's data, one line for each entry
     */
    public record CheckRow(String name, boolean up, boolean warning, List<String> details) {
    }

    /** A startup phase, drawn as a bar. {@code from} and {@code width} are the bar's start and length, in percent of the whole startup. */
    public record PhaseRow(String name, long millis, double from, double width) {
    }

    @EJB
    private Monitoring monitoring;

    @Inject
    private ServletContext server;

    @Inject
    private DiskReserve reserve;

    @Inject
    private CurrentUser me;

    private List<CheckRow> checks;
    private Machine machine;
    private List<RequestTimes> requests;

    public List<CheckRow> getChecks() {
        if (checks == null) {
            checks = new ArrayList<>();
            BrokerStatus status = BrokerStatus.current();
            checks.add(new CheckRow(Texts.of("Health", "check.started"), status.isStarted(), false, List.of()));
            status.readiness().forEach((name, check) -> checks.add(row(name, check)));
            status.liveness().forEach((name, check) -> checks.add(row(name, check)));
        }
        return checks;
    }

    private CheckRow row(String name, Check check) {
        return new CheckRow(TRANSLATED_CHECKS.contains(name) ? Texts.of("Health", "check." + name.replace(' ', '-')) : name, check.up(),
                isWarning(check), check.up() && DETAILS_ON_FAILURE.contains(name) ? List.of() : details(name, check));
    }

    static boolean isWarning(Check check) {
        return check.data().containsKey(Check.WARNING) || !check.warnings().isEmpty();
    }

    /** The reasons why the broker is not ready. The login page shows them too, so this must work without a logged-in user. */
    public List<String> getProblems() {
        return BrokerStatus.current().readiness().entrySet().stream().filter(check -> !check.getValue().up())
                .flatMap(check -> details(check.getKey(), check.getValue()).stream()).toList();
    }

    /** Returns the lines to display for a check: its warnings if it has any, otherwise advice about full disks, otherwise its data entries. */
    private List<String> details(String name, Check check) {
        if (!check.warnings().isEmpty()) {
            return check.warnings().stream().map(HealthPage::describe).toList();
        }
        List<String> diskAdvice = check.up() || !name.equals(CheckNames.DISK_SPACE) ? List.of()
                : monitoring.totals().disks().stream().filter(Disk::full)
                .map(disk -> DiskAdvice.fullWarning(disk, me.isLoggedIn() ? reserve.bytes(me.caller()) : 0)).toList();
        return diskAdvice.isEmpty() ? check.data().entrySet().stream().map(each -> each.getKey().equals(Check.WARNING)
                ? warningText(name, each.getValue()) : detail(each.getKey(), each.getValue())).sorted().toList() : diskAdvice;
    }

    /** Returns the text to display for a check's {@link Check#WARNING} entry. */
    private static String warningText(String check, String value) {
        return check.equals(CheckNames.METADATA) ? Texts.of("Health", "database.unavailable", value) : value;
    }

    static String describe(HealthWarning warning) {
        return switch (warning.code()) {
            case UNKNOWN_TOPIC_CONFIGS -> Texts.of("Health", "topics.held", warning.topics()) + " " + Texts.of("Health", "topics.held.remedy");
            case REMOTE_RECORDS_MISSING -> Texts.of("Health", "topics.remote", warning.topics());
            case SINGLE_REPLICA -> Texts.of("Health", "topics.single", warning.topics());
            case INTERNAL_SINGLE_REPLICA -> Texts.of("Health", "topics.internal", warning.topics());
            case TIERED_STORAGE -> Texts.of("Tiered", "health", warning.topics());
            case PENDING_COMMITS -> Texts.of("Health", "transactions.pending", warning.topics());
        };
    }

    /** Returns the line to display for one entry of a check's data. */
    static String detail(String key, String value) {
        return key.equals(Check.REASON) || key.equals(Check.DATABASE) ? value : key + ": " + value;
    }

    /** Whether all checks pass without a warning. */
    public boolean isWell() {
        return getChecks().stream().allMatch(row -> row.up() && !row.warning());
    }

    public Machine getMachine() {
        if (machine == null) {
            machine = monitoring.machine();
        }
        return machine;
    }

    /** The application server's name and version. */
    public String getServer() {
        return server.getServerInfo();
    }

    public List<RequestTimes> getRequests() {
        if (requests == null) {
            requests = monitoring.requests();
        }
        return requests;
    }

    /** The startup phases, some of which overlap. Each bar is at least 0.5 percent wide, so that short phases remain visible. */
    public List<PhaseRow> getPhases() {
        List<Phase> phases = BrokerStatus.current().phases();
        long begin = phases.stream().mapToLong(Phase::beginMs).min().orElse(0);
        double totalMs = Math.max(1, phases.stream().mapToLong(Phase::endMs).max().orElse(0) - begin);
        return phases.stream().map(phase -> new PhaseRow(title(phase), phase.millis(), (phase.beginMs() - begin) * 100 / totalMs,
                Math.max(0.5, phase.millis() * 100 / totalMs))).toList();
    }

    static String title(Phase phase) {
        return TRANSLATED_PHASES.contains(phase.name()) ? Texts.of("Health", "phase." + phase.name()) : phase.name();
    }

    /** The duration of the startup, from the start of the first phase to the end of the last. */
    public long getStartMs() {
        List<Phase> phases = BrokerStatus.current().phases();
        return phases.stream().mapToLong(Phase::endMs).max().orElse(0) - phases.stream().mapToLong(Phase::beginMs).min().orElse(0);
    }
}
