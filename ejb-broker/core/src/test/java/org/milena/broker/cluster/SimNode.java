package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.AbstractRequest;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.Controllership;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.handler.admin.AdminHandlers;
import org.milena.broker.handler.admin.UnregisterBrokerHandler;
import org.milena.broker.handler.cluster.ControllerApis;
import org.milena.broker.handler.fetch.FetchHandler;
import org.milena.broker.handler.member.Members;
import org.milena.broker.handler.offsets.ListOffsetsHandler;
import org.milena.broker.handler.offsets.OffsetForLeaderEpochHandler;
import org.milena.broker.handler.producer.DescribeProducersHandler;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.BootMark;
import org.milena.broker.log.CleanShutdown;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.Flushes;
import org.milena.broker.log.IncarnationMarks;
import org.milena.broker.log.LastStop;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.operation.LocalNumbers;
import org.milena.broker.operation.Operations;
import org.milena.broker.replication.AppendGate;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.LeaderContext;
import org.milena.broker.replication.LeaderLease;
import org.milena.broker.replication.PartitionFollower;
import org.milena.broker.replication.PartitionRequests;
import org.milena.broker.replication.ReplicaFetchers;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.ReplicationQuota;
import org.milena.broker.replication.TopicMetrics;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** One broker of the simulation: real logs on a simulated disk, real replication, controller and coordinators; no sockets and no threads. */
final class SimNode {

    private static final long COMMIT_MS = 30_000;
    private static final CleanerSettings CLEANER = new CleanerSettings(1 << 14, 0.9, 1 << 12, Double.MAX_VALUE);

    final int id;
    private final SimCluster cluster;
    private SimulatedDisk disk = new SimulatedDisk();
    private final InMemoryMetadataStore store;
    private final SlowStore slowStore;
    private SimThreads threads;
    private SimBlockingThread beats;
    private SimCoordinators coordinators;
    private FileLogManager logs;
    private int boots;
    /** It has lost records, and no controller has heard so. */
    private boolean hasUnreportedLoss;
    private boolean isCutFromStore;
    /** When it reached the metadata store again after it could not. */
    private long reachedNanos = Long.MIN_VALUE / 2;
    /** When it went on after it had hung. */
    long wokeNanos = Long.MIN_VALUE / 2;
    private long startedNanos;
    private AppendGate gate = AppendGate.OPEN;
    ReplicaManager replicas;
    TopicAdministration topics;
    private MetadataCache cache;
    private CurrentBrokerConfig config;
    Controllership controllership;
    private Membership membership;
    private ApiRegistry registry;
    private Peers peers;
    private LeaderLease lease;

    SimNode(int id, SimCluster cluster, InMemoryMetadataStore store) {
        this.id = id;
        this.cluster = cluster;
        this.store = store;
        this.slowStore = new SlowStore(store, cluster);
    }

    SimThreads threads() {
        return threads;
    }

    boolean running() {
        return threads != null;
    }

    /** Neither ended nor hanging. */
    boolean answers() {
        return running() && threads.live();
    }

    PartitionLog log(TopicPartition partition) {
        return logs.log(partition).orElseThrow();
    }

    boolean holds(TopicPartition partition, Uuid topicId) {
        return logs.log(partition).filter(log -> log.topicId().equals(topicId)).isPresent();
    }

    MetadataImage image() {
        return cache.image();
    }

    MetadataCache metadata() {
        return cache;
    }

