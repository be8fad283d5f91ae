package org.milena.broker.group.streams;

import java.util.List;
import org.milena.broker.group.record.GroupKey;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.RecordType;
import org.milena.broker.group.record.StreamsGroupValue;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.Member;
import org.milena.broker.group.record.StreamsGroupValue.Metadata;
import org.milena.broker.group.record.StreamsGroupValue.Target;
import org.milena.broker.group.record.StreamsGroupValue.TargetEpoch;
import org.milena.broker.group.record.StreamsTopology;

/** Creates the records of Streams groups. */
final class StreamsRecords {

    private StreamsRecords() {
    }

    static GroupRecord metadata(String groupId, Metadata value) {
        return ofGroup(RecordType.STREAMS_GROUP_METADATA, groupId, value);
    }

    static GroupRecord topology(String groupId, StreamsTopology value) {
        return ofGroup(RecordType.STREAMS_GROUP_TOPOLOGY, groupId, value);
    }

    static GroupRecord targetEpoch(String groupId, TargetEpoch value) {
        return ofGroup(RecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA, groupId, value);
    }

    static GroupRecord member(String groupId, String memberId, Member value) {
        return ofMember(RecordType.STREAMS_GROUP_MEMBER_METADATA, groupId, memberId, value);
    }

    static GroupRecord target(String groupId, String memberId, Target value) {
        return ofMember(RecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER, groupId, memberId, value);
    }

    static GroupRecord current(String groupId, String memberId, Current value) {
        return ofMember(RecordType.STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT, groupId, memberId, value);
    }

    static List<GroupRecord> memberTombstones(String groupId, String memberId) {
        return List.of(current(groupId, memberId, null), target(groupId, memberId, null), member(groupId, memberId, null));
    }

    /** The metadata comes last, because its tombstone removes the group. */
    static List<GroupRecord> groupTombstones(String groupId) {
        return List.of(targetEpoch(groupId, null), topology(groupId, null), metadata(groupId, null));
    }

    private static GroupRecord ofGroup(RecordType type, String groupId, StreamsGroupValue value) {
        return new GroupRecord(new GroupKey.StreamsGroup(type, groupId), value);
    }

    private static GroupRecord ofMember(RecordType type, String groupId, String memberId, StreamsGroupValue value) {
        return new GroupRecord(new GroupKey.StreamsGroupMember(type, groupId, memberId), value);
    }
}
