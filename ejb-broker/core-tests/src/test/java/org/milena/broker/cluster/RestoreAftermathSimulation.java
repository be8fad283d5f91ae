package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.RECOVERY_POINT;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.Selection;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.log.PartitionLog;

/**
 * One disaster, and the time after it. A cluster writes points while its clock jumps, and fails with records that no point has. The bucket may lose
 * or damage one object. A second site with other static configs is restored after an outage, and then both clusters run.
 *
 * <p>No acknowledged record may leave its last copy, unless the restore has named it as lost or the operator has released its topic.
 */
final class RestoreAftermathSimulation {

    /** The kinds of objects in a bucket, by their keys. */
    private enum Kind {
        PACK(".*/pack/.*"), POINT(".*/point/.*"), CHAIN_MARKER(".*/backup/chain/.*"), CLUSTER_MARKER("backup/.*"), OWNER(".*/owner/.*"),
        SEGMENT(".*/\\d+-\\d+-\\p{XDigit}{16}"), MANIFEST(".*/manifest/.*"), GENERATION_MARK(".*/generation/.*");

        private final Pattern keys;

        Kind(String keys) {
            this.keys = Pattern.compile(keys);
        }
    }

    /** Nothing expires or is compacted before the disaster. */
    private static final long RETENTION_MS = 300_000;
    private static final String TIERED = "tiered";
    private static final String EXPIRING = "expiring";
    private static final Map<String, Map<String, String>> TOPICS = new TreeMap<>(Map.of(
            "inheriting", Map.of("segment.ms", "500"),
            EXPIRING, Map.of("cleanup.policy", "delete", "retention.ms", String.valueOf(RETENTION_MS), "segment.ms", "500"),
            "compacted", Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", String.valueOf(RETENTION_MS), "segment.ms", "500"),
            TIERED, Map.of("cleanup.policy", "delete", "remote.storage.enable", "true", "retention.ms", String.valueOf(RETENTION_MS),
                    "local.retention.ms", "1000")));
    private static final List<Map<String, String>> OTHER_STATIC_CONFIGS = List.of(Map.of(), Map.of("log.retention.ms", "1000"),
            Map.of("log.retention.bytes", "1"), Map.of("log.cleanup.policy", "compact"));
    private static final Pattern LOSS = Pattern.compile("(\\w+)-0: offsets (\\d+) to (\\d+)");

    private final Random random;
    private final Consumer<String> counter;
    /** The values of each topic, by offset. */
    private final Map<String, List<String>> written = new TreeMap<>();
    private final Map<String, Set<Long>> namedAsLost = new TreeMap<>();
    private SimCluster old;
    private Kind damaged;

    RestoreAftermathSimulation(Random random, Consumer<String> counter) {
        this.random = random;
        this.counter = counter;
        TOPICS.keySet().forEach(topic -> {
            written.put(topic, new ArrayList<>());
            namedAsLost.put(topic, new TreeSet<>());
        });
    }

    void run() {
        SimBackup backup = startCluster();
        writeWhileTheClockJumps(backup);
        PointHeader last = backup.awaitPoint(old.world::advance);
        checkSelectionByTime(last);
        fail();
        damageAnObject();
        old.world.setClock(random.nextBoolean() ? 0 : 2 * RETENTION_MS);

        SimCluster site = newSite();
        Snapshot point = restore(site);
        site.nodes.forEach(SimNode::start);
        site.world.advance(8_000);
        TOPICS.keySet().forEach(topic -> checkRestored(site, point, topic));
        checkReturnOfOldCluster(site);
        checkRelease(site);
    }

    // ---- the first site

    private SimBackup startCluster() {
        Map<String, String> configs = new HashMap<>(SimTiering.BROKER_CONFIG);
        configs.putAll(Map.of(BackupKeys.RETENTION_MS, String.valueOf(100 * RETENTION_MS), "log.retention.ms", "-1",
                "log.retention.check.interval.ms", "500", "log.cleaner.threads", "1", "log.cleaner.backoff.ms", "500"));
        BackupSizes sizes = new BackupSizes(100 << random.nextInt(5), 4_000, 4_000 << random.nextInt(4), 4_096 << random.nextInt(4));
        old = SimBackup.start(random, random.nextBoolean() ? 1 : 3, sizes, configs);
        SimBackup backup = new SimBackup(old, new CommitTimeline(old.world, false), false);
        old.afterTask = node -> { };
        Integer[] replicas = IntStream.rangeClosed(1, old.nodes.size()).boxed().toArray(Integer[]::new);
        TOPICS.forEach((topic, own) -> new SimTopics(old).create(topic, own, replicas));
        return backup;
    }

