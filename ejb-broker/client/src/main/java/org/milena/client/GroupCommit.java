package org.milena.client;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Offsets of a group as a part of a transaction, which begins with them if it has not begun (KIP-890). To repeat it changes nothing. */
final class GroupCommit {

    /** The first that needs no AddOffsetsToTxn before it. */
    private static final int OLDEST = 5;
    /** Goes by topic ids. */
    private static final int LATEST = 6;

    private final Cluster cluster;
    private final BatchOwner owner;
    private final GroupMember member;
    private final Map<TopicIdPartition, GroupOffset> offsets;
    /** The response in a chain, until {@link #send} has taken it. */
    private ApiMessage chained;

    GroupCommit(Cluster cluster, BatchOwner owner, GroupMember member, Map<TopicIdPartition, GroupOffset> offsets) {
        this.cluster = cluster;
        this.owner = owner;
        this.member = member;
        this.offsets = offsets;
    }

    /** Adds the first attempt of {@link #send}. */
    void addTo(RequestChain chain, Deadline deadline) throws ClientException {
        chain.add(call(chain.broker(), owner.identity(deadline)), response -> chained = response);
    }

    private BrokerConnection.Call<ApiMessage> call(BrokerConnection broker, ProducerIdentity identity) throws ClientException {
        return broker.call(ApiKeys.TXN_OFFSET_COMMIT, broker.version(ApiKeys.TXN_OFFSET_COMMIT, OLDEST, LATEST), request(identity));
    }

    private ApiMessage attempt(Deadline deadline) throws ClientException {
        ApiMessage received = chained;
        chained = null;
        if (received != null) {
            return received;
        }
        ProducerIdentity identity = owner.identity(deadline);
        BrokerConnection broker = cluster.groupCoordinator(member.groupId(), deadline);
        return broker.send(call(broker, identity)).await(deadline);
    }

    /** @throws ClientException the transaction does not hold all of them */
    void send(Deadline deadline) throws ClientException {
        boolean unanswered = false;
        ClientException failure = null;
        for (int attempt = 0; !deadline.over(); attempt++) {
            try {
                check((TxnOffsetCommitResponseData) attempt(deadline));
                return;
            } catch (ClientException e) {
                unanswered |= e.outcomeUnknown();
                failure = e.orBefore(failure);
                if (!e.retriable() || GroupOffsets.isTopicGone(e)) {
                    throw unanswered ? e.withOutcomeUnknown() : e;
                }
                cluster.forgetGroup(member.groupId());
                deadline.pause(cluster.config().backoff(attempt));
            }
        }
        throw ClientException.timedOut("The offsets of group " + member.groupId() + " were not acknowledged", deadline, failure, unanswered);
    }

    private TxnOffsetCommitRequestData request(ProducerIdentity identity) {
        TxnOffsetCommitRequestData request = new TxnOffsetCommitRequestData().setTransactionalId(owner.transactionalId()).setGroupId(member.groupId())
                .setProducerId(identity.id()).setProducerEpoch(identity.epoch()).setMemberId(member.memberId())
                .setGenerationIdOrMemberEpoch(member.generation()).setGroupInstanceId(member.groupInstanceId());
        Map<Uuid, TxnOffsetCommitRequestTopic> topics = new HashMap<>();
        offsets.forEach((partition, offset) -> topics.computeIfAbsent(partition.topicId(), id ->
                new TxnOffsetCommitRequestTopic().setTopicId(id).setName(partition.topic())).partitions().add(new TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(partition.partition()).setCommittedOffset(offset.offset())
                        .setCommittedLeaderEpoch(offset.leaderEpoch()).setCommittedMetadata(InitialPartitions.addTo(offset, member))));
        request.topics().addAll(topics.values());
        return request;
    }

    private void check(TxnOffsetCommitResponseData answer) throws ClientException {
        for (TxnOffsetCommitResponseTopic topic : answer.topics()) {
            for (TxnOffsetCommitResponsePartition partition : topic.partitions()) {
                Errors error = Errors.forCode(partition.errorCode());
                if (error != Errors.NONE) {
                    throw ClientException.of("The offset of group " + member.groupId() + " for " + name(topic) + "-" + partition.partitionIndex()
                            + " was refused with " + error + ": " + error.message(), error,
                            Needs.toRead(name(topic)).inGroup(member.groupId()).inTransaction(owner.transactionalId()));
                }
            }
        }
    }

    /** An answer by ids has none. */
    private String name(TxnOffsetCommitResponseTopic topic) {
        return offsets.keySet().stream().filter(each -> each.topicId().equals(topic.topicId())).findFirst().map(TopicIdPartition::topic)
                .orElse(topic.name());
    }
}
