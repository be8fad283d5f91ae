package org.milena.broker.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.AbstractRequest;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.log.BootMark;
import org.milena.broker.log.CleanShutdown;
import org.milena.broker.log.Flushes;
import org.milena.broker.log.IncarnationMarks;
import org.milena.broker.log.LastStop;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.operation.Operations;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** One machine of the simulation. Each start runs a real {@link Broker} on a {@link SimPlatform}; the disk outlives the process. */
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

    /** The cleaner has no threads, because histories and tests choose when to {@link #compact}. */
    private static final Map<String, String> CONFIG = Map.of("log.dirs", "/logs", "replica.lag.time.max.ms", "2000", "log.cleaner.threads", "0",
            "milena.log.dir.min.free", String.valueOf(5 << 20));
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
    /** It has lost records, and no controller has heard so. */
    private boolean hasUnreportedLoss;
    private boolean isCutFromStore;
    /** When it reached the metadata store again after it could not. */
    private long reachedNanos = Long.MIN_VALUE / 2;
    /** When it went on after it had hung. */
    long wokeNanos = Long.MIN_VALUE / 2;
    private long startedNanos;
    ReplicaManager replicas;
    TopicAdministration topics;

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
        return broker.logs().log(partition).orElseThrow();
    }

    boolean holds(TopicPartition partition, Uuid topicId) {
        return broker.logs().log(partition).filter(log -> log.topicId().equals(topicId)).isPresent();
    }

    MetadataImage image() {
        return metadata().image();
    }

    MetadataCache metadata() {
        return broker.metadata();
    }

    void start() {
        startedNanos = cluster.world.nanoTime();
        store.decideAs(0); // each start has a store of its own
        threads = new SimThreads(cluster.world);
        SimPlatform platform = new SimPlatform(this, cluster, threads);
        Map<String, String> config = new HashMap<>(CONFIG);
        config.putAll(Map.of("node.id", String.valueOf(id), "listeners", "PLAINTEXT://node-" + id + ":9092"));
        config.putAll(cluster.settings);
        MetadataStore metadata = slowStore.calledBy(platform.scheduler("metadata"), MetadataStore.class);
        MemberStore members = slowStore.calledBy(platform.scheduler("membership"), MemberStore.class);
        broker = new Broker(new BrokerEnvironment(BrokerConfig.of(config), platform, () -> metadata, () -> Optional.of(members), null));
        broker.metadata().addListener((before, after) -> cluster.trace(() -> "broker " + id + " sees controller " + after.controllerId() + ", topics "
                + after.topicsByName().values().stream().map(topic -> topic.name() + topic.partitions()).toList()));
        EmbeddedBroker.startAllStages(broker);
        broker.logs().compactWith(() -> CLEANER, ms -> { });
        replicas = broker.replicas();
        topics = broker.topics();
    }

    Broker broker() {
        return broker;
    }

    void stepCache() {
        cluster.caches.step(id, broker.logs());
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

    /** Begins the controlled shutdown; the process ends a little later. */
    void leave() {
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

    /** Lets time pass, and counts the heartbeats that reach the metadata store meanwhile. */
    long heartbeatsDuring(long ms) {
        long before = registration().beats();
        cluster.world.advance(ms);
        return registration().beats() - before;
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
        CleanShutdown.of(broker.logs(), disk, broker.config().get().logDirs(), id, cluster.world);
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

    /** One round of compaction; true if a log was due. */
    boolean compact() {
        try {
            return broker.logs().cleanOnce(broker.logs().directories().get(0));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    Space space() {
        return space;
    }

    void space(Space free) {
        space = free;
    }

    /** Nothing can be written any more. Housekeeping notices after the first failure. */
    void breakDisk() {
        disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE) {
                throw new IOException("broken");
            }
        });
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

    LastStop lastStop(List<Path> logDirs) {
        LastStop mark = BootMark.read(disk, logDirs, "boot " + boots);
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
        return serve(-1, key, broker.apis().get(key).spec().maxVersion(), request);
    }

    /** What the console and the REST API use. */
    Operations operations() {
        return broker.operations();
    }

    /** @param from the id of the sending broker, or -1 for a client */
    CompletableFuture<ApiMessage> serve(int from, ApiKeys key, short version, ApiMessage request) {
        SimRequest context = new SimRequest(threads, from, key, version);
        threads.execute(() -> new RequestProcessor(broker.apis()).process(context, request));
        return key == ApiKeys.FETCH ? context.answer : context.answer.exceptionally(error -> AbstractRequest.parseRequest(key, version,
                MessageUtil.toByteBufferAccessor(request, version)).request.getErrorResponse(error).data());
    }

    CompletableFuture<Struct> serve(int from, PrivateApiKey api, Struct request) {
        SimRequest context = new SimRequest(threads, from, null, api.versionOf(request));
        threads.execute(() -> {
            new RequestProcessor(broker.apis()).process(context, new StructMessage(api, request));
            serveFlushes();
        });
        return context.answer.thenApply(answer -> ((StructMessage) answer).struct());
    }

    /** In place of the flushers' threads. */
    void serveFlushes() {
        Flushes.serve(broker.logs());
    }
}
