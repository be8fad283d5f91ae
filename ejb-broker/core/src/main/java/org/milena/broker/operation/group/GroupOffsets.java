package org.milena.broker.operation.group;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.PlannedOffset;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.GroupOperations.Remark;
import org.milena.broker.api.operation.OffsetTarget;
import org.milena.broker.group.OffsetReset;
import org.milena.broker.handler.group.OffsetResetMessages;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.operation.record.BacklogLookup;
import org.milena.broker.operation.record.OffsetsByTime;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.ShareGroupMessages;
import org.milena.broker.operation.routing.ShareGroupMessages.StartOffset;
import org.milena.protocol.message.ResetGroupOffsetsRequestData;
import org.milena.protocol.message.ResetGroupOffsetsResponseData;

/**
 * Reads the offsets and the lag of consumer groups and share groups, previews an offset reset, and carries it out. A consumer group is reset with
 * Milena's own ResetGroupOffsets request, and a share group with AlterShareGroupOffsets.
 */
final class GroupOffsets {

    private static final long NO_OFFSET = -1;
    private static final long UNKNOWN = -1;

    private final RequestRouter router;
    private final CoordinatorClient coordinators;
    private final BacklogLookup backlogs;
    private final OffsetsByTime offsetsByTime;

    GroupOffsets(RequestRouter router, CoordinatorClient coordinators) {
        this.router = router;
        this.coordinators = coordinators;
        this.backlogs = new BacklogLookup(router);
        this.offsetsByTime = new OffsetsByTime(router);
    }

    /**
     * Asks the coordinator whether the group is a share group. The result is false, without a request, if {@code group} is null or no share group can
     * exist.
     */
    CompletableFuture<Boolean> isShareGroup(String group) {
        return group == null || !router.mayHaveShareGroups() ? CompletableFuture.completedFuture(false)
                : coordinators.call(coordinator -> ShareGroupMessages.isShareGroup(coordinator, group));
    }

    /** Returns the group's offset and lag in each partition in which it has an offset, sorted by topic and partition. */
    CompletionStage<List<Progress>> progress(Caller caller, String group) {
        return progress(caller, group, withOffset -> Set.of());
    }

    /** @param others given the partitions with an offset, returns those that are included even without one */
    CompletionStage<List<Progress>> progress(Caller caller, String group, UnaryOperator<Set<TopicPartition>> others) {
        return Failures.wrap("The lag of group " + group + " can't be read", () -> positions(caller, group).thenApply(stored -> {
            Map<TopicPartition, StartOffset> positions = new HashMap<>(stored);
            others.apply(stored.keySet()).forEach(partition -> positions.putIfAbsent(partition, new StartOffset(BacklogMessages.NO_OFFSET, UNKNOWN)));
            return positions;
        }).thenCompose(positions ->
                backlogs.describe(caller, offsets(positions)).thenApply(partitionBacklogs -> positions.entrySet().stream()
                        .map(position -> progress(position.getKey(), position.getValue(), partitionBacklogs.get(position.getKey())))
                        .sorted(Comparator.comparing(Progress::topic).thenComparing(Progress::partition)).toList())));
    }

    /** @param backlog null if the partition is unavailable */
    private static Progress progress(TopicPartition partition, StartOffset position, Backlog backlog) {
        long offset = position.offset();
        if (backlog == null) {
            return new Progress(partition.topic(), partition.partition(), offset, UNKNOWN, UNKNOWN, null);
        }
        if (offset < 0) {
            return new Progress(partition.topic(), partition.partition(), NO_OFFSET, backlog.logStartOffset(), backlog.highWatermark(),
                    backlog.highWatermark() > backlog.logStartOffset() ? null : Duration.ZERO);
        }
        if (backlog.isConsumed(offset)) {
            return new Progress(partition.topic(), partition.partition(), offset, backlog.logStartOffset(), backlog.highWatermark(), Duration.ZERO);
        }
        // A share group may have acknowledged or archived records above its start offset. Its lag excludes them, so their number is the difference
        // between the records from that offset to the high watermark and the lag.
        long finished = position.lag() < 0 ? 0 : Math.max(0, backlog.highWatermark() - Math.max(backlog.logStartOffset(), offset) - position.lag());
        return new Progress(partition.topic(), partition.partition(), offset, backlog.logStartOffset(), backlog.highWatermark(),
                backlog.ageMs() == BacklogMessages.UNKNOWN_AGE ? null : Duration.ofMillis(Math.max(1, backlog.ageMs())),
                offset >= backlog.stableOffset(), // whether an open transaction blocks the next record
                finished);
    }

    private CompletableFuture<Map<TopicPartition, Long>> currentOffsets(Caller caller, String group) {
        return positions(caller, group).thenApply(GroupOffsets::offsets);
    }

