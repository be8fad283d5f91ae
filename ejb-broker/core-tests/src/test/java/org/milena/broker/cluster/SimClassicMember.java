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

/** A member by JoinGroup, SyncGroup and Heartbeat. As the group's leader it deals out the partitions differently in each generation. */
final class SimClassicMember extends SimGroupMember {

    private String id = "";
    /** Negative while it has to join. */
    private int generation = -1;

    SimClassicMember(SimClient client, ClusterHistory history) {
        super(client, history);
    }

    @Override
    void next() {
        if (generation < 0) {
            join();
            return;
        }
        send(4, new HeartbeatRequestData().setGroupId(GROUP).setMemberId(id).setGenerationId(generation), HeartbeatResponseData.class, answer -> {
            Errors error = Errors.forCode(answer.errorCode());
            if (error != Errors.NONE && !(error.exception() instanceof RetriableException)) {
                generation = -1;
                join();
            }
        });
    }

    private void join() {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(GROUP).setMemberId(id).setProtocolType("simulated")
                .setSessionTimeoutMs(SESSION_MS).setRebalanceTimeoutMs(REBALANCE_MS);
        request.protocols().add(new JoinGroupRequestProtocol().setName("rotating"));
        send(5, request, JoinGroupResponseData.class, answer -> {
            Errors error = Errors.forCode(answer.errorCode());
            if (error == Errors.NONE) {
                sync(answer);
            } else if (error == Errors.MEMBER_ID_REQUIRED) {
                id = answer.memberId();
                join();
            } else if (error == Errors.UNKNOWN_MEMBER_ID) {
                id = "";
            }
        });
    }

    private void sync(JoinGroupResponseData joined) {
        SyncGroupRequestData request = new SyncGroupRequestData().setGroupId(GROUP).setMemberId(id).setGenerationId(joined.generationId());
        int members = joined.members().size();
        for (int member = 0; member < members; member++) {
            BitSet partitions = new BitSet();
            for (int partition = 0; partition < ReplicationSimulation.PARTITIONS.size(); partition++) {
                partitions.set(partition, (partition + joined.generationId()) % members == member);
            }
            request.assignments().add(new SyncGroupRequestAssignment().setMemberId(joined.members().get(member).memberId())
                    .setAssignment(partitions.toByteArray()));
        }
        send(3, request, SyncGroupResponseData.class, answer -> {
            if (answer.errorCode() == Errors.NONE.code()) {
                generation = joined.generationId();
                BitSet.valueOf(answer.assignment()).stream().forEach(partition -> assigned(partition, generation, id));
            }
        });
    }
}
