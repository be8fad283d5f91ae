package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.ATOMICITY;
import static org.milena.broker.cluster.Invariant.RECOVERY_POINT;
import static org.milena.broker.cluster.Invariant.XA;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.Broker;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.metadata.Restore;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.QueueBrowser;
import org.milena.broker.transaction.BranchCoordinator;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.RecoveredBranch;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.broker.transaction.XaAnswer;

/** Starts a cluster on the directories that the tools have filled, and checks through its requests that it is the original at the point. */
final class RestoredCluster {

    /**
     * The cluster that has written the point.
     *
     * @param highestEpoch of all clusters with this id until the restore, like the producer id
     */
    record Original(CommitTimeline timeline, SimLedger ledger, int highestEpoch, long highestProducerId) {
    }

    /** Shorter than the timeout of a transfer, so the restore itself has to abort those that were open. */
    private static final long TIMEOUT_MS = 20_000;
    private static final long STEP_MS = 20;

    final SimCluster cluster;
    final CommitTimeline timeline;

    private final Snapshot point;
    private final Original original;
    private final Consumer<String> counter;
    private final Map<PartitionId, Catalog.Topic> topics = new LinkedHashMap<>();

    RestoredCluster(SimCluster cluster, Snapshot point, Original original, Consumer<String> counter) {
        this.cluster = cluster;
        this.point = point;
        this.original = original;
        this.counter = counter;
        timeline = original.timeline.restoredTo(point, cluster.world);
        point.catalog().topics().forEach(topic -> topic.partitionIds().forEach(partition -> topics.put(partition, topic)));
    }

    /** The import is interrupted now and then. */
    void start() {
        cluster.afterTask = timeline::observe;
        SimNode first = cluster.node(1);
        for (int attempts = cluster.random.nextInt(3); !first.running(); attempts--) {
            int percent = attempts > 0 ? 5 : 0;
            first.importFaults = () -> cluster.random.nextInt(100) < percent;
            try {
                first.start();
            } catch (ObjectStoreException e) {
                RECOVERY_POINT.check(percent > 0, () -> "the import of point " + point.id() + " fails: " + e);
                counter.accept("interrupted imports");
                first.kill();
            }
        }
        cluster.nodes.stream().skip(1).forEach(SimNode::start);
        await("all leaders", () -> cluster.isInSync() && topics.keySet().stream().allMatch(this::isServed));
    }

    /** @param hasBucket false if the records that were only in remote storage are lost */
    void check(boolean hasBucket) {
        topics.keySet().forEach(partition -> RECOVERY_POINT.check(leader(partition).leaderEpoch() > original.highestEpoch,
                () -> "the leader epoch of " + leader(partition) + " may have been used before"));
        resolveBranches();
        await("all transactions to end", () -> topics.keySet().stream().filter(this::isCoordinated)
                .allMatch(partition -> isServed(partition) && leader(partition).lastStableOffset() == leader(partition).log().logEndOffset()));
        topics.keySet().forEach(partition -> checkRecords(partition, hasBucket));
        checkTransactions();
        checkGroups();
    }

    /** A transfer needs the coordinator, a new producer id and two leaders. */
    void checkProgress(SimLedger ledger) {
        await("a transfer", () -> {
            ledger.step();
            return ledger.committedCount() > 0;
        });
        RECOVERY_POINT.check(ledger.producerIds().stream().allMatch(id -> id > original.highestProducerId),
                () -> "the producer ids " + ledger.producerIds() + " are not above " + original.highestProducerId);
    }

    // ---- state

    private Optional<SimNode> leaderNode(String topic, int index) {
        return cluster.nodes.stream().filter(node -> node.replicas.led(topic, index) != null)
                .max(Comparator.comparingInt(node -> node.replicas.led(topic, index).leaderEpoch()));
    }

    private Partition leader(PartitionId partition) {
        String name = topics.get(partition).name();
        return leaderNode(name, partition.index()).map(node -> node.replicas.led(name, partition.index())).orElse(null);
    }

    private boolean isServed(PartitionId partition) {
        Partition leader = leader(partition);
        return leader != null && leader.isLeading() && leader.knowsCommitted() && !leader.awaitsRemoteLog();
    }

