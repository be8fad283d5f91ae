package org.milena.broker.group.share.state;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.FencedStateEpochException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.UnstableOffsetCommitException;
import org.apache.kafka.common.record.internal.Record;
import org.milena.broker.coordinator.Result;
import org.milena.broker.coordinator.ShardTimer;
import org.milena.broker.group.share.state.ShareStateRecord.Acknowledgement;
import org.milena.broker.group.share.state.ShareStateRecord.AcknowledgementValue;
import org.milena.broker.group.share.state.ShareStateRecord.Page;
import org.milena.broker.group.share.state.ShareStateRecord.PageValue;
import org.milena.broker.group.share.state.ShareStateRecord.Snapshot;
import org.milena.broker.group.share.state.ShareStateRecord.SnapshotValue;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.transaction.BranchContent;

/**
 * The share-partitions of one group coordinator shard. It runs on the shard's thread. Operations validate a request and return records; only their
 * replay changes the state. {@link ShareStateStore} describes the operations of partition leaders.
 *
 * <p>While a transaction has acknowledged records of a share-partition, its state epoch cannot change, so the commit marker always applies. Only
 * the deletion of the topic removes such a state.
 */
public final class ShareStates {

    /** How long after the end of a transaction its acknowledgements are moved into the snapshot. */
    static final long CHECKPOINT_DELAY_MS = 1_000;

    private static final int SLICE_BYTES = 512 * 1024;
    private static final System.Logger LOG = System.getLogger(ShareStates.class.getName());
    private static final String CHECKPOINT = "checkpoint of share-partitions";

    private final ShareStateTable table = new ShareStateTable();
    /** Producers whose transactions were open when the shard was loaded. They may be prepared, so they cannot grow. */
    private final Set<Long> inherited = new HashSet<>();
    private final BrokerClock clock;
    private final ShardTimer timer;
    private final Predicate<String> isShareGroup;
    private final ToIntFunction<Uuid> partitionCount;
    private final LongConsumer checkNotSealed;
    private boolean loaded;

    /**
     * @param partitionCount of a topic; 0 if the topic is unknown
     * @param checkNotSealed throws if the transaction of the given producer is being prepared
     */
    public ShareStates(BrokerClock clock, ShardTimer timer, Predicate<String> isShareGroup, ToIntFunction<Uuid> partitionCount,
                       LongConsumer checkNotSealed) {
        this.partitionCount = partitionCount;
        this.clock = clock;
        this.timer = timer;
        this.isShareGroup = isShareGroup;
        this.checkNotSealed = checkNotSealed;
    }

    // ---- replay

    public void replay(ShareStateRecord record) {
        table.replay(record);
    }

    /** Replays a record from the log, and returns false if it is not a {@link ShareStateRecord}. */
    public boolean load(Record record) {
        ShareStateRecord decoded = record.hasKey() ? ShareStateCodec.decode(record.key(), record.value()) : null;
        if (decoded != null) {
            table.replay(decoded);
        }
        return decoded != null;
    }

    public void endTransaction(long producerId, boolean commit) {
        inherited.remove(producerId);
        if (table.endTransaction(producerId, commit) && loaded) {
            scheduleCheckpoint();
        }
    }

    public void loaded() {
        loaded = true;
        inherited.addAll(table.openProducers());
        if (!table.isEmpty()) {
            scheduleCheckpoint();
        }
    }

    private void scheduleCheckpoint() {
        if (!timer.isScheduled(CHECKPOINT)) {
            timer.schedule(CHECKPOINT, CHECKPOINT_DELAY_MS, () -> {
                List<ShareStateRecord> records = new ArrayList<>();
                table.all().forEach(partition -> partition.addCheckpoint(records));
                return Result.<Void>of(null, records).inParts();
            });
        }
    }

    // ---- operations of partition leaders

    Result<ShareState> read(ShareKey key, int leaderEpoch) {
        return read(key, leaderEpoch, List.of());
    }

