package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.RECOVERY_POINT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Findings;
import org.milena.broker.backup.restore.PointCheck;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.backup.restore.Verification;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.group.SimWorld;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.transaction.TransactionTopic;

/**
 * The recovery points of one simulated cluster. Each is restored from a copy of the bucket that is taken at a random time within the retention, and
 * compared with the {@link CommitTimeline}. The restores wait for the end of the run, when the outcomes of all transactions are known.
 */
final class SimBackup {

    /** A point, and the bucket and the used numbers at some time after it. */
    private record Sample(PointHeader point, Map<String, byte[]> objects, long timeMs, RestoredCluster.Original original) {
    }

    static final int INTERVAL_MS = 500;
    static final int RETENTION_MS = 8_000;
    static final Map<String, String> BROKER_CONFIG = Map.of("milena.remote.url", "s3://simulated", BackupKeys.INTERVAL_MS,
            String.valueOf(INTERVAL_MS), BackupKeys.RETENTION_MS, String.valueOf(RETENTION_MS));

    private static final Pattern POINT_KEY = Pattern.compile("([^/]+)/backup/([\\d-]+)/point/(\\d+)");
    /** A controller that does not know the bucket's last point watches it for half a minute, and a base in the smallest rounds takes two. */
    private static final long RESUME_TIMEOUT_MS = 180_000;
    /** At most so many partial points are restored, too. */
    private static final int PARTIAL_POINTS = 5;

    final SimCluster cluster;
    final CommitTimeline timeline;
    final SimLedger ledger;
    /** How often each kind of event has happened. */
    final Map<String, Long> counts = new TreeMap<>();
    SimStandby standby;

    private final Random random;
    /** Null if another part of the simulation has them. */
    private final SimBucketFaults faults;
    private final Map<SimNode, Long> heldSinceNanos = new HashMap<>();
    private final List<PointHeader> points = new ArrayList<>();
    private final Map<PointId, Sample> samples = new HashMap<>();
    private int highestEarlierEpoch = -1;
    private long highestEarlierProducerId = -1;
    private long replacedMs = Long.MAX_VALUE;

