package org.milena.broker;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.milena.broker.access.AccessControl;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cache.store.CacheLink;
import org.milena.broker.cache.store.CachedChunkApi;
import org.milena.broker.cache.store.PeerCaches;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.Membership;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.InterBrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.role.Controllership;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.cluster.ControllerApis;
import org.milena.broker.handler.cluster.EnvelopeApi;
import org.milena.broker.handler.cluster.InterBrokerTransactionApis;
import org.milena.broker.handler.cluster.ShareStateApi;
import org.milena.broker.handler.member.BrokerAuthenticator;
import org.milena.broker.handler.transaction.NameClaims;
import org.milena.broker.handler.transaction.RemoteNameLookup;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.handler.transaction.ServerNameCheck;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.ClusterProbe;
import org.milena.broker.health.HeartbeatStatus;
import org.milena.broker.health.MemberHealth;
import org.milena.broker.health.MemberStopCheck;
import org.milena.broker.health.OutOfService;
import org.milena.broker.health.StandbyWatch;
import org.milena.broker.health.UnwritablePartitions;
import org.milena.broker.housekeeping.Housekeeping;
import org.milena.broker.metadata.BrokerSecurity;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metrics.LeaderOffsets;
import org.milena.broker.network.peer.PeerLinks;
import org.milena.broker.operation.Operations;
import org.milena.broker.platform.Caching;
import org.milena.broker.registry.SchemaAppends;
import org.milena.broker.replication.FlushRequests;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.Handovers;
import org.milena.broker.replication.LeaderContext;
import org.milena.broker.replication.LeaderLease;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaFetchers;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.ReplicaRepairs;
import org.milena.broker.replication.ReplicationQuota;
import org.milena.broker.replication.TailComparison;
import org.milena.broker.replication.TransactionPartitionRouter;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.ProducerIds;
import org.milena.broker.transaction.RemoteCoordinators;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.broker.transaction.TransactionMarkers;
import org.milena.broker.transaction.TransactionTopic;

/**
 * A member of a cluster. It owns the connections to the other brokers, the heartbeat loop, and this broker's part as the controller or as a follower
 * of its metadata. The constructor registers the broker as starting, and it leads nothing until it is {@linkplain #activate active} and elected.
 */
final class Clustered implements Topology {

    private static final System.Logger LOG = System.getLogger(Clustered.class.getName());
    /** How long appended records wait for the ISR: the default {@code request.timeout.ms} of Kafka's clients. */
    private static final long COMMIT_TIMEOUT_MS = 30_000;

    private final BrokerContext context;
    private final int nodeId;
    private final Supplier<MetadataImage> image;
    private final MemberStore store;
    private final byte[] secret;
    private final InterBrokerSender peers;
    private final BrokerSecurity security;
    private final SegmentCache cache;
    private final CacheLink cacheLink;
    private final Caching.Replication cacheReplication;
    private final ReplicationQuota followerQuota;
    private final ReplicaManager replicas;
    private final TopicAdministration topics;
    private final UnwritablePartitions unwritable;
    private final StandbyWatch standby;
    private final MemberHealth health;
    private final Controllership controllership;
    private final Membership membership;
    /** The peers and the controller wake the loop, which in turn depends on them. */
    private final Deferred<HeartbeatLoop> heartbeats = new Deferred<>("heartbeats");
    private final ReplicaRepairs.Environment repairs;
    private final AtomicBoolean leaving = new AtomicBoolean();

