package org.milena.broker.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.log.Disk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** A test cluster of three embedded brokers, each with its own directory and port. Topics default to replication factor 3 and min ISR 2. */
public final class Brokers implements AutoCloseable {

    static final long TIMEOUT_S = 60;

    private final Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    /** Each broker's own view of the shared {@link #store}, in which failures can be injected. */
    private final Map<Integer, InMemoryMetadataStore> storeHandles = new HashMap<>();
    private final Map<Integer, EmbeddedBroker> running = new TreeMap<>();
    /** A broker keeps its port across restarts, because clients remember the addresses. */
    private final Map<Integer, Integer> ports = new HashMap<>();
    /** Maps a broker id to that broker's own configs, which override those that all brokers share. */
    private final IntFunction<Map<String, String>> overrides;
    private final Disk disk;
    private final BrokerClock clock;
    /** Null if each broker has its own users. */
    private final FaultyAccessStore sharedUsers;

    /** Starts brokers 1, 2 and 3 in subdirectories of {@code dir}, and waits until they know each other. */
    public Brokers(Path dir) {
        this(dir, id -> Map.of());
    }

    Brokers(Path dir, IntFunction<Map<String, String>> overrides) {
        this(dir, overrides, new UnsyncedDisk());
    }

    /**
     * Starts brokers 1, 2 and 3 in subdirectories of {@code dir}, and waits until they know each other.
     *
     * @param overrides returns the additional configs for a broker id
     * @param disk the file access that all brokers use
     */
    public Brokers(Path dir, IntFunction<Map<String, String>> overrides, Disk disk) {
        this(dir, overrides, disk, BrokerClock.SYSTEM);
    }

    /** As {@link #Brokers(Path, IntFunction, Disk)}, with a clock that all brokers share. */
    public Brokers(Path dir, IntFunction<Map<String, String>> overrides, Disk disk, BrokerClock clock) {
        this(dir, overrides, disk, clock, null);
    }

    /** Starts brokers that accept the same users and service logins. Those of the constructors know only their own. */
    public static Brokers withSharedUsers(Path dir, IntFunction<Map<String, String>> overrides) {
        return new Brokers(dir, overrides, new UnsyncedDisk(), BrokerClock.SYSTEM, FaultyAccessStore.withAdministrator("anna"));
    }

    private Brokers(Path dir, IntFunction<Map<String, String>> overrides, Disk disk, BrokerClock clock, FaultyAccessStore sharedUsers) {
        this.sharedUsers = sharedUsers;
        this.clock = clock;
        this.disk = disk;
        this.overrides = overrides;
        this.dir = dir;
        List.of(1, 2, 3).forEach(this::start);
        Wait.until("all brokers know each other", () -> images().stream().allMatch(image -> image.brokers().size() == 3));
    }

    /** Starts a new broker, or restarts a stopped one with its previous directory and port. */
    public void start(int id) {
        Map<String, String> config = new HashMap<>(Map.of("node.id", String.valueOf(id),
                "listeners", "PLAINTEXT://127.0.0.1:" + ports.computeIfAbsent(id, any -> Ports.reserve()),
                "default.replication.factor", "3", "min.insync.replicas", "2", "offsets.topic.replication.factor", "3",
                "transaction.state.log.replication.factor", "3", "transaction.state.log.min.isr", "2"));
        config.putAll(overrides.apply(id));
        storeHandles.put(id, store.forAnother());
        Path data = dir.resolve("node-" + id);
        running.put(id, sharedUsers == null ? EmbeddedBroker.startMember(data, storeHandles.get(id), config, disk, clock)
                : EmbeddedBroker.startMemberWithUsers(data, storeHandles.get(id), config, sharedUsers));
    }

    /** Simulates an outage of the metadata store: all later calls from the running brokers throw {@code error}. Null ends the outage. */
    public void failStoreWith(RuntimeException error) {
        storeHandles.values().forEach(handle -> handle.failWith(error));
    }

    /** A broker's own access to the metadata store. */
    public InMemoryMetadataStore storeOf(int id) {
        return storeHandles.get(id);
    }

    /** Shuts a running broker down, and keeps its data. */
    public void stop(int id) {
        running.remove(id).close();
    }

    /** Ends a running broker without a controlled shutdown, so that the others must detect the loss. Its logs are still closed cleanly. */
    public void kill(int id) {
        storeHandles.get(id).failWith(new IllegalStateException("Broker " + id + " was killed"));
        broker(id).broker().leave((delayMs, step) -> () -> { }); // This timer runs no step, and closing does not start a second shutdown.
        stop(id);
    }

    /** Returns the broker with this id, or null if it is not running. */
    public EmbeddedBroker broker(int id) {
        return running.get(id);
    }

    List<EmbeddedBroker> runningBrokers() {
        return List.copyOf(running.values());
    }

    /** Returns client properties for the running brokers. {@code extra} holds further properties as alternating keys and values. */
    public Properties properties(String... extra) {
        return EmbeddedBroker.clientProperties(runningBrokers().stream().map(EmbeddedBroker::bootstrap).collect(Collectors.joining(",")), extra);
    }

    /** Creates a topic with three partitions, of which each broker leads one. */
    public void createTopic(String topic) throws Exception {
        try (Admin admin = Admin.create(properties())) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2))))).all()
                    .get(TIMEOUT_S, TimeUnit.SECONDS);
        }
    }

    /** The metadata images of all running brokers. */
    private List<MetadataImage> images() {
        return runningBrokers().stream().map(broker -> broker.broker().metadata().image()).toList();
    }

    /** Waits until all running brokers agree on the partition's leader and that leader is running, and returns its id. */
    public int awaitLeader(String topic, int partition) {
        Wait.until(topic + "-" + partition + " has a leader",
                () -> images().stream().map(image -> leader(image, topic, partition)).distinct().count() == 1
                && running.containsKey(leader(images().get(0), topic, partition)));
        return leader(images().get(0), topic, partition);
    }

    private static int leader(MetadataImage image, String topic, int partition) {
        return image.topic(topic) == null ? -1 : image.topic(topic).partitions().get(partition).leader();
    }

    /** Waits until all replicas of all topics are in sync. */
    public void awaitInSync() {
        Wait.until("all replicas are in sync", () -> images().stream().allMatch(image -> image.topicsByName().values().stream()
                .flatMap(topic -> topic.partitions().stream()).allMatch(Brokers::isInSync)));
    }

    private static boolean isInSync(PartitionImage partition) {
        return partition.isr().size() == partition.replicas().size() && partition.leader() >= 0;
    }

    @Override
    public void close() {
        running.values().forEach(EmbeddedBroker::close);
    }
}
