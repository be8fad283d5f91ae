package org.milena.broker.cluster;

import static org.milena.broker.cluster.ReplicationSimulation.PARTITIONS;
import static org.milena.broker.cluster.ReplicationSimulation.TOPIC;
import static org.milena.broker.cluster.SimQueueOptions.LOCK_MS;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.cluster.ReferenceQueue.Job;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.replication.Partition;
import org.milena.protocol.PrivateApiKey;

/**
 * A share group on the simulation's topic: two plain consumers, two that acknowledge in XA branches, a producer and an operator. Its
 * {@link SimQueueOptions} vary with the seed, and what they observe is compared with the {@link ReferenceQueue}.
 */
final class SimQueue {

    static final String GROUP = "queue";
    static final String DEAD_LETTERS = "dead-letters";
    static final Map<String, String> BROKER_CONFIG = Map.of("group.share.record.lock.duration.ms", String.valueOf(LOCK_MS),
            "group.share.min.record.lock.duration.ms", String.valueOf(LOCK_MS), "group.share.min.partition.max.record.locks", "1",
            "group.share.delivery.count.limit", String.valueOf(SimQueueOptions.DELIVERY_LIMIT));

    private static final long LOST_WRITES_MS = 400;
    private static final TopicPartition DEAD_LETTER_PARTITION = new TopicPartition(DEAD_LETTERS, 0);

    final Random random;
    final SimClient client;
    final ClusterHistory history;
    final Uuid topicId;
    final SimQueueOptions options;
    final SimQueueProducer producer;
    private final SimCluster cluster;
    private final List<QueueHistory> partitions = PARTITIONS.stream().map(partition -> new QueueHistory(this::wallMs)).toList();
    private final List<SimShareConsumer> consumers;
    private final SimQueueOperator operator;
    private final Map<String, Long> counts = new HashMap<>();
    private final long[] startOffsets = {-1, -1};
    /** The broker whose UpdateShareState requests are dropped, or null. */
    private SimNode losesWrites;
    private boolean faultsHaveEnded;
    private boolean draining;

    SimQueue(SimCluster cluster, ClusterHistory history) {
        this.cluster = cluster;
        this.history = history;
        random = cluster.random;
        client = new SimClient(cluster, history);
        topicId = cluster.node(1).image().topic(TOPIC).id();
        options = SimQueueOptions.draw(random);
        cluster.trace(() -> options);
        if (options.hasBursts() || options.prioritized() || random.nextInt(4) > 0) {
            raiseLevel();
        }
        SimAdmin admin = new SimAdmin(cluster);
        admin.set(ConfigResource.Type.GROUP, GROUP, options.groupConfig());
        if (options.hasBursts()) { // A throttled replica would need minutes for them.
            List.of("leader", "follower").forEach(side ->
                    admin.set(ConfigResource.Type.TOPIC, TOPIC, side + ".replication.throttled.replicas", null));
        }
        cluster.privateRequestFilter = request -> request.api() != PrivateApiKey.UPDATE_SHARE_STATE || cluster.node(request.from()) != losesWrites;
        producer = new SimQueueProducer(this);
        operator = new SimQueueOperator(this);
        consumers = List.of(new SimShareConsumer(this, "plain-1", false, options.following(), options.selectors() > 0 ? Set.of("red") : null),
                new SimShareConsumer(this, "plain-2", false, false, options.selectors() > 2 ? Set.of("blue") : null),
                new SimShareConsumer(this, "xa-1", true, options.following(), options.selectors() > 0 ? Set.of("blue") : null),
                new SimShareConsumer(this, "xa-2", true, false, options.selectors() > 2 ? Set.of("red", "blue") : null));
    }

    /** The brokers would take 30 s without a fault. Until then no state has pages, and waiting records take locks. */
    private void raiseLevel() {
        cluster.store.raiseLevel(Membership.LEVEL, Set.of());
    }

    QueueHistory of(TopicPartition partition) {
        return partitions.get(partition.partition());
    }

    /** Null if the node is null or does not lead the partition. */
    static Partition led(SimNode node, TopicPartition partition) {
        return node == null ? null : node.replicas.led(partition.topic(), partition.partition());
    }

    /**
     * Returns the {@linkplain ReferenceQueue.Delivery term} of a response. It is null unless the node has been the leader since the request, and
     * still is according to the metadata store.
     */
    Object term(SimNode node, TopicPartition partition, Partition ledAtRequest) {
        int epoch = cluster.store.load().topics().stream().filter(topic -> topic.id().equals(topicId)).findAny().orElseThrow().partitions()
                .get(partition.partition()).leaderEpoch();
        return ledAtRequest != null && ledAtRequest == led(node, partition) && ledAtRequest.leaderEpoch() == epoch ? ledAtRequest : null;
    }

