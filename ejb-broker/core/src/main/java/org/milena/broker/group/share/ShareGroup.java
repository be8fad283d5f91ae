package org.milena.broker.group.share;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.milena.broker.group.Group;
import org.milena.broker.group.record.GroupKey;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.GroupValue;
import org.milena.broker.group.record.RecordType;
import org.milena.broker.group.record.ShareGroupValue;

/**
 * The members, epochs and assignments of one share group. Only {@link #replay} changes them. The group exists until it is deleted: unlike committed
 * offsets, its start offsets never expire.
 */
final class ShareGroup implements Group {

    private final String groupId;
    private final SortedMap<String, ShareMember> members = new TreeMap<>();
    /** The number of members that subscribe to each topic. */
    private final SortedMap<String, Integer> subscribers = new TreeMap<>();
    private ShareGroupValue.Metadata metadata = new ShareGroupValue.Metadata(0, 0);
    private int assignmentEpoch;

    ShareGroup(String groupId) {
        this.groupId = groupId;
    }

    /** @param value null for a tombstone. A member's tombstones are always written together, so the first one removes it */
    void replay(GroupKey key, GroupValue value) {
        if (key instanceof GroupKey.ShareGroupMember memberKey) {
            replayMember(memberKey.memberId(), value);
        } else if (value instanceof ShareGroupValue.Metadata next) {
            metadata = next;
        } else if (value instanceof ShareGroupValue.TargetEpoch next) {
            assignmentEpoch = next.assignmentEpoch();
        }
    }

    private void replayMember(String memberId, GroupValue value) {
        ShareMember member = members.getOrDefault(memberId, ShareMember.blank(memberId));
        if (value instanceof ShareGroupValue.Target target) {
            members.put(memberId, member.with(target));
        } else if (value instanceof ShareGroupValue.Current current) {
            members.put(memberId, member.with(current));
        } else {
            member.topics().forEach(topic -> subscribers.computeIfPresent(topic, (name, count) -> count == 1 ? null : count - 1));
            if (value instanceof ShareGroupValue.Member next) {
                members.put(memberId, member.with(next));
                next.subscribedTopicNames().forEach(topic -> subscribers.merge(topic, 1, Integer::sum));
            } else {
                members.remove(memberId);
            }
        }
    }

    int epoch() {
        return metadata.epoch();
    }

    long metadataHash() {
        return metadata.metadataHash();
    }

    int assignmentEpoch() {
        return assignmentEpoch;
    }

    /** Null if there is none. */
    ShareMember member(String memberId) {
        return members.get(memberId);
    }

    /** A live view, sorted by member id. */
    Collection<ShareMember> members() {
        return members.values();
    }

    /** A live view, sorted. */
    @Override
    public Set<String> subscribedTopics() {
        return subscribers.keySet();
    }

    GroupRecord record(ShareGroupValue.Metadata value) {
        return new GroupRecord(new GroupKey.ShareGroup(RecordType.SHARE_GROUP_METADATA, groupId), value);
    }

    GroupRecord record(ShareGroupValue.TargetEpoch value) {
        return new GroupRecord(new GroupKey.ShareGroup(RecordType.SHARE_GROUP_TARGET_ASSIGNMENT_METADATA, groupId), value);
    }

    GroupRecord record(String memberId, ShareGroupValue.Member value) {
        return new GroupRecord(new GroupKey.ShareGroupMember(RecordType.SHARE_GROUP_MEMBER_METADATA, groupId, memberId), value);
    }

    GroupRecord record(String memberId, ShareGroupValue.Target value) {
        return new GroupRecord(new GroupKey.ShareGroupMember(RecordType.SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER, groupId, memberId), value);
    }

    GroupRecord record(String memberId, ShareGroupValue.Current value) {
        return new GroupRecord(new GroupKey.ShareGroupMember(RecordType.SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT, groupId, memberId), value);
    }

    /** The records that remove a member and start a new epoch. The next heartbeat of another member computes the assignment. */
    List<GroupRecord> removal(String memberId) {
        return List.of(record(memberId, (ShareGroupValue.Current) null), record(memberId, (ShareGroupValue.Target) null),
                record(memberId, (ShareGroupValue.Member) null), record(new ShareGroupValue.Metadata(epoch() + 1, metadataHash())));
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public Type type() {
        return Type.SHARE;
    }

    @Override
    public String state() {
        return isEmpty() ? "Empty" : "Stable";
    }

    @Override
    public String protocolType() {
        return "share";
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public boolean isSubscribedToTopic(String topic) {
        return subscribers.containsKey(topic);
    }

    @Override
    public CommitPartitionValidator validateOffsetCommit(String memberId, String groupInstanceId, int generationIdOrMemberEpoch,
                                                         boolean transactional, short apiVersion) {
        throw notAConsumerGroup();
    }

    @Override
    public void validateOffsetFetch(String memberId, int memberEpoch) {
        throw notAConsumerGroup();
    }

    @Override
    public void validateOffsetDelete() {
        throw notAConsumerGroup();
    }

    private GroupIdNotFoundException notAConsumerGroup() {
        return new GroupIdNotFoundException("Group " + groupId + " is not a consumer group.");
    }

    @Override
    public void validateDeleteGroup() {
        requireEmpty();
    }

    /** @throws GroupNotEmptyException if the group has members */
    void requireEmpty() {
        if (!isEmpty()) {
            throw new GroupNotEmptyException("Share group " + groupId + " has " + memberCount() + " active member(s). Stop them first.");
        }
    }

    @Override
    public void addTombstones(List<GroupRecord> records) {
        records.add(record((ShareGroupValue.TargetEpoch) null));
        records.add(record((ShareGroupValue.Metadata) null));
    }

    @Override
    public Optional<OffsetExpiration> offsetExpiration() {
        return Optional.empty();
    }
}
