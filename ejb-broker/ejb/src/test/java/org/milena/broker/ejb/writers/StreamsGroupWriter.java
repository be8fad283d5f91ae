package org.milena.broker.ejb.writers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.apache.kafka.common.utils.Utils;

/** Leaves a Streams group with a topology and a member. It sends the member's first heartbeat itself, because no release has Kafka Streams. */
public final class StreamsGroupWriter {

    private StreamsGroupWriter() {
    }

    public static void main(String[] arguments) throws Exception {
        try (Clients clients = new Clients(arguments[0])) {
            for (Node broker : clients.admin().describeCluster().nodes().get()) {
                if (join(broker) == Errors.NONE) {
                    return;
                }
            }
        }
        throw new IllegalStateException("No broker has accepted the heartbeat");
    }

    private static Errors join(Node broker) throws IOException {
        Topology topology = new Topology().setSubtopologies(List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("codecs"))));
        StreamsGroupHeartbeatRequestData heartbeat = new StreamsGroupHeartbeatRequestData().setGroupId("streaming").setMemberId("first-member")
                .setProcessId("first-process").setRebalanceTimeoutMs(60_000).setTopology(topology).setActiveTasks(List.of())
                .setStandbyTasks(List.of()).setWarmupTasks(List.of());
        RequestHeader header = new RequestHeader(ApiKeys.STREAMS_GROUP_HEARTBEAT, (short) 0, "writer", 1);
        byte[] request = Utils.toArray(new StreamsGroupHeartbeatRequest(heartbeat, header.apiVersion()).serializeWithHeader(header));
        try (Socket socket = new Socket(broker.host(), broker.port())) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(request.length);
            out.write(request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            AbstractResponse response = AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
            return Errors.forCode(((StreamsGroupHeartbeatResponse) response).data().errorCode());
        }
    }
}
