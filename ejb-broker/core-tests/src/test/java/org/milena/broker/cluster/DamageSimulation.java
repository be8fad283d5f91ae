package org.milena.broker.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.cluster.SimDiskDamage.Kind;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/**
 * One simulated run of three brokers whose disks return wrong bytes and whose clocks are wrong, determined entirely by its seed. While one healthy
 * copy of a record exists it must not be lost, and after each round all replicas must be sound and equal again, without an operator.
 */
final class DamageSimulation {

    /** What goes wrong in a round. */
    private enum Round { WHILE_RUNNING, WHILE_STOPPED, WHILE_KILLED, POWER_CUT, EVERY_REPLICA, BEFORE_CATCH_UP, CLOCK }

    private static final int ROUNDS = 2;
    private static final long SCRUB_INTERVAL_MS = 4_000;
    private static final long CHECKPOINT_INTERVAL_MS = 2_000;
    private static final long PROGRESS_TIMEOUT_MS = 90_000;
    private static final long STEP_MS = 250;

    private final Random random;
    private final SimCluster cluster;
    private final SimDiskDamage damage;
    private final SimCheckedTopic events;
    private final List<SimCheckedTopic> topics;
    private final List<SimCheckedOffsets> groups = new ArrayList<>();
    private final Map<String, Long> counts = new HashMap<>();

