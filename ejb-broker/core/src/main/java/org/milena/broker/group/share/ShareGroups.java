package org.milena.broker.group.share;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.milena.broker.coordinator.Result;
import org.milena.broker.group.Group;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.ShardContext;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.GroupValue;
import org.milena.broker.group.record.RecordType;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** The membership of one shard's share groups. Each method runs on the shard's executor and refuses a request by throwing an ApiException. */
public final class ShareGroups {

    private final ShardContext context;
    private final ShareHeartbeats heartbeats;

    public ShareGroups(ShardContext context, ShareOffsets offsets) {
        this.context = context;
        this.heartbeats = new ShareHeartbeats(context, offsets);
    }

    /** @throws GroupIdNotFoundException if no share group has this id */
    static ShareGroup existing(ShardContext context, String groupId) {
        Group group = context.groups().get(groupId);
        if (group instanceof ShareGroup shareGroup) {
            return shareGroup;
        }
        throw new GroupIdNotFoundException("Group " + groupId + (group == null ? " not found." : " is not a share group."));
    }

    /**
     * A new group becomes part of the shard only when its first record is replayed.
     *
     * @throws GroupIdNotFoundException if a group of another type has this id
     */
    static ShareGroup existingOrNew(ShardContext context, String groupId) {
        return context.groups().get(groupId) == null ? new ShareGroup(groupId) : existing(context, groupId);
    }

    public void replay(GroupRecord record) {
        String groupId = record.key().groupId();
        if (record.value() != null && !(context.groups().get(groupId) instanceof ShareGroup)) {
            context.groups().put(new ShareGroup(groupId));
        }
        if (context.groups().get(groupId) instanceof ShareGroup group) {
            group.replay(record.key(), record.value());
            if (record.value() == null && record.key().type() == RecordType.SHARE_GROUP_METADATA) {
                context.groups().remove(group);
            }
        }
    }

    /**
     * Drops a share group because a later record commits an offset under its id. Only a release without share groups writes such a record: it
     * skips the share groups of an adopted Kafka directory, so consumers may have taken their ids.
     */
    public void supersede(String groupId) {
        if (context.groups().get(groupId) instanceof ShareGroup group) {
            context.groups().remove(group);
        }
    }

    /** Gives every member a whole session to find the new coordinator. */
    public void loaded() {
        for (Group group : context.groups().all()) {
            if (group instanceof ShareGroup shareGroup) {
                shareGroup.members().forEach(member -> heartbeats.watchSession(group.groupId(), member.memberId()));
            }
        }
    }

    public Result<ShareGroupHeartbeatResponseData> heartbeat(RequestInfo info, ShareGroupHeartbeatRequestData request) {
        return heartbeats.handle(info, request);
    }

    public Result<Void> evict(String groupId, Predicate<String> members) {
        return context.groups().get(groupId) instanceof ShareGroup group
                ? heartbeats.evict(group, members, "its JMS subscription has a new consumer") : Result.of(null);
    }

    public Result<Void> removeAll(String groupId, String reason) {
        return heartbeats.evict(existing(context, groupId), member -> true, reason);
    }

    public DescribedGroup describe(String groupId) {
        ShareGroup group = existing(context, groupId);
        DescribedGroup described = new DescribedGroup().setGroupId(groupId).setGroupState(group.state()).setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.assignmentEpoch()).setAssignorName(SimpleAssignor.NAME);
        for (ShareMember member : group.members()) {
            described.members().add(new Member().setMemberId(member.memberId()).setMemberEpoch(member.current().memberEpoch())
                    .setRackId(member.metadata().rackId()).setClientId(member.metadata().clientId()).setClientHost(member.metadata().clientHost())
                    .setSubscribedTopicNames(member.topics()).setAssignment(assignment(member.current().partitions())));
        }
        return described;
    }

    private Assignment assignment(List<GroupValue.TopicPartitions> assigned) {
        List<TopicPartitions> topics = new ArrayList<>();
        for (GroupValue.TopicPartitions partitions : assigned) {
            TopicImage topic = context.metadata().get().topic(partitions.topicId());
            if (topic != null) {
                topics.add(new TopicPartitions().setTopicId(topic.id()).setTopicName(topic.name()).setPartitions(partitions.partitions()));
            }
        }
        return new Assignment().setTopicPartitions(topics);
    }
}
