package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.cluster.Invariant.BUCKET;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.milena.broker.cluster.SimDirectWriter.Written;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.metadata.MetadataStore.PartitionRow;

/**
 * A tiered partition under the faults that lose committed records. Each run draws some of the {@link Fault}s, and an operator follows the alerts.
 * {@link UploadHistory} checks every change of the bucket. In the end, every replica must have one history without a gap, and upload again.
 */
final class TieredRecoverySimulation {

    /** The kinds of faults, beyond kills. */
    enum Fault { POWER_CUTS, LOST_DISKS, PARTITIONS, AUTOMATIC_ELECTIONS, CRASHES_AT_STEPS, RESTORES, LOST_OBJECTS, FAULTY_BUCKET }

    private record Backup(SimCluster cluster, List<SimDirectWriter.Transaction> transactions) {
    }

    private record Bounds(PartitionLog log, long localStart, long end) {
    }

    private static final String TOPIC = "t";
    private static final int STEPS = 60;
    private static final int DEFAULT_INTERVAL_MS = 30_000;
    private static final int SETTLE_STEPS = 600;

    private final Random random;
    private final Consumer<String> counter;
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    /** Stretches the pauses and the retention for the default task interval. */
    private final int pace;
    private final UploadHistory uploads;
    private final SimDirectWriter writer;
    private final SimTieredOperator operator;
    private final List<Backup> backups = new ArrayList<>();
    private final Map<Integer, Bounds> bounds = new HashMap<>();
    /** Acknowledged since the last event that may lose acknowledged records. */
    private final List<Written> durable = new ArrayList<>();
    private int lossyEpoch = -1;
    private Written lastAcknowledged;
    private SimCluster cluster;
    private SimTieredTopic topic;
    private SimBucketFaults bucketFaults;
    /** From a restore until the first acknowledgement. */
    private boolean isRestoring;
    private boolean crashesAtCalls;

    /** @param counter receives the name of each event that the test's summary counts */
    TieredRecoverySimulation(Random random, Consumer<String> counter) {
        this.random = random;
        this.counter = counter;
        EnumSet.allOf(Fault.class).stream().filter(fault -> random.nextBoolean()).forEach(faults::add);
        pace = random.nextInt(10) == 0 ? 8 : 1;
        Map<String, String> configs = new HashMap<>(SimTiering.BROKER_CONFIG);
        configs.put(RemoteStorageKeys.TASK_INTERVAL_MS, String.valueOf(pace > 1 ? DEFAULT_INTERVAL_MS : SimTiering.INTERVAL_MS));
        configs.put("unclean.leader.election.enable", String.valueOf(faults.contains(Fault.AUTOMATIC_ELECTIONS)));
        int brokers = 1 + random.nextInt(3);
        use(brokers == 1 ? SimCluster.standalone(random, configs) : new SimCluster(random, brokers, configs));
        cluster.world.advance(2_000);
        String segmentMs = String.valueOf(pace * (random.nextInt(3) == 0 ? 4_000 : 300));
        long retentionMs = random.nextInt(3) == 0 ? pace * 10_000L : -1;
        topic.create(Map.of("segment.ms", segmentMs, "local.retention.ms", segmentMs, "retention.ms", String.valueOf(retentionMs)),
                IntStream.rangeClosed(1, random.nextInt(4) == 0 ? 1 : brokers).boxed().toList());
        uploads = new UploadHistory(cluster.world, topic.objects(), retentionMs, epoch -> state().leaderEpoch() == epoch && state().leader() >= 0);
        writer = new SimDirectWriter(TOPIC, random, this::onAcknowledged);
        operator = new SimTieredOperator(uploads::allowDeletionBelow, this::mayLoseRecords, counter);
        cluster.bucket.onChange = call -> uploads.onChange(call, cluster.nodes.contains(call.caller()));
        cluster.bucket.onCall = this::mayCrash;
        cluster.trace(() -> faults + " pace " + pace + " retention " + retentionMs + " " + state());
    }

    private void use(SimCluster next) {
        cluster = next;
        topic = new SimTieredTopic(cluster, TOPIC);
        bounds.clear();
        bucketFaults = new SimBucketFaults(cluster);
        bucketFaults.repair();
    }

