package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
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
 * One simulated run of three or five brokers under faults, determined entirely by its seed. Producers, consumers and groups are active, partitions
 * and coordinators move, and each {@link Invariant} is checked after every step. After the faults are repaired, every client must make progress
 * and all replicas must become identical.
 */
final class ReplicationSimulation {

    /** What a run has in addition to the usual clients and faults. */
    private enum Extra { SHARE_GROUP, LOG_DIR_MOVES, TIERED_TOPIC, BACKUP }

    static final String TOPIC = "t";
    static final List<TopicPartition> PARTITIONS = List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));

    private static final List<TopicPartition> ALL_PARTITIONS =
            List.of(PARTITIONS.get(0), PARTITIONS.get(1), SimClient.OFFSETS, SimClient.TRANSACTIONS);
    private static final int REPLICAS = 3;
    private static final int STEPS = 150;

    /** How long a client may wait in a cluster without faults. */
    private static final long PROGRESS_TIMEOUT_MS = 30_000;
    /** How long a crashed leader keeps a follower waiting if the only other copy of its last batches is in an unreachable bucket. */
    private static final long COMPARISON_PATIENCE_MS = 30_000;

    final SimCluster cluster;
    final SimFaults faults;
    private final Random random;
    private final int minIsr;
    private final ClusterHistory history;
    private final StaleLeaderCheck staleLeaders;
    private final SimWorkload workload;
    private final SimChangelog changelog;
    private final boolean storeMayRollBack;
    /** Null in a run without a share group. */
    private final SimQueue queue;
    /** Null in a run whose brokers have one log directory. */
    private final SimLogDirMoves moves;
    /** Null in a run without tiered storage. */
    private final SimTiering tiering;
    /** Null in a run without recovery points. */
    final SimBackup backup;

    /** @param storeMayRollBack whether the metadata store may lose its latest changes */
    ReplicationSimulation(long seed, boolean storeMayRollBack) {
        this(seed, storeMayRollBack, cacheMode(seed));
    }

    ReplicationSimulation(long seed, boolean storeMayRollBack, SimCaches.Mode cacheMode) {
        this(seed, storeMayRollBack, cacheMode, Set.of());
    }

    static ReplicationSimulation withShareGroup(long seed) {
        return new ReplicationSimulation(seed, false, cacheMode(seed), Set.of(Extra.SHARE_GROUP));
    }

    static ReplicationSimulation withLogDirMoves(long seed) {
        return new ReplicationSimulation(seed, false, cacheMode(seed), Set.of(Extra.LOG_DIR_MOVES));
    }

    static ReplicationSimulation withTieredTopic(long seed) {
        return new ReplicationSimulation(seed, false, cacheMode(seed),
                seed % 2 == 0 ? Set.of(Extra.TIERED_TOPIC) : Set.of(Extra.TIERED_TOPIC, Extra.LOG_DIR_MOVES));
    }

    /** A share group expects all records to stay, so it is not combined with a tiered topic. */
    static ReplicationSimulation withBackup(long seed) {
        Set<Extra> extras = switch (Math.floorMod(seed, 5)) {
            case 0, 3 -> Set.of(Extra.BACKUP, Extra.TIERED_TOPIC);
            case 4 -> Set.of(Extra.BACKUP, Extra.SHARE_GROUP);
            case 2 -> Set.of(Extra.BACKUP, Extra.LOG_DIR_MOVES);
            default -> Set.of(Extra.BACKUP);
        };
        boolean storeMayRollBack = Math.floorMod(seed, 10) == 6;
        return new ReplicationSimulation(seed, storeMayRollBack, SimCaches.Mode.ON, extras);
    }

    private static SimCaches.Mode cacheMode(long seed) {
        return SimCaches.Mode.values()[Math.floorMod(seed, SimCaches.Mode.values().length)];
    }

    private ReplicationSimulation(long seed, boolean storeMayRollBack, SimCaches.Mode cacheMode, Set<Extra> extras) {
        boolean hasShareGroup = extras.contains(Extra.SHARE_GROUP);
        random = new Random(seed * 0x9E3779B97F4A7C15L); // Scrambled, because the first numbers of adjacent seeds are similar.
        minIsr = 1 + random.nextInt(2);
        int size = random.nextInt(8) == 0 ? 5 : 3;
        boolean hasBackup = extras.contains(Extra.BACKUP);
        cluster = hasBackup ? SimBackup.start(random, size, configs(extras))
                : new SimCluster(random, size, configs(extras), new SimCaches(cacheMode, seed));
        moves = extras.contains(Extra.LOG_DIR_MOVES) ? new SimLogDirMoves(cluster, this::runClients) : null;
        history = new ClusterHistory(cluster, ALL_PARTITIONS);
        staleLeaders = new StaleLeaderCheck(cluster);
        workload = new SimWorkload(cluster, history, staleLeaders);
        faults = new SimFaults(cluster, minIsr, storeMayRollBack, this::runClients);
        tiering = extras.contains(Extra.TIERED_TOPIC) ? new SimTiering(cluster, history) : null;
        backup = hasBackup ? new SimBackup(cluster, new CommitTimeline(cluster.world, false), tiering == null) : null;
        Map<String, String> topicConfig = new HashMap<>(tiering == null ? Map.of() : tiering.topicConfig());
        topicConfig.putAll(Map.of("leader.replication.throttled.replicas", "*", "follower.replication.throttled.replicas", "*"));
        create(TOPIC, PARTITIONS.size(), topicConfig);
        create(OffsetsTopic.NAME, 1, Map.of());
        create(TransactionTopic.NAME, 1, Map.of());
        if (hasShareGroup) {
            create(SimQueue.DEAD_LETTERS, 1, Map.of());
        }
        if (hasBackup) {
            SimLedger.TOPICS.forEach(name -> create(name, 1, Map.of()));
        }
        this.storeMayRollBack = storeMayRollBack;
        changelog = new SimChangelog(cluster, () -> randomBrokers(REPLICAS));
        changelog.recreate();
        cluster.world.advance(1_500);
        queue = hasShareGroup ? new SimQueue(cluster, history) : null;
        if (hasShareGroup) {
            workload.setTransactionalBatches(queue.producer::transactional);
        }
    }

    private Map<String, String> configs(Set<Extra> extras) {
        String rate = String.valueOf(random.nextBoolean() ? 5_000 : Long.MAX_VALUE); // Bytes per second, for replicas that have fallen behind.
        Map<String, String> configs = new HashMap<>(Map.of("min.insync.replicas", String.valueOf(minIsr),
                "leader.replication.throttled.rate", rate, "follower.replication.throttled.rate", rate, "offsets.topic.num.partitions", "1",
                "transaction.state.log.num.partitions", "1", "group.initial.rebalance.delay.ms", "0",
                "group.consumer.heartbeat.interval.ms", "1000", "group.consumer.min.heartbeat.interval.ms", "1000"));
        List.of("group.min.session.timeout.ms", "group.consumer.session.timeout.ms", "group.consumer.min.session.timeout.ms",
                "group.streams.session.timeout.ms").forEach(key -> configs.put(key, String.valueOf(SimGroupMember.SESSION_TIMEOUT_MS)));
        configs.put("group.streams.initial.rebalance.delay.ms", "0");
        configs.putAll(SimQueue.BROKER_CONFIG);
        if (extras.contains(Extra.TIERED_TOPIC)) {
            configs.putAll(SimTiering.BROKER_CONFIG);
        }
        if (extras.contains(Extra.LOG_DIR_MOVES)) {
            configs.putAll(SimLogDirMoves.brokerConfig(random));
        }
        return configs;
    }

    /**
     * Writes a planned topic to the store and forces a controller election, so that the new controller creates the topic. The order in which brokers
     * iterate over topics must depend only on the seed, so the topic id is derived from the seed and topics are created one at a time.
     */
    private void create(String name, int partitions, Map<String, String> configs) {
        List<PartitionRow> rows = new ArrayList<>();
        for (int index = 0; index < partitions; index++) {
            List<Integer> replicas = randomBrokers(REPLICAS);
            rows.add(new PartitionRow(index, -1, -1, replicas, replicas, 0));
        }
        cluster.store.createTopic(new TopicRow(new Uuid(random.nextLong(), random.nextLong()), name, Topic.isInternal(name), false, rows, configs));
        cluster.nodes.forEach(node -> cluster.store.resign(node.id, node.topics.incarnation()));
        cluster.world.advance(Membership.HEARTBEAT_INTERVAL_MS + 100);
    }

    private List<Integer> randomBrokers(int count) {
        List<Integer> brokers = new ArrayList<>(cluster.nodes.stream().map(node -> node.id).toList());
        Collections.shuffle(brokers, random);
        return List.copyOf(brokers.subList(0, count));
    }

    /** How often each kind of event has occurred, by name. */
    Map<String, Long> counts() {
        Map<String, Long> counts = new HashMap<>(Map.of(
                "records", PARTITIONS.stream().mapToLong(partition -> history.of(partition).committed().size()).sum(),
                "elections", ALL_PARTITIONS.stream().mapToLong(partition -> history.of(partition).elections()).sum(),
                "transactions", history.transactions.commits(), "offset commits", (long) workload.commitCount(),
                "bytes adopted by caches", cluster.caches.adoptedBytes()));
        List.of("compactions", "DeleteRecords").forEach(name -> counts.put(name, 0L));
        counts.putAll(changelog.counts);
        return counts;
    }

    Map<String, Long> queueCounts() {
        return queue.counts();
    }

    Map<String, Long> moveCounts() {
        return moves.counts();
    }

    Map<String, Long> tieringCounts() {
        return tiering.counts();
    }

    void run() {
        for (int step = 0; step < STEPS; step++) {
            faults.step();
            if (random.nextInt(15) == 0) {
                reassign(ALL_PARTITIONS.get(random.nextInt(ALL_PARTITIONS.size())),
                        random.nextInt(5) == 0 ? null : randomBrokers(random.nextInt(minIsr, REPLICAS + 1)));
            }
            if (random.nextInt(40) == 0) {
                reassign(SimChangelog.PARTITION, randomBrokers(random.nextInt(2, REPLICAS + 1)));
            } else if (random.nextInt(150) == 0 && !storeMayRollBack) {
                changelog.recreate();
            }
            changelog.step();
            if (moves != null) {
                moves.step();
            }
            if (tiering != null) {
                tiering.step();
            }
            if (backup != null) {
                stepBackup();
            }
            // Short steps let the next fault occur between a request and its response.
            runClients(random.nextInt(random.nextInt(12) == 0 ? 5_000 : random.nextBoolean() ? 100 : 10));
        }
        if (queue != null) {
            queue.endFaults();
        }
        faults.repairAll();
        if (backup != null) {
            backup.endFaults();
        }
        if (tiering == null) {
            finish();
        } else {
            finishTiered();
        }
        if (backup != null) {
            backup.finish(this::advance);
        }
    }

    /** The changelog changes faster, so that compaction can overtake the backup. */
    private void stepBackup() {
        for (int i = random.nextInt(8); i > 0; i--) {
            changelog.step();
            runClients(random.nextInt(5));
        }
        backup.step(this::runClients);
    }

    /** Replication, producers and tail consumers recover while the bucket is unreachable, and all the rest after it has returned. */
    private void finishTiered() {
        tiering.beginOutage();
        awaitInSync(COMPARISON_PATIENCE_MS);
        workload.awaitTailProgress(this::await);
        tiering.endOutage();
        finish();
        tiering.awaitTidy(this::await);
        workload.awaitRereading(this::await);
    }

    /** Lets the clients send requests, then advances the clock and checks the invariants. */
    void runClients(long ms) {
        workload.step();
        if (queue != null) {
            queue.step();
        }
        if (tiering != null) {
            workload.reread();
        }
        if (backup != null) {
            backup.ledger.step();
        }
        advance(ms);
    }

    private void advance(long ms) {
        if (backup != null) {
            backup.check();
        }
        cluster.world.advance(ms);
        cluster.nodes.stream().filter(SimNode::isResponsive).forEach(SimNode::stepCache);
        if (queue != null || backup != null) { // Otherwise only private requests make a broker flush, and the marker of an XA branch is not one.
            cluster.nodes.stream().filter(SimNode::isResponsive).forEach(node -> node.threads().execute(node::serveFlushes));
        }
        if (tiering != null) {
            tiering.check(); // First, because it tells the history which records have expired.
        }
        history.check();
        staleLeaders.observe();
        changelog.observe();
    }

    /** Requests a reassignment. A null {@code target} cancels the ongoing one. */
    private void reassign(TopicPartition partition, List<Integer> target) {
        cluster.trace(() -> partition + " is to have replicas " + target);
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData();
        request.topics().add(new ReassignableTopic().setName(partition.topic())
                .setPartitions(List.of(new ReassignablePartition().setPartitionIndex(partition.partition()).setReplicas(target))));
        cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findFirst()
                .ifPresent(controller -> controller.topics.alterPartitionReassignments(request));
    }

    /** Waits until the cluster, which must be free of faults by now, has converged and all clients have finished. */
    void finish() {
        awaitInSync(0);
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
        if (moves != null) {
            await("all moves between log directories to end", moves::haveEnded);
        }
        history.checkAll();
    }

    private void awaitInSync(long extraMs) {
        await("all replicas to be in sync", extraMs, () -> {
            changelog.recreateIfLostAtCreation();
            return cluster.isInSync();
        });
    }

    private void await(String description, BooleanSupplier condition) {
        await(description, 0, condition);
    }

    private void await(String description, long extraMs, BooleanSupplier condition) {
        long timeoutMs = PROGRESS_TIMEOUT_MS + extraMs + (backup == null ? 0 : 2 * SimBackup.RETENTION_MS); // Garbage is kept for the points.
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += 150) {
            Invariant.PROGRESS.check(waitedMs < timeoutMs, () -> "waited in vain for " + description + ": " + cluster.store.load().topics()
                    + ", stalled: " + cluster.nodes.stream().map(node -> node.replicas.stalledReplicas()).toList()
                    + (tiering == null ? "" : ", tiered storage: " + tiering.problems()));
            advance(150);
        }
    }
}
