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
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.group.SimWorld;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.protocol.PrivateApiKey;

/** Brokers and the network between them, in one thread and one time. */
final class SimCluster {

    private record Way(int from, int to) {
    }

    /** Longer than anybody waits for an answer, so that a request may arrive after the one that repeats it. */
    private static final int LONGEST_DELAY_MS = 4_000;

    private static final boolean TRACES = Boolean.getBoolean("trace");

    /** One of Milena's own requests between brokers. */
    record PrivateRequest(int from, int to, PrivateApiKey api, Struct content) {
    }

    final SimWorld world = new SimWorld();
    final InMemoryMetadataStore store = new InMemoryMetadataStore();
    final Random random;
    final Map<String, String> settings;
    final List<SimNode> nodes;
    final SimCaches caches;
    /** Sees each of Kafka's requests between brokers. */
    Consumer<ApiMessage> observer = request -> { };
    /** Sees each of those, and says whether the network carries it. */
    Predicate<PrivateRequest> carries = request -> true;
    private final Set<Way> cut = new HashSet<>();
    private final Set<Integer> delaying = new HashSet<>();
    private final Set<Integer> duplicating = new HashSet<>();
    private long lastLateNanos = Long.MIN_VALUE / 2;

    SimCluster(Random random, int size) {
        this(random, size, Map.of());
    }

    /** @param settings of each broker, beside those that it has anyway */
    SimCluster(Random random, int size, Map<String, String> settings) {
        this(random, size, settings, new SimCaches(SimCaches.Mode.ON, 0));
    }

    SimCluster(Random random, int size, Map<String, String> settings, SimCaches caches) {
        this.caches = caches;
        this.random = random;
        this.settings = settings;
        nodes = IntStream.rangeClosed(1, size).mapToObj(id -> new SimNode(id, this, store.forAnother())).toList();
        nodes.forEach(SimNode::start);
    }

    /** With {@code -Dtrace=true} a history is told. */
    void trace(Supplier<Object> what) {
        if (TRACES) {
            System.out.println(world.nanoTime() / 1_000_000 + " " + what.get());
        }
    }

    /** Null where there is none. */
    SimNode node(int id) {
        return id < 1 || id > nodes.size() ? null : nodes.get(id - 1);
    }

    SimNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Whether all brokers answer, and each sees every partition with a leader and all replicas in sync. */
    boolean isInSync() {
        return nodes.stream().allMatch(node -> node.answers() && !node.image().topicsById().isEmpty() && node.image().topicsById().values().stream()
                .flatMap(topic -> topic.partitions().stream()).allMatch(each -> each.leader() >= 0 && each.isr().size() == each.replicas().size()));
    }

    /** Brings a message, in its time and not always, to the other end. */
    void carry(int from, int to, Runnable message) {
        if (cut.contains(new Way(from, to))) {
            return;
        }
        if (strikes(delaying, from, to)) {
            carryLate(message);
        } else {
            world.schedule(1 + random.nextInt(3), message);
        }
        if (strikes(duplicating, from, to)) {
            carryLate(message);
        }
    }

    private boolean strikes(Set<Integer> faulty, int from, int to) {
        return (faulty.contains(from) || faulty.contains(to)) && random.nextInt(5) == 0;
    }

    private void carryLate(Runnable message) {
        world.schedule(random.nextInt(random.nextBoolean() ? 100 : LONGEST_DELAY_MS), () -> {
            lastLateNanos = world.nanoTime();
            message.run();
        });
    }

    /** When the last message arrived that was late. */
    long lastLateNanos() {
        return lastLateNanos;
    }

    /** Some messages from and to this broker are late, and overtaken by others. */
    void delay(int broker) {
        delaying.add(broker);
    }

    /** Some messages from and to this broker arrive once more, later. */
    void duplicate(int broker) {
        duplicating.add(broker);
    }

    /** Nothing comes through in this direction. */
    void cut(int from, int to) {
        cut.add(new Way(from, to));
    }

    /** Nothing comes through between this broker and the others. */
    void isolate(int broker) {
        nodes.stream().filter(other -> other.id != broker).forEach(other -> {
            cut(broker, other.id);
            cut(other.id, broker);
        });
    }

    void heal() {
        cut.clear();
        delaying.clear();
        duplicating.clear();
    }
}