    private PartitionRow state() {
        return cluster.store.load().topics().stream().filter(row -> row.name().equals(TOPIC)).findAny().orElseThrow().partitions().get(0);
    }

    private void onAcknowledged(Written write) {
        cluster.trace(() -> "acknowledged " + write.entry());
        uploads.onAcknowledged(write.entry());
        if (write.entry().leaderEpoch() > lossyEpoch) {
            durable.add(write);
        }
        lastAcknowledged = write;
        isRestoring = false;
    }

    /** A replaced leader may acknowledge further records before it learns of an unclean election. */
    private void mayLoseRecords() {
        durable.clear();
        lossyEpoch = state().leaderEpoch();
    }

    void run() {
        counter.accept(pace > 1 ? "runs at the default interval" : "runs at a short interval");
        crashesAtCalls = faults.contains(Fault.CRASHES_AT_STEPS);
        for (int step = 0; step < STEPS; step++) {
            injectOrRepair(cluster.randomNode());
            if (faults.contains(Fault.FAULTY_BUCKET)) {
                bucketFaults.step();
            }
            if (isRestoring && bucketFaults.isFaulty()) {
                uploads.onUnseen();
            }
            if (random.nextInt(3) == 0) {
                operator.act(topic, state());
            }
            write(!isRestoring || random.nextInt(4) == 0);
            advance(pace * random.nextInt(random.nextInt(4) == 0 ? 4_000 : 400));
        }
        crashesAtCalls = false;
        settle();
        advance(pace * 5_000L); // The controller may notice the last fault only now.
        settle();
        checkLog();
    }

    private void write(boolean produces) {
        cluster.nodes.stream().filter(SimNode::isResponsive).forEach(node -> {
            writer.step(node, cluster.world.millis(), produces);
            node.serveFlushes();
        });
    }

    private void advance(long ms) {
        topic.advance(ms);
        for (SimNode node : cluster.nodes) {
            PartitionLog log = node.running() ? node.broker().logs().log(topic.partition()).orElse(null) : null;
            Bounds before = log == null ? bounds.remove(node.id) : bounds.put(node.id, new Bounds(log, log.localStartOffset(), log.logEndOffset()));
            if (before != null && before.log() == log && log.localStartOffset() <= before.end() && log.logEndOffset() == before.end()
                    && topic.strayCopies(node.id).isEmpty()) {
                LongStream.range(Math.max(before.localStart(), log.logStartOffset()), log.localStartOffset())
                        .forEach(offset -> uploads.onDeletedLocally(node.id, offset));
            }
        }
    }

    // ---- faults

    private void injectOrRepair(SimNode node) {
        int draw = random.nextInt(40);
        if (!node.isResponsive() || !node.canReachStore()) {
            if (draw < 14) {
                repair(node);
            }
            return;
        }
        switch (draw) {
            case 0, 1 -> inject(node, null, node::kill);
            case 2 -> inject(node, Fault.POWER_CUTS, () -> node.powerCut(random));
            case 3, 4 -> inject(node, Fault.LOST_DISKS, node::loseDisk);
            case 5 -> inject(node, Fault.PARTITIONS, node::hang);
            case 6, 7 -> inject(node, Fault.PARTITIONS, () -> node.setStoreUnreachable(true));
            case 8, 9, 10 -> inject(node, Fault.PARTITIONS, () -> cluster.isolate(node.id));
            case 11, 12 -> inject(node, Fault.CRASHES_AT_STEPS, () -> crashAtElection(node));
            case 13, 14, 15 -> inject(node, Fault.RESTORES, () -> backups.add(new Backup(cluster.backUp(), writer.unfinished())));
            case 16, 17 -> inject(node, Fault.RESTORES, this::restore);
            case 18 -> inject(node, Fault.LOST_OBJECTS, this::loseObjects);
            default -> { }
        }
    }

    private void inject(SimNode node, Fault fault, Runnable injection) {
        if (fault == null || faults.contains(fault)) {
            node.trace(() -> "fault " + fault);
            injection.run();
            if (fault == Fault.POWER_CUTS || fault == Fault.LOST_DISKS) {
                durable.clear();
            }
        }
    }

