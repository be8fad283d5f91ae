package org.milena.broker.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.testing.Wait;

/** Compares the brokers' segment files, to verify that all replicas of a partition hold the same batches up to the high watermark. */
public final class ReplicaVerifier {

    private final String bootstrap;
    private final Map<Integer, Path> logDirs;

    /** @param logDirs the log directory that holds all partitions of each broker, by broker id */
    public ReplicaVerifier(String bootstrap, Map<Integer, Path> logDirs) {
        this.bootstrap = bootstrap;
        this.logDirs = Map.copyOf(logDirs);
    }

    /**
     * Waits until all replicas of the topics are in sync, and compares them from the leader's log start offset on. If retention is deleting records,
     * a follower may delete them before its leader does, and is then reported as missing records.
     *
     * @return the number of batches compared; for compacted topics, records are counted instead
     * @throws AssertionError if replicas differ; the message names the partition, the offset and the brokers
     */
    public long verify(Collection<String> topics) throws Exception {
        long compared = 0;
        try (Admin admin = Admin.create(Scene.properties(bootstrap))) {
            Wait.until("all replicas of " + topics + " are in sync", () -> get(admin.describeTopics(topics).allTopicNames()).values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(partition -> partition.leader() != null && partition.isr().size() == partition.replicas().size()));
            for (TopicDescription topic : get(admin.describeTopics(topics).allTopicNames()).values()) {
                ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
                Config config = get(admin.describeConfigs(List.of(resource)).all()).get(resource);
                boolean compacted = config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value().contains(TopicConfig.CLEANUP_POLICY_COMPACT);
                for (TopicPartitionInfo info : topic.partitions()) {
                    TopicPartition partition = new TopicPartition(topic.name(), info.partition());
                    long start = offset(admin, partition, OffsetSpec.earliest());
                    long end = offset(admin, partition, OffsetSpec.latest());
                    List<Integer> nodes = info.replicas().stream().map(node -> node.id()).toList();
                    compared += compacted ? compareRecords(partition, nodes, start, end) : compareBatches(partition, nodes, start, end);
                }
            }
        }
        return compared;
    }

    private static long offset(Admin admin, TopicPartition partition, OffsetSpec spec) throws Exception {
        return get(admin.listOffsets(Map.of(partition, spec)).partitionResult(partition)).offset();
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(Scene.PATIENCE_S, TimeUnit.SECONDS);
    }

    private interface Comparison {
        long run(List<ReplicaLogReader> replicas) throws IOException;
    }

    private long compare(TopicPartition partition, List<Integer> nodes, long start, long end, Comparison comparison) throws IOException {
        List<ReplicaLogReader> replicas = new ArrayList<>();
        try {
            for (int node : nodes) {
                replicas.add(new ReplicaLogReader(node, logDirs.get(node), partition, start, end));
            }
            return comparison.run(replicas);
        } finally {
            for (ReplicaLogReader replica : replicas) {
                replica.close();
            }
        }
    }

    /** Compares the batches from {@code start} up to {@code end}, which is the high watermark. */
    long compareBatches(TopicPartition partition, List<Integer> nodes, long start, long end) throws IOException {
        return compare(partition, nodes, start, end, replicas -> {
            ReplicaLogReader first = replicas.get(0);
            long compared = 0;
            for (long next = start; next < end; compared++) {
                ByteBuffer expected = first.batch() == null ? null : first.bytes();
                for (ReplicaLogReader replica : replicas) {
                    if (replica.batch() == null || !replica.bytes().equals(expected)) {
                        throw new AssertionError(difference(partition, next, first, describe(first.batch()), replica, describe(replica.batch())));
                    }
                }
                next = first.batch().nextOffset();
                for (ReplicaLogReader replica : replicas) {
                    replica.nextBatch();
                }
            }
            return compared;
        });
    }

    private static String difference(TopicPartition partition, long offset, ReplicaLogReader one, Object content, ReplicaLogReader other,
            Object otherContent) {
        return "Replicas of " + partition + " differ at offset " + offset + ", below the high watermark: node " + one.node() + " has " + content
                + ", node " + other.node() + " has " + otherContent;
    }

    private static String describe(RecordBatch batch) {
        return batch == null ? "nothing" : batch + " of leader epoch " + batch.partitionLeaderEpoch() + " and producer " + batch.producerId();
    }

    /** Compares a compacted partition. Brokers compact independently, so a replica may lack a record, but only one that compaction may remove. */
    long compareRecords(TopicPartition partition, List<Integer> nodes, long start, long end) throws IOException {
        return compare(partition, nodes, start, end, replicas -> {
            for (ReplicaLogReader replica : replicas) {
                replica.nextRecord();
            }
            // By key, the error for a record that a replica lacks. A later record with that key clears the error, because it allows compaction.
            Map<ByteBuffer, String> missing = new HashMap<>();
            long compared = 0;
            for (ReplicaLogReader first = lowestOffsetReplica(replicas); first != null; first = lowestOffsetReplica(replicas), compared++) {
                Record record = first.record();
                ByteBuffer key = record.hasKey() ? ByteBuffer.wrap(Utils.toArray(record.key())) : null; // a slice would retain the whole batch
                // Compaction may remove a tombstone, a marker or an aborted record even if it is the last one for its key.
                boolean removable = !record.hasValue() || first.batch().isTransactional();
                missing.remove(key);
                for (ReplicaLogReader replica : replicas) {
                    if (replica.record() == null || replica.record().offset() > record.offset()) {
                        if (!removable) {
                            missing.put(key, difference(partition, record.offset(), first, "the last record of a key", replica, "not"));
                        }
                    } else if (!sameContent(record, replica.record())) {
                        throw new AssertionError(difference(partition, record.offset(), first, record, replica, replica.record()));
                    } else if (replica != first) {
                        replica.nextRecord();
                    }
                }
                first.nextRecord();
            }
            if (!missing.isEmpty()) {
                throw new AssertionError(missing.values().iterator().next());
            }
            return compared;
        });
    }

    /** Returns the replica whose current record has the lowest offset, or null if all replicas are at their end. */
    private static ReplicaLogReader lowestOffsetReplica(List<ReplicaLogReader> replicas) {
        return replicas.stream().filter(replica -> replica.record() != null).min(Comparator.comparingLong(replica -> replica.record().offset()))
                .orElse(null);
    }

    /** Compares only the timestamp, key and value, because compaction may have rewritten the enclosing batch. */
    private static boolean sameContent(Record one, Record other) {
        return one.timestamp() == other.timestamp() && Objects.equals(one.key(), other.key()) && Objects.equals(one.value(), other.value());
    }
}
