package org.milena.web.overview;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.Monitoring.Totals;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Answers;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReports;
import org.milena.web.transactions.TransactionList;

/** The problems that need an operator, the severe ones first, each with a link to the page that helps to fix it. */
@Named
@RequestScoped
public class Attention {

    /** A full disk has its own entry, which links to the largest topics. */
    private static final String DISK_CHECK = CheckNames.DISK_SPACE;
    private static final String DATABASE_CHECK = CheckNames.METADATA;
    /** An open transaction is reported from this age on. */
    private static final Duration LONG = Duration.ofMinutes(1);
    /** The unfinished transactions that are examined. */
    private static final ListQuery OLDEST = new ListQuery("", 0, 20);
    /** The most entries of one kind. */
    private static final int MOST = 3;

    /**
     * One problem.
     *
     * @param page   the URL of the page that helps to fix it
     * @param severe clients are already affected
     */
    public record Point(String text, String page, boolean severe) {

        /** The text with a no-break space between each number and its unit. */
        public String unbroken() {
            return text.replaceAll("(?<=\\d) (?=(?:[KMGTP]?B|ms|s|min|h|d)\\b)", "\u00a0");
        }
    }

    @EJB
    private Monitoring monitoring;

    @EJB
    private TransactionOperations transactions;

    @EJB
    private GroupOperations groups;

    @Inject
    private CurrentUser me;

    @Inject
    private TransactionList list;

    @Inject
    private DiskReserve reserve;

    @Inject
    private ClusterState cluster;

    @Inject
    private ServiceReports services;

    private List<Point> points;
    private Map<String, Check> checks;

    public List<Point> getPoints() {
        if (points == null) {
            points = find();
        }
        return points;
    }

    /** Why the metadata database is unavailable; null while it is available. */
    public String getDatabaseFailure() {
        Check check = checks().get(DATABASE_CHECK);
        return check == null ? null : check.data().get(Check.WARNING);
    }

    private Map<String, Check> checks() {
        if (checks == null) {
            checks = BrokerStatus.current().readiness();
        }
        return checks;
    }

    private List<Point> find() {
        List<Point> found = new ArrayList<>();
        Totals totals = monitoring.totals();
        checks().forEach((name, check) -> {
            if (!check.up() && !name.equals(DISK_CHECK)) {
                found.add(new Point(String.join(", ", check.data().values()), CurrentUrl.under("status"), true));
            }
        });
        if (getDatabaseFailure() != null) {
            found.add(new Point(Texts.of("Health", "database.unavailable", getDatabaseFailure()), CurrentUrl.under("status"), true));
        }
        ReplicationPoints replication = new ReplicationPoints(CurrentUrl.under("brokers"), topic -> CurrentUrl.of("topic", "name", topic));
        attempt(found, () -> found.addAll(replication.of(cluster.replication())));
        totals.disks().forEach(disk -> addDisk(found, disk));
        found.addAll(CertificatePoints.of(monitoring.certificates(), Instant.now(), CurrentUrl.under("status")));
        attempt(found, () -> addTransactions(found));
        attempt(found, () -> addGroups(found));
        for (Service service : Service.values()) {
            attempt(found, () -> services.of(service).ifPresent(report -> found.addAll(ServicePoints.of(service).of(report, me.isLimited()))));
        }
        addSingleCopies(found);
        monitoring.underusedBrokers().stream().limit(MOST).forEach(broker ->
                found.add(new Point(Texts.of("Overview", "underused", String.valueOf(broker)), CurrentUrl.under("balance"), false)));
        found.sort(Comparator.comparing(point -> !point.severe()));
        return found;
    }

    /** A check that fails, for example just after startup, must not hide the results of the others. */
    private static void attempt(List<Point> found, Runnable check) {
        try {
            check.run();
        } catch (OperationException e) {
            Point failure = new Point(Texts.of("Overview", "unknown", e.getMessage()), CurrentUrl.under("status"), false);
            if (!found.contains(failure)) {
                found.add(failure);
            }
        }
    }

    private void addSingleCopies(List<Point> found) {
        List<String> single = monitoring.singleCopies().stream().filter(me.limits().topics()).toList();
        if (!single.isEmpty()) {
            String names = String.join(", ", single.subList(0, Math.min(MOST, single.size()))) + (single.size() > MOST ? ", …" : "");
            found.add(new Point(Texts.of("Overview", "single", single.size(), names),
                    me.isOperator() ? CurrentUrl.under("more-copies") : CurrentUrl.of("topic", "name", single.get(0)), false));
        }
    }

    private void addTransactions(List<Point> found) {
        long waiting = Answers.of(transactions.waitingBranches(me.caller())).stream()
                .filter(branch -> branch.state() == WaitingBranch.State.IN_DOUBT).count();
        List<UnfinishedTransaction> oldest = Answers.of(transactions.unfinished(me.caller(), OLDEST)).entries();
        if (waiting > 0) {
            found.add(new Point(Texts.of("Overview", "in.doubt", waiting),
                    page(waiting == 1 ? oldest.stream().filter(each -> each.state() == State.IN_DOUBT).toList() : List.of()), true));
        }
        List<UnfinishedTransaction> hanging = oldest.stream().filter(each -> each.state() == State.OPEN && !each.held().isEmpty()
                && each.since().isBefore(Instant.now().minus(LONG))).toList();
        if (!hanging.isEmpty()) {
            found.add(new Point(Texts.of("Overview", hanging.size() == 1 ? "open" : "open.several", hanging.get(0).transactionalId(),
                    Format.age(hanging.get(0).since()), hanging.size()), page(hanging), false));
        }
    }

    /** The transaction's page if there is exactly one, otherwise the list. */
    private String page(List<UnfinishedTransaction> chosen) {
        return chosen.size() == 1 ? list.address(chosen.get(0)) : CurrentUrl.under("transactions");
    }

    private void addGroups(List<Point> found) {
        Troubles troubles = Answers.of(groups.troubles(me.caller(), me.limits()));
        troubles.stuck().stream().limit(MOST).forEach(group -> found.add(new Point(Texts.of("Overview", "stuck", group.group(),
                Format.duration(group.waited().toMillis())), CurrentUrl.of("group", "name", group.group()), false)));
        troubles.missed().stream().limit(MOST).forEach(missed -> found.add(new Point(Texts.of("Overview", "missed", missed.topic(),
                Format.count(missed.records()), missed.group()), CurrentUrl.of("topic-settings", "name", missed.topic(), "q", "retention"), false)));
    }

    private void addDisk(List<Point> found, Disk disk) {
        long free = reserve.of(me.caller());
        if (disk.full()) {
            found.add(new Point(DiskAdvice.full(disk, free), CurrentUrl.under("topics?sort=-size"), true));
        } else if (DiskAdvice.isNeeded(disk, free)) {
            found.add(new Point(DiskAdvice.nearlyFull(disk, free), CurrentUrl.under("topics?sort=-size"), false));
        }
    }
}
