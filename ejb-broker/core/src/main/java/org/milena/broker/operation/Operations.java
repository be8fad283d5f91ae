package org.milena.broker.operation;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.cluster.ClusterMonitoring;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.JmsOperations;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.authorizer.AclAuthorizer;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.group.GroupActivity;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.queue.QueueBrowsers;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.operation.acl.AclRequests;
import org.milena.broker.operation.acl.DenialMessages;
import org.milena.broker.operation.activity.ClusterActivity;
import org.milena.broker.operation.broker.BrokerRequests;
import org.milena.broker.operation.broker.MembershipRequests;
import org.milena.broker.operation.broker.ReplicationReport;
import org.milena.broker.operation.config.QuotaRequests;
import org.milena.broker.operation.finish.FinishEnvironment;
import org.milena.broker.operation.finish.FinishRecordsApi;
import org.milena.broker.operation.finish.FinishRequests;
import org.milena.broker.operation.group.GroupListeners;
import org.milena.broker.operation.group.GroupRequests;
import org.milena.broker.operation.group.RetentionReport;
import org.milena.broker.operation.group.ShareGroupRequests;
import org.milena.broker.operation.group.ShareLoads;
import org.milena.broker.operation.group.ShareStatistics;
import org.milena.broker.operation.group.WaitingRecordLoader;
import org.milena.broker.operation.jms.JmsRequests;
import org.milena.broker.operation.jms.QueueRequests;
import org.milena.broker.operation.lag.LagHistories;
import org.milena.broker.operation.lag.LagSampler;
import org.milena.broker.operation.overview.CoordinatedShareGroups;
import org.milena.broker.operation.overview.GroupLagCache;
import org.milena.broker.operation.overview.Overviews;
import org.milena.broker.operation.record.BacklogLookup;
import org.milena.broker.operation.record.RecordRequests;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.LocalBrokerTarget;
import org.milena.broker.operation.routing.RemoteBrokerTarget;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.CacheMessages;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.statistics.StalledMessages;
import org.milena.broker.operation.statistics.StatisticsMessages;
import org.milena.broker.operation.statistics.StatisticsSources;
import org.milena.broker.operation.statistics.TopicStatistics;
import org.milena.broker.operation.tiered.BrokerShare;
import org.milena.broker.operation.tiered.TieredStorageReport;
import org.milena.broker.operation.topic.TopicRequests;
import org.milena.broker.operation.transaction.TransactionActivity;
import org.milena.broker.operation.transaction.TransactionRequests;
import org.milena.broker.retention.RetentionMessages;
import org.milena.broker.retention.RetentionOffsets;
import org.milena.broker.retention.SkipCounter;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.DescribeBrokerActivityRequestData;
import org.milena.protocol.message.DescribeLagHistoryRequestData;
import org.milena.protocol.message.DescribeListenersRequestData;
import org.milena.protocol.message.RetentionOffsetsRequestData;
import org.milena.protocol.message.ShareGroupStatisticsRequestData;

/**
 * The entry point of the operations layer. An operation is an administrative action, such as creating a topic, that the web console or other code in
 * the application server calls in-process. This class creates this broker's implementation of each operations interface, and serves the statistics
 * that other brokers request for their own operations.
 *
 * <p>An operation is sent as the corresponding Kafka request, so it is validated, authorized and audited by the same code as a client's request. The
 * overviews of topics and groups are read from memory instead, and filtered by the caller's {@link NameLimits}.
 *
 * <p>Any thread may call an operation. Responses are processed on the response executor, so a slow callback delays other operations but no Kafka
 * client. A failed operation completes with an {@link org.milena.broker.api.operation.OperationException}.
 */
public final class Operations implements AutoCloseable {

