package org.milena.broker.cluster;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.log.CleanShutdown;
import org.milena.broker.log.Flushes;
import org.milena.broker.log.IncarnationMarks;
import org.milena.broker.log.LastShutdown;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.MachineCrashDetector;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.operation.Operations;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.PrivateMessages;

/**
 * One machine of a {@link SimCluster}, with the faults of its process, its disk and its connection to the metadata store. Each {@link #start} runs a
 * new, real {@link Broker} on a {@link SimPlatform}; the disk outlives the process.
 *
 * <p>The process is responsive, hung or down. While it is down, {@link #threads} is null and no request may be passed to {@link #serve}, but
 * {@link #broker}, {@link #replicas}, {@link #topics} and {@link #image} still return the state of the last process.
 */
final class SimNode {

    /** The free space that the disk reports. Housekeeping notices a change within two seconds. */
    enum Space {
        /** Enough for the directory's reserve file, which takes long to write. */
        AMPLE(64 << 20),
        /** Enough for all writers. */
        SUFFICIENT(6 << 20),
        /** Produce is refused, and replication continues. */
        LOW(4 << 20),
        /** Replication is refused, too. */
        CRITICAL(9 << 17);

        final long bytes;

        Space(long bytes) {
            this.bytes = bytes;
        }
    }

    /** The log cleaner has no threads, because simulations and tests decide when to {@link #compact}. */
    private static final Map<String, String> DEFAULT_CONFIG = Map.of("log.dirs", "/logs", "replica.lag.time.max.ms", "2000",
            "log.cleaner.threads", "0", "milena.log.dir.min.free", String.valueOf(5 << 20));
    private static final CleanerSettings CLEANER = new CleanerSettings(1 << 14, 0.9, 1 << 12, Double.MAX_VALUE);

    final int id;
    private final SimCluster cluster;
    private SimulatedDisk disk = new SimulatedDisk();
    private final InMemoryMetadataStore store;
    private final SlowStore slowStore;
    private SimThreads threads;
    private Broker broker;
    private Space space = Space.SUFFICIENT;
    private int boots;
    /** Whether the broker may have lost records, and no controller has been notified yet. */
    private boolean hasUnreportedLoss;
    private boolean isStoreUnreachable;
    /** The time at which the metadata store last became reachable again. */
    private long storeReconnectedNanos = Long.MIN_VALUE / 2;
    /** The time at which the process last resumed after a hang. */
    long resumedNanos = Long.MIN_VALUE / 2;
    private long startedNanos;
    ReplicaManager replicas;
    TopicAdministration topics;
    SimExecutor metadataThread;
    /** The next process uses this bucket, and these configs in preference to the cluster's. */
    SimBucket bucket;
    Map<String, String> configOverrides = Map.of();
    boolean isStandalone;
    /** How far the machine's wall clock is ahead of the metadata store's. */
    long clockOffsetMs;
    /** Whether the next call to the bucket fails while this node imports a recovery point. */
    BooleanSupplier importFaults = () -> false;

    SimNode(int id, SimCluster cluster, InMemoryMetadataStore store) {
        this.id = id;
        this.cluster = cluster;
        this.store = store;
        this.slowStore = new SlowStore(store, cluster);
        this.bucket = cluster.bucket;
    }

    /** Gives this machine, which must be down, a copy of another one's disk. */
    void copyFrom(SimNode original) {
        disk = original.backUp();
        boots = original.boots;
        isStandalone = original.isStandalone;
    }

    void trace(Supplier<Object> message) {
        cluster.trace(() -> "broker " + id + ": " + message.get());
    }

    SimThreads threads() {
        return threads;
    }

    /** Whether the process exists. It may be hung. */
    boolean running() {
        return threads != null;
    }

    /** Whether the process is running and not hung. */
    boolean isResponsive() {
        return running() && threads.isResponsive();
    }

    PartitionLog log(TopicPartition partition) {
        return findLog(partition).orElseThrow();
    }

    Optional<PartitionLog> findLog(TopicPartition partition) {
        return broker.logs().log(partition);
    }

    /** Whether the broker has a log of this partition, and not one of another topic with the same name. */
    boolean hasLog(TopicPartition partition, Uuid topicId) {
        return broker.logs().log(partition).filter(log -> log.topicId().equals(topicId)).isPresent();
    }

    MetadataImage image() {
        return metadata().image();
    }

    MetadataCache metadata() {
        return broker.metadata();
    }

