package org.milena.broker.group;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.coordinator.CoordinatorShard;
import org.milena.broker.coordinator.Inheritance;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.classic.ClassicGroup;
import org.milena.broker.group.classic.ClassicGroups;
import org.milena.broker.group.offset.OffsetCommits;
import org.milena.broker.group.offset.OffsetFetches;
import org.milena.broker.group.offset.OffsetStore;
import org.milena.broker.group.offset.SealedOffsets;
import org.milena.broker.group.offset.TransactionalCommits;
import org.milena.broker.group.record.GroupKey;
import org.milena.broker.group.record.GroupMetadataValue;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.GroupRecordCodec;
import org.milena.broker.group.record.GroupValue;
import org.milena.broker.group.share.ShareGroups;
import org.milena.broker.group.share.ShareOffsets;
import org.milena.broker.group.share.state.ShareStateRecord;
import org.milena.broker.group.share.state.ShareStates;
import org.milena.broker.group.streams.StreamsGroups;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.transaction.BranchContent;
import org.milena.common.retry.Backoff;

/** The groups and offsets of one partition of {@code __consumer_offsets}: leads requests to the protocol a group speaks. */
public final class GroupCoordinatorShard implements CoordinatorShard {

    private static final System.Logger LOG = System.getLogger(GroupCoordinatorShard.class.getName());
    private static final String EXPIRY = "expiry";
    /** One round of expiry changes at most this many groups, so that nobody waits long behind it. */
    private static final int EXPIRY_RECORDS = 1_000;
    private static final String PROMISED = "promised";
    private static final String WAITING = "waiting for the end of a transaction";
    private static final long FIRST_RETRY_MS = 50;
    private static final Backoff BACKOFF = new Backoff(FIRST_RETRY_MS, 5_000);

    private final ShardContext context;
    private final OffsetStore offsets = new OffsetStore();
    private final SealedOffsets sealed = new SealedOffsets(offsets);
    private final List<Runnable> waiting = new ArrayList<>();
    private final OffsetCommits commits;
    private final TransactionalCommits transactionalCommits;
    private final OffsetFetches fetches;
    private final ClassicGroups classic;
    private final ConsumerProtocol consumer;
    private final ShareGroups shareGroups;
    private final ShareStates shareStates;
    private final ShareOffsets shareOffsets;
    private final StreamsGroups streamsGroups;
    private final InheritedMembers inherited;

    public GroupCoordinatorShard(ShardContext context, ConsumerProtocol.Factory consumers, Supplier<String> uniqueIds) {
        this.context = context;
        this.commits = new OffsetCommits(context, offsets, sealed);
        this.transactionalCommits = new TransactionalCommits(context, sealed);
        this.fetches = new OffsetFetches(context, offsets);
        this.classic = new ClassicGroups(context, uniqueIds);
        this.consumer = consumers.create(context, classic);
        this.shareStates = new ShareStates(context.clock(), context.timer(), id -> isShareGroup(context.groups().get(id)),
                id -> Optional.ofNullable(context.metadata().get().topic(id)).map(topic -> topic.partitions().size()).orElse(0), sealed::checkGrowth);
        this.shareOffsets = new ShareOffsets(context, shareStates);
        this.shareGroups = new ShareGroups(context, shareOffsets);
        this.streamsGroups = new StreamsGroups(context, classic);
        this.inherited = new InheritedMembers(Inheritance.of(context.metadata().get(), OffsetsTopic.NAME));
    }

    // ---- durable state

    @Override
    public void replay(CoordinatorRecord record) {
        replay(record, -1);
    }

    @Override
    public void beginBatch(int leaderEpoch) {
        inherited.beginBatch(leaderEpoch);
    }

    @Override
    public void load(Record record, long producerId) {
        GroupKey key = record.hasKey() ? GroupRecordCodec.decodeKey(record.key()) : null;
        if (key != null) {
            GroupRecord decoded = new GroupRecord(key, GroupRecordCodec.decodeValue(key, record.value()));
            inherited.loaded(decoded);
            replay(decoded, producerId, record.timestamp());
        } else {
            shareStates.load(record);
        }
    }

    @Override
    public void replay(CoordinatorRecord record, long producerId) {
        if (record instanceof ShareStateRecord state) {
            shareStates.replay(state);
        } else {
            replay((GroupRecord) record, producerId, context.clock().millis());
        }
    }

