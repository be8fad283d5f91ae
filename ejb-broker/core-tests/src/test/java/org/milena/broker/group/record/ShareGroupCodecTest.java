package org.milena.broker.group.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataValue;
import org.junit.jupiter.api.Test;

/** The membership records of share groups have the same bytes as Apache Kafka's. */
class ShareGroupCodecTest {

    private static final Uuid TOPIC = new Uuid(1, 2);
    private static final List<GroupValue.TopicPartitions> PARTITIONS = List.of(new GroupValue.TopicPartitions(TOPIC, List.of(0, 3), null));

    @Test
    void recordsOfTheGroup() {
        check(new GroupKey.ShareGroup(RecordType.SHARE_GROUP_METADATA, "g"), new ShareGroupValue.Metadata(9, -4),
                new ShareGroupMetadataKey().setGroupId("g"), new ShareGroupMetadataValue().setEpoch(9).setMetadataHash(-4));
        check(new GroupKey.ShareGroup(RecordType.SHARE_GROUP_TARGET_ASSIGNMENT_METADATA, "g"), new ShareGroupValue.TargetEpoch(6),
                new ShareGroupTargetAssignmentMetadataKey().setGroupId("g"), new ShareGroupTargetAssignmentMetadataValue().setAssignmentEpoch(6));
    }

    @Test
    void recordsOfAMember() {
        check(member(RecordType.SHARE_GROUP_MEMBER_METADATA), new ShareGroupValue.Member(null, "clïent", "/::1", List.of("t", "u")),
                new ShareGroupMemberMetadataKey().setGroupId("g").setMemberId("m"), new ShareGroupMemberMetadataValue().setRackId(null)
                        .setClientId("clïent").setClientHost("/::1").setSubscribedTopicNames(List.of("t", "u")));
        check(member(RecordType.SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER), new ShareGroupValue.Target(PARTITIONS),
                new ShareGroupTargetAssignmentMemberKey().setGroupId("g").setMemberId("m"),
                new ShareGroupTargetAssignmentMemberValue().setTopicPartitions(List.of(
                        new ShareGroupTargetAssignmentMemberValue.TopicPartition().setTopicId(TOPIC).setPartitions(List.of(0, 3)))));
        check(member(RecordType.SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT), new ShareGroupValue.Current(5, 4, PARTITIONS),
                new ShareGroupCurrentMemberAssignmentKey().setGroupId("g").setMemberId("m"),
                new ShareGroupCurrentMemberAssignmentValue().setMemberEpoch(5).setPreviousMemberEpoch(4).setAssignedPartitions(List.of(
                        new ShareGroupCurrentMemberAssignmentValue.TopicPartitions().setTopicId(TOPIC).setPartitions(List.of(0, 3)))));
    }

    private static GroupKey member(RecordType type) {
        return new GroupKey.ShareGroupMember(type, "g", "m");
    }

    static void check(GroupKey key, GroupValue value, ApiMessage kafkaKey, ApiMessage kafkaValue) {
        ByteBuffer keyBytes = MessageUtil.toCoordinatorTypePrefixedByteBuffer(kafkaKey);
        ByteBuffer valueBytes = MessageUtil.toVersionPrefixedByteBuffer((short) 0, kafkaValue);
        assertThat(ByteBuffer.wrap(GroupRecordCodec.encodeKey(key))).isEqualTo(keyBytes);
        assertThat(ByteBuffer.wrap(GroupRecordCodec.encodeValue(value))).isEqualTo(valueBytes);
        assertThat(GroupRecordCodec.decodeKey(keyBytes)).isEqualTo(key);
        assertThat(GroupRecordCodec.decodeValue(key, valueBytes)).isEqualTo(value);
    }
}