    SimBackup(SimCluster cluster, CommitTimeline timeline, boolean hasBucketFaults) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.timeline = timeline;
        ledger = new SimLedger(cluster);
        faults = hasBucketFaults ? new SimBucketFaults(cluster) : null;
        standby = new SimStandby(newSite(random, cluster.bucket), this::count);
        cluster.afterTask = this::observe;
        cluster.bucket.onChange = cluster.bucket.onChange.andThen(this::onChange);
    }

    /** Starts a cluster whose bases take several rounds, and whose chains are short. */
    static SimCluster start(Random random, int size, Map<String, String> configs) {
        return start(random, size, new BackupSizes(100 << random.nextInt(5), 500 << random.nextInt(5), 4_000 << random.nextInt(5),
                4_096 << random.nextInt(4)), configs);
    }

    static SimCluster start(Random random, int size, BackupSizes sizes, Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(BROKER_CONFIG);
        all.putAll(configs);
        SimCluster cluster = SimCluster.site(random, size, all, new SimBucket(new SimWorld(), random));
        cluster.backupSizes = sizes;
        cluster.nodes.forEach(SimNode::start);
        return cluster;
    }

    /** Empty machines for a restore: a standalone broker, or a cluster of any size. */
    SimCluster newSite(Random itsRandom, SimBucket bucket) {
        int size = List.of(1, 1, 2, 3, 3, 3, 4).get(itsRandom.nextInt(7));
        Map<String, String> configs = new HashMap<>(cluster.configOverrides);
        if (size < 3) {
            configs.put("min.insync.replicas", "1");
        }
        SimCluster site = SimCluster.site(itsRandom, size, configs, bucket);
        site.backupSizes = cluster.backupSizes;
        site.node(1).isStandalone = size == 1 && itsRandom.nextInt(4) > 0;
        return site;
    }

    void count(String event) {
        counts.merge(event, 1L, Long::sum);
    }

    /** This cluster was restored, so the numbers of the clusters before it are used too. */
    void succeeds(RestoredCluster.Original earlier) {
        highestEarlierEpoch = earlier.highestEpoch();
        highestEarlierProducerId = earlier.highestProducerId();
    }

    /** The successor takes the tiered objects over. It keeps those that it does not need for one retention, whenever a point names them later. */
    void replace() {
        replacedMs = cluster.world.millis();
    }

    RestoredCluster.Original asOriginal() {
        long issued = ledger.producerIds().stream().reduce(timeline.highestProducerId(), Math::max);
        return new RestoredCluster.Original(timeline, ledger, Math.max(highestEarlierEpoch, timeline.highestEpoch()),
                Math.max(highestEarlierProducerId, issued));
    }

    // ---- during the run

    private void observe(SimNode node) {
        timeline.observe(node);
        if (node.replicas.hold().isHeld()) {
            heldSinceNanos.putIfAbsent(node, cluster.world.nanoTime());
        } else {
            heldSinceNanos.remove(node);
        }
    }

    private void onChange(SimBucket.Call call) {
        Matcher key = POINT_KEY.matcher(call.key());
        if (call.operation() != SimBucket.Operation.CREATE || !cluster.nodes.contains(call.caller()) || !key.matches()) {
            return;
        }
        PointHeader point = new BackupBucket(new SimToolStore(cluster.bucket), key.group(1)).point(PointId.parse(key.group(2) + "-" + key.group(3)))
                .join().header();
        long keptMs = Math.min(point.timeMs(), replacedMs) + RETENTION_MS - cluster.world.millis();
        cluster.trace(() -> point);
        if (keptMs > 0) {
            points.add(point);
            cluster.world.schedule(random.nextInt(4) == 0 ? keptMs - 1 : random.nextLong(keptMs), () -> sample(point));
        }
    }

    private void sample(PointHeader point) {
        samples.computeIfAbsent(point.id(), id -> new Sample(point, new TreeMap<>(cluster.bucket.objects), cluster.world.millis(), asOriginal()));
    }

    /** Sometimes keeps the clients busy during a hold, and returns within it, so that the next fault strikes there. */
    void step(LongConsumer runClients) {
        if (faults != null) {
            faults.step();
        }
        if (!points.isEmpty() && random.nextBoolean()) {
            standby.step(timeline);
        }
        if (random.nextInt(5) == 0) {
            for (int waitedMs = 0; waitedMs < INTERVAL_MS && cluster.nodes.stream().noneMatch(this::isHolding); waitedMs++) {
                cluster.world.advance(1);
            }
            for (int ms = random.nextInt(10); ms > 0; ms--) {
                runClients.accept(1);
            }
        }
    }

    private boolean isHolding(SimNode node) {
        return node.isResponsive() && node.replicas.hold().isHeld();
    }

    /** Called before time passes, because the test itself may have committed records. */
    void check() {
        cluster.bucket.assertNoViolation();
        heldSinceNanos.keySet().removeIf(node -> !node.running());
        cluster.nodes.stream().filter(SimNode::running).forEach(this::observe);
        heldSinceNanos.forEach((node, sinceNanos) -> {
            long heldMs = TimeUnit.NANOSECONDS.toMillis(cluster.world.nanoTime() - Math.max(sinceNanos, node.resumedNanos));
            RECOVERY_POINT.check(!node.isResponsive() || heldMs <= CommitTimeline.MAX_HOLD_MS,
                    () -> "broker " + node.id + " holds for " + heldMs + " ms");
        });
    }

    // ---- after the faults

    void endFaults() {
        if (faults != null) {
            faults.repair();
        }
    }

    /** Waits for a complete point from now or later. */
    PointHeader awaitPoint(LongConsumer advance) {
        long fromMs = cluster.world.millis();
        Supplier<Optional<PointHeader>> found = () -> points.stream().filter(point -> point.isComplete() && point.timeMs() >= fromMs).findFirst();
        while (found.get().isEmpty()) {
            Invariant.PROGRESS.check(cluster.world.millis() - fromMs < RESUME_TIMEOUT_MS, () -> "the backup does not resume: "
                    + BackupStatus.of(cluster.node(1).image()));
            advance.accept(100);
        }
        return found.get().orElseThrow();
    }

    /** The backup and the standby must catch up. */
    void finish(LongConsumer advance) {
        PointHeader last = awaitPoint(advance);
        long fromMs = cluster.world.millis();
        BooleanSupplier hasCaughtUp = () -> standby.tools.stream()
                .allMatch(tool -> tool.standby().available().stream().anyMatch(point -> point.timeMs() >= last.timeMs()));
        for (standby.catchUp(); !hasCaughtUp.getAsBoolean(); standby.catchUp()) {
            Invariant.PROGRESS.check(cluster.world.millis() - fromMs < RESUME_TIMEOUT_MS, () -> "the standby does not reach " + last);
            advance.accept(1_000);
        }
    }

    /** The points that are complete, the oldest first. */
    List<PointHeader> completePoints() {
        return points.stream().filter(PointHeader::isComplete).toList();
    }

    /** @param clusters for how many of the complete points a whole cluster starts; the others are restored onto one node, whose logs are compared */
    void checkPoints(int clusters) {
        points.forEach(this::sample);
        List<PointHeader> complete = new ArrayList<>(completePoints());
        complete.stream().filter(point -> point.twin() != null).forEach(point -> count("hand-overs between chains"));
        Collections.shuffle(complete, random);
        for (int i = 0; i < complete.size(); i++) {
            restore(samples.get(complete.get(i).id()), i < clusters);
        }
        List<PointHeader> partial = points.stream().filter(point -> !point.isComplete()).toList();
        for (int i = 0; i < partial.size(); i += 1 + partial.size() / PARTIAL_POINTS) {
            restore(samples.get(partial.get(i).id()), false);
        }
        points.stream().map(point -> point.id().chain()).distinct()
                .filter(chain -> cluster.bucket.objects.keySet().stream().noneMatch(key -> key.contains("/" + chain + "/")))
                .forEach(chain -> count("expired chains"));
    }

    private void restore(Sample sample, boolean mayStartCluster) {
        Random itsRandom = new Random(random.nextLong());
        SimWorld world = new SimWorld();
        world.setClock(sample.timeMs - world.millis());
        SimBucket bucket = new SimBucket(world, itsRandom);
        bucket.objects.putAll(sample.objects);
        SimCluster site = newSite(itsRandom, bucket);
        boolean isRehearsal = itsRandom.nextInt(3) == 0;
        site.trace(() -> "RESTORE of " + sample.point + " onto " + site.nodes.size() + " nodes, as a rehearsal: " + isRehearsal);
        PointFinder finder = PointFinder.open(new SimToolStore(bucket), null);
        Selection selection = new Selection(sample.point.id(), Long.MAX_VALUE, !sample.point.isComplete());
        Snapshot point = finder.find(selection);
        if (point.header().isComplete()) {
            checkCatalog(point);
            checkSelectionByTime(finder, point.header());
        } else if (point.copies().values().stream().anyMatch(copy -> !copy.isComplete() && copy.hasRemoteRecords())) {
            return; // That copy may be older than the retention, after which tiered storage deletes its objects.
        }
        boolean startsCluster = mayStartCluster && Stream.of(TransactionTopic.NAME, SimLedger.TOPICS.get(1)) // The first points precede them.
                .allMatch(name -> point.catalog().topic(name).isPresent());
        Findings findings = Verification.check(finder.bucket(), point, PointCheck.Tiered.EXISTENCE, RestoreContext.Listener.SILENT);
        RECOVERY_POINT.check(findings.damage().isEmpty() && findings.losses().isEmpty(), () -> point.id() + ": " + findings.describe());
        Generations.Generation latest = finder.bucket().generations().latest().join();
        if (!isRehearsal && latest.isPending() && latest.has(Generations.Mark.PROMOTION)) { // As the restore's refusal advises.
            finder.bucket().generations().cancel(latest.number()).join();
        }
        for (SimNode machine : startsCluster ? site.nodes : List.of(site.randomNode())) {
            RestoredLogs.check(site, machine, new SimTool(site, machine, this::count).restore(selection, isRehearsal), timeline, true);
        }
        count(point.header().isComplete() ? "complete points" : "partial points");
        if (startsCluster) {
            RestoredCluster restored = new RestoredCluster(site, point, sample.original, this::count);
            restored.start();
            restored.check(true);
            restored.checkProgress(new SimLedger(site));
            RECOVERY_POINT.check(!isRehearsal || bucket.objects.equals(sample.objects), () -> "a rehearsal has changed the bucket");
            count(isRehearsal ? "rehearsals" : site.node(1).isStandalone ? "restored standalone brokers" : "restored clusters");
        }
    }

    /** After a promotion, a time selects the promoted point, whatever the old cluster has written since. */
    private static void checkSelectionByTime(PointFinder finder, PointHeader point) {
        PointHeader selected = finder.find(Selection.at(point.outcomesMs())).header();
        boolean isSuperseded = finder.bucket().generations().latest().join().number() > point.id().chain().generation();
        RECOVERY_POINT.check(isSuperseded || selected.timeMs() >= point.timeMs(), () -> "the time of " + point + " selects " + selected);
    }

    private void checkCatalog(Snapshot point) {
        Set<Uuid> existing = cluster.store.load().topics().stream().map(MetadataStore.TopicRow::id).collect(Collectors.toSet());
        timeline.writtenBefore(point.header().timeMs()).stream().filter(partition -> existing.contains(partition.topicId()))
                .forEach(partition -> RECOVERY_POINT.check(point.copies().containsKey(partition),
                        () -> "point " + point.id() + " lacks " + partition));
    }
}