    private void replay(GroupRecord record, long producerId, long timestampMs) {
        if (record.key() instanceof GroupKey.OffsetCommit key) {
            if (record.value() != null) {
                shareGroups.supersede(key.groupId());
                classic.ensureGroup(key.groupId());
            }
            GroupValue.OffsetCommit offset = (GroupValue.OffsetCommit) record.value();
            offsets.replay(key, offset, offset == null ? 0 : context.clock().monotonicMillisOf(offset.commitTimestamp()), producerId);
        } else if (record.key() instanceof GroupKey.GroupMetadata key) {
            classic.replay(key, (GroupMetadataValue) record.value());
        } else if (record.key() instanceof GroupKey.ShareGroup || record.key() instanceof GroupKey.ShareGroupMember) {
            shareGroups.replay(record);
        } else if (record.key() instanceof GroupKey.StreamsGroup || record.key() instanceof GroupKey.StreamsGroupMember) {
            streamsGroups.replay(record, context.clock().monotonicMillisOf(timestampMs));
        } else {
            consumer.replay(record);
            if (record.value() != null && record.key() instanceof GroupKey.ConsumerGroupMetadata key) {
                context.groups().get(key.groupId()).changedAt(context.clock().monotonicMillisOf(timestampMs));
            }
        }
    }

    @Override
    public void endTransaction(long producerId, boolean commit) {
        offsets.endTransaction(producerId, commit);
        shareStates.endTransaction(producerId, commit);
        sealed.ended(producerId);
        releaseWaiting();
    }

    @Override
    public void loaded() {
        // A group may have been removed while its offsets lived on: they make it a simple group.
        offsets.groupIds().forEach(classic::ensureGroup);
        classic.loaded();
        consumer.loaded();
        shareGroups.loaded();
        streamsGroups.loaded();
        shareStates.loaded();
        if (sealed.loaded()) {
            askForPromised(FIRST_RETRY_MS);
        }
        scheduleExpiry(context.config().get().offsets().retentionCheckIntervalMs());
    }

    @Override
    public List<Supplier<Result<Void>>> afterRestore() {
        return inherited.takeGroupIds().stream().map(context.groups()::get).filter(group -> group != null && group.memberCount() > 0)
                .<Supplier<Result<Void>>>map(group -> () -> removeInheritedMembers(group)).toList();
    }

    private Result<Void> removeInheritedMembers(Group group) {
        String reason = "the cluster was restored from a recovery point";
        LOG.log(System.Logger.Level.INFO, "Group {0} starts without its {1} members, because {2}", group.groupId(), group.memberCount(), reason);
        return removeAll(group, InheritedMembers.EPOCH_GAP, reason).inParts();
    }

    /** @param epochStep by how much the epoch of a consumer group or Streams group rises */
    private Result<Void> removeAll(Group group, int epochStep, String reason) {
        return switch (group.type()) {
            case CLASSIC -> classic.removeAll((ClassicGroup) group, reason);
            case CONSUMER -> consumer.removeAll(group.groupId(), epochStep);
            case SHARE -> shareGroups.removeAll(group.groupId(), reason);
            case STREAMS -> streamsGroups.removeAll(group.groupId(), epochStep, reason);
        };
    }

    /** Until it is known, all that is pending counts as promised. */
    private void askForPromised(long retryMs) {
        context.promised().get().whenComplete((producers, error) -> context.again().accept(shard -> {
            if (shard == this && error == null) {
                sealed.told(producers);
            } else if (shard == this) {
                context.timer().schedule(PROMISED, retryMs, () -> {
                    askForPromised(BACKOFF.nextDelayMs(retryMs));
                    return Result.of(null);
                });
            }
            return Result.of(null);
        }));
    }

    @Override
    public void unloaded(ApiException error) {
        classic.unloaded(error);
        consumer.unloaded(error);
        releaseWaiting();
    }

    // ---- membership

    public Result<Void> join(RequestInfo info, JoinGroupRequestData request, CompletableFuture<JoinGroupResponseData> answer) {
        Group group = context.groups().get(request.groupId());
        if (isShareGroup(group) || isStreamsGroup(group) && !group.isEmpty()) {
            throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception();
        }
        if (group != null && group.type() == Group.Type.CONSUMER && !group.isEmpty()) {
            return consumer.joinGroup(info, request, answer);
        }
        return classic.join(info, request, answer);
    }

    public Result<Void> sync(RequestInfo info, SyncGroupRequestData request, CompletableFuture<SyncGroupResponseData> answer) {
        Group group = member(request.groupId());
        if (group instanceof ClassicGroup classicGroup) {
            return classic.sync(classicGroup, request, answer);
        }
        Result<SyncGroupResponseData> result = consumer.syncGroup(info, request);
        return result.<Void>answering(null).whenCommitted(() -> {
            if (result.committed() != null) {
                result.committed().run();
            }
            answer.complete(result.response());
        });
    }

