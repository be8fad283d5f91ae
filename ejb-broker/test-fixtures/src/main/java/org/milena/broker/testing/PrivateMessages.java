package org.milena.broker.testing;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.requests.RequestUtils;
import org.milena.protocol.PrivateApiKey;

/** The bytes of private requests and responses, for tests that use no client. */
public final class PrivateMessages {

    private PrivateMessages() {
    }

    public static ByteBuffer bytes(ApiMessage message, int version) {
        return MessageUtil.toByteBufferAccessor(message, (short) version).buffer();
    }

    /** A request in version 0 with its header, but without its size. */
    public static ByteBuffer request(ApiMessage request, int correlationId) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(request.apiKey()).setCorrelationId(correlationId).setClientId("wire");
        return RequestUtils.serialize(header, PrivateApiKey.REQUEST_HEADER_VERSION, request, (short) 0);
    }

    /** As {@link #request}, with its size. */
    public static ByteBuffer frame(ApiMessage request, int correlationId) {
        ByteBuffer bytes = request(request, correlationId);
        return ByteBuffer.allocate(Integer.BYTES + bytes.remaining()).putInt(bytes.remaining()).put(bytes).flip();
    }

    /** Reads a response in version 0 that begins with its header. */
    public static <R extends ApiMessage> R response(ByteBuffer bytes, R into) {
        bytes.getInt();
        into.read(new ByteBufferAccessor(bytes), (short) 0);
        return into;
    }

    /** The schemas of a generated message, by version. */
    public static Schema[] schemas(ApiMessage message) {
        try {
            return (Schema[]) message.getClass().getField("SCHEMAS").get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(message.getClass() + " is no generated message", e);
        }
    }

    /** What arrives of a message that is sent in this version. */
    @SuppressWarnings("unchecked")
    public static <M extends ApiMessage> M reread(M message, int version) {
        M copy = (M) message.duplicate();
        copy.read(new ByteBufferAccessor(bytes(message, version)), (short) version);
        return copy;
    }
}
