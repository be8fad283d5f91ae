package org.milena.broker.cluster;

import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData.TopicPartitions;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A member by ConsumerGroupHeartbeat (KIP-848). It gives up and takes partitions as soon as it is told. */
final class SimConsumerMember extends SimGroupMember {

    private final String id;
    private int epoch;
    private List<TopicPartitions> owned = List.of();

    SimConsumerMember(SimClient client, ClusterHistory history, String id) {
        super(client, history);
        this.id = id;
    }

    @Override
    void next() {
        send(1, new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(id).setMemberEpoch(epoch).setRebalanceTimeoutMs(REBALANCE_MS)
                .setSubscribedTopicNames(List.of(ReplicationSimulation.TOPIC)).setTopicPartitions(owned), ConsumerGroupHeartbeatResponseData.class,
                this::take);
    }

    private void take(ConsumerGroupHeartbeatResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.NONE) {
            epoch = answer.memberEpoch();
            owned = answer.assignment().topicPartitions().stream()
                    .map(topic -> new TopicPartitions().setTopicId(topic.topicId()).setPartitions(topic.partitions())).toList();
            owned.forEach(topic -> topic.partitions().forEach(partition -> assigned(partition, epoch, id)));
        } else if (!(error.exception() instanceof RetriableException)) {
            epoch = 0;
            owned = List.of();
        }
    }
}