    private final int nodeId;
    private final LocalBrokerTarget localBroker;
    private final RequestRouter router;
    private final TopicOperations topics;
    private final BrokerOperations brokers;
    private final TransactionOperations transactions;
    private final GroupOperations groups;
    private final ShareStatistics shareStatistics;
    private final ShareGroupOperations shareGroups;
    private final RecordOperations records;
    private final JmsRequests jms;
    private final QueueOverviews queues;
    private final Function<QueueBrowsers, FinishEnvironment> finishing;
    private final AclAuthorizer authorizer;
    private final AclRequests acls;
    private final QuotaRequests quotas;
    private final StatisticsSources sources;
    private final Executor responseExecutor;
    private final GroupLagCache lagCache;
    private final RetentionOffsets retentionOffsets;
    private final RetentionReport retention;
    private final LagSampler lagSampler;
    private final WaitingRecordLoader waitingLoader;
    private final LagHistories lagHistories;
    private final GroupListeners listeners;
    private final ClusterActivity activity;
    private final TieredStorageReport tiered;

    /**
     * @param registry         the APIs that serve clients
     * @param limits           returns the topics and groups that a caller may see in lists
     * @param eventLoops       supplies an event loop that never blocks on a disk
     * @param responseExecutor runs the callers' callbacks, which may be slow
     * @param sources          the components that this broker's statistics are read from
     * @param peers            the connections to the other brokers
     * @param cordonedBrokers  finds the brokers whose log directories are all cordoned
     * @param tieredShare      returns the sizes and problems of this broker's tiered storage
     */
    public Operations(ApiRegistry registry, Supplier<MetadataImage> metadata, Function<Caller, NameLimits> limits,
                      Supplier<BrokerConfig> config, Supplier<Executor> eventLoops, Executor responseExecutor, Timer timer, BrokerClock clock,
                      StatisticsSources sources, InterBrokerSender peers, AclAuthorizer authorizer,
                      Supplier<CompletableFuture<Set<Integer>>> cordonedBrokers, Supplier<BrokerShare> tieredShare) {
        this.nodeId = config.get().nodeId();
        this.localBroker = new LocalBrokerTarget(registry, eventLoops, responseExecutor, timer);
        this.router = new RequestRouter(registry, metadata, limits, nodeId, localBroker,
                id -> new RemoteBrokerTarget(id, localBroker, peers), sources.features());
        this.sources = sources;
        this.responseExecutor = responseExecutor;
        PeerStatistics peerStatistics = new PeerStatistics(metadata, nodeId, peers, responseExecutor, localBroker::delay, sources.members(), clock);
        CoordinatedShareGroups coordinatedShares =
                new CoordinatedShareGroups(sources.groups(), responseExecutor, localBroker::delay, metadata, clock);
        this.lagCache = new GroupLagCache(metadata, sources.groups(), coordinatedShares, sources.replicas(), responseExecutor, localBroker::delay,
                clock, peerStatistics);
        this.tiered = new TieredStorageReport(nodeId, metadata, tieredShare, peerStatistics, clock);
        Overviews overviews = new Overviews(metadata, sources, lagCache, tiered);
        // Plans and their callers' callbacks must not run on the thread that reads the metadata.
        Supplier<CompletableFuture<Set<Integer>>> cordoned = () -> cordonedBrokers.get().whenCompleteAsync((ids, error) -> { }, responseExecutor);
        this.topics = new TopicRequests(router, overviews, config, cordoned);
        this.brokers = new BrokerRequests(router, new MembershipRequests(router, nodeId, sources, peerStatistics),
                new ReplicationReport(router, config, sources, peerStatistics), localBroker::delay, cordoned);
        CoordinatorClient coordinators = new CoordinatorClient(router, localBroker::delay);
        TransactionActivity transactionActivity =
                new TransactionActivity(nodeId, router, coordinators, peerStatistics, () -> sources.activity().transactions(), responseExecutor);
        this.transactions = new TransactionRequests(router, coordinators, transactionActivity::invalidate);
        this.retentionOffsets = new RetentionOffsets(nodeId, metadata, sources.replicas(), sources.groups(), peers);
        SkipCounter skips = new SkipCounter(retentionOffsets::deletions, clock);
        this.retention = new RetentionReport(sources.replicas(), skips, peerStatistics, clock);
        this.lagSampler = new LagSampler(() -> FutureUtils.concat(sources.groups().activity(), sampleShareGroups(coordinatedShares)),
                new BacklogLookup(router)::describeAvailable, skips, responseExecutor, clock);
        this.lagHistories = new LagHistories(lagSampler, peerStatistics);
        this.listeners = new GroupListeners(router, coordinators, nodeId, sources.listeners(), peers, authorizer, responseExecutor);
        GroupRequests groupRequests = new GroupRequests(router, coordinators, overviews, lagHistories, listeners, retention);
        this.groups = groupRequests;
        this.shareStatistics = new ShareStatistics(sources.sharePartitions(), coordinatedShares, peerStatistics);
        this.records = new RecordRequests(router, clock);
        this.shareGroups = new ShareGroupRequests(router, coordinators, groupRequests, shareStatistics, new FinishRequests(router, records));
        this.finishing = browsers -> new FinishEnvironment(router, CoordinatorClient.forIdempotentRequests(router, localBroker::delay), records,
                groups, browsers, config, clock, responseExecutor);
        this.waitingLoader = new WaitingRecordLoader(metadata, coordinatedShares, shareGroups);
        this.quotas = new QuotaRequests(router, sources.throttled(), peerStatistics);
        this.jms = new JmsRequests(router, overviews, shareStatistics, topics, groups, shareGroups, records, authorizer, localBroker::delay,
                config);
        this.queues = new QueueRequests(router, jms, overviews, new ShareLoads(router, shareStatistics, peerStatistics));
        this.authorizer = authorizer;
        this.acls = new AclRequests(router, nodeId, authorizer, peerStatistics);
        this.activity = new ClusterActivity(nodeId, sources.activity(), peerStatistics, transactionActivity, acls, authorizer, clock,
                () -> config.get().problems());
    }

