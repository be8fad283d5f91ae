package org.milena.broker.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;
import org.milena.broker.replication.Partition;

/**
 * A topic of the simulation that loses records on purpose: it is compacted with tombstones and transaction markers, trimmed by DeleteRecords in the
 * middle of batches, and deleted and created again under the same name. In the end all replicas must show a consumer the same keys and values.
 */
final class SimChangelog {

    static final TopicPartition PARTITION = new TopicPartition("changelog", 0);

    /** Every append rolls a segment, and tombstones are due at the next compaction. */
    static final Map<String, String> CONFIGS = Map.of("cleanup.policy", "compact,delete", "segment.ms", "1", "delete.retention.ms", "1",
            "min.cleanable.dirty.ratio", "0");

    private static final long PRODUCER = 7_000;
    private static final int KEYS = 6;

    /** How often each kind of event has happened. */
    final Map<String, Long> counts = new HashMap<>();

    private final SimCluster cluster;
    private final Random random;
    private final Supplier<List<Integer>> anyReplicas;
    private Uuid id;
    private short producerEpoch;
    /** How the open transaction is to end; null between transactions. */
    private TransactionEnd open;
    private int number;
    private boolean hasCommitted;

    SimChangelog(SimCluster cluster, Supplier<List<Integer>> anyReplicas) {
        this.cluster = cluster;
        this.random = cluster.random;
        this.anyReplicas = anyReplicas;
    }

    /** Replaces the topic in the metadata store, where a new controller finds both changes. A paused broker sees them in one image. */
    void recreate() {
        if (id != null) {
            cluster.store.deleteTopic(id);
            count("re-created topics");
        }
        hasCommitted = false;
        id = new Uuid(random.nextLong(), random.nextLong());
        List<Integer> replicas = anyReplicas.get();
        cluster.trace(() -> "the changelog is created as " + id + " on " + replicas);
        cluster.store.createTopic(new TopicRow(id, PARTITION.topic(), false, false, List.of(new PartitionRow(0, -1, -1, replicas, replicas, 0)),
                CONFIGS));
        cluster.nodes.forEach(node -> cluster.store.resign(node.id, node.topics.incarnation()));
    }

    /**
     * The first leader can lose its disk before any follower has created a log. The controller cannot tell that from a loss of committed records,
     * so the partition waits for an operator.
     */
    void recreateIfLostAtCreation() {
        boolean isLost = !hasCommitted && cluster.store.load().topics().stream().filter(topic -> topic.id().equals(id))
                .map(topic -> topic.partitions().get(0)).anyMatch(row -> row.leader() < 0 && row.leaderEpoch() == 0 && row.eligible().isEmpty()
                        && row.isr().stream().noneMatch(replica -> cluster.node(replica).hasLog(PARTITION, id)));
        if (isLost) {
            recreate();
        }
    }

    /** Called whenever time has passed, and so before each fault. */
    void observe() {
        hasCommitted = hasCommitted || leaders().stream().anyMatch(leader -> leader.highWatermark() > 0);
    }

    void step() {
        SimNode node = cluster.randomNode();
        int event = random.nextInt(16);
        if (event < 5) {
            if (node.isResponsive() && node.compact()) {
                count("compactions");
                cluster.trace(() -> "broker " + node.id + " has compacted the changelog to " + offsets(node.log(PARTITION)));
            }
            return;
        }
        leaders().stream().findFirst().ifPresent(leader -> {
            try {
                switch (event) {
                    case 5 -> deleteRecords(leader);
                    case 6, 7, 8 -> transact(leader);
                    default -> leader.append(MemoryRecords.withRecords(Compression.NONE, records()).buffer(), AppendOrigin.CLIENT, -1, error -> { });
                }
            } catch (ApiException refused) {
                cluster.trace(() -> "the changelog refuses: " + refused);
            }
        });
    }

    private List<Partition> leaders() {
        return cluster.nodes.stream().filter(SimNode::isResponsive).map(node -> node.replicas.led(PARTITION.topic(), 0))
                .filter(leader -> leader != null && leader.topicId().equals(id)).toList();
    }

    private SimpleRecord[] records() {
        SimpleRecord[] records = new SimpleRecord[1 + random.nextInt(3)];
        for (int i = 0; i < records.length; i++) { // the keys move on, so that most are never written again after their tombstone
            String key = "schlüssel-" + (number / KEYS + random.nextInt(KEYS));
            records[i] = new SimpleRecord(cluster.world.millis(), Utils.utf8(key), random.nextInt(3) == 0 ? null : Utils.utf8("wert-" + number));
            number++;
        }
        return records;
    }

    private void deleteRecords(Partition leader) {
        long start = Math.min(leader.log().logStartOffset() + 1 + random.nextInt(3), leader.lastStableOffset());
        if (start > leader.log().logStartOffset()) {
            leader.log().advanceLogStart(start);
            count("DeleteRecords");
        }
    }

    private void transact(Partition leader) {
        TransactionEnd end = open;
        if (end != null) {
            leader.endTransaction(end, false, error -> open = error == null && open == end ? null : open);
            return;
        }
        producerEpoch += 2; // the search for hanging transactions aborts with the next epoch
        open = new TransactionEnd(PRODUCER, (short) (producerEpoch + 1), 0, random.nextBoolean(), (short) 1);
        leader.append(MemoryRecords.withTransactionalRecords(Compression.NONE, PRODUCER, producerEpoch, 0, records()).buffer(), AppendOrigin.CLIENT,
                -1, leader.log().expectTransaction(PRODUCER, producerEpoch, 0, false), error -> { });
    }

    private static List<String> offsets(PartitionLog log) {
        return LogEntry.read(log, log.logStartOffset(), log.logEndOffset()).stream().map(entry -> entry.offset() + "=" + entry.value()).toList();
    }

    private void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    /** Ends the open transaction. True once every replica has all records of the current topic. */
    boolean settles() {
        List<Partition> leaders = leaders();
        cluster.trace(() -> "the changelog is led as " + leaders + (open == null ? "" : ", and has an open transaction"));
        if (leaders.size() != 1 || !leaders.get(0).isLeading()) {
            return false;
        }
        if (open != null) {
            transact(leaders.get(0));
            return false;
        }
        long end = leaders.get(0).log().logEndOffset();
        return cluster.isInSync() && replicas().stream().allMatch(node -> node.hasLog(PARTITION, id) && node.log(PARTITION).highWatermark() == end);
    }

    private List<SimNode> replicas() {
        return cluster.store.load().topics().stream().filter(topic -> topic.id().equals(id))
                .flatMap(topic -> topic.partitions().get(0).replicas().stream()).map(cluster::node).toList();
    }

    private List<PartitionLog> logs() {
        return replicas().stream().map(node -> node.log(PARTITION)).toList();
    }

    /** After {@link #settles}. */
    void check() {
        long start = logs().stream().mapToLong(PartitionLog::logStartOffset).max().orElseThrow();
        Set<Map<String, String>> tables = logs().stream().map(log -> CommittedTable.of(log, start)).collect(Collectors.toSet());
        Invariant.DURABILITY.check(tables.size() == 1, () -> "the replicas of the changelog differ: " + tables + " of "
                + logs().stream().map(SimChangelog::offsets).toList());
        logs().forEach(log -> Invariant.ATOMICITY.check(log.firstUnstableOffset() == Long.MAX_VALUE,
                () -> "a replica of the changelog has an open transaction at " + log.firstUnstableOffset()));
    }
}