    Result<ShareState> read(ShareKey key, int leaderEpoch, List<StateRange> offsets) {
        if (!isShareGroup.test(key.groupId())) {
            throw new GroupIdNotFoundException("Share group " + key.groupId() + " not found.");
        }
        StoredPartition partition = table.get(key);
        SnapshotValue snapshot = partition.snapshot();
        if (snapshot == null) {
            return Result.of(ShareState.UNINITIALIZED);
        }
        checkLeaderEpoch(partition, leaderEpoch);
        ShareState state = partition.state(snapshot.stateEpoch(), snapshot.logEpoch(), partition.progressOf(offsets));
        return snapshot.leaderEpoch() == leaderEpoch ? Result.of(state)
                : store(partition, snapshot.stateEpoch(), leaderEpoch, snapshot.logEpoch(), partition.progress()).answering(state);
    }

    Result<StatePages.Slice> readPages(ShareKey key, int leaderEpoch, long stateEpoch, long fromOffset) {
        return Result.of(opened(key, leaderEpoch, stateEpoch).pages().slice(fromOffset, SLICE_BYTES));
    }

    /** A leader that does not read pages would deliver the finished records in them again. */
    void checkNoPages(ShareKey key) {
        if (!table.get(key).pages().isEmpty()) {
            throw new CoordinatorNotAvailableException("The state of " + key + " has pages, and its leader has not seen the feature level for them");
        }
    }

    Result<ShareState> initialize(ShareKey key, int leaderEpoch, long startOffset) {
        checkOffset(startOffset);
        Result<ShareState> existing = read(key, leaderEpoch);
        if (existing.response().isInitialized()) {
            return existing;
        }
        StoredPartition partition = table.get(key);
        long stateEpoch = nextStateEpoch();
        return Result.of(partition.state(stateEpoch, leaderEpoch, Progress.at(startOffset)),
                List.of(partition.startRecord(stateEpoch, leaderEpoch, startOffset, partitionCount.applyAsInt(key.topicId()))));
    }

    Result<ShareState> reconcile(ShareKey key, int leaderEpoch, long stateEpoch, long epochEndOffset) {
        checkOffset(epochEndOffset);
        StoredPartition partition = current(key, leaderEpoch, stateEpoch);
        if (partition.snapshot().logEpoch() == leaderEpoch) {
            return Result.of(partition.state());
        }
        long end = partition.endOffset();
        if (end <= epochEndOffset) {
            return store(partition, stateEpoch, leaderEpoch, leaderEpoch, partition.progress());
        }
        checkNothingPending(partition);
        List<ShareStateRecord> pages = new ArrayList<>();
        partition.pageRewrite(pages).truncateTo(epochEndOffset);
        Result<ShareState> truncated = store(partition, nextStateEpoch(), leaderEpoch, leaderEpoch, partition.progress().truncateTo(epochEndOffset));
        return Result.of(truncated.response(), pages).with(truncated.records()).inParts().whenCommitted(() ->
                LOG.log(Level.WARNING, "The state of {0} reached offset {1,number,#}, but the log continues differently from offset {2,number,#} "
                        + "in leader epoch {3,number,#}. All records from that offset on will be delivered", key, end, epochEndOffset, leaderEpoch));
    }

    Result<Void> write(ShareKey key, int leaderEpoch, long stateEpoch, StateUpdate update) {
        List<ShareStateRecord> records = opened(key, leaderEpoch, stateEpoch).updateRecords(leaderEpoch, update);
        Result<Void> result = Result.of(null, records);
        return records.size() > 1 ? result.inParts() : result;
    }

