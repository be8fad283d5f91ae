package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.RECOVERY_POINT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Promotion;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.SimWorld;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.replication.Partition;
import org.milena.broker.transaction.TransactionTopic;

/**
 * Several generations of one cluster that share a bucket. Each runs under faults with a standby, and is then replaced in one of the ways that an
 * operator has. Some runs lose committed records by unclean elections; they have neither transactions nor compaction, which such a loss would tear.
 */
final class SiteSwitchSimulation {

    /** How the next site takes over. */
    private enum Switch {
        /** The old cluster runs, and nothing may be lost. */
        PLANNED,
        /** The old cluster is destroyed, and the standby promoted. */
        FAILOVER,
        /** The standby is promoted to an earlier point, while the old cluster runs. */
        EARLIER_PROMOTION,
        /** The old cluster is destroyed, and any of its kept points restored. */
        RESTORE,
        /** The old cluster is destroyed, and the standby stops without the bucket. */
        WITHOUT_BUCKET
    }

    private static final String TOPIC = ReplicationSimulation.TOPIC;
    private static final String TABLE = "table";
    private static final int SWITCHES = 3;
    private static final int STEPS = 40;
    private static final long TIMEOUT_MS = 120_000;
    /** After this time, every standby node has found a chain that does not continue the one before. */
    private static final long STANDBY_SEARCH_MS = 30_000;

    private final Random random;
    private final SimWorld world;
    private final boolean losesRecords;
    private final List<SimBackup> generations = new ArrayList<>();
    private final SimTieredOperator operator = new SimTieredOperator(offset -> { }, () -> { }, event -> { });
    private SimCluster cluster;
    private SimBackup backup;
    private int written;

    SiteSwitchSimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        losesRecords = seed % 3 == 0;
        Map<String, String> configs = new HashMap<>(SimTiering.BROKER_CONFIG);
        configs.putAll(Map.of("min.insync.replicas", losesRecords ? "1" : "2", "unclean.leader.election.enable", String.valueOf(losesRecords),
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));
        SimCluster first = SimBackup.start(random, 3, configs);
        world = first.world;
        use(first, new CommitTimeline(world, losesRecords));
        create(TOPIC, Map.of("remote.storage.enable", "true", "retention.ms", "-1", "segment.ms", "500", "local.retention.ms", "500"));
        create(TABLE, losesRecords ? Map.of() : SimChangelog.CONFIGS);
        Stream.concat(SimLedger.TOPICS.stream(), Stream.of(OffsetsTopic.NAME)).forEach(name -> create(name, Map.of()));
        // The brokers' config does not apply to this topic.
        create(TransactionTopic.NAME, Map.of("unclean.leader.election.enable", String.valueOf(losesRecords)));
        world.advance(1_500);
    }

    private void use(SimCluster next, CommitTimeline timeline) {
        cluster = next;
        backup = new SimBackup(next, timeline, true);
        generations.add(backup);
    }

    /** As in {@link ReplicationSimulation}, the topic's id must depend only on the seed. */
    private void create(String name, Map<String, String> configs) {
        List<Integer> replicas = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(replicas, random);
        cluster.store.createTopic(new TopicRow(new Uuid(random.nextLong(), random.nextLong()), name, Topic.isInternal(name), false,
                List.of(new PartitionRow(0, -1, -1, replicas, replicas, 0)), configs));
        cluster.nodes.forEach(node -> cluster.store.resign(node.id, node.topics.incarnation()));
        world.advance(Membership.HEARTBEAT_INTERVAL_MS + 100);
    }

    /** Returns how often each kind of event has happened. */
    Map<String, Long> run(int clustersPerGeneration) {
        for (int i = 0; i < SWITCHES; i++) {
            runWithFaults();
            if (random.nextInt(4) == 0) {
                cancelPromotion();
            }
            Switch kind = Switch.values()[random.nextInt(Switch.values().length)];
            cluster.trace(() -> "SWITCH " + kind);
            backup.count("switches: " + kind);
            switchSites(kind);
        }
        runWithFaults();
        Map<String, Long> counts = new TreeMap<>();
        for (SimBackup generation : generations) {
            generation.checkPoints(clustersPerGeneration);
            generation.counts.forEach((name, times) -> counts.merge(name, times, Long::sum));
        }
        return counts;
    }

    // ---- clients and faults

    private void runWithFaults() {
        int replicas = state().replicas().size();
        boolean survivesLoss = replicas == 3 && "2".equals(cluster.configOverrides.get("min.insync.replicas"));
        SimFaults faults = new SimFaults(cluster, survivesLoss || losesRecords && replicas > 1 ? 2 : 1, false, this::runClients);
        for (int step = 0; step < STEPS; step++) {
            if (cluster.nodes.size() > 1) {
                faults.step();
            } else if (random.nextInt(15) == 0) {
                cluster.node(1).kill();
                cluster.node(1).start();
            }
            if (losesRecords && cluster.nodes.size() > 1 && random.nextInt(8) == 0) {
                isolateOrKillLeader();
            }
            backup.step(this::runClients);
            for (int i = random.nextInt(6); i > 0; i--) {
                runClients(random.nextInt(20));
            }
            runClients(random.nextInt(random.nextInt(8) == 0 ? 4_000 : 200));
        }
        faults.repairAll();
        backup.endFaults();
        await("all replicas to be in sync", cluster::isInSync);
        backup.finish(this::runClients);
    }

    /** A leader that is alone in the ISR takes its last records with it. */
    private void isolateOrKillLeader() {
        SimNode leader = cluster.node(state().leader());
        if (leader == null || !leader.running()) {
            return;
        }
        if (state().isr().size() > 1) {
            cluster.isolate(leader.id);
        } else {
            leader.kill();
            backup.count("kills of the only in-sync replica");
        }
    }

    private PartitionRow state() {
        return cluster.store.load().topics().stream().filter(row -> row.name().equals(TOPIC)).findAny().orElseThrow().partitions().get(0);
    }

    private void runClients(long ms) {
        if (losesRecords) {
            operator.act(new SimTieredTopic(cluster, TOPIC), state());
        } else {
            backup.ledger.step();
        }
        for (SimNode node : cluster.nodes.stream().filter(SimNode::isResponsive).toList()) {
            Stream.of(TOPIC, TABLE).map(name -> node.replicas.led(name, 0)).filter(Objects::nonNull).forEach(this::write);
            backup.check();
            if (random.nextInt(4) == 0) {
                node.compact();
            }
            node.threads().execute(node::serveFlushes);
        }
        world.advance(ms);
    }

    /** The keys move on, so that most are never written again after their tombstone. */
    private void write(Partition leader) {
        String key = "key-" + (written / 8 + random.nextInt(6));
        SimpleRecord record = new SimpleRecord(world.millis(), Utils.utf8(key), random.nextInt(3) == 0 ? null : Utils.utf8("r" + written));
        try {
            if (random.nextInt(100) == 0) {
                leader.log().advanceLogStart(Math.min(leader.log().logStartOffset() + random.nextInt(10), leader.lastStableOffset()));
            } else if (random.nextInt(3) == 0) {
                written++;
                leader.append(MemoryRecords.withRecords(Compression.NONE, record).buffer(), AppendOrigin.CLIENT, -1, error -> { });
            }
        } catch (ApiException refused) {
            cluster.trace(() -> leader.topicPartition() + " refuses: " + refused);
        }
    }

    private void await(String description, BooleanSupplier condition) {
        for (long fromMs = world.millis(); !condition.getAsBoolean(); runClients(150)) {
            Invariant.PROGRESS.check(world.millis() - fromMs < TIMEOUT_MS, () -> "waited in vain for " + description + ": "
                    + cluster.store.load().topics() + ", " + BackupStatus.of(cluster.node(1).image()));
        }
    }

    // ---- the operator

    private Promotion promotion(LogCleaner.Sleeper sleeper) {
        SimTool tool = backup.standby.tools.get(0);
        return new Promotion(tool.context(sleeper), tool.finder());
    }

    private boolean isFenced() {
        return cluster.nodes.stream().allMatch(node -> node.replicas.hold().isFenced());
    }

    /** The standby does not poll meanwhile, so it goes on following. */
    private void cancelPromotion() {
        promotion(this::runClients).promote(Selection.NEWEST, random.nextBoolean());
        await("the fence", this::isFenced);
        promotion(this::runClients).cancel();
        if (random.nextBoolean()) {
            long before = highWatermark(TABLE);
            await("writes after the cancellation", () -> highWatermark(TABLE) > before);
            backup.finish(this::runClients);
        } else {
            runClients(random.nextInt(1_500));
        }
        backup.count("cancelled promotions");
    }

    private long highWatermark(String topic) {
        return backup.timeline.highWatermark(new PartitionId(cluster.node(1).image().topic(topic).id(), 0));
    }

    private void switchSites(Switch kind) {
        for (int i = random.nextInt(30); i > 0; i--) {
            runClients(random.nextInt(100));
        }
        SimCluster site = kind == Switch.RESTORE ? backup.newSite(random, cluster.bucket) : backup.standby.site;
        Snapshot point = switch (kind) {
            case PLANNED -> promotePlanned();
            case FAILOVER -> failOver();
            case EARLIER_PROMOTION -> promoteEarlier();
            case RESTORE -> restore(site);
            case WITHOUT_BUCKET -> stopWithoutBucket();
        };
        SimCluster old = cluster;
        RestoredCluster.Original original = backup.asOriginal();
        RestoredCluster restored = new RestoredCluster(site, point, original, backup::count);
        backup.replace();
        restored.start();
        restored.check(kind != Switch.WITHOUT_BUCKET);
        SimStandby standby = backup.standby;
        use(site, restored.timeline);
        if (kind == Switch.RESTORE) {
            backup.standby = standby; // It has to find the new generation.
        }
        backup.succeeds(original);
        if (!losesRecords) {
            restored.checkProgress(backup.ledger);
        }
        if (random.nextBoolean()) {
            old.nodes.stream().filter(SimNode::running).forEach(SimNode::kill); // The others keep running, and must do no harm.
        }
    }

    private void destroy() {
        cluster.nodes.forEach(SimNode::kill);
    }

    private Selection keptPoint() {
        List<PointHeader> kept = backup.completePoints().stream()
                .filter(point -> point.timeMs() > world.millis() - SimBackup.RETENTION_MS / 2).toList();
        return kept.isEmpty() ? Selection.NEWEST : Selection.at(kept.get(random.nextInt(kept.size())).outcomesMs());
    }

    private Snapshot promotePlanned() {
        Promotion.Result result = promotion(this::runClients).promote(Selection.NEWEST, true);
        Snapshot point = backup.standby.stop(backup.timeline);
        for (int i = 0; i < 20; i++) {
            runClients(100);
        }
        RECOVERY_POINT.check(result.isFinal() && result.point().equals(point.header()), () -> "the standby is at " + point.id() + " after " + result);
        point.copies().forEach((partition, copy) -> RECOVERY_POINT.check(copy.endOffset() == backup.timeline.highWatermark(partition),
                () -> "a planned switch has " + copy + " of " + backup.timeline.highWatermark(partition) + " committed records"));
        return point;
    }

    private Snapshot failOver() {
        destroy();
        PointHeader last = backup.completePoints().stream().max(Comparator.comparingLong(PointHeader::timeMs)).orElseThrow();
        promotion(world::advance).promote(Selection.NEWEST, false);
        Snapshot point = backup.standby.stop(backup.timeline);
        RECOVERY_POINT.check(point.header().timeMs() >= last.timeMs(), () -> point.id() + " was promoted, although " + last.id() + " is complete");
        return point;
    }

    private Snapshot promoteEarlier() {
        promotion(this::runClients).promote(keptPoint(), false);
        return backup.standby.stop(backup.timeline);
    }

    private Snapshot restore(SimCluster site) {
        Selection selection = keptPoint();
        destroy();
        awaitLateCalls();
        List<Snapshot> points = site.nodes.stream().map(machine -> new SimTool(site, machine, backup::count).restore(selection, false)).toList();
        site.nodes.forEach(machine -> RestoredLogs.check(site, machine, points.get(0), backup.timeline, true));
        return points.get(0);
    }

    /** A point that arrives during a restore would be taken for the sign of a running cluster. */
    private void awaitLateCalls() {
        do {
            world.advance(100);
        } while (!cluster.bucket.hasNoLateCalls());
    }

    private Snapshot stopWithoutBucket() {
        destroy();
        awaitLateCalls();
        world.advance(STANDBY_SEARCH_MS);
        backup.standby.catchUp();
        return backup.standby.stopWithoutBucket(backup.timeline);
    }
}