    DamageSimulation(long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L); // Scrambled, because the first numbers of adjacent seeds are similar.
        boolean isTiered = seed % 4 == 0;
        Map<String, String> configs = new HashMap<>(isTiered ? SimTiering.BROKER_CONFIG : Map.of());
        configs.putAll(Map.of("min.insync.replicas", "2", "offsets.topic.num.partitions", "1", "log.retention.check.interval.ms", "1000",
                "offsets.retention.check.interval.ms", "1000", "log.flush.offset.checkpoint.interval.ms", String.valueOf(CHECKPOINT_INTERVAL_MS),
                "milena.log.scrub.interval.ms", String.valueOf(SCRUB_INTERVAL_MS)));
        cluster = new SimCluster(random, 3, configs, new SimCaches(SimCaches.Mode.OFF, seed));
        damage = new SimDiskDamage(cluster);
        events = new SimCheckedTopic(cluster, "events", false);
        topics = List.of(events, new SimCheckedTopic(cluster, "table", true));
        Map<String, String> small = Map.of("segment.ms", String.valueOf(500 + random.nextInt(3_000)), "index.interval.bytes", "100");
        Uuid eventsId = create("events", with(small, isTiered ? Map.of("remote.storage.enable", "true", "local.retention.ms", "8000") : Map.of()));
        create("table", with(small, Map.of("cleanup.policy", "compact", "delete.retention.ms", "1", "min.cleanable.dirty.ratio", "0")));
        create(OffsetsTopic.NAME, with(small, Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0")));
        List.of("a", "b", "c").forEach(group -> groups.add(new SimCheckedOffsets(cluster, group, events.partition, eventsId)));
    }

    private static Map<String, String> with(Map<String, String> some, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(some);
        all.putAll(more);
        return all;
    }

    /** As {@link ReplicationSimulation} does it. */
    private Uuid create(String name, Map<String, String> configs) {
        List<Integer> replicas = new ArrayList<>(List.of(1, 2, 3));
        Collections.shuffle(replicas, random);
        Uuid id = new Uuid(random.nextLong(), random.nextLong());
        cluster.store.createTopic(new TopicRow(id, name, Topic.isInternal(name), false, List.of(new PartitionRow(0, -1, -1, replicas, replicas, 0)),
                configs));
        cluster.nodes.forEach(node -> cluster.store.resign(node.id, node.topics.incarnation()));
        cluster.world.advance(Membership.HEARTBEAT_INTERVAL_MS + 100);
        return id;
    }

    Map<String, Long> counts() {
        Map<String, Long> all = new HashMap<>(counts);
        all.putAll(damage.counts);
        return all;
    }

    void run() {
        for (int round = 0; round < ROUNDS; round++) {
            work(10);
            damage.rememberDisks();
            work(10 + random.nextInt(20));
            Round kind = Round.values()[random.nextInt(Round.values().length)];
            counts.merge(kind.name(), 1L, Long::sum);
            inject(kind, cluster.randomNode());
            disturbNetwork();
            work(random.nextInt(20));
            cluster.heal();
            awaitRepair();
        }
        SimNode last = cluster.randomNode();
        stop(last); // What only a start reads must be right too.
        last.start();
        awaitRepair();
    }

    private void inject(Round round, SimNode node) {
        cluster.trace(() -> round + " of broker " + node.id);
        switch (round) {
            case WHILE_RUNNING -> damageSome(node);
            case WHILE_STOPPED -> {
                stop(node);
                changeBatch(node);
                damageAndStart(node);
            }
            case WHILE_KILLED -> {
                node.kill();
                changeBatch(node);
                damageAndStart(node);
            }
            case POWER_CUT -> {
                node.powerCut(random);
                damageAndStart(node);
            }
            case EVERY_REPLICA -> damageEveryReplica();
            case BEFORE_CATCH_UP -> forgeWhileBehind(node);
            case CLOCK -> {
                node.clockOffsetMs = TimeUnit.DAYS.toMillis(random.nextBoolean() ? 8 : -8);
                idle(1_000); // Until its next heartbeat, it does not know.
                work(30);
                node.clockOffsetMs = 0;
            }
        }
    }

    private void changeBatch(SimNode node) {
        switch (random.nextInt(4)) {
            case 0 -> damage.flipEpoch(node, topics.get(random.nextInt(topics.size())).partition.toString());
            case 1 -> damage.forgeBatch(node, events.partition.toString());
            case 2 -> damage.forgeBatchInAnySegment(node, events.partition.toString());
            default -> { }
        }
    }

    /** The leader has a wrong batch that passes its CRC, and a follower has yet to copy it. */
    private void forgeWhileBehind(SimNode follower) {
        stop(follower);
        work(10 + random.nextInt(20));
        idle(2 * STEP_MS);
        cluster.nodes.stream().filter(node -> node.running() && node.replicas.led(events.partition.topic(), 0) != null)
                .forEach(leader -> damage.forgeBatchInAnySegment(leader, events.partition.toString()));
        follower.start();
    }

    private void disturbNetwork() {
        switch (random.nextInt(8)) {
            case 0 -> cluster.delayMessages(cluster.randomNode().id);
            case 1 -> cluster.duplicateMessages(cluster.randomNode().id);
            case 2 -> cluster.cut(cluster.randomNode().id, cluster.randomNode().id);
            default -> { }
        }
    }

    private void stop(SimNode node) {
        node.beginShutdown();
        advance(1_000);
        node.shutDown();
    }

    private void damageAndStart(SimNode node) {
        damageSome(node);
        if (random.nextBoolean()) {
            work(random.nextInt(25));
        }
        node.start();
    }

    /** A log that loses both its manifest and the marker of that looks like one of an earlier release. */
    private void damageSome(SimNode node) {
        boolean sparesManifests = random.nextBoolean();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            damage.damageOne(node, file -> !file.getFileName().toString().startsWith(sparesManifests ? "milena-manifest." : "milena-manifest-"));
        }
    }

    /** Each replica of a partition is damaged in other closed segments. */
    private void damageEveryReplica() {
        idle(2 * CHECKPOINT_INTERVAL_MS);
        Set<Long> damagedOffsets = new HashSet<>();
        boolean isStopped = random.nextBoolean();
        for (SimNode node : cluster.nodes) {
            List<Path> segments = node.disk().files().stream().filter(file -> file.toString().matches(".*/events-0/\\d+\\.log")).toList();
            if (segments.size() < 2) {
                continue;
            }
            int index = random.nextInt(segments.size() - 1);
            Set<Long> offsets = new HashSet<>();
            for (long offset = baseOffset(segments.get(index)); offset < baseOffset(segments.get(index + 1)); offset++) {
                offsets.add(offset);
            }
            if (Collections.disjoint(offsets, damagedOffsets)) {
                damagedOffsets.addAll(offsets);
                damage.damage(node, segments.get(index), Kind.values()[random.nextInt(Kind.values().length)]);
            }
        }
        if (isStopped) {
            cluster.nodes.forEach(SimNode::kill);
            cluster.nodes.forEach(SimNode::start);
        }
    }

