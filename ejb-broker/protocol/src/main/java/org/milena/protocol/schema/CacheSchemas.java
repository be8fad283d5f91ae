package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** SegmentCachePacket and the response to CacheStatistics. */
public final class CacheSchemas {

    public static final Field PACKET = new Field("packet", Type.BYTES, "A JGroups packet");

    public static final Field BROKER = new Field("broker", Type.INT32);
    public static final Field BYTES = new Field("bytes", Type.INT64);
    public static final Field LIMIT = new Field("limit_bytes", Type.INT64);
    public static final Field HIT = new Field("hit_bytes", Type.INT64);
    public static final Field MISSED = new Field("missed_bytes", Type.INT64);
    public static final Field ADOPTED = new Field("adopted_bytes", Type.INT64);

    public static final Schema PACKET_REQUEST = new Schema(PACKET);
    public static final Schema PACKET_RESPONSE = new Schema();
    public static final Schema STATISTICS_RESPONSE = new Schema(BROKER, BYTES, LIMIT, HIT, MISSED, ADOPTED);

    private CacheSchemas() {
    }
}