    /** The highest log end offset among the replicas of the dead-letter topic, including those of brokers that are down. */
    long deadLetterEnd() {
        return cluster.nodes.stream().flatMap(node -> node.broker().logs().log(DEAD_LETTER_PARTITION).stream())
                .mapToLong(PartitionLog::logEndOffset).max().orElse(0);
    }

    long nanoTime() {
        return cluster.world.nanoTime();
    }

    long wallMs() {
        return cluster.world.millis();
    }

    void schedule(long delayMs, Runnable task) {
        cluster.world.schedule(delayMs, task);
    }

    /**
     * Sometimes drops a leader's requests to the coordinator for a moment and then hangs it, so that it has acted on a change that its successor
     * does not know. Other faults rarely fall into that gap.
     */
    void maybeLoseNextWrite(SimNode leader) {
        if (leader == null || faultsHaveEnded || losesWrites != null || random.nextInt(30) > 0) {
            return;
        }
        losesWrites = leader;
        schedule(LOST_WRITES_MS, () -> {
            losesWrites = null;
            if (!faultsHaveEnded && leader.isResponsive()) {
                leader.hang();
                count("leaders hung after an acknowledgement");
            }
        });
    }

    /** Sometimes hangs a leader whose records are in doubt, so that its successor has to learn their keys from the log. */
    boolean maybeHang(SimNode leader) {
        boolean hangs = leader != null && !faultsHaveEnded && leader.isResponsive() && random.nextBoolean();
        if (hangs) {
            leader.hang();
            count("leaders hung with followers in doubt");
        }
        return hangs;
    }

    /** Must be called before the faults are repaired. */
    void endFaults() {
        faultsHaveEnded = true;
    }

