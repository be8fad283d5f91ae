package org.milena.broker.group.record;

import java.util.List;
import org.milena.broker.group.record.GroupValue.TopicPartitions;

/** Encodes and decodes {@link ShareGroupValue}s, without the version prefix. */
final class ShareGroupCodec {

    /** Kafka's member state STABLE. A share group member has no other, because it never has to revoke a partition. */
    private static final int STABLE = 0;

    private ShareGroupCodec() {
    }

    static void encode(RecordOutput out, ShareGroupValue value) {
        if (value instanceof ShareGroupValue.Metadata v) {
            out.int32(v.epoch()).int64(v.metadataHash());
        } else if (value instanceof ShareGroupValue.Member v) {
            out.compactString(v.rackId()).compactString(v.clientId()).compactString(v.clientHost())
                    .compactArray(v.subscribedTopicNames(), out::compactString);
        } else if (value instanceof ShareGroupValue.TargetEpoch v) {
            out.int32(v.assignmentEpoch());
        } else if (value instanceof ShareGroupValue.Target v) {
            encode(out, v.partitions());
        } else if (value instanceof ShareGroupValue.Current v) {
            encode(out.int32(v.memberEpoch()).int32(v.previousMemberEpoch()).int8(STABLE), v.partitions());
        }
        out.noTags();
    }

    private static void encode(RecordOutput out, List<TopicPartitions> topics) {
        out.compactArray(topics, topic -> out.uuid(topic.topicId()).compactArray(topic.partitions(), out::int32).noTags());
    }

    static ShareGroupValue decode(RecordType type, RecordInput in) {
        return switch (type) {
            case SHARE_GROUP_METADATA -> new ShareGroupValue.Metadata(in.int32(), in.int64());
            case SHARE_GROUP_MEMBER_METADATA -> new ShareGroupValue.Member(in.string(), in.string(), in.string(), in.array(in::string));
            case SHARE_GROUP_TARGET_ASSIGNMENT_METADATA -> new ShareGroupValue.TargetEpoch(in.int32());
            case SHARE_GROUP_TARGET_ASSIGNMENT_MEMBER -> new ShareGroupValue.Target(partitions(in));
            case SHARE_GROUP_CURRENT_MEMBER_ASSIGNMENT -> current(in);
            default -> throw new IllegalStateException(type + " is not a record of a share group");
        };
    }

    private static ShareGroupValue.Current current(RecordInput in) {
        int epoch = in.int32();
        int previousEpoch = in.int32();
        in.int8();
        return new ShareGroupValue.Current(epoch, previousEpoch, partitions(in));
    }

    private static List<TopicPartitions> partitions(RecordInput in) {
        return in.array(() -> {
            TopicPartitions topic = new TopicPartitions(in.uuid(), in.array(in::int32), null);
            in.skipTags();
            return topic;
        });
    }
}
