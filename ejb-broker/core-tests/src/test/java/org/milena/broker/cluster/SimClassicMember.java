package org.milena.broker.cluster;

import java.util.BitSet;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A group member that uses the classic protocol: JoinGroup, SyncGroup and Heartbeat. As the leader, it rotates the assignment in each generation. */
final class SimClassicMember extends SimGroupMember {

    private String memberId = "";
    /** Negative while the member needs to join or rejoin the group. */
    private int generation = -1;

    SimClassicMember(SimClient client, ClusterHistory history) {
        super(client, history);
    }

    @Override
    void sendNextRequest() {
        if (generation < 0) {
            join();
            return;
        }
        send(4, new HeartbeatRequestData().setGroupId(GROUP).setMemberId(memberId).setGenerationId(generation), HeartbeatResponseData.class,
                response -> {
                    Errors error = Errors.forCode(response.errorCode());
                    if (error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
                        generation = -1;
                        join();
                    }
                });
    }

    private void join() {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(memberId).setProtocolType("simulated")
                .setSessionTimeoutMs(SESSION_TIMEOUT_MS).setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("rotating"));
        send(5, request, JoinGroupResponseData.class, response -> {
            Errors error = Errors.forCode(response.errorCode());
            if (error == Errors.NONE) {
                sync(response);
            } else if (error == Errors.MEMBER_ID_REQUIRED) {
                memberId = response.memberId();
                join();
            } else if (error == Errors.UNKNOWN_MEMBER_ID) {
                memberId = "";
            }
        });
    }

    private void sync(JoinGroupResponseData joinResponse) {
        SyncGroupRequestData request = new SyncGroupRequestData().setGroupId(GROUP).setMemberId(memberId)
                .setGenerationId(joinResponse.generationId());
        int memberCount = joinResponse.members().size();
        for (int member = 0; member < memberCount; member++) {
            BitSet partitions = new BitSet();
            for (int partition = 0; partition < ReplicationSimulation.PARTITIONS.size(); partition++) {
                partitions.set(partition, (partition + joinResponse.generationId()) % memberCount == member);
            }
            request.assignments().add(new SyncGroupRequestAssignment().setMemberId(joinResponse.members().get(member).memberId())
                    .setAssignment(partitions.toByteArray()));
        }
        send(3, request, SyncGroupResponseData.class, response -> {
            if (response.errorCode() == Errors.NONE.code()) {
                generation = joinResponse.generationId();
                BitSet.valueOf(response.assignment()).stream().forEach(partition -> onAssigned(partition, generation, memberId));
            }
        });
    }
}