    private void repair(SimNode node) {
        node.trace(() -> "repair");
        node.setStoreUnreachable(false);
        if (random.nextInt(4) == 0) {
            cluster.heal();
        }
        if (!node.running()) {
            node.start();
        } else if (!node.isResponsive()) {
            node.resume();
        }
    }

    /** The controller still takes the broker for alive, and may elect it. */
    private void crashAtElection(SimNode node) {
        killSoon(node);
        operator.electIfOffline(topic, state());
    }

    private void mayCrash(SimBucket.Call call) {
        if (crashesAtCalls && call.key().startsWith(uploads.manifest().prefix()) && random.nextInt(60) == 0) {
            killSoon(call.caller());
        }
    }

    private void killSoon(SimNode node) {
        cluster.world.schedule(random.nextInt(30), () -> {
            if (node.running()) {
                node.trace(() -> "crash");
                node.kill();
            }
        });
    }

    /** The database and each disk may be of a different backup. */
    private void restore() {
        if (backups.isEmpty()) {
            return;
        }
        Backup backup = backups.remove(random.nextInt(backups.size()));
        if (!backups.isEmpty() && random.nextInt(3) == 0) {
            SimCluster other = backups.get(random.nextInt(backups.size())).cluster();
            backup.cluster().nodes.stream().filter(node -> random.nextInt(3) > 0).forEach(node -> node.copyFrom(other.node(node.id)));
            counter.accept("restores to different moments");
        }
        cluster.trace(() -> "RESTORE");
        cluster.nodes.stream().filter(SimNode::running).forEach(SimNode::kill);
        use(backup.cluster());
        writer.restore(backup.transactions());
        durable.clear();
        lossyEpoch = -1;
        isRestoring = true;
        if (faults.contains(Fault.FAULTY_BUCKET) && random.nextBoolean()) {
            bucketFaults.beginOutage();
        }
        cluster.nodes.forEach(SimNode::start);
        if (topic.logs().stream().anyMatch(this::mayHaveOwnRecords)) {
            uploads.onUnseen();
        }
        counter.accept("restores");
    }

    /**
     * A backup may be of a history that a restore has ended since. Or it has unconfirmed records, and the bucket nothing that shows whether they were
     * uploaded later.
     */
    private boolean mayHaveOwnRecords(PartitionLog log) {
        boolean isIncomparable = log.logEndOffset() <= uploads.manifest().logStartOffset();
        return isIncomparable ? state().reconciliation().isUnconfirmed() || log.latestEpoch().orElse(-1) > uploads.manifest().leaderEpoch()
                : LongStream.range(log.logStartOffset(), log.logEndOffset()).mapToObj(uploads.records()::get).filter(Objects::nonNull)
                        .anyMatch(uploaded -> uploaded.offset() < log.localStartOffset()
                                ? log.epochForOffset(uploaded.offset()).orElse(-1) != uploaded.leaderEpoch()
                                : !LogEntry.read(log, uploaded.offset(), uploaded.offset() + 1).contains(uploaded));
    }

    private void loseObjects() {
        List<String> keys = cluster.bucket.keys(uploads.manifest().prefix());
        uploads.lose(random.nextBoolean() ? keys : keys.stream().filter(key -> !key.contains("/manifest/") && random.nextBoolean()).toList());
        counter.accept("losses of objects");
    }

    // ---- after the faults

    private void settle() {
        cluster.trace(() -> "SETTLE");
        advance(100);
        cluster.heal();
        cluster.nodes.forEach(this::repair);
        bucketFaults.repair();
        await("the late calls", cluster.bucket::hasNoLateCalls);
        lastAcknowledged = null;
        await("a record", () -> {
            write(true);
            return lastAcknowledged != null && state().leader() >= 0 && lastAcknowledged.entry().leaderEpoch() == state().leaderEpoch();
        });
        await("all records to be uploaded and readable", () -> cluster.isInSync() && topic.leaderNode() != null
                && read(topic.leaderNode()) != null
                && topic.logs().stream().allMatch(log -> log.size() == 0 && log.logEndOffset() == topic.log().logEndOffset()));
    }

