package org.milena.broker.cluster;

import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A group member that uses the consumer protocol (KIP-848). It applies each new assignment as soon as a heartbeat response contains it. */
final class SimConsumerMember extends SimGroupMember {

    private final String memberId;
    private int memberEpoch;
    private List<TopicPartitions> owned = List.of();

    SimConsumerMember(SimClient client, ClusterHistory history, String memberId) {
        super(client, history);
        this.memberId = memberId;
    }

    @Override
    void sendNextRequest() {
        send(1, new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId).setMemberEpoch(memberEpoch)
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS).setSubscribedTopicNames(List.of(ReplicationSimulation.TOPIC)).setTopicPartitions(owned),
                ConsumerGroupHeartbeatResponseData.class, this::handleHeartbeatResponse);
    }

    private void handleHeartbeatResponse(ConsumerGroupHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE) {
            memberEpoch = response.memberEpoch();
            owned = response.assignment().topicPartitions().stream()
                    .map(topic -> new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions())).toList();
            owned.forEach(topic -> topic.partitions().forEach(partition -> onAssigned(partition, memberEpoch, memberId)));
        } else if (!(error.exception() instanceof RetriableException)) {
            memberEpoch = 0;
            owned = List.of();
        }
    }
}