    /** The record that this returns belongs to the producer's transaction. */
    Result<Void> acknowledge(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        StoredPartition partition = opened(key, leaderEpoch, stateEpoch);
        AcknowledgementValue earlier = partition.pendingByProducer().get(ack.producerId());
        List<StateRange> before = earlier == null ? List.of() : earlier.ranges();
        List<StateRange> requested = ack.ranges().stream()
                .map(range -> StateRange.available(range.firstOffset(), range.lastOffset(), Math.max(1, range.deliveryCount()))).toList();
        List<StateRange> after = Progress.NONE.merge(0, before).merge(0, requested).ranges();
        if (after.isEmpty()) {
            throw new InvalidRequestException("A transactional acknowledgement needs at least one offset");
        }
        if (after.equals(before)) {
            return Result.of(null);
        }
        checkNotSealed.accept(ack.producerId());
        if (inherited.contains(ack.producerId())) {
            throw new InvalidTxnStateException("The transaction of producer " + ack.producerId() + " began before the group coordinator was "
                    + "loaded, and takes no more acknowledgements");
        }
        Progress progress = partition.progressOf(requested);
        requested.forEach(range -> checkAcknowledgeable(partition, progress, ack.producerId(), range));
        AcknowledgementValue value = new AcknowledgementValue(stateEpoch, ack.topic(), after, partition.missingFromSnapshot(ack.producerId()));
        return Result.of(null, List.of(new Acknowledgement(key, ack.producerId(), value)));
    }

