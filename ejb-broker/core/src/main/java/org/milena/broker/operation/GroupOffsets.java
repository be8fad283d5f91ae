package org.milena.broker.operation;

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
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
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
import org.milena.broker.operation.ShareGroupMessages.StartOffset;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** Where groups are, and where they are to go on: by OffsetFetch, ListOffsets and the broker's private requests. */
final class GroupOffsets {

    private static final long NONE = -1;
    private static final long UNKNOWN = -1;

    private final Addresses addresses;
    private final Coordinators coordinators;
    private final Backlogs backlogs;
    private final OffsetsByTime times;

    GroupOffsets(Addresses addresses, Coordinators coordinators) {
        this.addresses = addresses;
        this.coordinators = coordinators;
        this.backlogs = new Backlogs(addresses);
        this.times = new OffsetsByTime(addresses);
    }

    CompletableFuture<Boolean> isShareGroup(String group) {
        return group == null || !addresses.mayHaveShareGroups() ? CompletableFuture.completedFuture(false)
                : coordinators.ask(coordinator -> ShareGroupMessages.isShareGroup(coordinator, group));
    }

    CompletionStage<List<Progress>> progress(Caller caller, String group) {
        return Failures.told("The lag of group " + group + " can't be read", () -> positions(caller, group).thenCompose(positions ->
                backlogs.of(caller, offsets(positions)).thenApply(found -> positions.entrySet().stream()
                        .map(position -> progress(position.getKey(), position.getValue(), found.get(position.getKey())))
                        .sorted(Comparator.comparing(Progress::topic).thenComparing(Progress::partition)).toList())));
    }

    /** @param backlog null when nothing is known of the partition */
    private static Progress progress(TopicPartition partition, StartOffset position, Backlog backlog) {
        long offset = position.offset();
        if (backlog == null) {
            return new Progress(partition.topic(), partition.partition(), offset, UNKNOWN, UNKNOWN, null);
        }
        if (backlog.isConsumed(offset)) {
            return new Progress(partition.topic(), partition.partition(), offset, backlog.start(), backlog.end(), Duration.ZERO);
        }
        long finished = position.lag() < 0 ? 0 : Math.max(0, backlog.end() - Math.max(backlog.start(), offset) - position.lag());
        return new Progress(partition.topic(), partition.partition(), offset, backlog.start(), backlog.end(),
                backlog.ageMs() == BacklogMessages.UNKNOWN ? null : Duration.ofMillis(Math.max(1, backlog.ageMs())), offset >= backlog.stable(),
                finished);
    }

    private CompletableFuture<Map<TopicPartition, Long>> committed(Caller caller, String group) {
        return positions(caller, group).thenApply(GroupOffsets::offsets);
    }

