package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.BUCKET;
import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;
import static org.milena.broker.cluster.ReplicationSimulation.TOPIC;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.remote.StoredManifest;
import org.milena.broker.remote.StoredManifest.Segment;
import org.milena.broker.replication.Partition;

/**
 * Tiered storage in a {@link ReplicationSimulation}: the faults of the bucket, DeleteRecords, and the checks that compare the bucket with the
 * committed records and with the replicas.
 */
final class SimTiering {

    static final int INTERVAL_MS = 250;
    static final int DELETE_DELAY_MS = 1_000;
    static final Map<String, String> BROKER_CONFIG = Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true", "milena.remote.url", "s3://simulated",
            RemoteStorageKeys.TASK_INTERVAL_MS, String.valueOf(INTERVAL_MS), RemoteStorageKeys.DELETE_DELAY_MS, String.valueOf(DELETE_DELAY_MS),
            "log.retention.check.interval.ms", "1000");

    private static final int MAX_BATCH_BYTES = 80;

    private final SimCluster cluster;
    private final SimBucket bucket;
    private final Random random;
    private final ClusterHistory history;
    private final SimBucketFaults faults;
    private final long retentionMs;
    private final long retentionBytes;
    private final Map<String, Long> counts = new TreeMap<>(Map.of("expiries", 0L, "tiered DeleteRecords", 0L));
    private boolean isInFinalOutage;
    private final Set<String> comparedObjects = new HashSet<>();
    /** Of the uploaded records, by offset. */
    private final Map<TopicPartition, Map<Long, Long>> appendTimes = new HashMap<>();
    /** Of all records, by offset: the time of the check before the first that has seen them. */
    private final Map<TopicPartition, List<Long>> earliestAppendTimes = new HashMap<>();
    private long lastCheckMs;

    SimTiering(SimCluster cluster, ClusterHistory history) {
        this.cluster = cluster;
        this.bucket = cluster.bucket;
        this.random = cluster.random;
        this.history = history;
        faults = new SimBucketFaults(cluster);
        int retention = random.nextInt(3);
        retentionMs = retention == 0 ? 15_000 : -1;
        retentionBytes = retention == 1 ? 1_500 : -1;
        bucket.onCall = this::onCall;
        bucket.onChange = call -> partitionOf(call.key()).ifPresent(this::checkObjects);
    }

    Map<String, String> topicConfig() {
        return Map.of("remote.storage.enable", "true", "retention.ms", String.valueOf(retentionMs), "retention.bytes", String.valueOf(retentionBytes),
                "segment.ms", String.valueOf(100 + random.nextInt(2_000)), "local.retention.ms", String.valueOf(1 + random.nextInt(3_000)),
                "message.timestamp.type", "LogAppendTime");
    }

    Map<String, Long> counts() {
        Map<String, Long> all = new TreeMap<>(counts);
        all.putAll(faults.counts());
        all.put("uploads", (long) comparedObjects.size());
        all.put("downloads", bucket.calls.stream().filter(Call::isDownload).count());
        return all;
    }

    private Optional<BucketCheck> objects(TopicPartition partition) {
        return cluster.nodes.stream().map(SimNode::image).filter(image -> image.topic(TOPIC) != null).findAny()
                .map(image -> new BucketCheck(bucket, StoredManifest.prefix(image.clusterId(), image.topic(TOPIC).id(), partition.partition())));
    }

    private Optional<TopicPartition> partitionOf(String key) {
        return PARTITIONS.stream().filter(partition -> objects(partition).filter(each -> key.startsWith(each.prefix())).isPresent()).findAny();
    }

    private Stream<PartitionLog> logs(TopicPartition partition) {
        return cluster.nodes.stream().filter(SimNode::running).flatMap(node -> node.broker().logs().log(partition).stream());
    }

    // ---- faults and DeleteRecords

    void step() {
        faults.step();
        if (random.nextInt(60) == 0) {
            deleteRecords(PARTITIONS.get(random.nextInt(PARTITIONS.size())));
        }
    }

    private void deleteRecords(TopicPartition partition) {
        long offset = random.nextInt(history.of(partition).committed().size() + 1);
        history.of(partition).allowDeletionBelow(offset);
        counts.merge("tiered DeleteRecords", 1L, Long::sum);
        cluster.trace(() -> "DeleteRecords of " + partition + " below " + offset);
        cluster.nodes.stream().filter(SimNode::isResponsive).forEach(node -> node.sendRequest(SimAdmin.deleteRecords(partition, offset)));
    }

    // ---- checks

    private void onCall(Call call) {
        if (call.createsSegment()) {
            history.onResponse(call.caller()); // The records are about to leave the disk, where the history reads them.
        } else if (call.createsManifest()) {
            partitionOf(call.key()).ifPresent(partition ->
                    checkExpiry(call.caller(), partition, StoredManifest.decode(bucket.objects, call.key(), call.content())));
        }
    }

    /** A leader that raises the log start offset beyond what DeleteRecords has requested needs a reason in the retention configs. */
    private void checkExpiry(SimNode leader, TopicPartition partition, StoredManifest next) {
        PartitionHistory records = history.of(partition);
        long start = next.logStartOffset();
        logs(partition).forEach(log -> checkExpiryWithoutBucket(partition, log));
        if (start <= records.deletableBelow()) {
            return;
        }
        BUCKET.check(appendTimes.getOrDefault(partition, Map.of()).containsKey(start - 1), () -> next + " drops records that were never uploaded");
        long newestMs = appendTimes.get(partition).get(start - 1);
        // A call can outlast the leader's log, whose size is then unknown.
        long local = leader.findLog(partition).map(log -> localBytes(log, next.endOffset())).orElse(retentionBytes);
        long remaining = next.segments().stream().mapToLong(Segment::recordBytes).sum() + local;
        BUCKET.check(retentionMs >= 0 && cluster.world.millis() - newestMs > retentionMs || retentionBytes >= 0 && remaining >= retentionBytes,
                () -> "the records of " + partition + " below " + start + " expire at an age of " + (cluster.world.millis() - newestMs) + " ms, with "
                        + remaining + " bytes left");
        records.allowDeletionBelow(start);
        counts.merge("expiries", 1L, Long::sum);
    }

    private static long localBytes(PartitionLog log, long from) {
        long bytes = 0;
        for (long offset = Math.max(from, log.localStartOffset()); offset < log.logEndOffset(); offset++) {
            bytes += SimPeers.copy(log.read(offset, 1, log.logEndOffset(), true)).sizeInBytes(); // Each batch has one record.
        }
        return bytes;
    }

    private void checkObjects(TopicPartition partition) {
        BucketCheck objects = objects(partition).orElseThrow();
        objects.assertIntact();
        for (Segment segment : objects.manifest().segments()) {
            if (comparedObjects.add(segment.key())) {
                List<LogEntry> committed = history.of(partition).committed();
                BUCKET.check(segment.endOffset() <= committed.size() && LogEntry.of(objects.records(segment))
                        .equals(committed.subList((int) segment.baseOffset(), (int) segment.endOffset())),
                        () -> segment + " does not have the committed records");
                objects.records(segment).batches().forEach(batch ->
                        appendTimes.computeIfAbsent(partition, none -> new TreeMap<>()).put(batch.baseOffset(), batch.maxTimestamp()));
            }
        }
    }

    /** Each replica has, on its disk or in the bucket, all its records that may not be deleted. */
    void check() {
        bucket.assertNoViolation();
        if (isInFinalOutage && cluster.nodes.stream().flatMap(node -> node.replicas.partitions().stream()).anyMatch(Partition::awaitsRemoteLog)) {
            repair();
        }
        for (TopicPartition partition : PARTITIONS) {
            logs(partition).forEach(log -> checkExpiryWithoutBucket(partition, log));
            long deletable = history.of(partition).deletableBelow();
            long uploadedEnd = objects(partition).map(objects -> objects.manifest().endOffset()).orElse(0L);
            logs(partition).forEach(log -> {
                BUCKET.check(log.logStartOffset() <= deletable,
                        () -> partition + " starts at " + log.logStartOffset() + ", but only records below " + deletable + " may be deleted");
                BUCKET.check(log.localStartOffset() <= Math.max(deletable, uploadedEnd),
                        () -> partition + " has local records from " + log.localStartOffset() + " on, and remote ones below " + uploadedEnd);
            });
        }
        lastCheckMs = cluster.world.millis();
    }

    /** A leader whose uploads fail raises its log start offset before the manifest's. Its log may be gone by now, so the bounds are estimates. */
    private void checkExpiryWithoutBucket(TopicPartition partition, PartitionLog log) {
        List<Long> earliest = earliestAppendTimes.computeIfAbsent(partition, none -> new ArrayList<>());
        while (earliest.size() < log.logEndOffset()) {
            earliest.add(lastCheckMs);
        }
        long start = log.logStartOffset();
        if (start > history.of(partition).deletableBelow() && (retentionBytes >= 0 && (earliest.size() - start) * MAX_BATCH_BYTES >= retentionBytes
                || retentionMs >= 0 && cluster.world.millis() - earliest.get((int) start - 1) > retentionMs)) {
            history.of(partition).allowDeletionBelow(start);
        }
    }

    // ---- after the faults

    /** Ends the outage, and counts it if it has lasted. */
    void endOutage() {
        counts.merge("outages with progress", isInFinalOutage ? 1L : 0L, Long::sum);
        repair();
    }

    /** It ends by itself if a leader waits for the bucket, as it does after a restart or a power cut of all replicas. */
    void beginOutage() {
        faults.beginOutage();
        isInFinalOutage = true;
    }

    private void repair() {
        isInFinalOutage = false;
        faults.repair();
    }

    /**
     * Waits until all records have left the disks, and the bucket has nothing else. Orphans are looked for only rarely, but each new leader does it,
     * so the brokers restart after the last late call has taken effect.
     */
    void awaitTidy(BiConsumer<String, BooleanSupplier> await) {
        await.accept("the bucket's late calls", bucket::hasNoLateCalls);
        await.accept("all records to leave the disks", () -> PARTITIONS.stream().flatMap(this::logs).allMatch(log -> log.size() == 0));
        cluster.nodes.forEach(SimNode::kill);
        cluster.nodes.forEach(SimNode::start);
        await.accept("the restart", cluster::isInSync);
        await.accept("the deletion of orphans", () -> PARTITIONS.stream().allMatch(each -> objects(each).orElseThrow().unneeded().isEmpty()));
    }

    /** The problems that the brokers report, for the message of a failure. */
    List<Object> problems() {
        return cluster.nodes.stream().map(node -> node.broker().remoteLogs()).<Object>map(logs -> List.of(logs.problem(), logs.statuses())).toList();
    }
}