    /** Registers FinishRecords, which is served by sending other requests. */
    public void registerFinishRecords(ApiRegistry registry, QueueBrowsers browsers) {
        registry.register(new FinishRecordsApi(finishing.apply(browsers)).api());
    }

    private CompletableFuture<List<GroupActivity>> sampleShareGroups(CoordinatedShareGroups coordinated) {
        return coordinated.all().thenApply(all -> {
            waitingLoader.load(all);
            return coordinated.activity(all);
        });
    }

    /** Registers the inter-broker APIs with which other brokers collect this broker's statistics. A standalone broker does not need them. */
    public void register(ApiRegistry registry) {
        registry.register(api(PrivateApiKey.TOPIC_STATISTICS, () -> CompletableFuture.supplyAsync(() ->
                StatisticsMessages.topicsResponse(TopicStatistics.collectLocal(sources.replicas(), sources.rates())), responseExecutor)));
        registry.register(api(PrivateApiKey.GROUP_STATISTICS, () ->
                lagCache.localGroups().thenApply(local -> StatisticsMessages.groupsResponse(local.values(), local.complete()))));
        registry.register(api(PrivateApiKey.CACHE_STATISTICS, () ->
                CompletableFuture.completedFuture(CacheMessages.response(nodeId, sources.cache().get()))));
        registry.register(api(PrivateApiKey.LIST_DENIALS, () ->
                CompletableFuture.supplyAsync(() -> DenialMessages.response(nodeId, authorizer.openDenials()), responseExecutor)));
        registry.register(api(PrivateApiKey.LIST_THROTTLED_CLIENTS, () ->
                CompletableFuture.supplyAsync(quotas::localResponse, responseExecutor)));
        registry.register(api(PrivateApiKey.LIST_STALLED_FOLLOWERS, () ->
                CompletableFuture.supplyAsync(() -> StalledMessages.response(StalledMessages.local(sources.replicas())), responseExecutor)));
        registry.register(api(PrivateApiKey.LIST_BROKER_PROBLEMS, () ->
                CompletableFuture.supplyAsync(activity::respondWithProblems, responseExecutor)));
        registry.register(api(PrivateApiKey.RETENTION_OFFSETS, (RetentionOffsetsRequestData request) -> retentionOffsets.respond(request)));
        registry.register(api(PrivateApiKey.DESCRIBE_RETENTION, () ->
                CompletableFuture.supplyAsync(() -> RetentionMessages.response(retention.local()), responseExecutor)));
        registry.register(api(PrivateApiKey.DESCRIBE_TIERED_STORAGE, () -> CompletableFuture.supplyAsync(tiered::respond, responseExecutor)));
        registry.register(api(PrivateApiKey.DESCRIBE_LAG_HISTORY, (DescribeLagHistoryRequestData request) ->
                CompletableFuture.supplyAsync(() -> lagHistories.respond(request), responseExecutor)));
        registry.register(Api.<ShareGroupStatisticsRequestData>interBroker(PrivateApiKey.SHARE_GROUP_STATISTICS,
                (context, request) -> reply(context, shareStatistics.respond(request, context.apiVersion()))));
        registry.register(api(PrivateApiKey.DESCRIBE_LISTENERS, (DescribeListenersRequestData request) ->
                CompletableFuture.supplyAsync(() -> listeners.respond(request), responseExecutor)));
        registry.register(api(PrivateApiKey.DESCRIBE_BROKER_ACTIVITY, (DescribeBrokerActivityRequestData request) ->
                CompletableFuture.completedFuture(request).thenComposeAsync(activity::respond, responseExecutor)));
        registry.register(api(PrivateApiKey.LIST_CONFIG_WARNINGS, () -> CompletableFuture.completedFuture(activity.configWarningsResponse())));
    }

