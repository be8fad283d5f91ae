package org.milena.schema.format;

import com.google.protobuf.DynamicMessage;
import org.milena.schema.InvalidPayloadException;

/** Reads and writes the payloads of a Protobuf schema as protobuf-java's messages, for code that maps them to another type system. */
public final class ProtobufPayloads {

    private ProtobufPayloads() {
    }

    /** Parses the payload that starts at {@code from}, within the limits on payloads. Its indexes select the type, and strings must be UTF-8. */
    public static DynamicMessage read(ParsedSchema schema, byte[] bytes, int from) throws InvalidPayloadException {
        return ((ProtobufSchema) schema).read(bytes, from, true);
    }

    /** Returns only the message indexes, which may go into a header. */
    public static byte[] indexes(ParsedSchema schema, String messageName) throws InvalidPayloadException {
        return ((ProtobufSchema) schema).indexes().encode(messageName);
    }
}