    private static long baseOffset(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replace(".log", ""));
    }

    private void work(int steps) {
        for (int step = 0; step < steps; step++) {
            for (int writes = random.nextInt(4); writes > 0; writes--) {
                topics.get(random.nextInt(topics.size())).write();
                advance(10);
            }
            if (random.nextInt(3) == 0) {
                groups.get(random.nextInt(groups.size())).commit();
            }
            SimNode node = cluster.randomNode();
            if (random.nextInt(8) == 0 && node.isResponsive() && node.compact()) {
                counts.merge("compactions", 1L, Long::sum);
            }
            if (random.nextInt(5) == 0) {
                events.checkRandomRead();
            }
            advance(random.nextLong(STEP_MS));
        }
    }

    private void idle(long ms) {
        for (long left = ms; left > 0; left -= STEP_MS) {
            advance(STEP_MS);
        }
    }

    private void advance(long ms) {
        cluster.world.advance(ms);
        cluster.nodes.stream().filter(SimNode::isResponsive).forEach(node -> node.threads().execute(node::serveFlushes));
        topics.forEach(SimCheckedTopic::observe);
    }

    /** Waits for a whole pass of each scrub, and then until nothing is damaged. Only a broker whose directory has failed is restarted. */
    private void awaitRepair() {
        long sinceMs = cluster.world.millis() + 1; // A pass of this millisecond may have come before the damage.
        await("the repair", () -> {
            cluster.nodes.stream().filter(node -> !directory(node).online()).forEach(this::restartAfterFailure);
            return cluster.nodes.stream().allMatch(node -> isScrubbedAndSound(directory(node), sinceMs)) && cluster.isInSync()
                    && topics.stream().map(SimCheckedTopic::settles).reduce(true, Boolean::logicalAnd);
        });
        topics.forEach(SimCheckedTopic::observe);
        topics.forEach(SimCheckedTopic::checkReplicas);
        await("remote records", events::checkLeader);
        groups.forEach(group -> await("an offset", group::check));
        counts.merge("repairs", cluster.nodes.stream().mapToLong(node -> directory(node).damage().repairs()).sum(), Long::sum);
    }

    private void restartAfterFailure(SimNode node) {
        counts.merge("offline directories", 1L, Long::sum);
        cluster.trace(() -> "broker " + node.id + " is restarted: " + directory(node).failure().orElseThrow());
        advance(2_000);
        node.kill();
        node.start();
    }

    private boolean isScrubbedAndSound(LogDirectory directory, long sinceMs) {
        return directory.scrub().orElseThrow().hasCompletedPassSince(sinceMs) && directory.damage().logs().isEmpty()
                && directory.damage().unopened().isEmpty() && directory.damage().uncompared().isEmpty();
    }

    private static LogDirectory directory(SimNode node) {
        return node.broker().logs().directories().get(0);
    }

    private void await(String description, BooleanSupplier condition) {
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += STEP_MS) {
            Invariant.PROGRESS.check(waitedMs < PROGRESS_TIMEOUT_MS, () -> "waited in vain for " + description + ": "
                    + cluster.store.load().topics().stream().map(topic -> topic.name() + topic.partitions()).toList() + ", damaged: "
                    + cluster.nodes.stream().map(node -> directory(node).damage().logs().stream().map(PartitionLog::topicPartition).toList() + " "
                    + directory(node).damage().unopened() + " " + node.replicas.stalledReplicas()).toList());
            advance(STEP_MS);
        }
    }
}
