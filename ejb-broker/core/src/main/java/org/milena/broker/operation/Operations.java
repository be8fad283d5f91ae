package org.milena.broker.operation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.security.AclOperations;
import org.milena.broker.api.security.QuotaOperations;
import org.milena.broker.authorizer.AclAuthorizer;
import org.milena.broker.cluster.Peers;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.Routing;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** All operations of one broker, by subject. */
public final class Operations implements AutoCloseable {

    private final int nodeId;
    private final LocalNode here;
    private final TopicOperations topics;
    private final BrokerOperations brokers;
    private final TransactionOperations transactions;
    private final GroupOperations groups;
    private final ShareStatistics shareStatistics;
    private final ShareGroupOperations shareGroups;
    private final RecordOperations records;
    private final AclAuthorizer authorizer;
    private final AclOperations acls;
    private final QuotaRequests quotas;
    private final LocalNumbers numbers;
    private final Executor answers;
    private final TopicReaders readers;
    private final LagSampler lagSampler;
    private final LagHistories lagHistories;
    private final GroupListeners listeners;

    /**
     * @param registry what clients are served by
     * @param limits   which topics and groups a caller may see in lists
     * @param config   this broker's
     * @param loops    gives an event loop that no disk ever blocks
     * @param answers  runs what callers do with answers, which may take its time
     * @param numbers  of this broker, for long lists
     * @param peers    the other brokers
     */
    public Operations(ApiRegistry registry, Supplier<MetadataImage> metadata, Function<Caller, NameLimits> limits,
                      Supplier<BrokerConfig> config,
                      Supplier<Executor> loops, Executor answers, Timer timer, BrokerClock clock, LocalNumbers numbers, Peers peers,
                      AclAuthorizer authorizer) {
        this.nodeId = config.get().nodeId();
        this.here = new LocalNode(registry, loops, answers, timer);
        Addresses addresses = new Addresses(registry, metadata, limits, nodeId, here, id -> new OtherNode(id, here, peers), numbers.features());
        this.numbers = numbers;
        this.answers = answers;
        ClusterNumbers others = new ClusterNumbers(metadata, nodeId, peers, answers, here::pause);
        CoordinatedShareGroups coordinatedShares = new CoordinatedShareGroups(numbers.groups(), answers, here::pause);
        this.readers = new TopicReaders(numbers.groups(), coordinatedShares, numbers.replicas(), answers, here::pause, clock, others);
        Overviews overviews = new Overviews(metadata, numbers, readers);
        this.topics = new TopicRequests(addresses, overviews, config);
        this.brokers = new BrokerRequests(addresses, new MemberRequests(addresses, nodeId, numbers, others),
                new ReplicationReport(addresses, config, numbers, others));
        Coordinators coordinators = new Coordinators(addresses, here::pause);
        this.transactions = new TransactionRequests(addresses, coordinators);
        this.lagSampler = new LagSampler(() -> Answers.concat(numbers.groups().activity(), coordinatedShares.activity()),
                new Backlogs(addresses)::available, answers, clock);
        this.lagHistories = new LagHistories(lagSampler, others);
        this.listeners = new GroupListeners(addresses, coordinators, nodeId, numbers.listeners(), peers, authorizer, answers);
        GroupRequests groupRequests = new GroupRequests(addresses, coordinators, overviews, lagHistories, listeners);
        this.groups = groupRequests;
        this.shareStatistics = new ShareStatistics(numbers.sharePartitions(), coordinatedShares, others);
        this.shareGroups = new ShareGroupRequests(addresses, coordinators, groupRequests, shareStatistics);
        this.quotas = new QuotaRequests(addresses, numbers.throttled(), others);
        this.records = new RecordRequests(addresses, clock);
        this.authorizer = authorizer;
        this.acls = new AclRequests(addresses, nodeId, authorizer, others);
    }

    /** Tells other brokers what their consoles show of this one. */
    public void register(ApiRegistry registry) {
        registry.register(api(PrivateApiKey.TOPIC_STATISTICS, () -> CompletableFuture.supplyAsync(() ->
                NumberMessages.topics(TopicNumbers.here(numbers.replicas(), numbers.rates())), answers)));
        registry.register(api(PrivateApiKey.GROUP_STATISTICS, () -> readers.ownGroups().thenApply(NumberMessages::groups)));
        registry.register(api(PrivateApiKey.CACHE_STATISTICS, () ->
                CompletableFuture.completedFuture(CacheMessages.answer(nodeId, numbers.cache().get()))));
        registry.register(api(PrivateApiKey.LIST_DENIALS, () ->
                CompletableFuture.supplyAsync(() -> DenialMessages.response(nodeId, authorizer.openDenials()), answers)));
        registry.register(api(PrivateApiKey.LIST_THROTTLED_CLIENTS, () -> CompletableFuture.supplyAsync(quotas::localResponse, answers)));
        registry.register(api(PrivateApiKey.LIST_STALLED_FOLLOWERS, () ->
                CompletableFuture.supplyAsync(() -> StalledMessages.response(StalledMessages.local(numbers.replicas())), answers)));
        registry.register(api(PrivateApiKey.DESCRIBE_LAG_HISTORY, request ->
                CompletableFuture.supplyAsync(() -> lagHistories.respond(request), answers)));
        registry.register(api(PrivateApiKey.SHARE_GROUP_STATISTICS, request -> shareStatistics.respond(request)));
        registry.register(api(PrivateApiKey.DESCRIBE_LISTENERS, request -> CompletableFuture.supplyAsync(() -> listeners.respond(request), answers)));
    }

    private static Api<StructMessage, StructMessage> api(PrivateApiKey key, Supplier<CompletableFuture<Struct>> response) {
        return api(key, request -> response.get());
    }

    private static Api<StructMessage, StructMessage> api(PrivateApiKey key, Function<Struct, CompletableFuture<Struct>> response) {
        return Api.interBroker(key, Routing.addressed(), (context, request) -> response.apply(request.struct()).whenComplete((struct, error) -> {
            if (error == null) {
                context.reply(new StructMessage(key, struct));
            } else {
                context.fail(error);
            }
        }));
    }

    /** Samples the lag of this broker's groups when a sample is due. To be called about once a second; does not block. */
    public void tick() {
        lagSampler.tick();
    }

    LagSampler lagSampler() {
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

    public TransactionOperations transactions() {
        return transactions;
    }

    public BrokerOperations brokers() {
        return brokers;
    }

    /** Fails what is not answered yet. */
    @Override
    public void close() {
        here.close();
    }
}
