package org.milena.compat.clients;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.cluster.Feature;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** The brokers of one case of Kafka's suite. A single broker is standalone. */
final class SuiteCluster implements AutoCloseable {

    private static final int LATEST_LEVEL = Stream.of(Feature.values()).mapToInt(Feature::level).max().orElseThrow();
    /** Some tests assume that their clients fail to reconnect during a restart, which Kafka's brokers take long enough for. */
    private static final Duration DOWNTIME = Duration.ofSeconds(1);
    /** Keys that tune Kafka's implementation, or that no broker knows. Milena refuses a key that it would ignore. */
    private static final Set<String> KAFKAS_OWN = Set.of("file.delete.delay.ms", "group.coordinator.append.linger.ms",
            "log.unclean.leader.election.enable", "unstable.api.versions.enable", "unstable.feature.versions.enable");

    private final Path directory;
    private final int size;
    private final InMemoryMetadataStore store = new InMemoryMetadataStore();
    private final FaultyAccessStore users = FaultyAccessStore.withAdministrator("anna");
    private final Map<Integer, EmbeddedBroker> running = new TreeMap<>();
    private final Map<Integer, Long> stoppedNanos = new HashMap<>();

    SuiteCluster(Path directory, int size) {
        this.directory = directory;
        this.size = size;
    }

    /** Returns the broker's port. */
    int start(int id, Map<String, String> requested) {
        long earliestNanos = stoppedNanos.containsKey(id) ? stoppedNanos.get(id) + DOWNTIME.toNanos() : System.nanoTime();
        Wait.until("the end of the downtime", () -> System.nanoTime() - earliestNanos >= 0);
        Path data = directory.resolve("broker-" + id);
        Map<String, String> config = new HashMap<>(Map.of("milena.segment.cache.bytes", "0", "log.cleaner.dedupe.buffer.size", "2097152"));
        config.put("group.consumer.assignment.interval.ms", null);
        config.putAll(requested);
        config.keySet().removeIf(key -> KAFKAS_OWN.contains(key) || key.contains(" ")); // One test has a key's description in its place.
        EmbeddedBroker broker = size == 1 ? EmbeddedBroker.startWithUsers(data, store, config, users)
                : EmbeddedBroker.startMemberWithUsers(data, store.forAnother(), config, users);
        broker.delayMarkers(0);
        running.put(id, broker);
        if (size > 1 && running.size() == size) {
            store.raiseLevel(LATEST_LEVEL, Set.of()); // The brokers would take 30 s.
            Wait.until("the feature level", () -> running.values().stream()
                    .allMatch(each -> Stream.of(Feature.values()).allMatch(each.broker().topics().features()::isFinal)));
            settle();
        }
        return broker.port();
    }

    void stop(int id) {
        running.remove(id).close();
        stoppedNanos.put(id, System.nanoTime());
    }

    /** Waits until the running brokers know each other, and agree on the metadata. */
    void settle() {
        Wait.until("the same metadata on all brokers", () -> images().allMatch(image -> image.brokers().size() == running.size())
                && images().map(image -> List.of(image.topicsByName().keySet(), AclMetadata.of(image).revision())).distinct().count() <= 1);
    }

    private Stream<MetadataImage> images() {
        return running.values().stream().map(broker -> broker.broker().metadata().image());
    }

    String clusterId() {
        return images().findFirst().orElseThrow().clusterId();
    }

    /** The live brokers that one of them knows. */
    List<Integer> brokers(int id) {
        return running.get(id).broker().metadata().image().brokers().stream().map(BrokerImage::id).toList();
    }

    /** For each partition that a broker knows of a topic, its leader and then its ISR. */
    List<List<Integer>> partitions(int broker, String name) {
        TopicImage topic = running.get(broker).broker().metadata().image().topic(name);
        return topic == null ? List.of()
                : topic.partitions().stream().map(each -> Stream.concat(Stream.of(each.leader()), each.isr().stream()).toList()).toList();
    }

    Optional<PartitionLog> log(int id, TopicPartition partition) {
        return Stream.ofNullable(running.get(id)).flatMap(broker -> broker.broker().logs().logs().stream())
                .filter(log -> log.topicPartition().equals(partition)).map(PartitionLog.class::cast).findFirst();
    }

    /** "leader", "follower", or an empty text if the broker has no log of the partition. */
    String role(int id, TopicPartition partition) {
        if (log(id, partition).isEmpty()) {
            return "";
        }
        boolean leads = partitions(id, partition.topic()).stream().skip(partition.partition()).limit(1).anyMatch(ids -> ids.get(0) == id);
        return leads ? "leader" : "follower";
    }

    @Override
    public void close() {
        running.values().parallelStream().forEach(EmbeddedBroker::close);
        running.clear();
    }
}
