package org.milena.broker.group.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.coordinator.CoordinatorRecord;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.Group;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.record.ShareGroupValue;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.ShareStateRecord;
import org.milena.broker.group.share.state.ShareStates;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Reads, resets and deletes the start offsets of one shard's share groups. A change needs an empty group. Membership and offsets are in the same
 * shard, so no member can join between the check and the change.
 */
public final class ShareOffsets {

    private final ShardContext context;
    private final ShareStates states;

    public ShareOffsets(ShardContext context, ShareStates states) {
        this.context = context;
        this.states = states;
    }

    /** Sets all valid offsets of the request atomically, and creates the group if it does not exist. */
    public Result<AlterShareGroupOffsetsResponseData> alter(AlterShareGroupOffsetsRequestData request) {
        ShareGroup group = ShareGroups.existingOrNew(context, request.groupId());
        group.requireEmpty();
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        List<CoordinatorRecord> records = new ArrayList<>();
        for (AlterShareGroupOffsetsRequestTopic requested : request.topics()) {
            TopicImage topic = context.metadata().get().topic(requested.topicName());
            AlterShareGroupOffsetsResponseTopic result = new AlterShareGroupOffsetsResponseTopic().setTopicName(requested.topicName())
                    .setTopicId(topic == null ? Uuid.ZERO_UUID : topic.id());
            requested.partitions().forEach(partition -> result.partitions().add(reset(group, topic, partition, records)));
            response.responses().add(result);
        }
        if (!records.isEmpty() && context.groups().get(group.groupId()) == null) {
            records.add(0, group.record(new ShareGroupValue.Metadata(group.epoch(), group.metadataHash())));
        }
        return Result.of(response, records);
    }