    /** Starts a new process on the current disk. The node must be down. */
    void start() {
        startedNanos = cluster.world.nanoTime();
        store.decideAs(0); // The store object is reused, so reset the controller epoch that the previous process left in it.
        threads = new SimThreads(cluster.world);
        threads.clockOffsetMs = () -> clockOffsetMs;
        SimPlatform platform = new SimPlatform(this, cluster, threads);
        metadataThread = platform.scheduler("metadata");
        MetadataStore metadata = slowStore.proxyFor(metadataThread, MetadataStore.class);
        MemberStore members = withClock(slowStore.proxyFor(platform.scheduler("membership"), MemberStore.class));
        broker = new Broker(new BrokerEnvironment(config(), platform, () -> metadata,
                () -> isStandalone ? Optional.empty() : Optional.of(members), null));
        broker.metadata().addListener((before, after) -> cluster.trace(() -> "broker " + id + " sees controller " + after.controllerId() + ", topics "
                + after.topicsByName().values().stream().map(topic -> topic.name() + topic.partitions()).toList()));
        metadataThread.runsInline = isStandalone; // The start of a standalone broker waits for this thread.
        EmbeddedBroker.startAllStages(broker);
        metadataThread.runsInline = false;
        broker.logs().compactWith(LogCleaner.factory(() -> CLEANER, ms -> { }));
        replicas = broker.replicas();
        topics = broker.topics();
        threads.afterTask = () -> cluster.afterTask.accept(this);
    }

    /** Adds the time to the result of each heartbeat, as PostgreSQL does. */
    private MemberStore withClock(MemberStore members) {
        return (MemberStore) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {MemberStore.class}, (proxy, method, arguments) -> {
            Object result;
            try {
                result = method.invoke(members, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
            if (method.getName().equals("heartbeat") && result instanceof ClusterView view) {
                return new ClusterView(view.controller(), view.controllerEpoch(), view.changeNumber(), view.level(), view.members(),
                        OptionalLong.of(cluster.world.millis()));
            }
            return result;
        });
    }

    /** The static configs of the next process. */
    BrokerConfig config() {
        Map<String, String> config = new HashMap<>(DEFAULT_CONFIG);
        config.putAll(Map.of("node.id", String.valueOf(id), "listeners", "PLAINTEXT://node-" + id + ":9092"));
        config.putAll(cluster.configOverrides);
        config.putAll(configOverrides);
        return BrokerConfig.of(config);
    }

    Broker broker() {
        return broker;
    }

    void stepCache() {
        cluster.caches.step(id, broker.logs());
    }

    /** The ids of the deleted topics of which some broker may still have logs, according to the metadata store. */
    Set<Uuid> deletedTopicIds() {
        return store.load().deleted();
    }

    /** Kills the process, as {@code kill -9} does. Unflushed writes survive in the page cache. */
    void kill() {
        threads.end();
        threads = null;
        disk.kill();
    }

    /**
     * Kills the process in the middle of a task. The task runs to its end, but what it writes from now on is lost, so it must have no other effect
     * that outlives the process.
     */
    void killWithinTask() {
        threads.end();
        threads = null;
        disk = disk.copy();
    }

    /** Begins the controlled shutdown. The process keeps running until {@link #shutDown} or {@link #kill}. */
    void beginShutdown() {
        broker.leave(threads);
    }

    /** Another process registers with this broker's id, while this one keeps running. */
    void supersede() {
        cluster.store.register(new Member(id, cluster.store.newIncarnation(id, 0), 0, Member.State.STARTING, List.of(), null, Membership.LEVEL));
    }

    /** This broker's registration in the metadata store. */
    Member registration() {
        return cluster.store.view().members().stream().filter(member -> member.id() == id).findAny().orElseThrow();
    }

    /** Advances the time, and returns the number of this broker's heartbeats that reached the metadata store meanwhile. */
    long heartbeatsDuring(long ms) {
        long before = registration().heartbeats();
        cluster.world.advance(ms);
        return registration().heartbeats() - before;
    }

    /** Cuts the machine's power. The process ends, and a random part of the unflushed writes is lost. */
    void powerCut(Random random) {
        threads.end();
        threads = null;
        disk.powerCut(random);
        boots++;
        hasUnreportedLoss = true;
    }

    /** Kills the process, and replaces the disk with an empty one. */
    void loseDisk() {
        kill();
        disk = new SimulatedDisk();
        hasUnreportedLoss = true;
    }

    /** Ends the process, normally after {@link #beginShutdown}, and leaves the logs as a clean shutdown does, with its marker. */
    void shutDown() {
        kill();
        CleanShutdown.of(broker.logs(), disk, broker.config().get().logDirs(), id, cluster.world);
    }

    /** Returns a copy of the disk: a volume snapshot if the broker is running, otherwise an offline backup. */
    SimulatedDisk backUp() {
        return disk.copy();
    }

    /** Replaces a directory with its copy in the backup, or deletes it if the backup has none. The broker must be down. */
    void restore(Path directory, SimulatedDisk backup) {
        disk.restore(directory, backup);
        hasUnreportedLoss = true;
    }

    SimulatedDisk disk() {
        return disk;
    }

    /** Gives the machine a new boot id, as a reboot does, without losing any writes. The broker must be down. */
    void reboot() {
        boots++;
    }

    /** Runs one round of log compaction, and returns whether a log was due for it. */
    boolean compact() {
        try {
            boolean wasDue = false;
            for (LogDirectory directory : broker.logs().directories()) {
                wasDue |= broker.logs().cleanOnce(directory);
            }
            return wasDue;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    Space space() {
        return space;
    }

    void setSpace(Space free) {
        space = free;
    }

    /** Makes all writes fail until the process ends. Housekeeping notices after the first failure. */
    void breakDisk() {
        disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE) {
                throw new IOException("broken");
            }
        });
    }

