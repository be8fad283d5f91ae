package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** FetchCachedChunk: a part of a remote segment's chunk from another broker's segment cache. */
public final class CachedChunkSchemas {

    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field OBJECT_ID = new Field("object_id", Type.INT64);
    public static final Field POSITION = new Field("position", Type.INT64, "The position of the chunk in its object");
    public static final Field CHUNK_LENGTH = new Field("chunk_length", Type.INT32);
    public static final Field CHECKSUM = new Field("checksum", Type.INT32, "The CRC-32C of the whole chunk");
    public static final Field FROM = new Field("from", Type.INT32, "The position of the part in the chunk");
    public static final Field LENGTH = new Field("length", Type.INT32, "The length of the part; 0 to find out whether the chunk is cached");
    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field BYTES = new Field("bytes", Type.NULLABLE_BYTES, "Null if the chunk is not cached");

    public static final Schema REQUEST = new Schema(TOPIC_ID, PARTITION, OBJECT_ID, POSITION, CHUNK_LENGTH, CHECKSUM, FROM, LENGTH);
    public static final Schema RESPONSE = new Schema(ERROR, BYTES);

    private CachedChunkSchemas() {
    }
}
