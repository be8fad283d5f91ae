package org.milena.broker.operation.transaction;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.cluster.ClusterMonitoring.ClusterTransactions;
import org.milena.broker.api.cluster.ClusterMonitoring.CoordinatedTransaction;
import org.milena.broker.api.operation.ByBroker;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.MissingBroker;
import org.milena.broker.api.operation.MissingBroker.Reason;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.ActivityResponse;
import org.milena.broker.operation.statistics.ActivityResponse.Part;
import org.milena.broker.operation.statistics.Cached;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.transaction.UnfinishedTransactions.Entry;
import org.milena.broker.operation.transaction.UnfinishedTransactions.PartitionStates;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.broker.transaction.UnfinishedState;
import org.milena.protocol.message.DescribeBrokerActivityResponseData;

/**
 * Lists the unfinished transactions of all coordinators for the console. Unlike {@link TransactionRequests#unfinished}, it does not wait for a hung
 * broker or fail without it, but returns the transactions of the others. Thread-safe.
 */
public final class TransactionActivity {

    private final int nodeId;
    private final RequestRouter router;
    private final PeerStatistics peers;
    private final Supplier<TransactionCoordinator> coordinator;
    private final Executor executor;
    private final UnfinishedTransactions unfinished;
    private final Cached<ByBroker<CoordinatorShare>> remote;

    /** @param executor converts the coordinator's results, so that its threads are not delayed */
    public TransactionActivity(int nodeId, RequestRouter router, CoordinatorClient coordinators, PeerStatistics peers,
                               Supplier<TransactionCoordinator> coordinator, Executor executor) {
        this.nodeId = nodeId;
        this.router = router;
        this.peers = peers;
        this.coordinator = coordinator;
        this.executor = executor;
        this.unfinished = new UnfinishedTransactions(router, coordinators);
        this.remote = peers.query(Part.TRANSACTIONS.request(), DescribeBrokerActivityResponseData.class,
                (broker, response) -> ActivityResponse.share(broker, response.gap(), CoordinatorShare.read(response)));
    }

    /** Returns this broker's response to DescribeBrokerActivity. */
    public CompletableFuture<DescribeBrokerActivityResponseData> respond() {
        return coordinator.get().observeUnfinished().thenApplyAsync(local -> {
            DescribeBrokerActivityResponseData response = CoordinatorShare.of(local).response();
            return local.complete() ? response : response.setGap(Reason.COORDINATOR_UNAVAILABLE.name());
        }, executor);
    }

    /** Discards the cached transactions of other brokers, so that an operator sees the effect of an action at once. */
    public void invalidate() {
        remote.invalidate();
    }

    public CompletableFuture<ClusterTransactions> list(Caller caller, Authorization authorization, ListQuery query,
                                                       Predicate<UnfinishedTransaction> filter) {
        authorization.require(Operation.MONITOR, Resource.CLUSTER);
        return remote.get().thenCombineAsync(coordinator.get().observeUnfinished(), (others, local) ->
                        others.and(ByBroker.of(nodeId, CoordinatorShare.of(local))).and(unavailableCoordinators(local, others)), executor)
                .thenCompose(shares -> addEarlierReleases(caller, shares)).thenCompose(shares -> page(caller, authorization, query, filter, shares));
    }

    /** Names this broker if it is loading, and the replicas of the partitions of {@code __transaction_state} that have no leader. */
    private ByBroker<CoordinatorShare> unavailableCoordinators(UnfinishedState local, ByBroker<CoordinatorShare> others) {
        TopicImage topic = router.image().topic(TransactionTopic.NAME);
        Stream<Integer> leaderless = topic == null ? Stream.of()
                : topic.partitions().stream().filter(partition -> partition.leader() < 0).flatMap(partition -> partition.replicas().stream());
        return ByBroker.without(Stream.concat(leaderless, local.complete() ? Stream.of() : Stream.of(nodeId))
                .filter(id -> others.missing().stream().noneMatch(missing -> missing.id() == id))
                .map(id -> new MissingBroker(id, Reason.COORDINATOR_UNAVAILABLE)).toList());
    }

