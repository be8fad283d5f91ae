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
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Disk;
import org.milena.broker.api.Monitoring.Totals;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ClusterMonitoring.ClusterTransactions;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.MissedRecords;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.web.cluster.ClusterView;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReports;
import org.milena.web.transactions.TransactionList;

/**
 * The section of the overview page that lists the problems that need an operator's attention. Each problem is a {@link Point} of that list, and links
 * to the page that helps to fix it. Separate classes find the problems of replication ({@link ReplicationPoints}), of certificates
 * ({@link CertificatePoints}) and of each {@link Service} ({@link ServicePoints}).
 */
@Named
@RequestScoped
public class Attention {

    /** This readiness check is not listed like the others, because {@link #addDisk} reports a full disk with a link to the largest topics. */
    private static final String DISK_CHECK = CheckNames.DISK_SPACE;
    private static final String DATABASE_CHECK = CheckNames.METADATA;
    /** An open transaction that blocks consumers is reported once it is older than this. */
    private static final Duration LONG_TRANSACTION_AGE = Duration.ofMinutes(1);
    /** Only the oldest unfinished transactions are examined. */
    private static final ListQuery OLDEST_TRANSACTIONS = new ListQuery("", 0, 20);
    /** A split transaction is listed for this long after its report. */
    private static final Duration RECENT_SPLIT_AGE = Duration.ofDays(1);
    /** The maximum number of entries of one kind. */
    private static final int MAX_ENTRIES = 3;

    /**
     * One problem.
     *
     * @param page   the URL of the page that helps to fix it
     * @param severe whether clients are already affected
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
    private ClusterMonitoring clusterMonitoring;

    @EJB
    private GroupOperations groups;

    @EJB
    private TopicOperations topics;
    @EJB
    private SplitTransactions splits;
    @Inject
    private CurrentUser me;

    @Inject
    private TransactionList transactionList;

    @Inject
    private DiskReserve reserve;

    @Inject
    private ClusterState cluster;
    @Inject
    private ClusterView view;

    @Inject
    private ServiceReports services;

    private List<Point> points;
    private List<MissingBroker> missingTransactions = List.of();
    private Map<String, Check> checks;

    /** Returns the problems, the severe ones first. */
    public List<Point> getPoints() {
        if (points == null) {
            points = findProblems();
        }
        return points;
    }

    /** Returns the brokers whose throughput, certificates or transactions are missing, so that their problems may be unknown. */
    public List<MissingBroker> getMissing() {
        getPoints();
        return ByBroker.without(missingTransactions).and(ByBroker.without(view.getMissing())).missing();
    }

    /** Why the metadata database is unavailable; null while it is available. */
    public String getDatabaseFailure() {
        Check check = checks().get(DATABASE_CHECK);
        return check == null ? null : check.data().get(Check.WARNING);
    }

    /** Returns the broker's readiness checks by name. */
    private Map<String, Check> checks() {
        if (checks == null) {
            checks = BrokerStatus.current().readiness();
        }
        return checks;
    }

    private List<Point> findProblems() {
        // These requests start together, so that their waits for a hung broker overlap.
        view.preload();
        CompletionStage<ClusterTransactions> transactions = clusterMonitoring.transactions(me.caller(), OLDEST_TRANSACTIONS);
        CompletionStage<Troubles> troubles = groups.troubles(me.caller(), me.limits());
        CompletionStage<RetentionStatus> retention = groups.retention(me.caller(), me.limits());
        CompletionStage<TieredStorageStatus> tiered = topics.tieredStorage(me.caller(), me.limits());
        List<Point> problems = new ArrayList<>();
        Totals totals = monitoring.totals();
        checks().forEach((name, check) -> {
            if (!check.up() && !name.equals(DISK_CHECK)) {
                problems.add(new Point(String.join(", ", check.data().values()), CurrentUrl.ofPath("status"), true));
            }
        });
        if (getDatabaseFailure() != null) {
            problems.add(new Point(Texts.of("Health", "database.unavailable", getDatabaseFailure()), CurrentUrl.ofPath("status"), true));
        } else {
            runCheck(problems, () -> addSplitTransactions(problems));
        }
        ReplicationPoints replication = new ReplicationPoints(CurrentUrl.ofPath("brokers"), topic -> CurrentUrl.of("topic", "name", topic));
        runCheck(problems, () -> problems.addAll(replication.of(cluster.replication())));
        totals.disks().forEach(disk -> addDisk(problems, disk));
        runCheck(problems, () -> problems.addAll(new TieredStoragePoints(CurrentUrl.ofPath("brokers") + "#tiered",
                topic -> CurrentUrl.of("topic", "name", topic)).of(Await.result(tiered))));
        problems.addAll(CertificatePoints.of(view.getCertificates(), Instant.now(), CurrentUrl.ofPath("brokers") + "#certificates"));
        runCheck(problems, () -> addTransactions(problems, Await.result(transactions)));
        runCheck(problems, () -> cluster.await(troubles).ifPresentOrElse(found -> addGroups(problems, found),
                () -> problems.add(new Point(Texts.of("Overview", "groups.late"), CurrentUrl.ofPath("brokers"), false))));
        runCheck(problems, () -> addRetention(problems, Await.result(retention), troubles));
        for (Service service : Service.values()) {
            runCheck(problems, () -> services.of(service)
                    .ifPresent(report -> problems.addAll(ServicePoints.of(service).of(report, me.isLimited()))));
        }
        addUnreplicatedTopics(problems);
        monitoring.underusedBrokers().stream().limit(MAX_ENTRIES).forEach(broker ->
                problems.add(new Point(Texts.of("Overview", "underused", String.valueOf(broker)), CurrentUrl.ofPath("balance"), false)));
        problems.sort(Comparator.comparing(point -> !point.severe()));
        return problems;
    }