    private AlterShareGroupOffsetsResponsePartition reset(ShareGroup group, TopicImage topic, AlterShareGroupOffsetsRequestPartition partition,
                                                          List<CoordinatorRecord> records) {
        int index = partition.partitionIndex();
        AlterShareGroupOffsetsResponsePartition result = new AlterShareGroupOffsetsResponsePartition().setPartitionIndex(index);
        if (topic == null || index < 0 || index >= topic.partitions().size()) {
            return result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()).setErrorMessage(Errors.UNKNOWN_TOPIC_OR_PARTITION.message());
        }
        if (partition.startOffset() < 0) {
            return result.setErrorCode(Errors.INVALID_REQUEST.code())
                    .setErrorMessage("The start offset must not be negative, but is " + partition.startOffset());
        }
        records.add(states.reset(new ShareKey(group.groupId(), topic.id(), index), topic.partitions().get(index).leaderEpoch(),
                partition.startOffset()));
        return result;
    }

    /**
     * Returns the records that start at offset 0 the partitions that were added to a topic since the group began to read it. With
     * {@code share.auto.offset.reset=latest}, the group would skip what is produced there before its first fetch.
     */
    List<ShareStateRecord> startAddedPartitions(ShareGroup group, Collection<String> subscribed, MetadataImage image) {
        Map<Uuid, Integer> initialCounts = states.initialPartitionCounts(group.groupId());
        assignedCounts(group).forEach((topicId, count) -> initialCounts.merge(topicId, count, Math::min));
        List<ShareStateRecord> records = new ArrayList<>();
        initialCounts.forEach((topicId, initial) -> {
            TopicImage topic = image.topic(topicId);
            for (int index = initial; topic != null && subscribed.contains(topic.name()) && index < topic.partitions().size(); index++) {
                ShareKey key = new ShareKey(group.groupId(), topicId, index);
                if (!states.isInitialized(key)) {
                    records.add(states.reset(key, topic.partitions().get(index).leaderEpoch(), 0));
                }
            }
        });
        return records;
    }

    /** The partition counts of the last assignment, which also covers topics that no member has fetched yet. */
    private static Map<Uuid, Integer> assignedCounts(ShareGroup group) {
        if (group.assignmentEpoch() != group.epoch()) {
            return Map.of(); // A member has left, so the remaining targets may lack partitions that are not new.
        }
        Map<Uuid, Integer> counts = new LinkedHashMap<>();
        group.members().forEach(member -> member.target().partitions().forEach(
                topic -> topic.partitions().forEach(index -> counts.merge(topic.topicId(), index + 1, Math::max))));
        return counts;
    }

    /** Afterwards the group starts in these topics where {@code share.auto.offset.reset} says. */
    public Result<DeleteShareGroupOffsetsResponseData> delete(DeleteShareGroupOffsetsRequestData request) {
        ShareGroups.existing(context, request.groupId()).requireEmpty();
        Set<Uuid> started = new HashSet<>();
        states.ofGroup(request.groupId()).keySet().forEach(key -> started.add(key.topicId()));
        DeleteShareGroupOffsetsResponseData response = new DeleteShareGroupOffsetsResponseData();
        Set<Uuid> deleted = new HashSet<>();
        for (DeleteShareGroupOffsetsRequestTopic requested : request.topics()) {
            TopicImage topic = context.metadata().get().topic(requested.topicName());
            DeleteShareGroupOffsetsResponseTopic result = new DeleteShareGroupOffsetsResponseTopic().setTopicName(requested.topicName());
            if (topic != null && started.contains(topic.id())) {
                deleted.add(topic.id());
                result.setTopicId(topic.id());
            } else {
                result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .setErrorMessage(topic == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION.message() : "The group has no offsets in this topic.");
            }
            response.responses().add(result);
        }
        return Result.of(response, states.delete(request.groupId(), deleted::contains)).inParts();
    }

    /** The tombstones for the topics that the new image no longer has. */
    public List<ShareStateRecord> topicsDeleted(MetadataImage before, MetadataImage after) {
        return states.topicsDeleted(topicId -> before.topic(topicId) != null && after.topic(topicId) == null);
    }

    public List<ShareProgress> progress() {
        return context.groups().all().stream().filter(ShareGroup.class::isInstance)
                .map(group -> new ShareProgress(group.groupId(), group.state(), group.memberCount(), positions(group))).toList();
    }

    private List<ShareProgress.Position> positions(Group group) {
        MetadataImage image = context.metadata().get();
        List<ShareProgress.Position> positions = new ArrayList<>();
        for (Map.Entry<ShareKey, ShareState> entry : states.ofGroup(group.groupId()).entrySet()) {
            TopicImage topic = image.topic(entry.getKey().topicId());
            ShareState state = entry.getValue();
            if (topic != null) {
                List<ShareProgress.Pending> pending = state.pending().stream()
                        .map(range -> new ShareProgress.Pending(range.producerId(), range.firstOffset(), range.lastOffset())).toList();
                positions.add(new ShareProgress.Position(new TopicPartition(topic.name(), entry.getKey().partition()), state.startOffset(),
                        state.finishedCount(), group.isSubscribedToTopic(topic.name()), pending, state));
            }
        }
        return positions;
    }

    public ShareGroupSummary summary(String groupId) {
        Group found = context.groups().get(groupId);
        if (!(found instanceof ShareGroup group)) {
            return new ShareGroupSummary(found == null ? ShareGroupSummary.Kind.NONE : ShareGroupSummary.Kind.OTHER, Set.of(), Map.of(), Set.of());
        }
        return new ShareGroupSummary(ShareGroupSummary.Kind.SHARE, group.members().stream().map(ShareMember::memberId).collect(Collectors.toSet()),
                states.ofGroup(groupId).keySet().stream().collect(Collectors.toMap(ShareKey::topicId, key -> 1, Integer::sum)),
                Set.copyOf(group.subscribedTopics()));
    }

    /**
     * Atomically creates the group if it does not exist, and sets the start offsets that it lacks. No state is replaced, so it may have members.
     *
     * @param offsets by partition
     */
    public Result<Void> start(String groupId, Uuid topicId, List<Long> offsets) {
        TopicImage topic = context.metadata().get().topic(topicId);
        if (topic == null) {
            throw Errors.UNKNOWN_TOPIC_ID.exception();
        }
        ShareGroup group = ShareGroups.existingOrNew(context, groupId);
        List<CoordinatorRecord> records = new ArrayList<>();
        if (context.groups().get(groupId) == null) {
            records.add(group.record(new ShareGroupValue.Metadata(group.epoch(), group.metadataHash())));
        }
        for (int index = 0; index < offsets.size(); index++) {
            ShareKey key = new ShareKey(groupId, topicId, index);
            if (!states.isInitialized(key)) {
                records.add(states.reset(key, topic.partitions().get(index).leaderEpoch(), offsets.get(index)));
            }
        }
        return Result.of(null, records);
    }

    /** Gives the group its states in a topic that is being restored. It may have members, because none can fetch that topic yet. */
    public Result<Void> restore(String groupId, Uuid topicId, Map<Integer, ShareState> byPartition) {
        TopicImage topic = context.metadata().get().topic(topicId);
        ShareGroup group = ShareGroups.existingOrNew(context, groupId);
        List<CoordinatorRecord> records = new ArrayList<>();
        if (context.groups().get(groupId) == null) {
            records.add(group.record(new ShareGroupValue.Metadata(group.epoch(), group.metadataHash())));
        }
        byPartition.forEach((index, state) ->
                records.addAll(states.restore(new ShareKey(groupId, topicId, index), topic.partitions().get(index).leaderEpoch(), state)));
        return Result.<Void>of(null, records).inParts();
    }
}