    void start() {
        startedNanos = cluster.world.nanoTime();
        store.decideAs(0); // each start has a store of its own
        SimThreads mine = new SimThreads(cluster.world);
        threads = mine;
        beats = new SimBlockingThread(cluster.world, mine);
        SimBlockingThread serial = new SimBlockingThread(cluster.world, mine);
        Map<String, String> settings = new HashMap<>(Map.of("node.id", String.valueOf(id), "log.dirs", "/logs", "replica.lag.time.max.ms", "2000"));
        settings.putAll(cluster.settings);
        config = new CurrentBrokerConfig(BrokerConfig.of(settings));
        cache = new MetadataCache(MetadataImages.empty(""));
        cache.addFollower(config);
        cache.addListener((before, after) -> cluster.trace(() -> "broker " + id + " sees controller " + after.controllerId() + ", topics "
                + after.topicsByName().values().stream().map(topic -> topic.name() + topic.partitions()).toList()));
        LastStop lastStop = lastStop();
        logs = FileLogManager.open(new LogManagerOptions(config.get().logDirs(), id, disk, mine, path -> mine, Runnable::run, 100,
                86_400_000, LogConfigs.of(config.get(), Map.of(), false), cluster.caches.start(id)));
        logs.compactWith(() -> CLEANER, ms -> { });
        String clusterId = store.clusterId(null);
        logs.joinCluster(clusterId);
        peers = new SimPeers(this, cluster);
        lease = new LeaderLease(mine);
        replicas = new ReplicaManager(logs, (directory, origin) -> gate.check(directory, origin), () -> cache.newest(),
                new LeaderContext(id, mine, change -> controllership.propose(change),
                () -> config.get().longValue("replica.lag.time.max.ms"), new PartitionRequests(peers), lease,
                        ReplicationQuota.ofLeaders(config, () -> cache.image(), mine)),
                new ReplicaFetchers(() -> new Follower(id, topics.incarnation()), ReplicaFetchers.Limits.of(config.get(),
                        ReplicationQuota.ofFollowers(config, () -> cache.image(), mine)), peers, mine, mine));
        topics = new TopicAdministration(new AdminContext(config, slowStore.calledBy(serial, MetadataStore.class), cache, logs,
                new PartitionFollower(config, logs, replicas, directory -> mine),
                serial, directory -> mine, (topic, deletion) -> deletion.get()), mine);
        controllership = topics.join(clusterId, store.view().members(), lastStop, replicas, peers, mine, () -> beats.execute(this::look));
        registry = new ApiRegistry().register(ApiKeys.FETCH, new FetchHandler(replicas, TopicMetrics.NONE, mine, 100, 50 << 20, 50 << 20))
                .register(ApiKeys.LIST_OFFSETS, new ListOffsetsHandler(replicas))
                .register(ApiKeys.OFFSET_FOR_LEADER_EPOCH, new OffsetForLeaderEpochHandler(replicas))
                .register(ApiKeys.DESCRIBE_PRODUCERS, new DescribeProducersHandler(replicas));
        coordinators = new SimCoordinators(this, config, peers);
        coordinators.register(registry);
        AdminHandlers.register(registry, cache, config, topics);
        registry.register(new PrivateApi(PrivateApiKey.FLUSH_REPLICA, (context, message) ->
                flush(message.struct()).thenAccept(flushed -> context.reply(new StructMessage(PrivateApiKey.FLUSH_REPLICA, flushed)))));
        ControllerApis.register(registry, new Members(id, () -> clusterId, new byte[0], mine), controllership::answer);
        long incarnation = topics.incarnation();
        membership = new Membership(slowStore.calledBy(beats, MemberStore.class), id, incarnation, mine, controllership);
        registry.register(ApiKeys.UNREGISTER_BROKER, new UnregisterBrokerHandler(membership::members, store, membership::removed, mine));
        register(Member.State.ACTIVE, List.of(new Address("PLAINTEXT", "node-" + id, 9092)));
        beat(mine);
        review(mine);
    }

    private void beat(SimThreads mine) {
        look();
        mine.schedule(Membership.INTERVAL_MS, () -> beats.execute(() -> beat(mine)));
    }

    private void look() {
        try {
            long sinceNanos = threads.nanoTime();
            membership.beat();
            lease.renew(sinceNanos, controllership::catchUp);
        } catch (RuntimeException unreachable) {
            // goes on without the store
        }
    }

    void stepCache() {
        cluster.caches.step(id, logs);
    }

    private void review(SimThreads mine) {
        replicas.partitions().forEach(partition -> {
            partition.reviewFollowers();
            partition.expireCommits(COMMIT_MS);
        });
        replicas.reviewReplication();
        coordinators.review();
        mine.schedule(1_000, () -> review(mine));
    }

    /** Topics of which some broker may still have logs. */
    Set<Uuid> deleted() {
        return store.load().deleted();
    }

    /** The process ends; its page cache stays. */
    void kill() {
        threads.end();
        threads = null;
        disk.kill();
    }

    /** Gives away what it leads; the process ends a little later. */
    void leave() {
        try {
            register(Member.State.STOPPED, List.of());
            look();
            store.resign(id, topics.incarnation());
            topics.leave();
        } catch (RuntimeException unreachable) {
            // the others find out by themselves
        }
    }

    private void register(Member.State state, List<Address> addresses) {
        membership.register(new Member(id, topics.incarnation(), 0, state, addresses, null, 1));
    }

    /** The machine loses what was not on disk. */
    void powerCut(Random random) {
        threads.end();
        threads = null;
        disk.powerCut(random);
        boots++;
        hasUnreportedLoss = true;
    }

    /** The process ends, and its next start has an empty disk. */
    void loseDisk() {
        kill();
        disk = new SimulatedDisk();
        hasUnreportedLoss = true;
    }

    /** The process ends after {@link #leave}, and leaves a clean-shutdown marker. */
    void shutDown() {
        kill();
        CleanShutdown.of(logs, disk, config.get().logDirs(), id, cluster.world);
    }

    /** A snapshot of the volume if the broker runs, else a backup. */
    SimulatedDisk backUp() {
        return disk.copy();
    }

    /** While the broker is down: replaces a directory, or deletes it if the backup has none. */
    void restore(Path directory, SimulatedDisk backup) {
        disk.restore(directory, backup);
        hasUnreportedLoss = true;
    }

