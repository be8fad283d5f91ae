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
import org.milena.broker.log.Disk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** Three whole brokers in this JVM, each with its own directory and port; all topics have three replicas, of which two are enough. */
public final class Brokers implements AutoCloseable {

    static final long PATIENCE_S = 60;

    private final Path dir;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final Map<Integer, InMemoryMetadataStore> handles = new HashMap<>();
    private final Map<Integer, EmbeddedBroker> running = new TreeMap<>();
    /** Each broker keeps its own, as clients remember where the brokers were. */
    private final Map<Integer, Integer> ports = new HashMap<>();
    /** Of each broker, beside those that all have. */
    private final IntFunction<Map<String, String>> settings;
    private final Disk disk;

    public Brokers(Path dir) {
        this(dir, id -> Map.of());
    }

    Brokers(Path dir, IntFunction<Map<String, String>> settings) {
        this(dir, settings, new UnsyncedDisk());
    }

    public Brokers(Path dir, IntFunction<Map<String, String>> settings, Disk disk) {
        this.disk = disk;
        this.settings = settings;
        this.dir = dir;
        List.of(1, 2, 3).forEach(this::start);
        Wait.until("all know each other", () -> images().stream().allMatch(image -> image.brokers().size() == 3));
    }

    /** Saves the start of Infinispan, which takes several seconds of CPU time. */
    public static Brokers withoutSegmentCache(Path dir) {
        return new Brokers(dir, id -> Map.of("milena.segment.cache.bytes", "0"));
    }

    public void start(int id) {
        Map<String, String> all = new HashMap<>(Map.of("node.id", String.valueOf(id),
                "listeners", "PLAINTEXT://127.0.0.1:" + ports.computeIfAbsent(id, any -> Ports.reserve()),
                "default.replication.factor", "3", "min.insync.replicas", "2", "offsets.topic.replication.factor", "3",
                "transaction.state.log.replication.factor", "3", "transaction.state.log.min.isr", "2"));
        all.putAll(settings.apply(id));
        handles.put(id, store.forAnother());
        running.put(id, EmbeddedBroker.startMember(dir.resolve("node-" + id), handles.get(id), all, disk));
    }

    /** @param error of every call that a running broker makes to the metadata store from now on; null ends the outage */
    void failStoreWith(RuntimeException error) {
        handles.values().forEach(handle -> handle.failWith(error));
    }

    public void stop(int id) {
        running.remove(id).close();
    }

    public EmbeddedBroker broker(int id) {
        return running.get(id);
    }

    List<EmbeddedBroker> all() {
        return List.copyOf(running.values());
    }

    public Properties properties(String... more) {
        return EmbeddedBroker.clientProperties(all().stream().map(EmbeddedBroker::bootstrap).collect(Collectors.joining(",")), more);
    }

    /** One partition for each broker, which leads it. */
    public void create(String topic) throws Exception {
        try (Admin admin = Admin.create(properties())) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2))))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
        }
    }

    /** As all running brokers see it. */
    private List<MetadataImage> images() {
        return all().stream().map(broker -> broker.broker().metadata().image()).toList();
    }

    /** Waits until all brokers know the partition's leader, which is one that runs. */
    public int leader(String topic, int partition) {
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