    Clustered(BrokerContext context, LogStage logs, String clusterId, Function<ReplicaManager, TopicAdministration> administration,
              MemberStore store) {
        this.context = context;
        this.store = store;
        context.clock().awaitReference();
        nodeId = context.nodeId();
        image = context.metadata()::image;
        List<byte[]> secrets = store.secrets();
        secret = secrets.get(0);
        Timer timer = logs.network().timer();
        Executor cachePackets = context.pool("cache-packets", 1);
        peers = logs.network().newPeers(image, secrets, broker -> heartbeats.ifStarted().ifPresent(loop -> loop.connectionRefused(broker)));
        InterBrokerConfig interBroker = InterBrokerConfig.of(context.config().get());
        interBroker.warnings().forEach(warning -> LOG.log(Level.WARNING, warning));
        Optional<PeerLinks> links = logs.network().peerLinks();
        security = links.map(own -> new BrokerSecurity(own.fingerprint(), interBroker.listener(), interBroker.requiresTls(),
                interBroker.plaintextOnly())).orElse(BrokerSecurity.NONE);
        links.ifPresent(own -> context.metrics().observeLinks(own::encryption));
        cacheLink = new CacheLink(nodeId, peers, image, cachePackets);
        cache = logs.caching().cache();
        cache.setPeers(new PeerCaches(nodeId, peers, image, timer, context.clock(),
                context.config().get().intValue("milena.segment.cache.peer.timeout.ms")));

        int sessionTimeoutMs = context.config().get().brokerSessionTimeoutMs();
        LeaderLease lease = new LeaderLease(context.clock());
        HeartbeatStatus status = new HeartbeatStatus(context.clock(), sessionTimeoutMs);
        followerQuota = ReplicationQuota.ofFollowers(context.config(), image, context.clock());
        context.metadata().addFollower(new Handovers(nodeId, lease, peers, timer)); // before the follower that assigns the replicas' roles
        replicas = newReplicaManager(logs, lease, timer);
        unwritable = new UnwritablePartitions(replicas, status, this::lastSeenMembers, context.config(), this::ping);
        Executor probes = context.pool("database-probe", 1);
        standby = new StandbyWatch(store, probes, () -> lastSeenMembers().size() > 1);
        health = new MemberHealth(replicas, status, unwritable, newStopCheck(status, probes, timer), standby);
        topics = administration.apply(replicas);
        cacheReplication = logs.caching().replicate(cacheLink, image, logs.manager());

        controllership = topics.join(clusterId, store.view().members(), logs.lastStop(), replicas, peers, timer, this::wakeHeartbeats);
        logs.manager().directories().forEach(directory -> directory.damage().expectComparisons());
        repairs = new ReplicaRepairs.Environment(logs.manager(), replicas, peers, () -> new Follower(nodeId, topics.incarnation()),
                controllership::reportReplicas);
        membership = new Membership(store, nodeId, topics.incarnation(), sessionTimeoutMs, context.clock(), controllership);
        register(Member.State.STARTING, List.of());
        heartbeats.set(context.resources().add(new HeartbeatLoop(context, membership, lease, status, controllership::heartbeatApplied,
                before -> controllership.catchUp().thenRun(() -> health.rejoined(before)))));
        wakeHeartbeats();
    }

    private ReplicaManager newReplicaManager(LogStage logs, LeaderLease lease, Timer timer) {
        BrokerConfig config = context.config().get();
        long maxLagMs = config.longValue("replica.lag.time.max.ms");
        LeaderContext leader = new LeaderContext(nodeId, context.clock(), change -> controllership.propose(change),
                () -> maxLagMs, new FlushRequests(peers), lease,
                ReplicationQuota.ofLeaders(context.config(), image, context.clock()), () -> topics.features().isSupported(Feature.RECONCILIATION));
        ReplicaFetchers fetchers = new ReplicaFetchers(() -> new Follower(nodeId, topics.incarnation()),
                ReplicaFetchers.Limits.of(config, followerQuota), peers, timer, context.clock());
        return new ReplicaManager(logs.manager(), logs.diskSpace(), context.metadata()::newest, leader, fetchers);
    }

    private MemberStopCheck newStopCheck(HeartbeatStatus status, Executor blocking, Timer timer) {
        ClusterProbe probe = new ClusterProbe(() -> CompletableFuture.runAsync(store::confirmWritable, blocking).thenCompose(written -> catchUp()),
                this::ping, timer, context.clock());
        ClusterProbe outOfService = new ClusterProbe(() -> CompletableFuture.completedFuture(null), new OutOfService(nodeId, peers)::confirmWith,
                timer, context.clock());
        return new MemberStopCheck(replicas, status, this::members, context.config(), probe, outOfService);
    }

    private void register(Member.State state, List<Address> addresses) {
        membership.register(new Member(nodeId, topics.incarnation(), 0, state, addresses, context.config().get().text("broker.rack"),
                Membership.LEVEL, addresses.isEmpty() ? BrokerSecurity.NONE : security));
    }

    /** A broker that requires TLS accepts plaintext only from a broker that may run an earlier release; a new one may not have been seen yet. */
    private boolean acceptsPlaintextFrom(int broker) {
        return !security.requiresTls() || !topics.features().isFinal(Feature.SECURITY)
                && members().stream().map(MemberStatus::member)
                        .noneMatch(member -> member.id() == broker && member.level() >= Feature.SECURITY.level());
    }

    private CompletableFuture<?> ping(int broker) {
        return controllership.ping(broker);
    }

    private void wakeHeartbeats() {
        heartbeats.ifStarted().ifPresent(HeartbeatLoop::wakeUp);
    }

    @Override
    public ReplicaManager replicas() {
        return replicas;
    }