    private static Map<TopicPartition, Long> offsets(Map<TopicPartition, StartOffset> positions) {
        return positions.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, position -> position.getValue().offset()));
    }

    /** The committed offsets of a consumer group, or the start offsets of a share group. A group that has the former needs only one request. */
    CompletableFuture<Map<TopicPartition, StartOffset>> positions(Caller caller, String group) {
        return Answers.orElse(consumerOffsets(caller, group), GroupIdNotFoundException.class, () -> CompletableFuture.completedFuture(Map.of()))
                .thenCompose(offsets -> !offsets.isEmpty() ? CompletableFuture.completedFuture(offsets) : isShareGroup(group).thenCompose(isShare ->
                        isShare ? coordinators.ask(coordinator -> ShareGroupMessages.startOffsets(coordinator, caller, group))
                                : CompletableFuture.completedFuture(offsets)));
    }

    private CompletableFuture<Map<TopicPartition, StartOffset>> consumerOffsets(Caller caller, String group) {
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null)));
        return coordinators.ask(coordinator -> coordinator.ask(caller, request, OffsetFetchResponseData.class).thenApply(response -> {
            OffsetFetchResponseGroup found = response.groups().get(0);
            Failures.check(found.errorCode(), null);
            Map<TopicPartition, StartOffset> offsets = new HashMap<>();
            found.topics().forEach(topic -> topic.partitions().stream().filter(partition -> partition.committedOffset() >= 0).forEach(partition ->
                    offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()),
                            new StartOffset(partition.committedOffset(), UNKNOWN))));
            return offsets;
        }));
    }

    // ---- the plan

    CompletionStage<List<PlannedOffset>> plan(Caller caller, String group, List<PartitionName> names, OffsetTarget target) {
        return Failures.told("The offset reset of group " + group + " can't be previewed", () -> {
            Map<TopicPartition, Long> ends = new LinkedHashMap<>();
            names.forEach(name -> ends.put(existing(name), BacklogMessages.NO_OFFSET));
            return committed(caller, group).thenCompose(before -> references(caller, ends.keySet(), before, target).thenCompose(references ->
                    backlogs.of(caller, ends).thenApply(found -> ends.keySet().stream().map(partition ->
                            planned(partition, before.getOrDefault(partition, NONE), references.get(partition), found.get(partition), target))
                                    .toList())));
        });
    }

    private TopicPartition existing(PartitionName name) {
        int partitions = addresses.topic(name.topic()).partitions().size();
        if (name.partition() < 0 || name.partition() >= partitions) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("Topic " + name.topic() + " has no partition " + name.partition() + ": it has "
                    + partitions + " partition(s), numbered from 0");
        }
        return new TopicPartition(name.topic(), name.partition());
    }

    /** The offsets by which a target is found, in partitions that have one. */
    private CompletableFuture<Map<TopicPartition, Long>> references(Caller caller, Set<TopicPartition> partitions, Map<TopicPartition, Long> before,
                                                                    OffsetTarget target) {
        if (target instanceof OffsetTarget.AtTime at) {
            return times.of(caller, partitions, at.time());
        }
        return target instanceof OffsetTarget.SameAs same ? committed(caller, same.group()) : CompletableFuture.completedFuture(before);
    }

    /**
     * @param reference null when there is none
     * @param backlog   null when nothing is known of the partition
     */
    private static PlannedOffset planned(TopicPartition partition, long before, Long reference, Backlog backlog, OffsetTarget target) {
        if (backlog == null) {
            return planned(partition, before, NONE, Remark.NOT_AVAILABLE);
        } else if (target instanceof OffsetTarget.Earliest) {
            return planned(partition, before, backlog.start(), Remark.NONE);
        } else if (target instanceof OffsetTarget.Latest) {
            return planned(partition, before, backlog.end(), Remark.NONE);
        } else if (target instanceof OffsetTarget.AtOffset at) {
            return within(partition, before, at.offset(), backlog);
        } else if (reference == null) {
            return planned(partition, before, NONE, target instanceof OffsetTarget.AtTime ? Remark.NOT_AVAILABLE : Remark.NO_OFFSET);
        }
        return within(partition, before, target instanceof OffsetTarget.ShiftedBy shift ? shifted(reference, shift.records()) : reference, backlog);
    }

    private static PlannedOffset within(TopicPartition partition, long before, long wanted, Backlog backlog) {
        return wanted < backlog.start() ? planned(partition, before, backlog.start(), Remark.MOVED_TO_START)
                : wanted > backlog.end() ? planned(partition, before, backlog.end(), Remark.MOVED_TO_END)
                : planned(partition, before, wanted, Remark.NONE);
    }

    private static PlannedOffset planned(TopicPartition partition, long before, long after, Remark remark) {
        return new PlannedOffset(partition.topic(), partition.partition(), before, after, remark);
    }

    /** No offset is negative: only a sum can be too large. */
    private static long shifted(long offset, long by) {
        long sum = offset + by;
        return by > 0 && sum < 0 ? Long.MAX_VALUE : sum;
    }

    // ---- the change

    /** A group that is set beside the log would go on wherever its clients' {@code auto.offset.reset} says. */
    CompletionStage<Integer> set(Caller caller, String group, List<NewOffset> offsets, Members members) {
        return Failures.told("The offsets of group " + group + " can't be reset", () -> ensureWithin(caller, offsets)
                .thenCompose(checked -> members == Members.NEW_GROUP ? CompletableFuture.completedFuture(false) : isShareGroup(group))
                .thenCompose(isShare -> isShare ? resetShareGroup(caller, group, offsets).thenApply(done -> 0)
                        : reset(caller, group, offsets, members)));
    }

    CompletableFuture<Void> ensureWithin(Caller caller, List<NewOffset> offsets) {
        Map<TopicPartition, Long> ends = new HashMap<>();
        offsets.forEach(offset -> ends.put(new TopicPartition(offset.topic(), offset.partition()), BacklogMessages.NO_OFFSET));
        return backlogs.of(caller, ends).thenAccept(found ->
                offsets.forEach(offset -> ensureWithin(offset, found.get(new TopicPartition(offset.topic(), offset.partition())))));
    }

    /** AlterShareGroupOffsets applies the valid partitions of a request, so all are checked first: a reset covers all of them or none. */
    CompletableFuture<Void> resetShareGroup(Caller caller, String group, List<NewOffset> offsets) {
        if (offsets.isEmpty()) {
            throw Errors.INVALID_REQUEST.exception("No partition was given");
        }
        Set<TopicPartition> seen = new HashSet<>();
        for (NewOffset offset : offsets) {
            TopicPartition partition = existing(new PartitionName(offset.topic(), offset.partition()));
            if (offset.offset() < 0 || !seen.add(partition)) {
                throw Errors.INVALID_REQUEST.exception("Partition " + partition + " needs exactly one offset, of 0 or more");
            }
        }
        return coordinators.ask(coordinator -> ShareGroupMessages.alterOffsets(coordinator, caller, group, offsets));
    }

    /** What makes no sense at all is left for the coordinator to refuse. */
    private static void ensureWithin(NewOffset wanted, Backlog backlog) {
        if (backlog != null && wanted.offset() >= 0 && (wanted.offset() < backlog.start() || wanted.offset() > backlog.end())) {
            throw Errors.OFFSET_OUT_OF_RANGE.exception("The offset of partition " + wanted.topic() + "-" + wanted.partition() + " must be from "
                    + backlog.start() + " to " + backlog.end() + ", not " + wanted.offset());
        }
    }

    private CompletableFuture<Integer> reset(Caller caller, String group, List<NewOffset> offsets, Members members) {
        Struct request = OffsetResetMessages.request(group, switch (members) {
            case NEW_GROUP -> OffsetReset.Members.NEW_GROUP;
            case NONE -> OffsetReset.Members.NONE;
            case REJOIN -> OffsetReset.Members.REJOIN;
        }, offsets.stream().map(offset -> new OffsetResetMessages.Entry(new TopicPartition(offset.topic(), offset.partition()), offset.offset()))
                .toList());
        return coordinators.ask(coordinator ->
                coordinator.ask(caller, new StructMessage(PrivateApiKey.RESET_GROUP_OFFSETS, request), StructMessage.class)
                .thenApply(response -> {
                    Failures.check(OffsetResetMessages.error(response.struct()).code(), OffsetResetMessages.message(response.struct()));
                    return OffsetResetMessages.removed(response.struct());
                }));
    }
}