    private static Map<TopicPartition, Long> offsets(Map<TopicPartition, StartOffset> positions) {
        return positions.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, position -> position.getValue().offset()));
    }

    /**
     * Returns the committed offsets of a consumer group, with an unknown lag, or the start offsets of a share group. Committed offsets are tried
     * first, so that a consumer group that has any needs only one request.
     */
    CompletableFuture<Map<TopicPartition, StartOffset>> positions(Caller caller, String group) {
        return FutureUtils.recover(consumerOffsets(caller, group), GroupIdNotFoundException.class, () -> CompletableFuture.completedFuture(Map.of()))
                .thenCompose(offsets -> !offsets.isEmpty() ? CompletableFuture.completedFuture(offsets) : isShareGroup(group).thenCompose(isShare ->
                        isShare ? coordinators.call(coordinator -> ShareGroupMessages.startOffsets(coordinator, caller, group))
                                : CompletableFuture.completedFuture(offsets)));
    }

    private CompletableFuture<Map<TopicPartition, StartOffset>> consumerOffsets(Caller caller, String group) {
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null)));
        return coordinators.call(coordinator -> coordinator.send(caller, request, OffsetFetchResponseData.class).thenApply(response -> {
            OffsetFetchResponseGroup groupResponse = response.groups().get(0);
            Failures.check(groupResponse.errorCode(), null);
            Map<TopicPartition, StartOffset> offsets = new HashMap<>();
            groupResponse.topics().forEach(topic -> topic.partitions().stream().filter(partition -> partition.committedOffset() >= 0)
                    .forEach(partition -> offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()),
                            new StartOffset(partition.committedOffset(), UNKNOWN))));
            return offsets;
        }));
    }

    // ---- previewing a reset

    /**
     * Previews a reset to {@code target}: returns the current and the new offset of each given partition, and changes nothing. A new offset outside
     * the log is moved to the start or the end of the log.
     */
    CompletionStage<List<PlannedOffset>> previewReset(Caller caller, String group, List<PartitionName> names, OffsetTarget target) {
        return Failures.wrap("The offset reset of group " + group + " can't be previewed", () -> {
            Map<TopicPartition, Long> lookups = new LinkedHashMap<>();
            // Only the offset range of each log is needed, not the age of a record, so no offset is passed.
            names.forEach(name -> lookups.put(existingPartition(name), BacklogMessages.NO_OFFSET));
            return currentOffsets(caller, group)
                    .thenCompose(current -> referenceOffsets(caller, lookups.keySet(), current, target).thenCompose(references ->
                    backlogs.describe(caller, lookups).thenApply(bounds -> lookups.keySet().stream().map(partition ->
                            planPartition(partition, current.getOrDefault(partition, NO_OFFSET), references.get(partition), bounds.get(partition),
                                    target))
                                    .toList())));
        });
    }

    private TopicPartition existingPartition(PartitionName name) {
        int partitions = router.topic(name.topic()).partitions().size();
        if (name.partition() < 0 || name.partition() >= partitions) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("Topic " + name.topic() + " has no partition " + name.partition() + ": it has "
                    + partitions + " partition(s), numbered from 0");
        }
        return new TopicPartition(name.topic(), name.partition());
    }

    /**
     * Returns the offsets from which the target is computed: those at the target's timestamp, those of another group, or the group's current ones. A
     * partition without such an offset is omitted.
     */
    private CompletableFuture<Map<TopicPartition, Long>> referenceOffsets(Caller caller, Set<TopicPartition> partitions,
                                                                          Map<TopicPartition, Long> current, OffsetTarget target) {
        if (target instanceof OffsetTarget.AtTime at) {
            return offsetsByTime.lookUp(caller, partitions, at.time());
        }
        return target instanceof OffsetTarget.SameAs same ? currentOffsets(caller, same.group()) : CompletableFuture.completedFuture(current);
    }

    /**
     * @param reference null if the partition has no reference offset
     * @param backlog   null if the partition is unavailable
     */
    private static PlannedOffset planPartition(TopicPartition partition, long current, Long reference, Backlog backlog, OffsetTarget target) {
        if (backlog == null) {
            return plannedOffset(partition, current, NO_OFFSET, Remark.NOT_AVAILABLE);
        } else if (target instanceof OffsetTarget.Earliest) {
            return plannedOffset(partition, current, backlog.logStartOffset(), Remark.NONE);
        } else if (target instanceof OffsetTarget.Latest) {
            return plannedOffset(partition, current, backlog.highWatermark(), Remark.NONE);
        } else if (target instanceof OffsetTarget.AtOffset at) {
            return clampToLog(partition, current, at.offset(), backlog);
        } else if (reference == null) {
            return plannedOffset(partition, current, NO_OFFSET, target instanceof OffsetTarget.AtTime ? Remark.NOT_AVAILABLE : Remark.NO_OFFSET);
        }
        return clampToLog(partition, current, target instanceof OffsetTarget.ShiftedBy shift ? shiftOffset(reference, shift.records()) : reference,
                backlog);
    }

    private static PlannedOffset clampToLog(TopicPartition partition, long current, long requested, Backlog backlog) {
        return requested < backlog.logStartOffset() ? plannedOffset(partition, current, backlog.logStartOffset(), Remark.MOVED_TO_START)
                : requested > backlog.highWatermark() ? plannedOffset(partition, current, backlog.highWatermark(), Remark.MOVED_TO_END)
                : plannedOffset(partition, current, requested, Remark.NONE);
    }

    private static PlannedOffset plannedOffset(TopicPartition partition, long current, long newOffset, Remark remark) {
        return new PlannedOffset(partition.topic(), partition.partition(), current, newOffset, remark);
    }

    /** Saturates at {@link Long#MAX_VALUE}. The offset is never negative, so the sum cannot underflow. */
    private static long shiftOffset(long offset, long shift) {
        long sum = offset + shift;
        return shift > 0 && sum < 0 ? Long.MAX_VALUE : sum;
    }

    // ---- resetting

    /**
     * Resets the offsets, and returns the number of members that were removed from the group. An offset outside the log is rejected, because the
     * consumers would then continue wherever their {@code auto.offset.reset} points.
     *
     * @param members how the group and its members are treated; see {@link Members}
     */
    CompletionStage<Integer> resetOffsets(Caller caller, String group, List<NewOffset> offsets, Members members) {
        return Failures.wrap("The offsets of group " + group + " can't be reset", () -> ensureInRange(caller, offsets)
                .thenCompose(checked -> members == Members.NEW_GROUP ? CompletableFuture.completedFuture(false) : isShareGroup(group))
                .thenCompose(isShare -> isShare ? resetShareGroup(caller, group, offsets).thenApply(done -> 0)
                        : resetConsumerGroup(caller, group, offsets, members)));
    }

    /**
     * Fails with OFFSET_OUT_OF_RANGE if an offset is below its log start offset or above the high watermark. Negative offsets and unavailable
     * partitions are not checked.
     */
    CompletableFuture<Void> ensureInRange(Caller caller, List<NewOffset> offsets) {
        Map<TopicPartition, Long> lookups = new HashMap<>();
        offsets.forEach(offset -> lookups.put(new TopicPartition(offset.topic(), offset.partition()), BacklogMessages.NO_OFFSET));
        return backlogs.describe(caller, lookups).thenAccept(bounds ->
                offsets.forEach(offset -> ensureInRange(offset, bounds.get(new TopicPartition(offset.topic(), offset.partition())))));
    }

    /**
     * Sets the start offsets of a share group. All partitions are validated first, so that a reset covers all or none: AlterShareGroupOffsets alone
     * would apply the valid partitions and skip the others.
     */
    CompletableFuture<Void> resetShareGroup(Caller caller, String group, List<NewOffset> offsets) {
        if (offsets.isEmpty()) {
            throw Errors.INVALID_REQUEST.exception("No partition was given");
        }
        Set<TopicPartition> seen = new HashSet<>();
        for (NewOffset offset : offsets) {
            TopicPartition partition = existingPartition(new PartitionName(offset.topic(), offset.partition()));
            if (offset.offset() < 0 || !seen.add(partition)) {
                throw Errors.INVALID_REQUEST.exception("Partition " + partition + " needs exactly one offset, of 0 or more");
            }
        }
        return coordinators.call(coordinator -> ShareGroupMessages.alterOffsets(coordinator, caller, group, offsets));
    }

    /** A negative offset or an unknown partition passes this check, and is rejected when the reset is applied. */
    private static void ensureInRange(NewOffset requested, Backlog backlog) {
        if (backlog != null && requested.offset() >= 0
                && (requested.offset() < backlog.logStartOffset() || requested.offset() > backlog.highWatermark())) {
            throw Errors.OFFSET_OUT_OF_RANGE.exception("The offset of partition " + requested.topic() + "-" + requested.partition() + " must be from "
                    + backlog.logStartOffset() + " to " + backlog.highWatermark() + ", not " + requested.offset());
        }
    }

    private CompletableFuture<Integer> resetConsumerGroup(Caller caller, String group, List<NewOffset> offsets, Members members) {
        ResetGroupOffsetsRequestData request = OffsetResetMessages.request(group, switch (members) {
            case NEW_GROUP -> OffsetReset.MemberHandling.NEW_GROUP;
            case NONE -> OffsetReset.MemberHandling.REQUIRE_EMPTY;
            case REJOIN -> OffsetReset.MemberHandling.REJOIN;
        }, offsets.stream().map(offset -> new OffsetResetMessages.Entry(new TopicPartition(offset.topic(), offset.partition()), offset.offset()))
                .toList());
        return coordinators.call(coordinator ->
                coordinator.send(caller, request, ResetGroupOffsetsResponseData.class)
                .thenApply(response -> {
                    Failures.check(response.errorCode(), response.errorMessage());
                    return response.removedMembers();
                }));
    }
}