    /** Runs a check and lists its failure as a problem. A check that fails, for example just after startup, must not hide the other results. */
    private static void runCheck(List<Point> problems, Runnable check) {
        try {
            check.run();
        } catch (OperationException e) {
            Point failure = new Point(Texts.of("Overview", "unknown", e.getMessage()), CurrentUrl.ofPath("status"), false);
            if (!problems.contains(failure)) {
                problems.add(failure);
            }
        }
    }

    /** Reports the topics that have replication factor 1 although the cluster has more than one broker. */
    private void addUnreplicatedTopics(List<Point> problems) {
        List<String> unreplicated = monitoring.singleCopies().stream().filter(me.limits().topics()).toList();
        if (!unreplicated.isEmpty()) {
            String names = String.join(", ", unreplicated.subList(0, Math.min(MAX_ENTRIES, unreplicated.size())))
                    + (unreplicated.size() > MAX_ENTRIES ? ", …" : "");
            problems.add(new Point(Texts.of("Overview", "single", unreplicated.size(), names),
                    me.isOperator() ? CurrentUrl.ofPath("more-copies") : CurrentUrl.of("topic", "name", unreplicated.get(0)), false));
        }
    }

    /** Reports prepared XA transaction branches that are in doubt, and open transactions that have blocked consumers for too long. */
    private void addTransactions(List<Point> problems, ClusterTransactions transactions) {
        missingTransactions = transactions.missing();
        int inDoubt = transactions.inDoubt();
        List<UnfinishedTransaction> oldest = transactions.page().entries().stream().map(CoordinatedTransaction::transaction).toList();
        if (inDoubt > 0) {
            problems.add(new Point(Texts.of("Overview", "in.doubt", inDoubt),
                    transactionUrl(inDoubt == 1 ? oldest.stream().filter(txn -> txn.state() == State.IN_DOUBT).toList() : List.of()), true));
        }
        List<UnfinishedTransaction> hanging = oldest.stream().filter(txn -> txn.state() == State.OPEN && !txn.held().isEmpty()
                && txn.since().isBefore(Instant.now().minus(LONG_TRANSACTION_AGE))).toList();
        if (!hanging.isEmpty()) {
            problems.add(new Point(Texts.of("Overview", hanging.size() == 1 ? "open" : "open.several", hanging.get(0).transactionalId(),
                    Format.age(hanging.get(0).since()), hanging.size()), transactionUrl(hanging), false));
        }
    }

    private void addSplitTransactions(List<Point> problems) {
        Instant since = Instant.now().minus(RECENT_SPLIT_AGE);
        List<Split> recent = splits.list(me.caller(), new ListQuery("", 0, ListQuery.MAX_SIZE)).entries().stream()
                .filter(split -> split.reportedAt().isAfter(since)).toList();
        if (!recent.isEmpty()) {
            String count = Format.count(recent.size()) + (recent.size() == ListQuery.MAX_SIZE ? "+" : "");
            problems.add(new Point(Texts.of("Overview", "split", count, recent.get(0).source(), recent.get(0).server()),
                    CurrentUrl.ofPath("transactions") + "#splits", true));
        }
    }

    /** Returns the URL of the transaction if there is exactly one, otherwise the URL of the transaction list. */
    private String transactionUrl(List<UnfinishedTransaction> candidates) {
        return candidates.size() == 1 ? transactionList.address(candidates.get(0)) : CurrentUrl.ofPath("transactions");
    }

    /** Reports the groups whose committed offset has stalled, and the groups whose records were deleted before they were consumed. */
    private static void addGroups(List<Point> problems, Troubles troubles) {
        troubles.stuck().stream().limit(MAX_ENTRIES).forEach(group -> problems.add(new Point(Texts.of("Overview", "stuck", group.group(),
                Format.duration(group.waited().toMillis())), CurrentUrl.of("group", "name", group.group()), false)));
        troubles.missed().stream().limit(MAX_ENTRIES).forEach(missed -> problems.add(new Point(
                Texts.of("Overview", "missed", missed.topic(), Format.count(missed.records()), missed.group()),
                CurrentUrl.of("topic-settings", "name", missed.topic(), "q", "retention"), false)));
    }

    /** Does not wait for {@code troubles} again, which may have been late. */
    private static void addRetention(List<Point> problems, RetentionStatus retention, CompletionStage<Troubles> troubles) {
        List<MissedRecords> missed = troubles.toCompletableFuture().thenApply(Troubles::missed).exceptionally(failed -> List.of()).getNow(List.of());
        problems.addAll(new RetentionPoints(topic -> CurrentUrl.of("topic", "name", topic), group -> CurrentUrl.of("group", "name", group))
                .of(retention, missed, Instant.now()));
    }

    private void addDisk(List<Point> problems, Disk disk) {
        long reserveBytes = reserve.bytes(me.caller());
        if (disk.full()) {
            problems.add(new Point(DiskAdvice.fullWarning(disk, reserveBytes), CurrentUrl.ofPath("topics?sort=-size"), true));
        } else if (DiskAdvice.isNearlyFull(disk, reserveBytes)) {
            problems.add(new Point(DiskAdvice.nearlyFullWarning(disk, reserveBytes), CurrentUrl.ofPath("topics?sort=-size"), false));
        }
    }
}
