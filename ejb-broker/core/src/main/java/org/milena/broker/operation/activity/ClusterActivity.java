package org.milena.broker.operation.activity;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.cluster.BrokerProblem;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.api.cluster.PendingCommits;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.security.RecentDenials;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.operation.acl.AclRequests;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.statistics.ActivityResponse;
import org.milena.broker.operation.statistics.ActivityResponse.Part;
import org.milena.broker.operation.statistics.ActivitySources;
import org.milena.broker.operation.statistics.Cached;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.transaction.TransactionActivity;
import org.milena.broker.time.BrokerClock;
import org.milena.common.config.ConfigProblem;
import org.milena.protocol.message.DescribeBrokerActivityRequestData;
import org.milena.protocol.message.DescribeBrokerActivityResponseData;
import org.milena.protocol.message.ListBrokerProblemsRequestData;
import org.milena.protocol.message.ListBrokerProblemsResponseData;
import org.milena.protocol.message.ListConfigWarningsRequestData;
import org.milena.protocol.message.ListConfigWarningsResponseData;

/**
 * Implements {@link ClusterMonitoring} with DescribeBrokerActivity and ListBrokerProblems, and responds to those requests of other brokers.
 * They carry no user's identity, so the caller is authorized here. Thread-safe.
 */
public final class ClusterActivity implements ClusterMonitoring {

    private final int nodeId;
    private final ActivitySources sources;
    private final TransactionActivity transactions;
    private final AclRequests acls;
    private final Authorizer authorizer;
    private final BrokerClock clock;
    private final Cached<ByBroker<BrokerSummary>> remoteSummaries;
    private final Cached<ByBroker<BrokerClients>> remoteClients;
    private final Cached<ByBroker<List<BrokerProblem>>> remoteProblems;
    private final Supplier<List<ConfigProblem>> configProblems;
    private final Cached<ByBroker<List<ConfigWarning>>> remoteConfigWarnings;

    public ClusterActivity(int nodeId, ActivitySources sources, PeerStatistics peers, TransactionActivity transactions, AclRequests acls,
                           Authorizer authorizer, BrokerClock clock, Supplier<List<ConfigProblem>> configProblems) {
        this.nodeId = nodeId;
        this.sources = sources;
        this.transactions = transactions;
        this.acls = acls;
        this.authorizer = authorizer;
        this.clock = clock;
        this.remoteSummaries = peers.query(Part.SUMMARY.request(), DescribeBrokerActivityResponseData.class,
                (broker, response) -> ActivityResponse.share(broker, response.gap(), ActivityMessages.summary(response, clock.millis())));
        this.remoteClients = peers.query(Part.CLIENTS.request(), DescribeBrokerActivityResponseData.class,
                (broker, response) -> ActivityResponse.share(broker, response.gap(), ActivityMessages.clients(response)));
        this.remoteProblems = peers.query(new ListBrokerProblemsRequestData(), ListBrokerProblemsResponseData.class,
                (broker, response) -> ActivityResponse.share(broker, response.gap(), ProblemMessages.problems(response)));
        this.configProblems = configProblems;
        this.remoteConfigWarnings = peers.query(new ListConfigWarningsRequestData(), ListConfigWarningsResponseData.class,
                (broker, response) -> ByBroker.of(broker, ConfigWarningMessages.warnings(response)));
    }

    @Override
    public CompletionStage<ByBroker<BrokerSummary>> summaries(Caller caller) {
        return collect(caller, "The brokers could not be described", remoteSummaries, this::localSummary);
    }

    @Override
    public CompletionStage<ByBroker<BrokerClients>> clients(Caller caller) {
        return collect(caller, "The clients could not be listed", remoteClients, this::localClients);
    }

    @Override
    public CompletionStage<ByBroker<List<BrokerProblem>>> problems(Caller caller) {
        return collect(caller, "The brokers could not be checked", remoteProblems, sources.problems()).thenApply(all -> {
            NameLimits limits = authorization(caller).nameLimits();
            SortedMap<Integer, List<BrokerProblem>> visible = new TreeMap<>(all.values());
            visible.replaceAll((broker, problems) -> limits == NameLimits.NONE ? problems : within(limits, problems));
            return new ByBroker<>(visible, all.missing());
        });
    }

    /** The reason of a failed check can name any partition. */
    private static List<BrokerProblem> within(NameLimits limits, List<BrokerProblem> problems) {
        return problems.stream().filter(problem -> problem.topic().isEmpty() || limits.topics().test(problem.topic()))
                .filter(problem -> problem.group().isEmpty() || limits.groups().test(problem.group()))
                .map(problem -> problem.kind() == BrokerProblem.Kind.CHECK_FAILED ? problem.withDetail("") : problem).toList();
    }

