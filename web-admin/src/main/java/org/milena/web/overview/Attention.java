package org.milena.web.overview;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.CheckNames;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.access.SplitTransactions;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.BrokerProblem.Kind;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ClusterMonitoring.ClusterTransactions;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.operation.BrokerOperations.Cluster;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.backup.BackupPage;
import org.milena.web.cluster.ClusterView;
import org.milena.web.deadletters.DeadLetterCounts;
import org.milena.web.deadletters.DeadLetterTotals;
import org.milena.web.deadletters.LetterCount;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Texts;
import org.milena.web.service.Service;
import org.milena.web.service.ServiceReports;
import org.milena.web.transactions.TransactionList;

/**
 * The section of the overview page that lists everything in the cluster that needs an operator, as far as the user may see it. This class queries
 * the sources, and the classes named {@code …Points} turn their results into {@link ProblemList}s. A source that fails or is late becomes a problem
 * itself, and a broker that does not respond is named, so the page reports no problems only if every check has run.
 */
@Named
@RequestScoped
public class Attention {

    private static final ListQuery FIRST_PAGE = new ListQuery("", 0, ListQuery.MAX_SIZE);
    /** The list of the checks that could not run. */
    static final String UNKNOWN = "unknown";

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

    /** The lines of the overview for one kind of problem. */
    public record Section(String heading, List<Point> lines) {
    }

    @EJB
    private Monitoring monitoring;
    @EJB
    private ClusterMonitoring clusterMonitoring;
    @EJB
    private GroupOperations groups;
    @EJB
    private ShareGroupOperations shares;
    @EJB
    private TopicOperations topics;
    @EJB
    private SplitTransactions splits;

    @Inject
    private CurrentUser me;
    @Inject
    private TransactionList transactionList;
    @Inject
    private ClusterState cluster;
    @Inject
    private ClusterView view;
    @Inject
    private ServiceReports services;
    @Inject
    private DeadLetterCounts deadLetters;
    @Inject
    private BackupPage backup;

    /** Not final, so that a test can let a day pass. */
    private Clock clock = Clock.systemUTC();

    private final List<ProblemList> lists = new ArrayList<>();
    private final Set<Point> unknown = new LinkedHashSet<>();
    private final List<MissingBroker> missing = new ArrayList<>();
    private List<Section> sections;
    private LetterCount openDeadLetters = LetterCount.UNKNOWN;
    private Map<String, Check> checks;

    /** Returns a section for each kind of problem that was found, the severe ones first. */
    public List<Section> getSections() {
        if (sections == null) {
            findProblems();
            sections = lists.stream().filter(list -> !list.entries().isEmpty()).sorted(Comparator.comparing(list -> !list.isSevere()))
                    .map(list -> new Section(list.heading(), list.lines())).toList();
        }
        return sections;
    }

    /** Returns the lines of all sections. */
    public List<Point> getPoints() {
        return getSections().stream().flatMap(section -> section.lines().stream()).toList();
    }

    /** Returns the list with this id. It is empty if there is no such problem. */
    ProblemList list(String id) {
        getSections();
        return lists.stream().filter(list -> list.id().equals(id)).findFirst().orElseGet(() -> new ProblemList(id, List.of(), null, false));
    }

    /** Returns the brokers whose problems may be unknown. */
    public List<MissingBroker> getMissing() {
        getSections();
        return ByBroker.without(missing).missing();
    }

    /** The open dead letters of all queues and other consumers. */
    public LetterCount getOpenDeadLetters() {
        getSections();
        return openDeadLetters;
    }

    /** Why this broker cannot use the metadata database; null while it can. */
    public String getDatabaseFailure() {
        if (checks == null) {
            checks = BrokerStatus.current().readiness();
        }
        Check check = checks.get(CheckNames.METADATA);
        return check == null ? null : check.data().get(Check.WARNING);
    }