    SimulatedDisk disk() {
        return disk;
    }

    /** The machine of a broker that is down boots again, and has lost nothing. */
    void reboot() {
        boots++;
    }

    /** As housekeeping does every second: notices that a full disk has space again. */
    void keepSpace() {
        logs.directories().forEach(directory -> logs.keepSpace(directory, false));
    }

    /** One round of compaction; true if a log was due. */
    boolean compact() {
        try {
            return logs.cleanOnce(logs.directories().get(0));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** @param refused who may not write for want of space: as housekeeping notices */
    void full(AppendOrigin... refused) {
        gate = (directory, origin) -> {
            if (List.of(refused).contains(origin)) {
                throw new NotEnoughReplicasException("full");
            }
        };
        topics.spaceChanged();
    }

    /** Nothing can be written any more. Housekeeping notices after the first failure. */
    void breakDisk() {
        disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE) {
                throw new IOException("broken");
            }
        });
    }

    void noticeBrokenDisk() {
        assertThat(logs.directories()).noneMatch(LogDirectory::online);
        replicas.leaveFailedDirectories();
        topics.offline(List.of());
    }

    void hang() {
        threads.hang();
    }

    void goOn() {
        wokeNanos = cluster.world.nanoTime();
        threads.goOn();
    }

    /** It has read the metadata again since the controller heard what it has. */
    boolean hasSettled() {
        return cluster.world.nanoTime() - startedNanos > TimeUnit.MILLISECONDS.toNanos(4 * Membership.INTERVAL_MS);
    }

    boolean reachesStore() {
        return !isCutFromStore;
    }

    /** The others have seen it beat since it was silent last. */
    boolean isHeard() {
        return cluster.world.nanoTime() - Math.max(wokeNanos, reachedNanos) > TimeUnit.MILLISECONDS.toNanos(2 * Membership.INTERVAL_MS);
    }

    void cutFromStore(boolean cut) {
        reachedNanos = isCutFromStore && !cut ? cluster.world.nanoTime() : reachedNanos;
        isCutFromStore = cut;
        store.failWith(cut ? new IllegalStateException("the database can't be reached") : null);
    }

    /** So many of its coming statements, or their answers, are late. */
    void delayStore(int times) {
        slowStore.delay(times);
    }

    InMemoryMetadataStore store() {
        return store;
    }

    /** The next change of partitions that it decides is made, and it does not hear so. */
    void loseNextAnswer() {
        store.loseNextAnswer();
    }

    boolean hasUnreportedLoss() {
        return hasUnreportedLoss;
    }

    private LastStop lastStop() {
        LastStop mark = BootMark.read(disk, config.get().logDirs(), "boot " + boots);
        return new LastStop() {
            @Override
            public boolean isIntact() {
                return mark.isIntact();
            }

            @Override
            public void reckonedWith() {
                mark.reckonedWith();
                hasUnreportedLoss = false;
            }

            @Override
            public IncarnationMarks incarnations() {
                return mark.incarnations();
            }
        };
    }

    /** As a client does, in the latest version. */
    CompletableFuture<ApiMessage> ask(ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        return serve(-1, key, registry.get(key).maxVersion(), request);
    }

    /** What console and REST interface have; without their long lists. */
    Operations operations() {
        return new Operations(registry, cache::image, caller -> NameLimits.NONE, config, () -> threads, threads, threads, threads,
                new LocalNumbers(replicas, null, null, membership::members, () -> null), peers);
    }

    // ---- what other brokers ask

    void refused(int broker) {
        membership.refused(broker);
        beats.execute(this::look);
    }

    CompletableFuture<ApiMessage> serve(int from, ApiKeys key, short version, ApiMessage request) {
        SimRequest context = new SimRequest(threads, from, key, version);
        threads.execute(() -> new RequestProcessor(registry).process(context, request));
        return key == ApiKeys.FETCH ? context.answer : context.answer.exceptionally(error -> AbstractRequest.parseRequest(key, version,
                MessageUtil.toByteBufferAccessor(request, version)).request.getErrorResponse(error).data());
    }

    CompletableFuture<Struct> serve(int from, PrivateApiKey api, Struct request) {
        SimRequest context = new SimRequest(threads, from, null, api.versionOf(request));
        threads.execute(() -> new RequestProcessor(registry).process(context, registry.privateApi(api.id()), new StructMessage(api, request)));
        return context.answer.thenApply(answer -> ((StructMessage) answer).struct());
    }

    private CompletableFuture<Struct> flush(Struct request) {
        CompletableFuture<Struct> flushed = PartitionRequests.flush(replicas, request);
        serveFlushes();
        return flushed;
    }

    /** In place of the flushers' threads. */
    void serveFlushes() {
        Flushes.serve(logs);
    }
}