    private void write(int rounds) {
        for (int round = 0; round < rounds; round++) {
            written.forEach((topic, values) -> {
                values.add(topic + values.size());
                write(old, topic, values.get(values.size() - 1));
            });
            old.world.advance(random.nextInt(700));
        }
    }

    private static void write(SimCluster cluster, String topic, String value) {
        new SimTieredTopic(cluster, topic).write(new SimpleRecord(cluster.world.millis(), new byte[1], value.getBytes(StandardCharsets.UTF_8)));
    }

    private void writeWhileTheClockJumps(SimBackup backup) {
        write(1 + random.nextInt(4));
        long jumpMs = random.nextInt(3) == 0 ? 0 : random.nextInt(-60_000, 60_000);
        old.world.setClock(jumpMs);
        write(1 + random.nextInt(12));
        old.world.setClock(-jumpMs);
        write(1 + random.nextInt(4));
        old.world.advance(2 * SimBackup.INTERVAL_MS);
        counter.accept(jumpMs == 0 ? "steady clocks" : "clocks that were set back");
    }

    private void checkSelectionByTime(PointHeader last) {
        Snapshot selected = finder().find(Selection.at(old.world.millis()));
        written.forEach((topic, values) -> RECOVERY_POINT.check(endOffset(selected, topic) == values.size(),
                () -> "the present selects " + selected.header() + ", which lacks records of " + last));
    }

    private PointFinder finder() {
        return PointFinder.open(new SimToolStore(old.bucket), null);
    }

    private static long endOffset(Snapshot point, String topic) {
        return point.copy(new PartitionId(point.catalog().topic(topic).orElseThrow().id(), 0)).endOffset();
    }

    /** The last records are in no point. Those of the tiered topic may be in the bucket. */
    private void fail() {
        boolean uploads = random.nextBoolean();
        old.bucket.when(call -> !uploads || call.key().contains("/backup/"), SimBucket.Outcome.FAILS);
        old.world.advance(200);
        write(1 + random.nextInt(3));
        old.nodes.forEach(SimNode::kill);
        old.world.advance(200);
        old.bucket.recover();
    }

    private void damageAnObject() {
        Kind kind = Kind.values()[random.nextInt(random.nextBoolean() ? 2 : Kind.values().length)];
        List<String> keys = old.bucket.objects.keySet().stream().filter(kind.keys.asMatchPredicate()).toList();
        if (keys.isEmpty() || random.nextInt(5) == 0) {
            return;
        }
        damaged = kind;
        String key = keys.get(random.nextBoolean() ? keys.size() - 1 : random.nextInt(keys.size()));
        byte[] content = old.bucket.objects.remove(key).clone();
        int way = kind == Kind.SEGMENT ? 0 : random.nextInt(3); // A restore does not read the segments.
        if (way == 1) {
            content[random.nextInt(content.length)] ^= 1;
            old.bucket.objects.put(key, content);
        } else if (way == 2) {
            old.bucket.objects.put(key, Arrays.copyOf(content, random.nextInt(content.length)));
        }
        old.trace(() -> "the bucket has lost or damaged " + key);
        counter.accept("damage to a " + kind);
    }

    // ---- the second site

    private SimCluster newSite() {
        Map<String, String> configs = new HashMap<>(old.configOverrides);
        configs.putAll(OTHER_STATIC_CONFIGS.get(random.nextInt(OTHER_STATIC_CONFIGS.size())));
        SimCluster site = SimCluster.site(random, random.nextBoolean() ? 1 : 3, configs, old.bucket);
        site.node(1).isStandalone = site.nodes.size() == 1;
        return site;
    }