    private <T> CompletionStage<ByBroker<T>> collect(Caller caller, String failure, Cached<ByBroker<T>> remote, Supplier<T> local) {
        return Failures.wrap(failure, () -> {
            authorization(caller).require(Operation.CONNECT, Resource.CLUSTER);
            return remote.get().thenApply(ByBroker.of(nodeId, local.get())::and);
        });
    }

    @Override
    public CompletionStage<ClusterTransactions> transactions(Caller caller, ListQuery query) {
        return transactions(caller, query, any -> true);
    }

    @Override
    public CompletionStage<ClusterTransactions> transactions(Caller caller, ListQuery query, Predicate<UnfinishedTransaction> filter) {
        return Failures.wrap("Transactions can't be listed", () -> transactions.list(caller, authorization(caller), query, filter));
    }

    @Override
    public CompletionStage<PendingCommits> pendingCommits(Caller caller) {
        return Failures.wrap("The pending commits could not be listed",
                () -> CompletableFuture.completedFuture(visiblePendingCommits(authorization(caller))));
    }

    /** The rules are those of split transactions: a commit belongs to no topic or group, and its cause can quote data. */
    private PendingCommits visiblePendingCommits(Authorization user) {
        user.require(Operation.MONITOR, Resource.CLUSTER);
        if (user.nameLimits() != NameLimits.NONE) {
            return PendingCommits.NONE;
        }
        PendingCommits all = sources.pendingCommits().get();
        if (user.allows(Operation.READ, Resource.all(ResourceType.TOPIC))) {
            return all;
        }
        return new PendingCommits(all.commits().stream().map(PendingCommits.Commit::withoutCause).toList(), all.omitted());
    }

    private Authorization authorization(Caller caller) {
        return new Authorization(authorizer, Principal.of(caller));
    }

    @Override
    public CompletionStage<RecentDenials> denials(Caller caller) {
        return acls.denials(caller, /* current */ false);
    }

    @Override
    public CompletionStage<ByBroker<List<ConfigWarning>>> configWarnings(Caller caller) {
        return Failures.wrap("The config warnings could not be listed", () -> {
            authorization(caller).require(Operation.DESCRIBE_BROKER_CONFIGS, Resource.CLUSTER);
            return remoteConfigWarnings.get().thenApply(ByBroker.of(nodeId, localConfigWarnings())::and);
        });
    }

    /** Returns this broker's response to ListConfigWarnings. */
    public ListConfigWarningsResponseData configWarningsResponse() {
        return ConfigWarningMessages.response(localConfigWarnings());
    }

    @Override
    public CompletionStage<Long> remoteChanges() {
        return remoteSummaries.get().thenApply(summaries -> summaries.values().isEmpty() && summaries.missing().isEmpty() ? 0L
                : Objects.hash(summaries.missing(), summaries.rows((broker, summary) -> Stream.of(summary.changes()))));
    }

    /** Returns this broker's response to DescribeBrokerActivity. Must not be called on an event loop, because it visits every connection. */
    public CompletableFuture<DescribeBrokerActivityResponseData> respond(DescribeBrokerActivityRequestData request) {
        try {
            return switch (Part.of(request)) {
                case SUMMARY -> CompletableFuture.completedFuture(ActivityMessages.response(localSummary(), clock.millis()));
                case CLIENTS -> CompletableFuture.completedFuture(ActivityMessages.response(localClients()));
                case TRANSACTIONS -> transactions.respond();
            };
        } catch (BrokerNotAvailableException starting) { // failing a private request would close the connection, which other requests share
            return CompletableFuture.completedFuture(ActivityResponse.unavailable());
        }
    }

    /** Returns this broker's response to ListBrokerProblems. Must not be called on an event loop, because it visits every partition. */
    public ListBrokerProblemsResponseData respondWithProblems() {
        try {
            return ProblemMessages.response(sources.problems().get());
        } catch (BrokerNotAvailableException starting) {
            return ProblemMessages.unavailable();
        }
    }

    private BrokerSummary localSummary() {
        Monitoring monitoring = sources.monitoring().get();
        return new BrokerSummary(monitoring.changes(), monitoring.traffic().samples(), sources.security().listeners(), monitoring.certificates());
    }

    private List<ConfigWarning> localConfigWarnings() {
        return configProblems.get().stream().map(ConfigWarningMessages::warning).toList();
    }

    private BrokerClients localClients() {
        Clients libraries = sources.monitoring().get().clients();
        return new BrokerClients(sources.security().listeners(), libraries, sources.security().connections());
    }
}
