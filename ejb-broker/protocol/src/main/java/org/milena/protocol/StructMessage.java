package org.milena.protocol;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.protocol.types.Struct;

/** A request or response of a private API as Kafka's {@link ApiMessage}. It is written in the version of the struct's schema. */
public record StructMessage(PrivateApiKey api, Struct struct) implements ApiMessage {

    @Override
    public short apiKey() {
        return api.id();
    }

    @Override
    public short lowestSupportedVersion() {
        return api.oldestVersion();
    }

    @Override
    public short highestSupportedVersion() {
        return api.latestVersion();
    }

    @Override
    public void addSize(MessageSizeAccumulator size, ObjectSerializationCache cache, short version) {
        size.addBytes(struct.sizeOf());
    }

    @Override
    public void write(Writable writable, ObjectSerializationCache cache, short version) {
        if (writable instanceof ByteBufferAccessor target) {
            struct.writeTo(target.buffer());
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(struct.sizeOf());
        struct.writeTo(bytes);
        writable.writeByteBuffer(bytes.flip());
    }

    @Override
    public void read(Readable readable, short version) {
        throw new UnsupportedOperationException("A private message is read by its schema");
    }

    @Override
    public List<RawTaggedField> unknownTaggedFields() {
        return List.of();
    }

    @Override
    public Message duplicate() {
        return this;
    }
}
