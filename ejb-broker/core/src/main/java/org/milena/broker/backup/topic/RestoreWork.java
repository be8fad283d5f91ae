package org.milena.broker.backup.topic;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.milena.broker.backup.BackupEnvironment;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.topic.RestoreReport.Progress;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.PointGroups;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.metadata.TopicRestore.Stage;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.transaction.PointTransactions;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.common.DeadLetterMarks;
import org.milena.protocol.jms.DestinationKind;

/**
 * One broker's work for the restore of one topic. {@link #run} blocks, and is called by one thread at a time. The other methods are thread-safe.
 */
final class RestoreWork {

    private record Step(Stage stage, Partition partition) {
    }

    private static final long PAUSE_MS = 250;

    private final BackupBucket bucket;
    private final ReplicaManager replicas;
    private final GroupCoordinator groups;
    private final TopicImage topic;
    private final TopicRestore restore;
    private final Set<Step> done = ConcurrentHashMap.newKeySet();
    private final CountDownLatch stopped = new CountDownLatch(1);
    /** The point's partitions of {@code __consumer_offsets} that have been read, by index. */
    private final Map<Integer, PointGroups> pointGroups = new HashMap<>();
    private volatile String problem = "";
    /** Null until the point has been read. */
    private volatile PointRecords records;
    /** Null until a transaction is found open. */
    private PointTransactions transactions;
    private LaterPoints laterTransactions;

    RestoreWork(BackupEnvironment environment, ReplicaManager replicas, GroupCoordinator groups, TopicImage topic, TopicRestore restore) {
        this.bucket = environment.bucket();
        this.replicas = replicas;
        this.groups = groups;
        this.topic = topic;
        this.restore = restore;
    }

    /** A queue's share group and the marks of dead letters are named after their topic. */
    static String newGroupId(String group, Catalog.Topic source, String name) {
        if (group.equals(source.name()) && DestinationKind.of(source.configs()) == DestinationKind.QUEUE) {
            return name;
        }
        return group.equals(DeadLetterMarks.group(source.name())) ? DeadLetterMarks.group(name) : group;
    }