    /** Whether the faults have ended, and the consumers accept all records. */
    boolean isDraining() {
        return draining;
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    Map<String, Long> counts() {
        return counts;
    }

    void step() {
        consumers.stream().filter(consumer -> draining || random.nextBoolean()).forEach(SimShareConsumer::poll);
        if (!draining) {
            producer.step();
            operator.step();
        }
    }

    /** A consumer has acquired a record. The leader may have cut other records out of its batch, which changes the checksum. */
    void received(TopicPartition partition, LogEntry entry) {
        history.checkLater(() -> {
            List<LogEntry> committed = history.of(partition).committed();
            long checksum = entry.offset() < committed.size() ? committed.get((int) entry.offset()).checksum() : entry.checksum();
            history.of(partition).onFetched(new LogEntry(entry.offset(), entry.leaderEpoch(), checksum, entry.kind(), entry.producerId(),
                    entry.producerEpoch(), entry.sequence(), entry.value()));
            if (options.readCommitted() && entry.kind() == LogEntry.Kind.TRANSACTIONAL) {
                history.transactions.onFetched(entry, false);
            }
        });
    }

    /** @param leader has just delivered or listed the offset; null if it has resigned since */
    void checkIsolation(Partition leader, long offset) {
        if (leader == null || !options.readCommitted()) {
            return;
        }
        TopicPartition partition = leader.topicPartition();
        long highWatermark = leader.highWatermark();
        of(partition).add(model -> model.shownAsCommitted(offset, decidedAt(partition, offset), highWatermark));
        if (offset > leader.lastStableOffset()) {
            count("records shown past an open transaction");
        }
    }

    /** The offset of the marker that ends a record's transaction in the final log, or the record's own if it has no transaction. */
    long decidedAt(TopicPartition partition, long offset) {
        List<LogEntry> log = history.of(partition).committed();
        LogEntry record = log.get((int) offset);
        return record.kind() != LogEntry.Kind.TRANSACTIONAL ? offset : log.subList((int) offset, log.size()).stream()
                .filter(entry -> entry.isMarker() && entry.producerId() == record.producerId()).findFirst().orElseThrow().offset();
    }

    void endBranches(BiConsumer<String, BooleanSupplier> await) {
        draining = true;
        await.accept("the XA branches of the share consumers", () -> consumers.stream().filter(SimShareConsumer::pollBranch).toList().isEmpty());
    }

    /**
     * Compares the history with the model, and lets the group consume all records: first those that need no help, while the others keep waiting, and
     * then the rest. No transaction may be open.
     */
    void drain(BiConsumer<String, BooleanSupplier> await) {
        raiseLevel();
        if (!options.earliest()) {
            for (TopicPartition partition : PARTITIONS) {
                BooleanSupplier isListed = operator.listFirst(partition);
                await.accept("a listing of " + partition, () -> {
                    step(); // The group may not exist yet.
                    return isListed.getAsBoolean();
                });
            }
        }
        long horizonMs = wallMs() + SimQueueProducer.MAX_SHORT_DELAY_MS;
        List<List<Job>> jobs = PARTITIONS.stream().map(this::jobs).toList();
        PARTITIONS.forEach(partition -> of(partition).logIsFinal(options.rules(), jobs.get(partition.partition())));
        PARTITIONS.forEach(partition -> awaitDue(partition, jobs.get(partition.partition()), horizonMs, await));
        consumers.get(1).dropSelector();
        for (TopicPartition partition : PARTITIONS) {
            jobs.get(partition.partition()).stream().filter(job -> options.rules().delayed() && job.dueMs() > horizonMs).forEach(job ->
                    await.accept("the operator's action on " + job + " of " + partition, operator.endWait(partition, job.offset())));
        }
        for (TopicPartition partition : PARTITIONS) {
            for (Job job : jobs.get(partition.partition())) {
                while (!hasPassed(partition, job.offset())) { // As in awaitDue, each finished job restarts the timeout.
                    long before = unfinished(partition, jobs.get(partition.partition()));
                    await.accept("the share group to pass " + job + " of " + partition + " with " + options,
                            () -> hasPassed(partition, job.offset()) || unfinished(partition, jobs.get(partition.partition())) < before);
                }
            }
        }
        endBranches(await);
        PARTITIONS.forEach(partition -> of(partition).model().drained(deadLetters(partition)));
        PagedStateEvents events = new PagedStateEvents(this::count);
        forEachBatch(SimClient.OFFSETS, events::add);
    }

    /** With {@code latest}, the records before the first that a broker has delivered or listed are taken to precede the start offset. */
    private List<Job> jobs(TopicPartition partition) {
        long first = options.earliest() ? 0 : of(partition).firstSeen();
        return history.of(partition).committed().stream().filter(entry -> entry.offset() >= first && isReadable(entry)).map(producer::job).toList();
    }

    /** Waiting records must hold up no others, unless they have used up both their own limit and the locks. */
    private void awaitDue(TopicPartition partition, List<Job> jobs, long horizonMs, BiConsumer<String, BooleanSupplier> await) {
        Predicate<String> isWanted = colour -> consumers.stream().anyMatch(consumer -> consumer.selector().test(colour));
        Set<Long> waiting = of(partition).model().mayWait(horizonMs, isWanted);
        if (waiting.size() >= options.maxWaiting() + options.maxLocks()) {
            count("queues at their limits");
            return;
        }
        for (Job job : jobs) {
            // A job of a low priority waits for all others, so each finished job restarts the timeout.
            while (!waiting.contains(job.offset()) && of(partition).model().isUnfinished(job.offset())) {
                long before = unfinished(partition, jobs);
                await.accept("the delivery of " + job + " of " + partition + " with " + options, () -> {
                    step();
                    return unfinished(partition, jobs) < before;
                });
            }
        }
        if (!waiting.isEmpty()) {
            count("queues drained past waiting records");
        }
    }

    private long unfinished(TopicPartition partition, List<Job> jobs) {
        return jobs.stream().filter(job -> of(partition).model().isUnfinished(job.offset())).count();
    }

    /** For each offset of a partition that has a committed dead letter, the offset of that. */
    private Map<Long, Long> deadLetters(TopicPartition of) {
        Map<Long, Long> letters = new HashMap<>();
        forEachBatch(DEAD_LETTER_PARTITION, batch -> batch.forEach(letter -> {
            if (header(letter, "partition") == of.partition()) {
                if (letters.put(header(letter, "offset"), letter.offset()) != null) {
                    throw new AssertionError("Offset " + header(letter, "offset") + " of " + of + " has two dead letters");
                }
                count("dead letters");
            }
        }));
        return letters;
    }

    private void forEachBatch(TopicPartition partition, Consumer<RecordBatch> visitor) {
        Partition leader = new SimTopics(cluster).leader(partition.topic());
        for (long next = 0; next < leader.highWatermark();) {
            for (RecordBatch batch : SimPeers.copy(leader.log().read(next, 1 << 20, leader.highWatermark(), true)).batches()) {
                visitor.accept(batch);
                next = batch.nextOffset();
            }
        }
    }

    private static long header(Record letter, String name) {
        return Long.parseLong(Utils.utf8(new RecordHeaders(letter.headers()).lastHeader("milena.dead-letter." + name).value()));
    }

    boolean followsAborted(TopicPartition partition, Job job) {
        return job.key() != null && history.of(partition).committed().stream().anyMatch(entry -> entry.offset() < job.offset()
                && entry.kind() == LogEntry.Kind.TRANSACTIONAL && !isReadable(entry) && job.key().equals(producer.job(entry).key()));
    }

    private boolean isReadable(LogEntry entry) {
        return entry.kind() == LogEntry.Kind.PLAIN
                || entry.kind() == LogEntry.Kind.TRANSACTIONAL && (!options.readCommitted() || history.transactions.isCommitted(entry));
    }

    private boolean hasPassed(TopicPartition partition, long offset) {
        if (startOffsets[partition.partition()] > offset) {
            return true;
        }
        of(partition).model();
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
