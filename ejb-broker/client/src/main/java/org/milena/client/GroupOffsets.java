package org.milena.client;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.milena.protocol.TaggedFields;

/** A group's offsets of single partitions, asked for and committed, each by one attempt. Thread-safe. */
final class GroupOffsets {


    /** The first that knows member epochs. */
    private static final int OLDEST = 9;
    /** Goes by topic ids; what is said to brokers from before that may be taken for a later topic of the same name. */
    private static final int LATEST = 10;

    /** The tagged field by which a Milena is asked, and tells, whose transaction an offset waits for; an Apache Kafka passes over it. */
    private static final int HOLDER = 10_000;

    private static final Set<Errors> GONE = Set.of(Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private final GroupCoordinator coordinator;

    GroupOffsets(GroupCoordinator coordinator) {
        this.coordinator = coordinator;
    }

    /** The topic is deleted. These errors ask to be tried again, which can only find another topic of that name. */
    static boolean isTopicGone(ClientException e) {
        return e.error() != null && GONE.contains(e.error());
    }

    /**
     * The committed offset; none is told while a transaction with another one is undecided (KIP-447).
     *
     * @return null where the group has none
     */
    GroupOffset committed(GroupMember member, TopicIdPartition partition, Deadline deadline) throws ClientException {
        OffsetFetchRequestGroup asked = new OffsetFetchRequestGroup()
                .setGroupId(member.groupId()).setMemberId(member.memberId()).setMemberEpoch(member.generation())
                .setTopics(List.of(new OffsetFetchRequestTopics().setTopicId(partition.topicId()).setName(partition.topic())
                        .setPartitionIndexes(List.of(partition.partition()))));
        asked.unknownTaggedFields().add(new RawTaggedField(HOLDER, new byte[0]));
        OffsetFetchRequestData request = new OffsetFetchRequestData().setRequireStable(true).setGroups(List.of(asked));
        OffsetFetchResponseData answer = (OffsetFetchResponseData) coordinator.ask(ApiKeys.OFFSET_FETCH, OLDEST, LATEST, request, deadline);
        OffsetFetchResponseGroup group = answer.groups().get(0);
        String what = "The offset of group " + member.groupId() + " for " + partition.topicPartition();
        coordinator.check(Errors.forCode(group.errorCode()), what, null);
        OffsetFetchResponsePartitions found = group.topics().get(0).partitions().get(0);
        try {
            coordinator.check(Errors.forCode(found.errorCode()), what, null, Needs.toRead(partition.topic()));
        } catch (ClientException e) {
            throw e.heldBy(holder(found));
        }
        return found.committedOffset() < 0 ? null
                : new GroupOffset(found.committedOffset(), found.committedLeaderEpoch(), found.metadata() == null ? "" : found.metadata());
    }

    /** The metadata of the group's offsets in a topic, by partition. Does not wait for open transactions. */
    Map<Integer, String> metadata(GroupMember member, Topic topic, Deadline deadline) throws ClientException {
        OffsetFetchRequestData request = new OffsetFetchRequestData().setGroups(List.of(new OffsetFetchRequestGroup()
                .setGroupId(member.groupId()).setMemberId(member.memberId()).setMemberEpoch(member.generation())
                .setTopics(List.of(new OffsetFetchRequestTopics().setTopicId(topic.id()).setName(topic.name())
                        .setPartitionIndexes(IntStream.range(0, topic.partitions()).boxed().toList())))));
        var group = ((OffsetFetchResponseData) coordinator.ask(ApiKeys.OFFSET_FETCH, OLDEST, LATEST, request, deadline)).groups().get(0);
        String what = "The offsets of group " + member.groupId() + " for " + topic.name();
        coordinator.check(Errors.forCode(group.errorCode()), what, null);
        Map<Integer, String> metadata = new HashMap<>();
        for (OffsetFetchResponsePartitions partition : group.topics().get(0).partitions()) {
            coordinator.check(Errors.forCode(partition.errorCode()), what, null, Needs.toRead(topic.name()));
            if (partition.committedOffset() >= 0) {
                metadata.put(partition.partitionIndex(), partition.metadata() == null ? "" : partition.metadata());
            }
        }
        return metadata;
    }

    private static long holder(OffsetFetchResponsePartitions found) {
        byte[] holder = TaggedFields.find(found, HOLDER);
        return holder != null && holder.length == Long.BYTES ? ByteBuffer.wrap(holder).getLong() : -1;
    }

    void commit(GroupMember member, TopicIdPartition partition, GroupOffset offset, Deadline deadline) throws ClientException {
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(member.groupId()).setMemberId(member.memberId())
                .setGenerationIdOrMemberEpoch(member.generation()).setGroupInstanceId(member.groupInstanceId())
                .setTopics(List.of(new OffsetCommitRequestTopic().setTopicId(partition.topicId()).setName(partition.topic())
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(partition.partition())
                                .setCommittedOffset(offset.offset()).setCommittedLeaderEpoch(offset.leaderEpoch())
                                .setCommittedMetadata(InitialPartitions.addTo(offset, member))))));
        OffsetCommitResponseData answer = (OffsetCommitResponseData) coordinator.ask(ApiKeys.OFFSET_COMMIT, OLDEST, LATEST, request, deadline);
        coordinator.check(Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode()),
                "Committing offset " + offset.offset() + " of group " + member.groupId() + " for " + partition.topicPartition(), null,
                Needs.toRead(partition.topic()));
    }

    /** Asks a partition's leader once where a leader epoch ends (KIP-320). Returns -1 if the leader does not know the epoch. */
    static long endOfEpoch(BrokerConnection leader, String topic, int partition, int epoch, Deadline deadline) throws ClientException {
        OffsetForLeaderEpochRequestData request = new OffsetForLeaderEpochRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID);
        request.topics().add(new OffsetForLeaderTopic().setTopic(topic)
                .setPartitions(List.of(new OffsetForLeaderPartition().setPartition(partition).setLeaderEpoch(epoch))));
        short version = leader.version(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 3, 4);
        var answer = ((OffsetForLeaderEpochResponseData) leader.send(ApiKeys.OFFSET_FOR_LEADER_EPOCH, version, request).await(deadline))
                .topics().find(topic).partitions().get(0);
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.NONE) {
            throw ClientException.of("The leader epochs of " + topic + "-" + partition + ": " + error.message(), error, Needs.toRead(topic));
        }
        return answer.endOffset();
    }

    /** Where to begin without a committed offset. */
    static long reset(Cluster cluster, OffsetReset reset, String topic, int partition, int leader, Deadline deadline) throws ClientException {
        long timestamp = reset.timestamp(System.currentTimeMillis());
        long offset = list(cluster, timestamp, topic, partition, leader, deadline);
        // nothing is younger than a duration: at the end then
        return offset >= 0 ? offset : list(cluster, ListOffsetsRequest.LATEST_TIMESTAMP, topic, partition, leader, deadline);
    }

    private static long list(Cluster cluster, long timestamp, String topic, int partition, int leader, Deadline deadline) throws ClientException {
        return list(cluster.node(leader, deadline), timestamp, IsolationLevel.READ_COMMITTED, topic, partition, deadline);
    }

    /** Asks a partition's leader once for the offset of a time, or for one of the partition's ends. Remote storage gets half of the time. */
    static long list(BrokerConnection broker, long timestamp, IsolationLevel isolation, String topic, int partition, Deadline deadline)
            throws ClientException {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTimeoutMs((int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(deadline.remainingNanos()) / 2 + 1))
                .setIsolationLevel(isolation.id()).setTopics(List.of(new ListOffsetsTopic().setName(topic)
                        .setPartitions(List.of(new ListOffsetsPartition().setPartitionIndex(partition).setTimestamp(timestamp)))));
        var answer = ((ListOffsetsResponseData) broker.send(ApiKeys.LIST_OFFSETS, broker.version(ApiKeys.LIST_OFFSETS, 7, 10), request)
                .await(deadline)).topics().get(0).partitions().get(0);
        Errors error = Errors.forCode(answer.errorCode());
        if (error != Errors.NONE) {
            throw ClientException.of("The offsets of " + topic + "-" + partition + ": " + error.message(), error, Needs.toRead(topic));
        }
        return answer.offset();
    }
}