    /** Pauses all threads of the process. Requests and timers are queued until {@link #resume}. */
    void hang() {
        threads.hang();
    }

    void resume() {
        resumedNanos = cluster.world.nanoTime();
        threads.resume();
    }

    /** Whether the broker started long enough ago to have reported its replicas to the controller and read the metadata again afterwards. */
    boolean isPastStartup() {
        return cluster.world.nanoTime() - startedNanos > TimeUnit.MILLISECONDS.toNanos(4 * Membership.HEARTBEAT_INTERVAL_MS);
    }

    boolean canReachStore() {
        return !isStoreUnreachable;
    }

    /** Whether the last hang or store outage ended long enough ago for the other brokers to have seen a new heartbeat of this broker. */
    boolean isKnownAlive() {
        return cluster.world.nanoTime() - Math.max(resumedNanos,
                storeReconnectedNanos) > TimeUnit.MILLISECONDS.toNanos(2 * Membership.HEARTBEAT_INTERVAL_MS);
    }

    /** Makes this broker's calls to the metadata store fail, or succeed again. Other brokers are not affected. */
    void setStoreUnreachable(boolean unreachable) {
        storeReconnectedNanos = isStoreUnreachable && !unreachable ? cluster.world.nanoTime() : storeReconnectedNanos;
        isStoreUnreachable = unreachable;
        store.failWith(unreachable ? new IllegalStateException("the database can't be reached") : null);
    }

    /** Delays this many of the broker's future calls to the metadata store, or their responses, chosen at random. 0 cancels the pending delays. */
    void delayStore(int count) {
        slowStore.delay(count);
    }

    /** See {@link SlowStore#readDelaysMs}. */
    Queue<Integer> readDelaysMs() {
        return slowStore.readDelaysMs();
    }

    /** This broker's own access to the shared metadata store, which has this broker's faults. */
    InMemoryMetadataStore store() {
        return store;
    }

    /** The broker's next partition update as controller is committed, but the call fails with an unknown outcome. */
    void loseNextStoreResponse() {
        store.loseNextAnswer();
    }

    boolean hasUnreportedLoss() {
        return hasUnreportedLoss;
    }

    /** Reads the boot mark from the disk, for {@link SimPlatform}. Reporting the loss to a controller also resets {@link #hasUnreportedLoss}. */
    LastShutdown lastStop(List<Path> logDirs) {
        LastShutdown mark = MachineCrashDetector.read(disk, logDirs, "boot " + boots);
        return new LastShutdown() {
            @Override
            public boolean isIntact() {
                return mark.isIntact();
            }

            @Override
            public void markLoss() {
                mark.markLoss();
            }

            @Override
            public void markReported() {
                mark.markReported();
                hasUnreportedLoss = false;
            }

            @Override
            public IncarnationMarks incarnations() {
                return mark.incarnations();
            }
        };
    }

    /** Passes a client's request to {@link #serve}, in the latest version that the broker supports. */
    CompletableFuture<ApiMessage> sendRequest(ApiMessage request) {
        ApiKeys key = ApiKeys.forId(request.apiKey());
        return serve(-1, key, broker.apis().get(key).spec().maxVersion(), request);
    }

    /** The operations layer, which the console and the REST API call. */
    Operations operations() {
        return broker.operations();
    }

    /**
     * Queues a Kafka request on this broker, bypassing the simulated network. If handling fails with an exception, the future completes with Kafka's
     * error response, except for Fetch, where it fails. It never completes if the process ends before it responds.
     *
     * @param from the id of the sending broker, or -1 for a client
     */
    CompletableFuture<ApiMessage> serve(int from, ApiKeys key, short version, ApiMessage request) {
        SimRequest context = new SimRequest(threads, from, key, version);
        threads.execute(() -> new RequestProcessor(broker.apis()).process(context, request));
        return key == ApiKeys.FETCH ? context.responseFuture
                : context.responseFuture.exceptionally(error -> AbstractRequest.parseRequest(key, version,
                MessageUtil.toByteBufferAccessor(request, version)).request.getErrorResponse(error).data());
    }

    /** Queues a private request in the same way, followed by the flushes that are waiting. If handling fails, so does the future. */
    CompletableFuture<ApiMessage> serve(int from, int version, ApiMessage request) {
        SimRequest context = new SimRequest(threads, from, null, (short) version);
        ApiMessage received = PrivateMessages.reread(request, version);
        threads.execute(() -> {
            new RequestProcessor(broker.apis()).process(context, received);
            serveFlushes();
        });
        return context.responseFuture.thenApply(response -> PrivateMessages.reread(response, version));
    }

    /** Performs all flushes that are waiting, in place of the flusher threads, which do not run in the simulation. */
    void serveFlushes() {
        Flushes.runPending(broker.logs());
    }
}
