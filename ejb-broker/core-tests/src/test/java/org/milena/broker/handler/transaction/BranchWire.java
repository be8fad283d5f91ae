package org.milena.broker.handler.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.network.WireClient;
import org.milena.broker.transaction.BranchRequest;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.schema.XaAdminSchemas;
import org.milena.protocol.schema.XaBranchSchemas;
import org.milena.testing.Wait;

/** The private requests on a socket; that of transaction managers for resource manager {@code crm}. */
final class BranchWire {

    private BranchWire() {
    }

    static Struct call(WireClient wire, XaBranchSchemas.Action action, BranchRequest... branches) throws IOException {
        return call(wire, BranchMessages.request(action, "crm", branches));
    }

    static Struct call(WireClient wire, Struct request) throws IOException {
        return call(wire, PrivateApiKey.XA_BRANCHES, request);
    }

    /** That of operators. */
    static Struct operate(WireClient wire, XaAdminSchemas.Action action, BranchRequest... branches) throws IOException {
        return operate(wire, OperatorMessages.request(action, branches));
    }

    static Struct operate(WireClient wire, Struct request) throws IOException {
        return call(wire, PrivateApiKey.OPERATE_XA_BRANCHES, request);
    }

    private static Struct call(WireClient wire, PrivateApiKey key, Struct request) throws IOException {
        ByteBuffer body = ByteBuffer.allocate(request.sizeOf());
        request.writeTo(body);
        wire.send(frame(key, 0, body.flip()));
        ByteBuffer answer = wire.receive();
        assertThat(answer.getInt()).as("correlation id").isEqualTo(42);
        Struct response = key.responseSchema((short) 0).read(answer);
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
    static int settled(WireClient wire, XaBranchSchemas.Action action, BranchRequest branch) throws IOException {
        return Wait.forValue("the coordinator is available", () -> code(call(wire, action, branch)), code -> code != XAException.XAER_RMFAIL);
    }

    /** What recover finds, once the coordinators can say. */
    static Object[] recover(WireClient wire) throws IOException {
        Struct response = Wait.forValue("the coordinators have loaded", () -> call(wire, XaBranchSchemas.Action.RECOVER),
                recovered -> recovered.getInt("xa_code") != XAException.XAER_RMFAIL);
        assertThat(response.getInt("xa_code")).isZero();
        return response.getArray("branches");
    }

    /** Of the only branch. */
    static int code(Struct response) {
        assertThat(response.getInt("xa_code")).isZero();
        return ((Struct) response.getArray("branches")[0]).getInt("xa_code");
    }
}