    private void await(String description, BooleanSupplier condition) {
        for (int step = 0; !condition.getAsBoolean(); step++) {
            BUCKET.check(step < SETTLE_STEPS, () -> "waited in vain for " + description + ": " + state() + ", " + uploads.manifest() + ", "
                    + topic.logs().stream().map(log -> List.of(log.logStartOffset(), log.localStartOffset(), log.logEndOffset())).toList()
                    + ", " + cluster.nodes.stream().map(node -> topic.problem(node.id)).toList());
            operator.act(topic, state());
            if (topic.leaderNode() != null) {
                writer.abortOpen(topic.log());
            }
            write(false);
            advance(pace * 250L);
        }
    }

    /** Null if an object cannot be read. */
    private List<LogEntry> read(SimNode node) {
        PartitionLog log = topic.log(node.id);
        CompletableFuture<List<LogEntry>> read =
                RemotePendingException.retry(() -> LogEntry.read(log, log.logStartOffset(), log.logEndOffset()), node.threads(), () -> true);
        topic.await("a read of broker " + node.id, read::isDone);
        return read.handle((entries, error) -> error instanceof RemoteReadException ? null : read.join()).join();
    }

    private void checkLog() {
        List<LogEntry> entries = read(topic.leaderNode());
        long end = topic.log().logEndOffset();
        assertThat(entries).as("the offsets").extracting(LogEntry::offset).isEqualTo(LongStream.range(end - entries.size(), end).boxed().toList());
        assertThat(end - entries.size()).as("the first offset").isLessThanOrEqualTo(topic.log().logStartOffset());
        for (int i = 0; i < entries.size(); i++) {
            Written write = writer.writeOf(entries.get(i));
            if (write != null) {
                assertThat(entries.get(i)).as("a record that has moved").isEqualTo(write.entry());
                assertThat(i == 0 || write.previousEpoch() < 0 || write.previousEpoch() == entries.get(i - 1).leaderEpoch())
                        .as("%s continues the history that it was written in", write).isTrue();
            }
        }
        assertThat(entries).as("the records of the manifest").containsAll(uploads.records().tailMap(topic.log().logStartOffset()).values());
        if (!faults.contains(Fault.AUTOMATIC_ELECTIONS)) {
            assertThat(durable).as("acknowledged records that are gone")
                    .allMatch(write -> entries.contains(write.entry()) || uploads.mayBeGone(write.entry(), write.timestamp()));
        }
        checkOutcomes(entries);
        checkFollowers(entries);
        if (uploads.displacements() > 0) {
            counter.accept("runs with displaced records");
            assertThat(uploads.hasLostObjects() || topic.problem(topic.leaderNode().id).isPresent()).as("an alert of displaced records").isTrue();
        }
    }

    /** All records of a transaction have one outcome, whichever leaders have uploaded them. */
    private void checkOutcomes(List<LogEntry> entries) {
        PartitionLog log = topic.log();
        Map<Long, Boolean> outcomes = new HashMap<>();
        for (LogEntry entry : entries.stream().filter(each -> each.kind() == LogEntry.Kind.TRANSACTIONAL).toList()) {
            CompletableFuture<List<AbortedTransaction>> aborted = RemotePendingException.retry(() -> entry.offset() < log.logStartOffset() ? null
                    : log.abortedTransactions(entry.offset(), entry.offset() + 1), topic.leaderNode().threads(), () -> true);
            topic.await("the aborted transactions", aborted::isDone);
            if (aborted.join() != null) {
                boolean isAborted = aborted.join().stream().anyMatch(each -> each.producerId() == entry.producerId());
                assertThat(outcomes.computeIfAbsent(entry.producerId(), id -> isAborted)).as("whether %s is aborted", entry).isEqualTo(isAborted);
            }
        }
    }

    private void checkFollowers(List<LogEntry> entries) {
        for (int replica : state().replicas()) {
            await("broker " + replica + " to read", () -> read(cluster.node(replica)) != null);
            List<LogEntry> copy = read(cluster.node(replica));
            int common = Math.min(copy.size(), entries.size());
            assertThat(copy.subList(copy.size() - common, copy.size())).as("the log of broker %d", replica)
                    .isEqualTo(entries.subList(entries.size() - common, entries.size()));
        }
    }
}
