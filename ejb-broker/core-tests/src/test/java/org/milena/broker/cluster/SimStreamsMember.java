package org.milena.broker.cluster;

import java.util.List;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.group.streams.Topologies;

/** A member of a Streams group (KIP-1071) whose tasks are the partitions of the workload's topic. It applies each new assignment at once. */
final class SimStreamsMember extends SimGroupMember {

    private final String memberId;
    private int memberEpoch;
    private List<TaskIds> owned = List.of();

    SimStreamsMember(SimClient client, ClusterHistory history, String memberId) {
        super(client, history);
        this.memberId = memberId;
    }

    @Override
    void sendNextRequest() {
        StreamsGroupHeartbeatRequestData request = Topologies.join(GROUP, memberId, Topologies.reading("0", ReplicationSimulation.TOPIC))
                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS);
        send(1, memberEpoch == 0 ? request : request.setMemberEpoch(memberEpoch).setTopology(null).setActiveTasks(owned),
                StreamsGroupHeartbeatResponseData.class, this::handleHeartbeatResponse);
    }

    private void handleHeartbeatResponse(StreamsGroupHeartbeatResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.NONE) {
            memberEpoch = response.memberEpoch();
            if (response.activeTasks() != null) {
                owned = response.activeTasks().stream()
                        .map(tasks -> new TaskIds().setSubtopologyId(tasks.subtopologyId()).setPartitions(tasks.partitions())).toList();
            }
            owned.forEach(tasks -> tasks.partitions().forEach(partition -> onAssigned(partition, memberEpoch, memberId)));
        } else if (!(error.exception() instanceof RetriableException)) {
            memberEpoch = 0;
            owned = List.of();
        }
    }
}
