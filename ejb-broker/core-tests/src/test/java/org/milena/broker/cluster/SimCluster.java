package org.milena.broker.cluster;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.group.SimWorld;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.protocol.PrivateApiKey;

/**
 * A simulated cluster: brokers with the ids 1 to n, the metadata store that they share, and the network between them and the clients. The
 * constructor starts all brokers.
 *
 * <p>Everything runs on the test's thread and in simulated time, which passes only when {@link #world} is advanced. Simulation code must draw its
 * random decisions from {@link #random} or another seeded generator, so that a seed reproduces a run. Adding, removing or reordering a draw changes
 * the history of every seed.
 *
 * <p>Without faults, a message takes 1 to 3 ms, so messages may be reordered even then. A network fault applies to the messages that are sent after
 * it is injected, until {@link #heal}. It does not affect access to the metadata store; {@link SimNode} has the faults of the store, the process and
 * the disk.
 */
final class SimCluster {

    /** One direction of the connection between two hosts. */
    private record Link(int from, int to) {
    }

    /** Exceeds the timeouts of {@link SimClient} and {@link SimPeers}, so that a request may arrive after its own retry. */
    private static final int MAX_DELAY_MS = 4_000;

    private static final boolean TRACE_ENABLED = Boolean.getBoolean("trace");

    /** A request between brokers that belongs to Milena's private protocol rather than to Kafka's. */
    record PrivateRequest(int from, int to, short version, ApiMessage content) {
        PrivateApiKey api() {
            return PrivateApiKey.of(content);
        }
    }

    final SimWorld world;
    /** The connection through which the test itself accesses the metadata store. The store faults of individual brokers do not affect it. */
    final InMemoryMetadataStore store;
    /** Used only if {@link #configOverrides} enable tiered storage. */
    final SimBucket bucket;
    final Random random;
    final Map<String, String> configOverrides;
    final List<SimNode> nodes;
    final SimCaches caches;
    /** Is called with each Kafka request that one broker sends to another. */
    Consumer<ApiMessage> requestObserver = request -> { };
    /** Is called with each private request that one broker sends to another. If it returns false, the request is dropped and times out. */
    Predicate<PrivateRequest> privateRequestFilter = request -> true;
    /** Is called after each task of a broker, and so sees every state that another thread could see. */
    Consumer<SimNode> afterTask = node -> { };
    /** For the brokers that start from now on. */
    BackupSizes backupSizes = BackupSizes.DEFAULT;

    private final Set<Link> cutLinks = new HashSet<>();
    private final Set<Integer> delayedBrokers = new HashSet<>();
    private final Set<Integer> duplicatedBrokers = new HashSet<>();
    private long lastDelayedDeliveryNanos = Long.MIN_VALUE / 2;

    SimCluster(Random random, int size) {
        this(random, size, Map.of());
    }

    /** @param configOverrides configs for all brokers, which take precedence over the defaults of {@link SimNode} */
    SimCluster(Random random, int size, Map<String, String> configOverrides) {
        this(random, size, configOverrides, new SimCaches(SimCaches.Mode.ON, 0));
    }

    SimCluster(Random random, int size, Map<String, String> configOverrides, SimCaches caches) {
        this(random, configOverrides, caches, new SimWorld(), new InMemoryMetadataStore(), null, size);
        nodes.forEach(SimNode::start);
    }

    /** Starts no broker. A null {@code bucket} stands for a new one. */
    private SimCluster(Random random, Map<String, String> configOverrides, SimCaches caches, SimWorld world, InMemoryMetadataStore store,
                       SimBucket bucket, int size) {
        this.world = world;
        this.store = store;
        this.bucket = bucket != null ? bucket : new SimBucket(world, random);
        this.caches = caches;
        this.random = random;
        this.configOverrides = configOverrides;
        nodes = IntStream.rangeClosed(1, size).mapToObj(id -> new SimNode(id, this, store.forAnother())).toList();
    }

    /** A cluster of one broker that has no membership, and so runs as a standalone broker. */
    static SimCluster standalone(Random random, Map<String, String> configOverrides) {
        SimCluster cluster = new SimCluster(random, configOverrides, new SimCaches(SimCaches.Mode.ON, 0), new SimWorld(),
                new InMemoryMetadataStore(), null, 1);
        cluster.node(1).isStandalone = true;
        cluster.node(1).start();
        return cluster;
    }

