package org.milena.broker;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.StaleBrokerEpochException;
import org.milena.broker.cache.store.CacheLink;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.Membership;
import org.milena.broker.cluster.PeerListener;
import org.milena.broker.cluster.Peers;
import org.milena.broker.cluster.RolledBackException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.Controllership;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.cluster.ControllerApis;
import org.milena.broker.handler.cluster.TransactionPartitionApis;
import org.milena.broker.handler.member.Members;
import org.milena.broker.health.HeartbeatStatus;
import org.milena.broker.health.MemberHealth;
import org.milena.broker.log.LastStop;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.peer.PeerClient;
import org.milena.broker.operation.Operations;
import org.milena.broker.replication.AppendGate;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.LeaderContext;
import org.milena.broker.replication.LeaderLease;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.PartitionRequests;
import org.milena.broker.replication.ReplicaFetchers;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.ReplicationQuota;
import org.milena.broker.replication.TransactionPartitions;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.OtherCoordinators;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.broker.transaction.TransactionMarkers;
import org.milena.broker.transaction.TransactionTopic;

/** What a broker has more when it has others beside it: connections to them, its beats, and its part as the controller or as one that follows him. */
final class ClusterParts implements PeerListener, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(ClusterParts.class.getName());

    /** For so long records wait for the in-sync replicas: Kafka's default of its clients' {@code request.timeout.ms}. */
    private static final long COMMIT_MS = 30_000;

    /** For so long a broker that stops waits for others to lead. */
    private static final long LEAVE_MS = 10_000;

    private static final int GOODBYES = 5;

    private final BrokerConfig config;
    private final BrokerClock clock;
    private final EventLoops loops;
    private final MetadataCache metadata;
    private final MemberStore store;
    private final ExecutorService lookups;
    private final byte[] secret;
    private final PeerClient peers;
    private final ExecutorService cachePackets;
    private final CacheLink cacheLink;
    private final Semaphore look = new Semaphore(0);
    private final LeaderLease lease;
    private final HeartbeatStatus heartbeats;
    private MemberHealth health;
    private ReplicationQuota followerQuota;
    private TopicAdministration topics;
    private TransactionDurability durability;
    private Controllership controllership;
    private volatile Membership membership;
    private volatile boolean closed;
    private Thread beating;

    ClusterParts(BrokerConfig config, BrokerClock clock, Function<String, ThreadFactory> threads, EventLoops loops, MetadataCache metadata,
            MemberStore store) {
        this.config = config;
        this.clock = clock;
        this.loops = loops;
        this.metadata = metadata;
        this.store = store;
        this.lookups = Executors.newSingleThreadExecutor(threads.apply("lookups"));
        this.secret = store.secret();
        this.peers = new PeerClient(new PeerClient.Settings(config.nodeId(), config.listeners().get(0).name(),
                config.intValue("socket.request.max.bytes")),
                loops, lookups, metadata::image, secret, this);
        this.cachePackets = Executors.newSingleThreadExecutor(threads.apply("cache-packets"));
        this.cacheLink = new CacheLink(config.nodeId(), peers, metadata::image, cachePackets);
        this.lease = new LeaderLease(clock);
        this.heartbeats = new HeartbeatStatus(clock);
        this.beating = threads.apply("membership").newThread(this::beat);
    }

    /** @param current with its dynamic values */
    ReplicaManager replicas(LogManager logs, AppendGate gate, Supplier<BrokerConfig> current) {
        followerQuota = ReplicationQuota.ofFollowers(current, metadata::image, clock);
        return new ReplicaManager(logs, gate, metadata::newest,
                new LeaderContext(config.nodeId(), clock, change -> controllership.propose(change), () -> config.longValue("replica.lag.time.max.ms"),
                        new PartitionRequests(peers), lease, ReplicationQuota.ofLeaders(current, metadata::image, clock)),
                new ReplicaFetchers(() -> new Follower(config.nodeId(), topics.incarnation()),
                        ReplicaFetchers.Limits.of(config, followerQuota), peers, loops.timer(), clock));
    }

    long uncleanElections() {
        return controllership.uncleanElections();
    }

    /** The bytes that this broker's followers have fetched. */
    long fetchedBytes() {
        return followerQuota.totalBytes();
    }

    /** Finds followers that have stopped asking, and lets those go who have waited for them too long. */
    static void review(Partition partition) {
        partition.reviewFollowers();
        partition.expireCommits(COMMIT_MS);
    }

    /** @param markers and durability of the partitions that this broker leads */
    TransactionPartitions transactionPartitions(ReplicaManager replicas, TransactionMarkers markers, TransactionDurability durability) {
        this.durability = durability;
        return new TransactionPartitions(config.nodeId(), metadata::image, replicas, markers, durability, peers);
    }

    OtherCoordinators otherCoordinators() {
        return new OtherCoordinators(config.nodeId(), metadata::image, peers, () -> topics.internalTopic(TransactionTopic.NAME));
    }

    /** From now on this broker follows the cluster's metadata. */
    void join(String clusterId, TopicAdministration administration, ReplicaManager replicas, LastStop lastStop) {
        topics = administration;
        health = new MemberHealth(replicas, heartbeats);
        controllership = topics.join(clusterId, store.view().members(), lastStop, replicas, peers, loops.timer(), look::release);
        membership = new Membership(store, config.nodeId(), topics.incarnation(), clock, controllership);
        register(Member.State.STARTING, List.of());
        beating.start();
    }

    /** @param operations what they can tell of this broker is told */
    void register(ApiRegistry registry, Operations operations, Broker broker) {
        Members members = new Members(config.nodeId(), () -> metadata.image().clusterId(), secret, clock);
        operations.register(registry, members);
        registry.register(members.api());
        registry.register(cacheLink.api(members));
        ControllerApis.register(registry, members, controllership::answer);
        TransactionPartitionApis.register(registry, members, broker.replicas(), durability, broker.transactions(), broker.names(),
                broker.environment().server());
    }

    List<Membership.Seen> members() {
        return membership.members();
    }

    void removed(int broker) {
        membership.removed(broker);
    }

    /** From {@link #join} on. */
    MemberHealth health() {
        return health;
    }

    CacheLink cacheLink() {
        return cacheLink;
    }

    Peers peers() {
        return peers;
    }

    /** The listeners are open: this broker can lead and follow. */
    void activate(BrokerImage self) {
        register(Member.State.ACTIVE, self.addresses());
        look.release();
    }

    /** Gives away what this broker leads and others can, so that clients find new leaders before this one is gone. */
    void leave() {
        if (controllership == null || closed) {
            return;
        }
        try {
            long deadline = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEAVE_MS);
            sayGoodbye();
            controllership.tellOthers();
            do { // the others lead from now on, and this broker's clients shall hear of it at once
                look.release();
                TimeUnit.MILLISECONDS.sleep(20);
            } while (leadsBesideOthers() && clock.nanoTime() - deadline < 0);
            store.resign(config.nodeId(), topics.incarnation());
            topics.leave();
            controllership.tellOthers();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "The others find out by themselves that this broker stops", e);
        }
    }

    /** Right after a restart of the database the first connections are dead. */
    private void sayGoodbye() throws InterruptedException {
        for (int attempt = 1;; attempt++) {
            try {
                register(Member.State.STOPPED, List.of());
                return;
            } catch (StaleBrokerEpochException e) {
                throw e;
            } catch (RuntimeException e) {
                if (attempt == GOODBYES) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    private boolean leadsBesideOthers() {
        return metadata.image().topicsById().values().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leader() == config.nodeId() && partition.isr().size() > 1);
    }

    private void register(Member.State state, List<Address> addresses) {
        membership.register(new Member(config.nodeId(), topics.incarnation(), 0, state, addresses, config.text("broker.rack"), Membership.LEVEL));
    }

    private void beat() {
        boolean isReachable = true;
        while (!closed) {
            try {
                long sinceNanos = clock.nanoTime();
                MetadataImage before = metadata.image();
                membership.beat();
                heartbeats.succeeded();
                lease.renew(sinceNanos, () -> controllership.catchUp().thenRun(() -> health.rejoined(before)));
                if (!isReachable) {
                    LOG.log(Level.INFO, "The metadata database is back");
                }
                isReachable = true;
                look.tryAcquire(Membership.INTERVAL_MS, TimeUnit.MILLISECONDS);
                look.drainPermits();
            } catch (RolledBackException e) {
                heartbeats.superseded();
                LOG.log(Level.ERROR, e.getMessage());
                return;
            } catch (StaleBrokerEpochException e) {
                heartbeats.superseded();
                LOG.log(Level.ERROR, "Another start of broker {0} has taken its place in the cluster: this one leads nothing any more. "
                        + "Give each server a node.id of its own", String.valueOf(config.nodeId()));
                return;
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                if (isReachable) {
                    LOG.log(Level.WARNING, "The metadata database can't be reached: leaders and in-sync replicas stay as they are until it is back. "
                            + "Partitions that this broker leads take records while a follower asks for them", e);
                }
                heartbeats.failed(e);
                isReachable = false;
                pause();
            }
        }
    }

    private void pause() {
        try {
            look.tryAcquire(Membership.INTERVAL_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            closed = true;
        }
    }

    @Override
    public void refused(int broker) {
        Membership known = membership;
        if (known != null) {
            known.refused(broker);
            look.release();
        }
    }

    @Override
    public void lost(int broker) {
        // it is connected to again at once, which tells more
    }

    /** Before the logs are closed. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        look.release();
        if (topics != null) {
            beating.join(TimeUnit.SECONDS.toMillis(10));
        }
        peers.close();
        Closing.stop(List.of(lookups, cachePackets), "lookups and cache-packets");
    }
}
