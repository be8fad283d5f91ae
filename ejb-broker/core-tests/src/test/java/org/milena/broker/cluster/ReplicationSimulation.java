package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.transaction.TransactionTopic;

/**
 * One history of three or five brokers under faults, all of it told by its seed. Clients of all kinds are at work, partitions and coordinators move,
 * and each {@link Invariant} is checked after every step. When all faults are over, every client gets on and the replicas become equal.
 */
final class ReplicationSimulation {

    static final String TOPIC = "t";
    static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));

    private static final List<TopicPartition> ALL = List.of(PARTITIONS.get(0), PARTITIONS.get(1), SimClient.OFFSETS, SimClient.TRANSACTIONS);
    private static final int REPLICAS = 3;
    private static final int STEPS = 150;

    /** How long a client may wait in a cluster without faults. */
    private static final long PATIENCE_MS = 30_000;

    final SimCluster cluster;
    final SimFaults faults;
    private final Random random;
    private final int minInSync;
    private final ClusterHistory history;
    private final ReplacedLeaders replaced;
    private final SimWorkload workload;
    private final SimChangelog changelog;
    private final boolean forgets;
    /** Null in a history without a share group. */
    private final SimQueue queue;

    /** @param forgets whether the metadata store may go back in time */
    ReplicationSimulation(long seed, boolean forgets) {
        this(seed, forgets, SimCaches.Mode.values()[Math.floorMod(seed, SimCaches.Mode.values().length)]);
    }

    ReplicationSimulation(long seed, boolean forgets, SimCaches.Mode cacheMode) {
        this(seed, forgets, cacheMode, false);
    }

    static ReplicationSimulation withShareGroup(long seed) {
        return new ReplicationSimulation(seed, false, SimCaches.Mode.values()[Math.floorMod(seed, SimCaches.Mode.values().length)], true);
    }

    private ReplicationSimulation(long seed, boolean forgets, SimCaches.Mode cacheMode, boolean hasShareGroup) {
        random = new Random(seed * 0x9E3779B97F4A7C15L); // the first numbers of neighbouring seeds are alike
        minInSync = 1 + random.nextInt(2);
        cluster = new SimCluster(random, random.nextInt(8) == 0 ? 5 : 3, settings(), new SimCaches(cacheMode, seed));
        history = new ClusterHistory(cluster, ALL);
        replaced = new ReplacedLeaders(cluster);
        workload = new SimWorkload(cluster, history, replaced);
        faults = new SimFaults(cluster, minInSync, forgets, this::work);
        create(TOPIC, PARTITIONS.size(), Map.of("leader.replication.throttled.replicas", "*", "follower.replication.throttled.replicas", "*"));
        create(OffsetsTopic.NAME, 1, Map.of());
        create(TransactionTopic.NAME, 1, Map.of());
        if (hasShareGroup) {
            create(SimQueue.DEAD_LETTERS, 1, Map.of());
        }
        this.forgets = forgets;
        changelog = new SimChangelog(cluster, () -> anyBrokers(REPLICAS));
        changelog.recreate();
        cluster.world.advance(1_500);
        queue = hasShareGroup ? new SimQueue(cluster, history) : null;
    }

    private Map<String, String> settings() {
        String rate = String.valueOf(random.nextBoolean() ? 5_000 : Long.MAX_VALUE); // of bytes a second, for replicas that have fallen behind
        Map<String, String> settings = new HashMap<>(Map.of("min.insync.replicas", String.valueOf(minInSync),
                "leader.replication.throttled.rate", rate, "follower.replication.throttled.rate", rate, "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1", "group.initial.rebalance.delay.ms", "0",
                "group.consumer.heartbeat.interval.ms", "1000", "group.consumer.min.heartbeat.interval.ms", "1000"));
        List.of("group.min.session.timeout.ms", "group.consumer.session.timeout.ms", "group.consumer.min.session.timeout.ms")
                .forEach(key -> settings.put(key, String.valueOf(SimGroupMember.SESSION_MS)));
        settings.putAll(SimQueue.BROKER_CONFIG);
        return settings;
    }

    /**
     * Plans a topic, and has a new controller find it. The order in which brokers go through topics must follow from the seed: so the id does, and
     * topics are planned one at a time.
     */
    private void create(String name, int partitions, Map<String, String> configs) {
        List<PartitionRow> rows = new ArrayList<>();
        for (int index = 0; index < partitions; index++) {
            List<Integer> replicas = anyBrokers(REPLICAS);
            rows.add(new PartitionRow(index, -1, -1, replicas, replicas, 0));
        }
        cluster.store.createTopic(new TopicRow(new Uuid(random.nextLong(), random.nextLong()), name, Topic.isInternal(name), false, rows, configs));
        cluster.nodes.forEach(node -> cluster.store.resign(node.id, node.topics.incarnation()));
        cluster.world.advance(Membership.INTERVAL_MS + 100);
    }

    private List<Integer> anyBrokers(int count) {
        List<Integer> brokers = new ArrayList<>(cluster.nodes.stream().map(node -> node.id).toList());
        Collections.shuffle(brokers, random);
        return List.copyOf(brokers.subList(0, count));
    }

    /** What has been done, by name. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new HashMap<>(Map.of(
                "records", PARTITIONS.stream().mapToLong(partition -> history.of(partition).committed().size()).sum(),
                "elections", ALL.stream().mapToLong(partition -> history.of(partition).elections()).sum(),
                "transactions", history.transactions.commits(), "offset commits", (long) workload.commits(),
                "bytes adopted by caches", cluster.caches.adoptedBytes()));
        List.of("compactions", "DeleteRecords").forEach(what -> counts.put(what, 0L));
        counts.putAll(changelog.counts);
        return counts;
    }

    Map<String, Long> queueCounts() {
        return queue.counts();
    }

    void run() {
        for (int step = 0; step < STEPS; step++) {
            faults.step();
            if (random.nextInt(15) == 0) {
                reassign(ALL.get(random.nextInt(ALL.size())), random.nextInt(5) == 0 ? null : anyBrokers(random.nextInt(minInSync, REPLICAS + 1)));
            }
            if (random.nextInt(40) == 0) {
                reassign(SimChangelog.PARTITION, anyBrokers(random.nextInt(2, REPLICAS + 1)));
            } else if (random.nextInt(150) == 0 && !forgets) {
                changelog.recreate();
            }
            changelog.step();
            // The short steps let the next fault strike between a request and its answer.
            work(random.nextInt(random.nextInt(12) == 0 ? 5_000 : random.nextBoolean() ? 100 : 10));
        }
        faults.mendAll();
        finish();
    }

    /** Lets clients send, and time pass. */
    void work(long ms) {
        workload.step();
        if (queue != null) {
            queue.step();
        }
        pass(ms);
    }

    private void pass(long ms) {
        cluster.world.advance(ms);
        cluster.nodes.stream().filter(SimNode::answers).forEach(SimNode::stepCache);
        if (queue != null) { // Otherwise only private requests make a broker flush, and the marker of an XA branch is not one.
            cluster.nodes.stream().filter(SimNode::answers).forEach(node -> node.threads().execute(node::serveFlushes));
        }
        history.check();
        replaced.observe();
        changelog.observe();
    }

    /** @param target null gives up what is under way */
    private void reassign(TopicPartition partition, List<Integer> target) {
        cluster.trace(() -> partition + " is to have replicas " + target);
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
        request.topics().add(new ReassignableTopic().setName(partition.topic())
                .setPartitions(List.of(new ReassignablePartition().setPartitionIndex(partition.partition()).setReplicas(target))));
        cluster.nodes.stream().filter(node -> node.answers() && node.image().controllerId() == node.id).findFirst()
                .ifPresent(controller -> controller.topics.alterPartitionReassignments(request));
    }

    /** Waits for all that a cluster without faults must come to. */
    void finish() {
        await("all replicas to be in sync", () -> {
            changelog.recreateIfLostAtCreation();
            return cluster.isInSync();
        });
        await("all replicas of the changelog to catch up", changelog::settles);
        changelog.check();
        if (queue != null) {
            queue.endBranches(this::await);
        }
        workload.finish(this::await);
        if (queue != null) {
            queue.drain(this::await);
        }
        await("all replicas to be equal", () -> cluster.isInSync() && cluster.nodes.stream().flatMap(node -> node.replicas.followed().stream())
                .filter(history::covers).allMatch(follower -> follower.highWatermark() == follower.log().logEndOffset()
                        && follower.highWatermark() == history.of(follower.topicPartition()).committed().size()));
        history.checkAll();
    }

    private void await(String what, BooleanSupplier condition) {
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += 150) {
            Invariant.PROGRESS.check(waitedMs < PATIENCE_MS, () -> "waited in vain for " + what + ": " + cluster.store.load().topics()
                    + ", stalled: " + cluster.nodes.stream().map(node -> node.replicas.stalledReplicas()).toList());
            pass(150);
        }
    }
}