    void stop() {
        stopped.countDown();
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    String problem() {
        return problem;
    }

    void setProblem(String next) {
        problem = Objects.requireNonNullElse(next, "An error without a message");
    }

    Progress progress(Stage stage, Partition partition) {
        long restored = 0;
        if (stage == Stage.RECORDS && records != null) {
            Copy copy = records.point().copy(sourceOf(partition));
            restored = Math.max(0, Math.min(partition.highWatermark(), copy.endOffset()) - copy.logStartOffset());
        }
        return new Progress(partition.leaderEpoch(), restored, done.contains(new Step(stage, partition)));
    }

    private Catalog.Topic source() {
        return records.point().catalog().topic(restore.source()).orElseThrow();
    }

    private PartitionId sourceOf(Partition partition) {
        return new PartitionId(source().id(), partition.topicPartition().partition());
    }

    /** @throws CancellationException if this work has been stopped */
    void run(Stage stage, List<Partition> led) {
        checkWanted();
        if (records == null) {
            records = new PointRecords(bucket, await(bucket.snapshot(PointId.parse(restore.point()))), this::checkWanted);
        }
        if (stage == Stage.RECORDS) {
            fill(led);
        } else {
            restoreGroups(stage, led);
        }
    }

    private void checkWanted() {
        if (isStopped()) {
            throw new CancellationException();
        }
    }

    /** Shows why the work waits, and waits a moment. */
    private void pause(String reason) {
        setProblem(reason);
        try {
            if (stopped.await(PAUSE_MS, TimeUnit.MILLISECONDS)) {
                throw new CancellationException();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stop();
        }
    }

    // ---- records

    private void fill(List<Partition> led) {
        Map<PartitionId, PartitionFiller> fillers = new HashMap<>();
        Map<PartitionId, Long> from = new HashMap<>();
        for (Partition partition : led) {
            if (!partition.online() || partition.awaitsRemoteLog()) { // The comparison with the bucket may move its log end offset.
                throw new NotLeaderOrFollowerException("Partition " + partition.topicPartition() + " is offline or waits for remote storage");
            }
            fillers.put(sourceOf(partition), new PartitionFiller(partition, this::checkWanted, this::pause));
            from.put(sourceOf(partition), partition.log().logEndOffset());
        }
        records.read(from, (partition, batches) -> {
            fillers.get(partition).append(batches);
            problem = "";
        });
        for (Partition partition : led) {
            TopicPartition name = new TopicPartition(restore.source(), partition.topicPartition().partition());
            fillers.get(sourceOf(partition)).finish(records.point().copy(sourceOf(partition)), isCommittedIn(name));
        }
        Map<Partition, CompletableFuture<?>> durable = new HashMap<>();
        led.forEach(partition -> durable.put(partition, partition.flush().thenCompose(flushed ->
                partition.awaitDeleted(partition.log().logStartOffset(), PartitionFiller.FOLLOWER_TIMEOUT_MS))));
        durable.forEach((partition, future) -> {
            PartitionFiller.await(future, this::checkWanted);
            done.add(new Step(Stage.RECORDS, partition));
        });
    }

    private BiPredicate<Long, Short> isCommittedIn(TopicPartition partition) {
        return (producerId, epoch) -> {
            if (transactions == null) {
                PointTransactions replayed = new PointTransactions(records.point().outcomes());
                records.read(fromStart(TransactionTopic.NAME, index -> true), (id, batches) -> replayed.add(batches));
                transactions = replayed;
                laterTransactions = new LaterPoints(records, TransactionTopic.NAME);
            }
            return transactions.isCommitted(partition, producerId, epoch, xid -> {
                if (!laterTransactions.readMore(transactions::addLater)) {
                    throw new BackupException("XA branch " + xid + " was in doubt in " + partition + " at the recovery point, and no later point "
                            + "has its outcome yet. Complete the branch, or delete this topic and restore an earlier point");
                }
            });
        };
    }

    private Map<PartitionId, Long> fromStart(String internalTopic, IntPredicate isWanted) {
        return records.point().catalog().topic(internalTopic).stream().flatMap(Catalog.Topic::partitionIds)
                .filter(partition -> isWanted.test(partition.index())).collect(Collectors.toMap(partition -> partition, partition -> 0L));
    }

    // ---- groups

    private void restoreGroups(Stage stage, List<Partition> led) {
        Set<Integer> indexes = led.stream().map(partition -> partition.topicPartition().partition()).collect(Collectors.toSet());
        readGroups(indexes);
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (PointGroups part : pointGroups.values()) {
            for (String group : stage == Stage.CONSUMER_GROUPS ? part.consumerGroups() : part.shareGroups()) {
                String newGroup = newGroupId(group, source(), topic.name());
                if (indexes.contains(groups.partitionFor(newGroup))) {
                    writes.add(stage == Stage.CONSUMER_GROUPS ? part.restoreOffsets(group, newGroup, topic, groups)
                            : part.restoreShareGroup(group, newGroup, topic, groups));
                }
            }
        }
        writes.forEach(write -> PartitionFiller.await(write, this::checkWanted));
        led.stream().map(Partition::flush).toList().forEach(flush -> PartitionFiller.await(flush, this::checkWanted));
        led.forEach(partition -> done.add(new Step(stage, partition)));
    }

    /** Reads the point's partitions that have the groups of these current ones. */
    private void readGroups(Set<Integer> indexes) {
        Set<Integer> wanted = new HashSet<>(indexes);
        wanted.add(groups.partitionFor(restore.source()));
        wanted.add(groups.partitionFor(DeadLetterMarks.group(restore.source())));
        boolean hasSameCount = records.point().catalog().topic(OffsetsTopic.NAME)
                .filter(then -> then.partitions() == replicas.metadata().topic(OffsetsTopic.NAME).partitions().size()).isPresent();
        Map<PartitionId, Long> from =
                fromStart(OffsetsTopic.NAME, index -> !pointGroups.containsKey(index) && (!hasSameCount || wanted.contains(index)));
        Map<Integer, PointGroups> read = new HashMap<>();
        from.keySet().forEach(partition -> read.put(partition.index(), new PointGroups(restore.source(), source().id())));
        records.read(from, (partition, batches) -> read.get(partition.index()).add(batches));
        read.forEach((index, part) -> part.endTransactions(isCommittedIn(new TopicPartition(OffsetsTopic.NAME, index))));
        pointGroups.putAll(read);
    }
}
