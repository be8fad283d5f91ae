package org.milena.sql.engine.format;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.milena.sql.engine.format.RegistryClient.Registered;

/**
 * A key or value in Confluent's wire format. The schema's identifier is a prefix of the content, or in a record header, which takes precedence.
 *
 * @param schemaKey the schema's id as an Integer, or its GUID
 * @param from      where the payload starts in {@code bytes}
 */
record Frame(Object schemaKey, byte[] bytes, int from) {

    private static final int ID_BYTES = 1 + Integer.BYTES;
    private static final int GUID_BYTES = 1 + 2 * Long.BYTES;

    /** Returns null if the content names no schema. */
    static Frame of(byte[] content, byte[] header) {
        if (header != null && header.length >= GUID_BYTES && header[0] == 1) {
            ByteBuffer guid = ByteBuffer.wrap(header, 1, GUID_BYTES - 1);
            return new Frame(new UUID(guid.getLong(), guid.getLong()), concat(header, content), GUID_BYTES);
        }
        byte[] bytes = header != null && hasId(header) ? concat(header, content) : content;
        return hasId(bytes) ? new Frame(ByteBuffer.wrap(bytes).getInt(1), bytes, ID_BYTES) : null;
    }

    static byte[] write(int id, byte[] payload) {
        return ByteBuffer.allocate(ID_BYTES + payload.length).put((byte) 0).putInt(id).put(payload).array();
    }

    private static boolean hasId(byte[] bytes) {
        return bytes.length >= ID_BYTES && bytes[0] == 0;
    }

    /** A header ends with Protobuf's message indexes, which belong to the payload. */
    private static byte[] concat(byte[] header, byte[] content) {
        return ByteBuffer.allocate(header.length + content.length).put(header).put(content).array();
    }

    Optional<Registered> schemaIn(RegistryClient registry) {
        return schemaKey instanceof UUID guid ? registry.schema(guid) : registry.schema((Integer) schemaKey);
    }
}