    /** Returns the offsets that a producer's open transaction has acknowledged, for comparison with its prepare request. */
    public Set<BranchContent> acknowledgedBy(long producerId) {
        Set<BranchContent> found = new HashSet<>();
        for (StoredPartition partition : table.pendingIn(producerId)) {
            AcknowledgementValue value = partition.pendingByProducer().get(producerId);
            TopicPartition topicPartition = new TopicPartition(value.topic(), partition.key().partition());
            for (StateRange range : value.ranges()) {
                for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                    found.add(new BranchContent.Offset(partition.key().groupId(), topicPartition, offset));
                }
            }
        }
        return found;
    }

    // ---- administration

    public boolean isInitialized(ShareKey key) {
        return table.get(key).snapshot() != null;
    }

    /**
     * Returns how many partitions each topic had when the group got its first start offset there. Among states that do not record this, the highest
     * partition is taken for the last one.
     */
    public Map<Uuid, Integer> initialPartitionCounts(String groupId) {
        Map<Uuid, Integer> counts = new TreeMap<>();
        Map<Uuid, Integer> estimates = new HashMap<>();
        table.ofGroup(groupId).stream().filter(each -> each.snapshot() != null).forEach(each -> {
            if (each.snapshot().topicPartitions() > 0) {
                counts.merge(each.key().topicId(), each.snapshot().topicPartitions(), Math::min);
            } else {
                estimates.merge(each.key().topicId(), each.key().partition() + 1, Math::max);
            }
        });
        estimates.forEach((topicId, count) -> counts.merge(topicId, count, Math::min));
        return counts;
    }

    /** Returns the initialized share-partitions of a group. They may include those of a topic that was deleted while the shard was not loaded. */
    public Map<ShareKey, ShareState> ofGroup(String groupId) {
        Map<ShareKey, ShareState> states = new HashMap<>();
        table.ofGroup(groupId).stream().filter(each -> each.snapshot() != null)
                .forEach(each -> states.put(each.key(), each.state().with(each.pages())));
        return states;
    }

    /**
     * Returns the record that sets a start offset and clears all states and delivery counts.
     *
     * @param leaderEpoch the data partition's current leader epoch
     * @throws UnstableOffsetCommitException if a transaction has acknowledged records of the share-partition
     */
    public ShareStateRecord reset(ShareKey key, int leaderEpoch, long startOffset) {
        checkOffset(startOffset);
        StoredPartition partition = table.get(key);
        checkNothingPending(partition);
        if (!partition.pages().isEmpty()) {
            scheduleCheckpoint();
        }
        return partition.startRecord(nextStateEpoch(), leaderEpoch, startOffset, partitionCount.applyAsInt(key.topicId()));
    }

    /** As {@link #reset}, but with the state that another topic had at a recovery point. The records may be appended in parts. */
    public List<ShareStateRecord> restore(ShareKey key, int leaderEpoch, ShareState state) {
        SnapshotValue start = ((Snapshot) reset(key, leaderEpoch, state.startOffset())).value();
        List<ShareStateRecord> records = new ArrayList<>();
        state.pages().byOffset().forEach((offset, page) -> records.add(new Page(key, offset, new PageValue(start.pageEpoch(), page))));
        records.add(new Snapshot(key, new SnapshotValue(start.stateEpoch(), leaderEpoch, leaderEpoch, state.startOffset(), state.ranges(),
                start.topicPartitions(), start.pageEpoch(), state.skipped(), null)));
        return records;
    }

    /**
     * Returns the tombstones of a group's share-partitions in the matching topics. They may be appended in parts.
     *
     * @throws UnstableOffsetCommitException if a transaction has acknowledged records of one of them
     */
    public List<ShareStateRecord> delete(String groupId, Predicate<Uuid> topics) {
        List<ShareStateRecord> records = new ArrayList<>();
        for (StoredPartition partition : table.ofGroup(groupId)) {
            if (topics.test(partition.key().topicId())) {
                checkNothingPending(partition);
                partition.addTombstones(records);
            }
        }
        return records;
    }

    /** Returns the tombstones of all share-partitions in deleted topics, with their pending acknowledgements. They may be appended in parts. */
    public List<ShareStateRecord> topicsDeleted(Predicate<Uuid> deleted) {
        List<ShareStateRecord> records = new ArrayList<>();
        table.all().filter(partition -> deleted.test(partition.key().topicId())).forEach(partition -> partition.addTombstones(records));
        return records;
    }

    // ---- validation

    private StoredPartition current(ShareKey key, int leaderEpoch, long stateEpoch) {
        StoredPartition partition = table.get(key);
        if (partition.snapshot() != null) {
            checkLeaderEpoch(partition, leaderEpoch);
        }
        if (partition.snapshot() == null || partition.snapshot().stateEpoch() != stateEpoch) {
            throw new FencedStateEpochException("The state of " + key + " was reset or deleted");
        }
        return partition;
    }

    private StoredPartition opened(ShareKey key, int leaderEpoch, long stateEpoch) {
        StoredPartition partition = current(key, leaderEpoch, stateEpoch);
        if (partition.snapshot().logEpoch() != leaderEpoch) {
            throw new FencedStateEpochException("The state of " + key + " has not been opened in leader epoch " + leaderEpoch);
        }
        return partition;
    }

    private static void checkLeaderEpoch(StoredPartition partition, int leaderEpoch) {
        if (leaderEpoch < partition.snapshot().leaderEpoch()) {
            throw new FencedLeaderEpochException("The state of " + partition.key() + " belongs to leader epoch " + partition.snapshot().leaderEpoch()
                    + ", which is newer than " + leaderEpoch);
        }
    }

    private static void checkOffset(long offset) {
        if (offset < 0) {
            throw new InvalidRequestException("The offset of a share-partition cannot be negative: " + offset);
        }
    }

    private static void checkAcknowledgeable(StoredPartition partition, Progress progress, long producerId, StateRange range) {
        boolean pending = partition.pendingByProducer().entrySet().stream()
                .anyMatch(other -> other.getKey() != producerId && other.getValue().ranges().stream().anyMatch(range::overlaps));
        if (pending || progress.hasFinishedAny(range)) {
            throw new InvalidRecordStateException("A record in offsets " + range.firstOffset() + "-" + range.lastOffset() + " of " + partition.key()
                    + (pending ? " is acknowledged in another transaction" : " is already acknowledged or archived"));
        }
    }

    private static void checkNothingPending(StoredPartition partition) {
        if (!partition.pendingByProducer().isEmpty()) {
            PendingRange first = partition.pending().get(0);
            throw new UnstableOffsetCommitException("Offset " + first.firstOffset() + " of " + partition.key() + " is acknowledged in an open or "
                    + "prepared transaction of producer " + first.producerId() + ". Try again after that transaction has ended.");
        }
    }

    /** The clock keeps an epoch from being used again after compaction has removed all traces of it. */
    private long nextStateEpoch() {
        return Math.max(table.highestStateEpoch() + 1, clock.millis());
    }

    private static Result<ShareState> store(StoredPartition partition, long stateEpoch, int leaderEpoch, int logEpoch, Progress progress) {
        return Result.of(partition.state(stateEpoch, logEpoch, progress),
                List.of(partition.snapshotRecord(stateEpoch, leaderEpoch, logEpoch, progress)));
    }
}