    private static Api<ApiMessage, ApiMessage> api(PrivateApiKey key, Supplier<CompletableFuture<? extends ApiMessage>> response) {
        return api(key, request -> response.get());
    }

    private static <Q extends ApiMessage> Api<Q, ApiMessage> api(PrivateApiKey key, Function<Q, CompletableFuture<? extends ApiMessage>> response) {
        return Api.interBroker(key, (context, request) -> reply(context, response.apply(request)));
    }

    private static void reply(RequestContext context, CompletableFuture<? extends ApiMessage> response) {
        response.whenComplete((data, error) -> {
            if (error == null) {
                context.reply(data);
            } else {
                context.fail(Errors.maybeUnwrapException(error));
            }
        });
    }

    /** Samples the lag of this broker's groups, and has their waiting records loaded. Must be called about once a second; does not block. */
    public void tick() {
        waitingLoader.tick();
        lagSampler.tick();
    }

    /** For operations that are implemented outside this layer. */
    public RequestRouter router() {
        return router;
    }

    public RetentionReport retention() {
        return retention;
    }

    public LagSampler lagSampler() {
        return lagSampler;
    }

    public AclOperations acls() {
        return acls;
    }

    public TopicOperations topics() {
        return topics;
    }

    public RecordOperations records() {
        return records;
    }

    public QuotaOperations quotas() {
        return quotas;
    }

    public GroupOperations groups() {
        return groups;
    }

    public ShareGroupOperations shareGroups() {
        return shareGroups;
    }

    public QueueOverviews queues() {
        return queues;
    }

    public JmsOperations jms() {
        return jms;
    }

    public TransactionOperations transactions() {
        return transactions;
    }

    public ClusterMonitoring cluster() {
        return activity;
    }

    public BrokerOperations brokers() {
        return brokers;
    }

    /** Fails all pending requests with BROKER_NOT_AVAILABLE. */
    @Override
    public void close() {
        localBroker.close();
    }
}