    public Result<HeartbeatResponseData> heartbeat(RequestInfo info, HeartbeatRequestData request) {
        Group group = member(request.groupId());
        return group instanceof ClassicGroup classicGroup ? classic.heartbeat(classicGroup, request) : consumer.heartbeat(info, request);
    }

    public Result<LeaveGroupResponseData> leave(RequestInfo info, LeaveGroupRequestData request) {
        Group group = context.groups().get(request.groupId());
        if (group == null || isShareGroup(group)) {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        if (isStreamsGroup(group)) {
            return streamsGroups.leave(request);
        }
        return group instanceof ClassicGroup classicGroup ? classic.leave(classicGroup, request) : consumer.leaveGroup(info, request);
    }

    private Group member(String groupId) {
        Group group = context.groups().get(groupId);
        if (group == null || group.isEmpty() || isShareGroup(group) || isStreamsGroup(group)) {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        return group;
    }

    static boolean isShareGroup(Group group) {
        return group != null && group.type() == Group.Type.SHARE;
    }

    private static boolean isStreamsGroup(Group group) {
        return group != null && group.type() == Group.Type.STREAMS;
    }

    StreamsGroups streamsGroups() {
        return streamsGroups;
    }

    ShareGroups shareGroups() {
        return shareGroups;
    }

    /** For requests that only the consumer protocol knows. */
    public ConsumerProtocol consumer() {
        return consumer;
    }

    // ---- offsets

    public Result<OffsetCommitResponseData> commit(RequestInfo info, OffsetCommitRequestData request) {
        Result<OffsetCommitResponseData> result = commits.commit(info, request);
        if (context.groups().get(request.groupId()) instanceof ClassicGroup group) {
            classic.committed(group, request.memberId());
        }
        return result;
    }

    public Result<TxnOffsetCommitResponseData> commit(RequestInfo info, TxnOffsetCommitRequestData request) {
        return transactionalCommits.commit(info, request);
    }

    /**
     * Sets offsets by an operator's will. Where the members are to go, they and their commits are refused from the same record batch on: nothing of what they
     * have under way can be written over the new offsets.
     *
     * @throws ApiException why not; nothing has changed then
     */
    public Result<OffsetReset.ResetResult> reset(OffsetReset reset) {
        Group group = context.groups().get(reset.groupId());
        if (group != null && reset.memberHandling() == OffsetReset.MemberHandling.NEW_GROUP) {
            throw new InvalidRequestException("Group " + reset.groupId() + " already exists");
        }
        if (group == null && reset.memberHandling() != OffsetReset.MemberHandling.NEW_GROUP) {
            throw new GroupIdNotFoundException("Group " + reset.groupId() + " not found.");
        }
        if (isShareGroup(group)) {
            throw new GroupIdNotFoundException("Group " + reset.groupId() + " is not a consumer group.");
        }
        int members = group == null ? 0 : group.memberCount();
        boolean empty = group == null || group.isEmpty();
        if (!empty && reset.memberHandling() != OffsetReset.MemberHandling.REJOIN) {
            throw new GroupNotEmptyException("Group " + reset.groupId() + " has " + members + " active members. Stop them first, or remove them as "
                    + "part of the reset");
        }
        List<GroupRecord> records = new ArrayList<>();
        OffsetReset.ResetResult done = new OffsetReset.ResetResult(members, commits.reset(reset, records));
        if (empty) {
            return Result.of(done, records);
        }
        return removeAll(group, 1, "its offsets are reset").with(records).answering(done);
    }

    /**
     * A producer's transaction is about to be prepared: from now on it takes no more offsets, and nobody else touches where it has some.
     *
     * @throws org.apache.kafka.common.errors.UnstableOffsetCommitException another transaction has offsets pending in the same place
     */
    public Result<Set<BranchContent>> seal(long producerId) {
        Set<BranchContent> content = new HashSet<>(sealed.seal(producerId));
        content.addAll(shareStates.acknowledgedBy(producerId));
        return Result.of(content);
    }

    /** Runs {@code action} when the next transaction ends here, or in {@code patienceMs} at the latest. */
    void awaitEnd(long patienceMs, Runnable action) {
        waiting.add(action);
        if (!context.timer().isScheduled(WAITING)) {
            context.timer().schedule(WAITING, patienceMs, () -> {
                releaseWaiting();
                return Result.of(null);
            });
        }
    }

    private void releaseWaiting() {
        List<Runnable> released = List.copyOf(waiting);
        waiting.clear();
        released.forEach(Runnable::run);
    }

    public ShareStates shareStates() {
        return shareStates;
    }

    ShareOffsets shareOffsets() {
        return shareOffsets;
    }

    public OffsetCommits commits() {
        return commits;
    }

    public OffsetFetches fetches() {
        return fetches;
    }

    // ---- administration

    /** Never throws: an unknown group is Dead before version 6, an error from there on (KIP-1043). */
    public DescribedGroup describe(RequestInfo info, String groupId) {
        try {
            if (context.groups().get(groupId) instanceof ClassicGroup group) {
                return classic.describe(group);
            }
            String kind = context.groups().get(groupId) == null ? " not found." : " is not a classic group.";
            throw new GroupIdNotFoundException("Group " + groupId + kind);
        } catch (GroupIdNotFoundException e) {
            DescribedGroup dead = new DescribedGroup().setGroupId(groupId).setGroupState("Dead");
            return info.apiVersion() < 6 ? dead
                    : dead.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage(e.getMessage());
        }
    }

    public List<Group> list() {
        return List.copyOf(context.groups().all());
    }

    /** The groups that commit offsets, which share groups do not. */
    Stream<Group> committingGroups() {
        return context.groups().all().stream().filter(group -> !isShareGroup(group));
    }

    public Result<DeletableGroupResult> delete(String groupId) {
        Group group = context.groups().get(groupId);
        if (group == null) {
            throw new GroupIdNotFoundException("Group " + groupId + " not found.");
        }
        group.validateDeleteGroup();
        List<GroupRecord> records = new ArrayList<>();
        commits.addTombstones(groupId, records);
        group.addTombstones(records);
        return Result.of(new DeletableGroupResult().setGroupId(groupId), shareStates.delete(groupId, topicId -> true)).with(records).inParts()
                .whenReplayed(() -> forget(group));
    }

    public Result<Void> topicsDeleted(Set<String> topics) {
        return commits.topicsDeleted(topics);
    }

    public void metadataChanged(MetadataImage before, MetadataImage after) {
        consumer.metadataChanged(before, after);
    }

    public GroupSummary summary(Group group) {
        return new GroupSummary(group.groupId(), group.type(), group.state(), group.protocolType(), group.memberCount(),
                fetches.committed(group.groupId()), group.type() == Group.Type.SHARE ? Set.of() : fetches.uncommitted(group));
    }

    List<GroupLag> lags(BiFunction<TopicPartition, Uuid, GroupSummary.Readable> readable) {
        return committingGroups().map(group -> new GroupLag(group.groupId(), group.type(), group.state(), group.memberCount(),
                absentMs(group), fetches.unread(group, readable))).toList();
    }

    List<GroupActivity> activity() {
        return committingGroups().map(group -> new GroupActivity(group.groupId(), group.memberCount(), absentMs(group),
                fetches.commits(group))).filter(group -> !group.commits().isEmpty()).toList();
    }

    /** The retention of offsets begins when the last member leaves; that of a group without members begins with the commit alone. */
    private long absentMs(Group group) {
        long leftMs = group.memberCount() > 0 ? Long.MAX_VALUE
                : group.offsetExpiration().map(expiration -> expiration.baseMs(Long.MIN_VALUE)).orElse(Long.MAX_VALUE);
        return leftMs == Long.MIN_VALUE ? GroupLag.NEVER : Math.max(0, context.clock().monotonicMillis() - leftMs);
    }

    // ---- expiry

    private void scheduleExpiry(long delayMs) {
        context.timer().schedule(EXPIRY, delayMs, this::expire);
    }

    private Result<Void> expire() {
        scheduleExpiry(context.config().get().offsets().retentionCheckIntervalMs());
        List<GroupRecord> records = new ArrayList<>();
        List<Group> gone = new ArrayList<>();
        boolean more = false;
        for (Group group : committingGroups().toList()) {
            if (records.size() >= EXPIRY_RECORDS) {
                more = true;
                break;
            }
            boolean nothingLeft = commits.addExpired(group, records);
            if (nothingLeft && group.isEmpty() && !isJoining(group)) {
                group.addTombstones(records);
                gone.add(group);
            }
        }
        if (more) {
            scheduleExpiry(0);
        }
        return Result.<Void>of(null, records).inParts().whenReplayed(() -> gone.forEach(this::forget));
    }

    private static boolean isJoining(Group group) {
        return group instanceof ClassicGroup classicGroup && classicGroup.hasPendingJoins();
    }

    /** A group that had no record of its own leaves no trace by its tombstone. */
    private void forget(Group group) {
        context.groups().remove(group);
        if (group instanceof ClassicGroup classicGroup) {
            classic.deleted(classicGroup);
        }
    }

    ShardContext context() {
        return context;
    }

    OffsetStore offsets() {
        return offsets;
    }
}