    /** As an operator, who accepts a loss only after a refusal has named it. */
    private Snapshot restore(SimCluster site) {
        Snapshot point = null;
        for (SimNode machine : site.nodes) {
            SimTool tool = new SimTool(site, machine, counter);
            try {
                point = tool.restore(Selection.NEWEST, false);
            } catch (BackupException.Damaged refusal) {
                noteLosses(refusal.getMessage());
                tool.exit();
                point = tool.restore(new Selection(null, Long.MAX_VALUE, true), false);
                counter.accept("accepted losses");
            }
        }
        return point;
    }

    private void noteLosses(String refusal) {
        RECOVERY_POINT.check(Set.of(Kind.PACK, Kind.POINT, Kind.SEGMENT).contains(damaged), () -> "a " + damaged + " has no records: " + refusal);
        LOSS.matcher(refusal).results().forEach(loss -> LongStream.rangeClosed(Long.parseLong(loss.group(2)), Long.parseLong(loss.group(3)))
                .forEach(namedAsLost.get(loss.group(1))::add));
    }

    private void checkRestored(SimCluster site, Snapshot point, String topic) {
        SimTieredTopic restored = new SimTieredTopic(site, topic);
        restored.awaitServing();
        RECOVERY_POINT.check(endOffset(point, topic) >= written.get(topic).size() - 3, () -> point.header() + " is too old");
        for (int offset = 0; offset < endOffset(point, topic); offset++) {
            String expected = namedAsLost.get(topic).contains((long) offset) ? null : written.get(topic).get(offset);
            String found = valueAt(restored, offset);
            String name = "offset " + offset + " of the restored topic " + topic;
            RECOVERY_POINT.check(expected == null ? found == null : expected.equals(found), () -> name + " has " + found + ", not " + expected);
        }
    }

    /** Null if the leader does not return that record. */
    private static String valueAt(SimTieredTopic topic, long offset) {
        for (int attempt = 0; attempt < 20; attempt++) {
            PartitionData data = topic.fetch(offset);
            if (!SimTieredTopic.entries(data).isEmpty() || data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
                return SimTieredTopic.entries(data).stream().filter(entry -> entry.offset() == offset).map(LogEntry::value).findAny().orElse(null);
            }
            topic.advance(50);
        }
        return null;
    }

    // ---- both sites

    /** The restored cluster has uploaded other records at the offsets of the old one's last. */
    private void checkReturnOfOldCluster(SimCluster site) {
        for (int count = random.nextInt(6); count > 0; count--) {
            write(site, TIERED, "after the restore");
        }
        site.world.advance(3_000);
        site.world.setClock(2 * RETENTION_MS);
        old.nodes.forEach(SimNode::start);
        Map<String, Set<String>> before = onOldDisks();
        old.world.advance(8_000);
        for (String topic : TOPICS.keySet()) {
            old.nodes.forEach(node -> node.sendRequest(SimAdmin.deleteRecords(new TopicPartition(topic, 0), -1)));
            old.node(old.controllerId()).sendRequest(new DeleteTopicsRequestData().setTimeoutMs(1_000)
                    .setTopics(List.of(new DeleteTopicState().setName(topic))));
        }
        old.world.advance(3_000);
        Map<String, Set<String>> after = onOldDisks();
        RECOVERY_POINT.check(after.equals(before), () -> "the old cluster had " + before + ", and has " + after);
        old.nodes.forEach(SimNode::kill);
    }

    private Map<String, Set<String>> onOldDisks() {
        return TOPICS.keySet().stream().collect(Collectors.toMap(topic -> topic, topic -> old.nodes.stream()
                .flatMap(node -> node.findLog(new TopicPartition(topic, 0)).stream())
                .flatMap(log -> KeyedEntry.read(log, log.localStartOffset(), log.logEndOffset()).stream()).map(KeyedEntry::value)
                .collect(Collectors.toCollection(TreeSet::new))));
    }

    private void checkRelease(SimCluster site) {
        SimTieredTopic topic = new SimTieredTopic(site, EXPIRING);
        PartitionLog log = topic.log();
        RECOVERY_POINT.check(log.logStartOffset() == 0, () -> "records have expired before the release");
        new SimAdmin(site).set(ConfigResource.Type.TOPIC, EXPIRING, "milena.cleanup.held", null);
        topic.await("the retention after the release", () -> log.logStartOffset() == log.logEndOffset());
    }
}