    /** The changelog's writer has no coordinator. */
    private boolean isCoordinated(PartitionId partition) {
        return !topics.get(partition).name().equals(SimChangelog.PARTITION.topic());
    }

    private void await(String description, BooleanSupplier condition) {
        for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs += STEP_MS) {
            Invariant.PROGRESS.check(waitedMs < TIMEOUT_MS, () -> "after the restore of point " + point.id() + ", waited in vain for " + description
                    + ": " + cluster.store.load().topics() + cluster.nodes.stream().map(SimNode::broker).map(Broker::remoteLogs)
                            .map(logs -> List.of(logs.problem(), logs.statuses())).toList());
            cluster.world.advance(STEP_MS);
            cluster.nodes.forEach(node -> node.threads().execute(node::serveFlushes));
        }
    }

    /** Repeats a request until it succeeds. */
    private <T> T ask(String description, Supplier<CompletableFuture<T>> request, Predicate<T> hasSucceeded) {
        AtomicReference<CompletableFuture<T>> response = new AtomicReference<>(request.get());
        await(description, () -> {
            cluster.world.run();
            if (!response.get().isDone()) {
                return false;
            }
            if (response.get().isCompletedExceptionally() || !hasSucceeded.test(response.get().join())) {
                cluster.trace(() -> description + ": " + response.get().handle((result, error) -> error == null ? result : error).join());
                response.set(request.get());
                return false;
            }
            return true;
        });
        return response.get().join();
    }

    // ---- transactions

    /** For each transaction of a timeline, whether a partition has committed it. Fails if another has aborted it. */
    private Map<KeyedEntry.Transaction, Boolean> outcomes(CommitTimeline of) {
        Map<KeyedEntry.Transaction, Boolean> outcomes = new HashMap<>();
        for (PartitionId partition : topics.keySet().stream().filter(this::isCoordinated).toList()) {
            KeyedEntry.outcomes(of.committed(partition)).forEach((entry, commits) ->
                    ATOMICITY.check(outcomes.computeIfAbsent(entry.transaction(), none -> commits).equals(commits),
                            () -> entry.transaction() + " is committed and aborted after the restore of point " + point.id()));
        }
        return outcomes;
    }

    private Predicate<KeyedEntry.Transaction> committedOriginally() {
        Map<KeyedEntry.Transaction, Boolean> outcomes = outcomes(original.timeline);
        return transaction -> original.ledger.commits(transaction.producerId()).orElse(outcomes.getOrDefault(transaction, false));
    }

    private BranchCoordinator branches() {
        return leaderNode(TransactionTopic.NAME, 0).orElseThrow().broker().transactions().branches();
    }

    /** The operator knows the outcomes from the application's database. */
    private void resolveBranches() {
        Predicate<KeyedEntry.Transaction> commits = committedOriginally();
        for (RecoveredBranch found : ask("the branches", () -> branches().recover(null), list -> true)) {
            BranchRequest request = found.request();
            if (found.branch().isInDoubt()) {
                counter.accept(point.outcomes().containsKey(new Restore.Branch(request.producerId(), request.producerEpoch()))
                        ? "branches that are being ended" : "branches in doubt");
                boolean commit = commits.test(new KeyedEntry.Transaction(request.producerId(), request.producerEpoch()));
                ask("the end of " + request, () -> branches().completeHeuristically(request, commit), answer -> answer != XaAnswer.UNAVAILABLE);
            }
        }
        point.outcomes().forEach((branch, isCommit) -> {
            counter.accept("recorded outcomes");
            XA.check(isCommit == commits.test(new KeyedEntry.Transaction(branch.producerId(), branch.producerEpoch())),
                    () -> "point " + point.id() + " has the wrong outcome of " + branch);
        });
    }

    private void checkTransactions() {
        Map<KeyedEntry.Transaction, Boolean> outcomes = outcomes(timeline);
        Predicate<KeyedEntry.Transaction> wasCommitted = committedOriginally();
        outcomes.forEach((transaction, commits) -> ATOMICITY.check(!commits || wasCommitted.test(transaction),
                () -> transaction + " is committed only after the restore of point " + point.id()));
        topics.keySet().stream().filter(this::isCoordinated).forEach(partition -> original.timeline.committed(partition).stream()
                .filter(entry -> entry.isTransactional() && outcomes.getOrDefault(entry.transaction(), false))
                .forEach(entry -> ATOMICITY.check(entry.offset() < point.copy(partition).endOffset(),
                        () -> "point " + point.id() + " lacks " + entry + " of a transaction that is committed")));
        Set<Long> committed = outcomes.keySet().stream().filter(outcomes::get).map(KeyedEntry.Transaction::producerId).collect(Collectors.toSet());
        original.ledger.promisedBefore(point.header().timeMs()).forEach(producerId -> XA.check(committed.contains(producerId),
                () -> "the branch of producer " + producerId + " was prepared before point " + point.id() + ", and is not committed"));
    }

    // ---- records

    private void checkRecords(PartitionId partition, boolean hasBucket) {
        Catalog.Topic topic = topics.get(partition);
        Copy copy = point.copy(partition);
        String name = topic.name() + "-" + partition.index() + " after the restore of point " + point.id();
        List<KeyedEntry> fetched = consume(partition, name);
        long start = leader(partition).log().logStartOffset();
        boolean expires = Stream.of("retention.ms", "retention.bytes").anyMatch(key -> !topic.configs().getOrDefault(key, "-1").equals("-1"));
        long highestStart = expires ? Long.MAX_VALUE : Math.max(copy.logStartOffset(), hasBucket ? 0 : copy.remote().endOffset());
        RECOVERY_POINT.check(start >= copy.logStartOffset() && start <= highestStart, () -> name + " starts at " + start + ", but was " + copy);
        Predicate<KeyedEntry> isRestored = entry -> entry.offset() >= start && entry.offset() < copy.endOffset();
        RestoredLogs.compare(name, topic, fetched.stream().filter(isRestored).toList(),
                timeline.committed(partition).stream().filter(isRestored).toList(), start);
        if (!topic.isInternal() && !topic.name().equals(SimQueue.DEAD_LETTERS)) {
            timeline.committed(partition).forEach(entry -> RECOVERY_POINT.check(entry.offset() < copy.endOffset() || entry.isMarker(),
                    () -> name + " has " + entry + " from after the point"));
        }
        if (leader(partition).log().localStartOffset() > start) {
            counter.accept("restored logs with remote records");
        }
    }

    /** Fetches all records, and checks that {@code read_committed} skips those of aborted transactions and no others. */
    private List<KeyedEntry> consume(PartitionId partition, String name) {
        List<KeyedEntry> entries = new ArrayList<>();
        long end = leader(partition).highWatermark();
        Map<KeyedEntry, Boolean> outcomes = KeyedEntry.outcomes(timeline.committed(partition));
        for (long position = 0; Math.max(position, leader(partition).log().logStartOffset()) < end;) {
            long from = position;
            boolean isStable = Math.max(from, leader(partition).log().logStartOffset()) < leader(partition).lastStableOffset();
            FetchResponseData.PartitionData data = ask("a fetch of " + name, () -> fetch(partition, from, isStable),
                    response -> response.errorCode() == Errors.NONE.code());
            MemoryRecords records = data.records() instanceof MemoryRecords batches ? batches : MemoryRecords.EMPTY;
            Map<Long, Long> markers = new HashMap<>();
            for (KeyedEntry entry : KeyedEntry.of(records)) {
                if (entry.isMarker()) {
                    markers.put(entry.producerId(), entry.offset());
                } else if (isStable && entry.offset() >= leader(partition).log().logStartOffset() && outcomes.containsKey(entry)) {
                    boolean isSkipped = data.abortedTransactions().stream().anyMatch(aborted -> aborted.producerId() == entry.producerId()
                            && aborted.firstOffset() <= entry.offset() && aborted.firstOffset() > markers.getOrDefault(entry.producerId(), -1L));
                    Invariant.ISOLATION.check(isSkipped != outcomes.get(entry), () -> name + (isSkipped ? " skips " : " shows ") + entry);
                }
                entries.add(entry);
            }
            for (RecordBatch batch : records.batches()) {
                position = batch.nextOffset();
            }
            position = position == from ? end : position;
        }
        return entries;
    }

    private CompletableFuture<FetchResponseData.PartitionData> fetch(PartitionId partition, long offset, boolean isStable) {
        String topic = topics.get(partition).name();
        IsolationLevel isolation = isStable ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
        FetchRequestData.FetchPartition wanted = new FetchRequestData.FetchPartition().setPartition(partition.index())
                .setFetchOffset(Math.max(offset, leader(partition).log().logStartOffset())).setPartitionMaxBytes(1 << 20);
        FetchRequestData request = new FetchRequestData().setIsolationLevel(isolation.id())
                .setTopics(List.of(new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(wanted))));
        return leaderNode(topic, partition.index()).orElseThrow().serve(-1, ApiKeys.FETCH, (short) SimTieredTopic.FETCH_VERSION, request)
                .thenApply(response -> ((FetchResponseData) SimPeers.withCopiedRecords(response)).responses().get(0).partitions().get(0));
    }

    // ---- groups

    private SimNode groupCoordinator() {
        return leaderNode(OffsetsTopic.NAME, 0).orElseThrow();
    }

    private void checkGroups() {
        Uuid topicId = point.catalog().topic(ReplicationSimulation.TOPIC).orElseThrow().id();
        PartitionId first = new PartitionId(topicId, 0);
        long read = committedOffset(SimLedger.READER);
        long acknowledged = original.ledger.readerOffsetBefore(point.header().timeMs());
        RECOVERY_POINT.check(read >= acknowledged && read <= point.copy(first).endOffset(),
                () -> "point " + point.id() + " has the reader at " + read + ", after a commit of " + acknowledged + " in " + point.copy(first));
        long lastTransaction = KeyedEntry.outcomes(timeline.committed(first)).entrySet().stream().filter(Map.Entry::getValue)
                .map(each -> each.getKey().value()).filter(value -> value.startsWith("x")).mapToLong(value -> Long.parseLong(value.substring(1)))
                .max().orElse(-1);
        long sent = committedOffset(SimTransactionalProducer.GROUP);
        ATOMICITY.check(sent == lastTransaction, () -> "point " + point.id() + " has the offset " + sent + " after transaction " + lastTransaction);
        ask("all groups to be empty", () -> groupCoordinator().broker().groups().listGroups(new ListGroupsRequestData()), listed ->
                listed.errorCode() == Errors.NONE.code() && listed.groups().stream().allMatch(group -> group.groupState().equals("Empty")));
        for (ShareProgress group : ask("the share groups", () -> groupCoordinator().broker().groups().shareProgress(0), all -> true)) {
            group.positions().forEach(position -> checkQueue(group.groupId(), new PartitionId(topicId, position.partition().partition()), position));
        }
    }

    /** The leader must be able to load the queue, which must have finished no record that the point lacks. */
    private void checkQueue(String group, PartitionId partition, ShareProgress.Position position) {
        long end = timeline.highWatermark(partition);
        boolean isWithinLog = position.startOffset() <= end && position.state().ranges().stream().allMatch(range -> range.lastOffset() < end);
        Invariant.QUEUE.check(isWithinLog && position.pending().isEmpty(),
                () -> "point " + point.id() + " has " + position + " in a log up to " + end);
        SimNode node = leaderNode(ReplicationSimulation.TOPIC, partition.index()).orElseThrow();
        ask("a listing of the queue", () -> new QueueBrowser(node.broker().sharePartitions().open(group, leader(partition))).list(0, 100),
                page -> page.records().stream().allMatch(record -> record.offset() >= position.startOffset()));
        counter.accept("restored queues");
    }

    private long committedOffset(String group) {
        OffsetFetchRequestData request = new OffsetFetchRequestData().setGroupId(group).setRequireStable(true).setTopics(List.of(
                new OffsetFetchRequestData.OffsetFetchRequestTopic().setName(ReplicationSimulation.TOPIC).setPartitionIndexes(List.of(0))));
        return ask("the offset of group " + group,
                () -> groupCoordinator().serve(-1, ApiKeys.OFFSET_FETCH, (short) 7, request).thenApply(OffsetFetchResponseData.class::cast),
                response -> response.errorCode() == Errors.NONE.code()
                        && response.topics().get(0).partitions().get(0).errorCode() == Errors.NONE.code())
                .topics().get(0).partitions().get(0).committedOffset();
    }
}
