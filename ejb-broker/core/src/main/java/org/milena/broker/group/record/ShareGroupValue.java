package org.milena.broker.group.record;

import java.util.List;

/** The values that hold a share group's membership, in Kafka's format. Immutable. */
public sealed interface ShareGroupValue extends GroupValue {

    /** @param metadataHash of the ids and partition counts of the subscribed topics */
    record Metadata(int epoch, long metadataHash) implements ShareGroupValue {
    }

    /** @param rackId may be null */
    record Member(String rackId, String clientId, String clientHost, List<String> subscribedTopicNames) implements ShareGroupValue {
        public Member {
            subscribedTopicNames = List.copyOf(subscribedTopicNames);
        }
    }

    /** The group epoch for which the target assignment was computed. */
    record TargetEpoch(int assignmentEpoch) implements ShareGroupValue {
    }

    /** The partitions that a member receives with its next heartbeat. */
    record Target(List<TopicPartitions> partitions) implements ShareGroupValue {
        public Target {
            partitions = List.copyOf(partitions);
        }
    }

    /** The epoch and partitions that a member received last. */
    record Current(int memberEpoch, int previousMemberEpoch, List<TopicPartitions> partitions) implements ShareGroupValue {
        public Current {
            partitions = List.copyOf(partitions);
        }
    }
}