    /** Queries the brokers of an earlier release by the requests that they support, so that their transactions stay visible during an upgrade. */
    private CompletableFuture<ByBroker<CoordinatorShare>> addEarlierReleases(Caller caller, ByBroker<CoordinatorShare> shares) {
        List<Integer> earlier = ids(shares.missing(), Reason.EARLIER_RELEASE);
        if (earlier.isEmpty()) {
            return CompletableFuture.completedFuture(shares);
        }
        CompletableFuture<List<WaitingBranch>> branches = TransactionRequests.listBranches(router, caller);
        return peers.<CoordinatorShare>gather(earlier, id -> branches.thenCompose(all ->
                UnfinishedTransactions.fetchUnfinished(caller, router.broker(id)).thenApply(states -> ByBroker.of(id,
                        new CoordinatorShare(states, all.stream().filter(branch -> coordinatorOf(branch) == id).toList())))))
                .thenApply(found -> new ByBroker<>(shares.and(found).values(),
                        shares.missing().stream().filter(missing -> !found.values().containsKey(missing.id())).toList()));
    }

    private int coordinatorOf(WaitingBranch branch) {
        return leaderOf(new TopicPartition(TransactionTopic.NAME, coordinator.get().partitionFor(branch.transactionalId())));
    }

    /** Returns -1 if the partition is deleted or has no leader. */
    private int leaderOf(TopicPartition partition) {
        TopicImage topic = router.image().topic(partition.topic());
        return topic == null || partition.partition() >= topic.partitions().size() ? -1 : topic.partitions().get(partition.partition()).leader();
    }

    private CompletableFuture<ClusterTransactions> page(Caller caller, Authorization authorization, ListQuery query,
                                                        Predicate<UnfinishedTransaction> filter, ByBroker<CoordinatorShare> shares) {
        // While a coordinator moves, a cached share and a current one may both have a transaction. It is listed once.
        Map<List<Object>, Coordinated> all = new HashMap<>();
        shares.values().forEach((broker, share) -> {
            CoordinatorShare visible = share.visibleTo(authorization);
            UnfinishedTransactions.merge(visible.states(), visible.branches()).forEach(entry -> all.put(
                    List.of(entry.transaction().transactionalId(), entry.transaction().since()), new Coordinated(broker, entry)));
        });
        String search = query.search().toLowerCase(Locale.ROOT);
        List<Coordinated> matching = all.values().stream().filter(each -> UnfinishedTransactions.matches(each.entry().transaction(), search))
                .filter(each -> filter.test(each.entry().transaction()))
                .sorted(Comparator.comparing(Coordinated::entry, UnfinishedTransactions.OLDEST_FIRST)).toList();
        int inDoubt = (int) matching.stream().filter(each -> each.entry().transaction().state() == UnfinishedTransaction.State.IN_DOUBT).count();
        List<Coordinated> onPage = matching.stream().skip(query.from()).limit(query.size()).toList();
        return describeLeaders(caller, onPage, ids(shares.missing(), Reason.NO_RESPONSE)).thenApply(leaders -> {
            PartitionStates states = leaders.values().values().stream().reduce(PartitionStates.NONE, PartitionStates::and);
            return new ClusterTransactions(new Page<>(onPage.stream().map(each -> new CoordinatedTransaction(each.broker(),
                    UnfinishedTransactions.withBlocked(each.entry(), states))).toList(), matching.size()), inDoubt,
                    shares.and(ByBroker.without(leaders.missing())).missing());
        });
    }

    private record Coordinated(int broker, Entry entry) {
    }

    /** Requests the state of the transactions' partitions from their leaders, except those that have just failed to respond. */
    private CompletableFuture<ByBroker<PartitionStates>> describeLeaders(Caller caller, List<Coordinated> transactions, List<Integer> hung) {
        Map<Integer, Set<TopicPartition>> byLeader = transactions.stream().flatMap(each -> each.entry().partitions().stream())
                .collect(Collectors.groupingBy(this::leaderOf, Collectors.toSet()));
        List<Integer> others = byLeader.keySet().stream().filter(id -> id >= 0 && id != nodeId && !hung.contains(id)).toList();
        IntFunction<CompletableFuture<ByBroker<PartitionStates>>> describe = id ->
                unfinished.describe(caller, byLeader.getOrDefault(id, Set.of())).thenApply(states -> ByBroker.of(id, states));
        return peers.gather(others, describe).thenCombine(describe.apply(nodeId), ByBroker::and);
    }

    private static List<Integer> ids(List<MissingBroker> brokers, Reason reason) {
        return brokers.stream().filter(broker -> broker.reason() == reason).map(MissingBroker::id).toList();
    }
}
