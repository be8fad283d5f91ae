package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.replication.Partition;

/** A share group on the simulation's topic: two plain consumers and two that acknowledge in XA branches. Its configs vary with the seed. */
final class SimQueue {

    static final String GROUP = "queue";
    static final String DEAD_LETTERS = "dead-letters";
    static final int LOCK_MS = 1_500;
    static final Map<String, String> BROKER_CONFIG = Map.of("group.share.record.lock.duration.ms", String.valueOf(LOCK_MS),
            "group.share.min.record.lock.duration.ms", String.valueOf(LOCK_MS),
            "group.share.delivery.count.limit", String.valueOf(QueueHistory.DELIVERY_LIMIT));

    final Random random;
    final SimClient client;
    final ClusterHistory history;
    final Uuid topicId;
    private final SimCluster cluster;
    private final List<QueueHistory> partitions = PARTITIONS.stream().map(partition -> new QueueHistory()).toList();
    private final List<SimShareConsumer> consumers;
    private final boolean readCommitted;
    private final boolean earliest;
    private final boolean hasDeadLetters;
    private final long[] startOffsets = {-1, -1};
    private boolean draining;

    SimQueue(SimCluster cluster, ClusterHistory history) {
        this.cluster = cluster;
        this.history = history;
        random = cluster.random;
        client = new SimClient(cluster, history);
        topicId = cluster.node(1).image().topic(ReplicationSimulation.TOPIC).id();
        readCommitted = random.nextBoolean();
        earliest = random.nextBoolean();
        hasDeadLetters = random.nextBoolean();
        SimAdmin admin = new SimAdmin(cluster);
        if (hasDeadLetters) {
            admin.set(ConfigResource.Type.GROUP, GROUP, ShareKeys.DEAD_LETTER_TOPIC, DEAD_LETTERS);
        }
        admin.set(ConfigResource.Type.GROUP, GROUP, "share.isolation.level", readCommitted ? "read_committed" : "read_uncommitted");
        admin.set(ConfigResource.Type.GROUP, GROUP, "share.auto.offset.reset", earliest ? "earliest" : "latest");
        consumers = List.of(new SimShareConsumer(this, "plain-1", false), new SimShareConsumer(this, "plain-2", false),
                new SimShareConsumer(this, "xa-1", true), new SimShareConsumer(this, "xa-2", true));
    }

    QueueHistory of(TopicPartition partition) {
        return partitions.get(partition.partition());
    }

    /** According to the metadata store. */
    int leaderEpoch(TopicPartition partition) {
        return cluster.store.load().topics().stream().filter(topic -> topic.id().equals(topicId)).findAny().orElseThrow().partitions()
                .get(partition.partition()).leaderEpoch();
    }

    long nanoTime() {
        return cluster.world.nanoTime();
    }

    /** Whether the faults have ended, and the consumers accept all records. */
    boolean isDraining() {
        return draining;
    }

    Map<String, Long> counts() {
        Map<String, Long> counts = new HashMap<>();
        partitions.forEach(partition -> partition.counts().forEach((what, times) -> counts.merge(what, times, Long::sum)));
        return counts;
    }

    void step() {
        consumers.stream().filter(consumer -> draining || random.nextBoolean()).forEach(SimShareConsumer::poll);
    }

    /** A consumer has acquired a record. */
    void received(TopicPartition partition, LogEntry entry) {
        history.checkLater(() -> {
            history.of(partition).onFetched(entry);
            if (readCommitted && entry.kind() == LogEntry.Kind.TRANSACTIONAL) {
                history.transactions.onFetched(entry, false);
            }
        });
    }

    void endBranches(BiConsumer<String, BooleanSupplier> await) {
        draining = true;
        await.accept("the XA branches of the share consumers", () -> consumers.stream().filter(SimShareConsumer::pollBranch).toList().isEmpty());
    }

    /** Lets the group consume all records, and checks that it has skipped none. No transaction may be open. */
    void drain(BiConsumer<String, BooleanSupplier> await) {
        for (TopicPartition partition : PARTITIONS) {
            List<LogEntry> readable = history.of(partition).committed().stream().filter(this::isReadable).toList();
            for (LogEntry entry : readable) {
                await.accept("the share group to pass " + entry + " of " + partition, () -> hasPassed(partition, entry.offset()));
            }
            long first = earliest ? 0 : of(partition).firstServed();
            LongStream passed = readable.stream().mapToLong(LogEntry::offset).filter(offset -> offset >= first);
            if (hasDeadLetters) {
                Set<Long> letters = deadLetters(partition);
                passed.forEach(offset -> of(partition).passed(offset, letters.contains(offset)));
            } else {
                passed.forEach(of(partition)::passed);
            }
        }
        endBranches(await);
    }

    /** The offsets of a partition that have a committed dead letter. */
    private Set<Long> deadLetters(TopicPartition of) {
        Partition leader = new SimTopics(cluster).leader(DEAD_LETTERS);
        Set<Long> offsets = new HashSet<>();
        for (long next = 0; next < leader.highWatermark();) {
            for (Record letter : SimPeers.copy(leader.log().read(next, 1 << 20, leader.highWatermark(), true)).records()) {
                if (header(letter, "partition") == of.partition()) {
                    offsets.add(header(letter, "offset"));
                }
                next = letter.offset() + 1;
            }
        }
        return offsets;
    }

    private static long header(Record letter, String name) {
        return Long.parseLong(Utils.utf8(new RecordHeaders(letter.headers()).lastHeader("milena.dead-letter." + name).value()));
    }

    private boolean isReadable(LogEntry entry) {
        return entry.kind() == LogEntry.Kind.PLAIN
                || entry.kind() == LogEntry.Kind.TRANSACTIONAL && (!readCommitted || history.transactions.isCommitted(entry));
    }

    private boolean hasPassed(TopicPartition partition, long offset) {
        if (startOffsets[partition.partition()] > offset) {
            return true;
        }
        step();
        DescribeShareGroupOffsetsRequestData request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(GROUP).setTopics(null)));
        client.send(client.leader(SimClient.OFFSETS), 1, request::duplicate, DescribeShareGroupOffsetsResponseData.class, response ->
                response.groups().get(0).topics().stream().flatMap(topic -> topic.partitions().stream())
                        .filter(each -> each.errorCode() == Errors.NONE.code())
                        .forEach(each -> startOffsets[each.partitionIndex()] = each.startOffset()), () -> { });
        return false;
    }
}