    private void findProblems() {
        // These requests start together, so that their waits for a hung broker overlap.
        view.preload();
        CompletionStage<ByBroker<List<BrokerProblem>>> reported = clusterMonitoring.problems(me.caller());
        CompletionStage<ClusterTransactions> transactions = clusterMonitoring.transactions(me.caller(), FIRST_PAGE);
        CompletionStage<Troubles> troubles = groups.troubles(me.caller(), me.limits());
        CompletionStage<HighLags> lags = HighLags.find(groups, shares, me.caller(), me.limits());
        CompletionStage<RetentionStatus> retention = groups.retention(me.caller(), me.limits());
        CompletionStage<TieredStorageStatus> tiered = topics.tieredStorage(me.caller(), me.limits());
        CompletionStage<ByBroker<List<ConfigWarning>>> configs = me.isAdministrator() ? clusterMonitoring.configWarnings(me.caller())
                : CompletableFuture.completedStage(ByBroker.without(List.of()));
        TransactionPoints transactionPoints = new TransactionPoints(transactionList::address, clock.instant());

        check(() -> BackupPoints.of(backup.getReport()));
        check(() -> List.of(BackupPoints.failed(backup.getJobs())));
        check(() -> brokerProblems(Await.result(reported)));
        List<BrokerProblem> problems = resultSoFar(reported, all -> all.rows((broker, own) -> own.stream()));
        if (getDatabaseFailure() == null) { // else the query would wait for its timeout
            check(() -> List.of(transactionPoints.splits(splits.list(me.caller(), FIRST_PAGE).entries())));
        } else {
            addDatabaseFailure();
        }
        check(() -> ReplicationPoints.of(cluster.replication()));
        check(() -> TieredStoragePoints.of(await(tiered, TieredStorageStatus::missing), problems));
        check(() -> {
            missing.addAll(view.getMissing());
            return List.of(ProblemList.of("certificates",
                    CertificatePoints.of(view.getCertificates(), clock.instant(), Pages.brokers() + "#certificates").stream()));
        });
        check(() -> List.of(transactionPoints.pendingCommits(Await.result(clusterMonitoring.pendingCommits(me.caller())))));
        check(() -> transactionPoints.of(await(transactions, ClusterTransactions::missing)));
        checkGroups(troubles, GroupPoints::of);
        checkGroups(lags, found -> List.of(GroupPoints.of(found)));
        checkUncommitted(problems);
        check(() -> RetentionPoints.of(await(retention, RetentionStatus::missing), resultSoFar(troubles, Troubles::missed), clock.instant()));
        check(this::deadLetterProblems);
        for (Service service : Service.values()) {
            check(() -> services.of(service).map(report -> new ServicePoints(service).of(report, me.isLimited())).orElse(List.of()));
        }
        check(() -> List.of(ConfigPoints.of(await(configs, ByBroker::missing))));
        lists.add(ReplicationPoints.unreplicated(monitoring.singleCopies().stream().filter(me.limits().topics()).toList(), me.isOperator()));
        lists.add(ProblemList.of("underused-brokers", monitoring.underusedBrokers().stream()
                .map(broker -> new Point(Texts.of("Overview", "underused", String.valueOf(broker)), CurrentUrl.ofPath("balance"), false))));
        lists.add(ProblemList.of(UNKNOWN, unknown.stream()));
    }

    /** Runs a check and lists its failure as a problem. A check that fails, for example just after startup, must not hide the other results. */
    private void check(Supplier<List<ProblemList>> check) {
        try {
            lists.addAll(check.get());
        } catch (OperationException e) {
            unknown.add(new Point(Texts.of("Overview", "unknown", e.getMessage()), Pages.health(), false));
        }
    }

    /** Checks the result of an operation that a hung broker can delay for long. */
    private <T> void checkGroups(CompletionStage<T> operation, Function<T, List<ProblemList>> problems) {
        check(() -> cluster.await(operation).map(problems).orElseGet(() -> {
            unknown.add(new Point(Texts.of("Overview", "groups.late"), Pages.brokers(), false));
            return List.of();
        }));
    }

    private List<ProblemList> deadLetterProblems() {
        DeadLetterTotals totals = deadLetters.totals(me.caller(), me.limits());
        openDeadLetters = totals.all();
        return DeadLetterPoints.of(totals, me.isReader());
    }

    private void checkUncommitted(List<BrokerProblem> problems) {
        Set<String> suspects = problems.stream().filter(problem -> problem.kind() == Kind.NO_COMMITTED_OFFSET).map(BrokerProblem::group)
                .collect(Collectors.toSet());
        if (!suspects.isEmpty()) {
            checkGroups(groups.overview(me.caller(), new GroupQuery(FIRST_PAGE, "", GroupQuery.Order.LAG, /* descending */ true),
                    me.limits().and(new NameLimits(topic -> true, suspects::contains))), page -> List.of(GroupPoints.uncommitted(page)));
        }
    }

    /** Waits for an operation, and notes the brokers that its result lacks. */
    private <T> T await(CompletionStage<T> operation, Function<T, List<MissingBroker>> lacking) {
        T result = Await.result(operation);
        missing.addAll(lacking.apply(result));
        return result;
    }

    /** Reads a part of a result that another check has waited for. It is empty if that operation has failed or was late. */
    private static <T, E> List<E> resultSoFar(CompletionStage<T> operation, Function<T, List<E>> part) {
        return operation.toCompletableFuture().thenApply(part).exceptionally(failed -> List.of()).getNow(List.of());
    }

    private List<ProblemList> brokerProblems(ByBroker<List<BrokerProblem>> reported) {
        missing.addAll(reported.missing());
        List<ProblemList> found = new ArrayList<>(new BrokerPoints(cluster.getLocalBroker()).of(reported));
        Cluster described = cluster.getCluster();
        if (described != null && (described.controller() < 0 || isSilent(described.controller(), reported.missing()))) {
            found.add(ProblemList.of("controller", new Point(Texts.of("Overview", "controller.silent"), Pages.brokers(), false)));
        }
        return found;
    }

    private static boolean isSilent(int broker, List<MissingBroker> missing) {
        return missing.contains(new MissingBroker(broker, Reason.NO_RESPONSE)) || missing.contains(new MissingBroker(broker, Reason.OFFLINE));
    }

    /** A standalone broker sends no heartbeats, so only its health check knows of an outage. */
    private void addDatabaseFailure() {
        String id = BrokerPoints.id(Kind.METADATA_DATABASE_UNAVAILABLE);
        if (lists.stream().noneMatch(list -> list.id().equals(id))) {
            lists.add(ProblemList.of(id, new Point(Texts.of("Health", "database.unavailable", getDatabaseFailure()), Pages.health(), true)));
        }
    }
}
