package org.milena.broker.network;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;

/** Like {@link WireClient#frame}, for Milena's private APIs. */
final class PrivateFrames {

    private PrivateFrames() {
    }

    static ByteBuffer of(PrivateApiKey key, int correlationId, Struct body) {
        ByteBuffer header = MessageUtil.toByteBufferAccessor(new RequestHeaderData().setRequestApiKey(key.id())
                .setRequestApiVersion(key.versionOf(body)).setCorrelationId(correlationId), PrivateApiKey.REQUEST_HEADER_VERSION).buffer();
        int size = header.remaining() + body.sizeOf();
        ByteBuffer frame = ByteBuffer.allocate(4 + size).putInt(size).put(header);
        body.writeTo(frame);
        return frame.flip();
    }
}
