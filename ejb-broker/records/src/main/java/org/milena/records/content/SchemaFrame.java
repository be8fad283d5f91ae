package org.milena.records.content;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * A key or value in Confluent's wire format, split into the schema's identifier and the payload. The identifier is either a prefix of the
 * content, or in a record header, which takes precedence. A header holds an id or a GUID, followed by Protobuf's message indexes.
 *
 * @param guid null if the schema is identified by {@code id}
 * @param from where the payload starts in {@code bytes}
 */
record SchemaFrame(int id, UUID guid, boolean inHeader, byte[] bytes, int from) {

    static final byte ID_MAGIC = 0;
    static final int ID_BYTES = 1 + Integer.BYTES;
    private static final byte GUID_MAGIC = 1;
    private static final int GUID_BYTES = 1 + 2 * Long.BYTES;

    /** Returns null if the content names no schema. */
    static SchemaFrame of(Content content) {
        byte[] header = content.schemaHeader();
        if (startsWith(header, GUID_MAGIC, GUID_BYTES)) {
            ByteBuffer guid = ByteBuffer.wrap(header, 1, GUID_BYTES - 1);
            return new SchemaFrame(0, new UUID(guid.getLong(), guid.getLong()), true, payload(header, GUID_BYTES, content.bytes()), 0);
        }
        if (startsWith(header, ID_MAGIC, ID_BYTES)) {
            return new SchemaFrame(ByteBuffer.wrap(header).getInt(1), null, true, payload(header, ID_BYTES, content.bytes()), 0);
        }
        return startsWith(content.bytes(), ID_MAGIC, ID_BYTES)
                ? new SchemaFrame(ByteBuffer.wrap(content.bytes()).getInt(1), null, false, content.bytes(), ID_BYTES) : null;
    }

    private static boolean startsWith(byte[] bytes, byte magic, int length) {
        return bytes != null && bytes.length >= length && bytes[0] == magic;
    }

    private static byte[] payload(byte[] header, int indexesFrom, byte[] content) {
        int indexes = header.length - indexesFrom;
        return indexes == 0 ? content : ByteBuffer.allocate(indexes + content.length).put(header, indexesFrom, indexes).put(content).array();
    }

    RegisteredSchema schemaIn(SchemaRegistry registry) throws RegistryException {
        if (guid == null && id <= 0) { // Every small Long begins like this.
            throw RegistryException.unknown("The schema registry has no schema " + id);
        }
        return guid == null ? registry.schema(id) : registry.schema(guid);
    }
}