    @Override
    public TopicAdministration topics() {
        return topics;
    }

    @Override
    public InterBrokerSender peers() {
        return peers;
    }

    @Override
    public ClusterHealth health() {
        return health;
    }

    @Override
    public List<MemberStatus> members() {
        return lastSeenMembers().stream().map(seen -> unwritable.isLost(seen.member().id()) ? new MemberStatus(seen.member(), false) : seen).toList();
    }

    private List<MemberStatus> lastSeenMembers() {
        return membership.members();
    }

    @Override
    public boolean unregister(int broker, long incarnation) {
        boolean removed = store.unregister(broker, incarnation);
        if (removed) {
            membership.onUnregistered(broker);
        }
        return removed;
    }

    @Override
    public long highestForeignProducerId() {
        return ProducerIds.latest(context.clock());
    }

    @Override
    public long fetchedBytes() {
        return followerQuota.totalBytes();
    }

    @Override
    public long uncleanElections() {
        return controllership.uncleanElections();
    }

    @Override
    public Map<List<Integer>, Integer> cacheMembers() {
        return cacheReplication.members();
    }

    @Override
    public LeaderOffsets leaderOffsets() {
        return LeaderOffsets.of(nodeId, image, peers);
    }

    @Override
    public CompletableFuture<Void> catchUp() {
        return controllership.catchUp();
    }

    @Override
    public TransactionRouting routeTransactions(TransactionMarkers markers, TransactionDurability durability) {
        TransactionPartitionRouter everywhere = new TransactionPartitionRouter(nodeId, image, replicas, markers, durability, peers);
        return new TransactionRouting(everywhere, everywhere,
                new RemoteCoordinators(nodeId, image, peers, () -> topics.internalTopic(TransactionTopic.NAME),
                        this::catchUp, topics.features()));
    }

    @Override
    public void scheduleReviews(Housekeeping housekeeping) {
        housekeeping.everySecond(() -> replicas.partitions().stream().filter(Partition::needsReview).forEach(partition -> {
            partition.reviewFollowers();
            partition.expireCommits(COMMIT_TIMEOUT_MS);
        }));
        housekeeping.everySecond(replicas::reviewReplication);
        housekeeping.everySecondInEachDirectory((directory, thread) -> new ReplicaRepairs(repairs, directory, thread)::step);
        housekeeping.everySecondInEachDirectory((directory, thread) -> new TailComparison(replicas, repairs.peers(), directory, thread)::step);
        housekeeping.everySecond(health::catchingUp);
        housekeeping.everySecond(unwritable::review);
        housekeeping.everySecond(standby::review);
    }

    @Override
    public void followUsers(AccessControl access) {
        access.enableClusterMode();
    }

    @Override
    public NameClaims nameClaims(ResourceManagerNames names) {
        return NameClaims.clustered(names, new RemoteNameLookup(nodeId, image, peers));
    }

    @Override
    public void registerInterBrokerApis(ApiRegistry apis, Operations operations, TransactionStage transactions) {
        BrokerAuthenticator members = new BrokerAuthenticator(nodeId, () -> image.get().clusterId(), secret, security.fingerprint(),
                this::acceptsPlaintextFrom,
                context.clock());
        operations.register(apis);
        apis.register(members.api());
        apis.register(EnvelopeApi.api());
        apis.register(cacheLink.api());
        apis.register(CachedChunkApi.of(cache));
        apis.register(ShareStateApi.of(transactions.shareStates()));
        apis.register(new SchemaAppends(replicas).api());
        ControllerApis.register(apis, controllership::handle);
        InterBrokerTransactionApis.register(apis, replicas, transactions.durability(), transactions.coordinator(), transactions.names(),
                context.environment().server());
    }

    @Override
    public void activate(BrokerImage self, ProducerIds producerIds) {
        register(Member.State.ACTIVE, self.addresses());
        wakeHeartbeats();
        cacheReplication.start();
        producerIds.next((id, error) -> { }); // Allocates a block of ids, so that new producers can start during an outage of the database.
        String server = context.environment().server();
        if (server != null) {
            context.observe(new ServerNameCheck(nodeId, server, new RemoteNameLookup(nodeId, image, peers)));
        }
    }

    @Override
    public void leave(Timer timer) {
        if (leaving.compareAndSet(false, true)) {
            cacheReplication.stop();
            new ControlledShutdown(context, timer, () -> register(Member.State.STOPPED, List.of()), this::resign, controllership::notifyOtherBrokers,
                    heartbeats.get()).start();
        }
    }

    private void resign() {
        store.resign(nodeId, topics.incarnation());
        topics.leave();
    }
}