    /** Empty machines and an empty database. No broker is started. */
    static SimCluster site(Random random, int size, Map<String, String> configOverrides, SimBucket bucket) {
        return new SimCluster(random, configOverrides, new SimCaches(SimCaches.Mode.ON, 0), bucket.world, new InMemoryMetadataStore(), bucket, size);
    }

    /** Returns a backup of the metadata store and all disks, as a cluster whose brokers are down. It shares this one's time and bucket. */
    SimCluster backUp() {
        SimCluster backup = new SimCluster(random, configOverrides, new SimCaches(SimCaches.Mode.ON, 0), world, store.copy(), bucket, nodes.size());
        nodes.forEach(node -> backup.node(node.id).copyFrom(node));
        return backup;
    }

    /** Prints a message with the simulated time if {@code -Dtrace=true} is set. Otherwise the supplier is not called, so it must not change state. */
    void trace(Supplier<Object> message) {
        if (TRACE_ENABLED) {
            System.out.println(world.nanoTime() / 1_000_000 + " " + message.get());
        }
    }

    /** Returns null if no broker has this id, for example for the leader -1. */
    SimNode node(int id) {
        return id < 1 || id > nodes.size() ? null : nodes.get(id - 1);
    }

    /** The controller according to the metadata store, or the standalone broker. */
    int controllerId() {
        return node(1).isStandalone ? 1 : store.view().controller();
    }

    /** Returns a random broker, which may be down or hung. */
    SimNode randomNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Whether every broker is responsive, knows at least one topic, and sees each partition with a leader and with all replicas in the ISR. */
    boolean isInSync() {
        return nodes.stream().allMatch(node -> node.isResponsive() && !node.image().topicsById().isEmpty()
                && node.image().topicsById().values().stream()
                .flatMap(topic -> topic.partitions().stream()).allMatch(each -> each.leader() >= 0 && each.isr().size() == each.replicas().size()));
    }

    /**
     * Sends a message over the network, which may drop, delay or duplicate it.
     *
     * @param message runs once for each delivery, whether or not the receiver is running
     */
    void transmit(int from, int to, Runnable message) {
        if (cutLinks.contains(new Link(from, to))) {
            return;
        }
        if (isAffected(delayedBrokers, from, to)) {
            transmitDelayed(message);
        } else {
            world.schedule(1 + random.nextInt(3), message);
        }
        if (isAffected(duplicatedBrokers, from, to)) {
            transmitDelayed(message);
        }
    }

    private boolean isAffected(Set<Integer> faultyBrokers, int from, int to) {
        return (faultyBrokers.contains(from) || faultyBrokers.contains(to)) && random.nextInt(5) == 0;
    }

    private void transmitDelayed(Runnable message) {
        world.schedule(random.nextInt(random.nextBoolean() ? 100 : MAX_DELAY_MS), () -> {
            lastDelayedDeliveryNanos = world.nanoTime();
            message.run();
        });
    }

    /** The time at which a delayed or duplicated message was last delivered. */
    long lastDelayedDeliveryNanos() {
        return lastDelayedDeliveryNanos;
    }

    /** Delays one in five messages from and to this broker, so that later messages overtake them. */
    void delayMessages(int broker) {
        delayedBrokers.add(broker);
    }

    /** Delivers one in five messages from and to this broker a second time, after a random delay. */
    void duplicateMessages(int broker) {
        duplicatedBrokers.add(broker);
    }

    /** Drops all messages in this direction. */
    void cut(int from, int to) {
        cutLinks.add(new Link(from, to));
    }

    /** Drops all messages between this broker and the other brokers. Clients can still reach it. */
    void isolate(int broker) {
        nodes.stream().filter(other -> other.id != broker).forEach(other -> {
            cut(broker, other.id);
            cut(other.id, broker);
        });
    }

    /** Ends all cuts, delays and duplication. Messages that are already delayed still arrive late. */
    void heal() {
        cutLinks.clear();
        delayedBrokers.clear();
        duplicatedBrokers.clear();
    }
}
