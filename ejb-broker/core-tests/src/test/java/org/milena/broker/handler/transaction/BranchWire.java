package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.milena.broker.network.WireClient;
import org.milena.broker.testing.PrivateMessages;
import org.milena.broker.transaction.BranchRequest;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BranchAction;
import org.milena.protocol.message.OperateXaBranchesRequestData;
import org.milena.protocol.message.OperateXaBranchesResponseData;
import org.milena.protocol.message.OperatorAction;
import org.milena.protocol.message.XaBranchesRequestData;
import org.milena.protocol.message.XaBranchesResponseData;
import org.milena.protocol.message.XaBranchesResponseData.BranchResult;
import org.milena.testing.Wait;

/** The private requests on a socket; that of transaction managers for resource manager {@code crm}. */
final class BranchWire {

    private BranchWire() {
    }

    static XaBranchesResponseData call(WireClient wire, BranchAction action, BranchRequest... branches) throws IOException {
        return call(wire, BranchMessages.request(action, "crm", branches));
    }

    static XaBranchesResponseData call(WireClient wire, XaBranchesRequestData request) throws IOException {
        return call(wire, request, new XaBranchesResponseData());
    }

    /** That of operators. */
    static OperateXaBranchesResponseData operate(WireClient wire, OperatorAction action, BranchRequest... branches) throws IOException {
        return operate(wire, OperatorMessages.request(action, branches));
    }

    static OperateXaBranchesResponseData operate(WireClient wire, OperateXaBranchesRequestData request) throws IOException {
        return call(wire, request, new OperateXaBranchesResponseData());
    }

    private static <R extends ApiMessage> R call(WireClient wire, ApiMessage request, R response) throws IOException {
        wire.send(frame(PrivateApiKey.of(request), 0, PrivateMessages.bytes(request, 0)));
        ByteBuffer answer = wire.receive();
        assertThat(answer.getInt()).as("correlation id").isEqualTo(42);
        response.read(new ByteBufferAccessor(answer), (short) 0);
        assertThat(answer.hasRemaining()).isFalse();
        return response;
    }

    static ByteBuffer frame(PrivateApiKey key, int version, ByteBuffer body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id()).setRequestApiVersion((short) version).setCorrelationId(42)
                .setClientId("connector");
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header, (short) 1).buffer();
        return ByteBuffer.allocate(4 + head.remaining() + body.remaining()).putInt(head.remaining() + body.remaining()).put(head).put(body).flip();
    }

    /** Asks again while it is told to: coordinators are loading, or the markers of the branch are on their way. */
    static int settled(WireClient wire, BranchAction action, BranchRequest branch) throws IOException {
        return Wait.forValue("the coordinator is available", () -> code(call(wire, action, branch)), code -> code != XAException.XAER_RMFAIL);
    }

    /** What recover finds, once the coordinators can say. */
    static List<BranchResult> recover(WireClient wire) throws IOException {
        XaBranchesResponseData response = Wait.forValue("the coordinators have loaded", () -> call(wire, BranchAction.RECOVER),
                recovered -> recovered.xaCode() != XAException.XAER_RMFAIL);
        assertThat(response.xaCode()).isZero();
        return response.branches();
    }

    /** Of the only branch. */
    static int code(OperateXaBranchesResponseData response) {
        assertThat(response.xaCode()).isZero();
        return response.branches().get(0).xaCode();
    }

    /** Of the only branch. */
    static int code(XaBranchesResponseData response) {
        assertThat(response.xaCode()).isZero();
        return response.branches().get(0).xaCode();
    }
}
