package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** The response to DescribeTieredStorage. */
public final class TieredStorageSchemas {

    public static final Field ENABLED = new Field("enabled", Type.BOOLEAN);
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field LOCAL_START_OFFSET = new Field("local_start_offset", Type.INT64);
    public static final Field LOCAL_BYTES = new Field("local_bytes", Type.INT64);
    public static final Field REMOTE_BYTES = new Field("remote_bytes", Type.INT64);
    public static final Field TOTAL_BYTES = new Field("total_bytes", Type.INT64);
    public static final Field LAG_BYTES = new Field("lag_bytes", Type.INT64);
    public static final Field LAG_SEGMENTS = new Field("lag_segments", Type.INT64);
    public static final Field KIND = new Field("kind", Type.STRING);
    public static final Field MESSAGE = new Field("message", Type.STRING);

    /** The tiered partitions that the broker leads. An unknown figure is -1. */
    public static final Field LEADERS = new Field("leaders", new ArrayOf(new Schema(TOPIC, PARTITION, LOCAL_START_OFFSET, LOCAL_BYTES, REMOTE_BYTES,
            TOTAL_BYTES, LAG_BYTES, LAG_SEGMENTS)));
    /** Of all its replicas. A problem of the whole broker has an empty topic and partition -1. */
    public static final Field PROBLEMS = new Field("problems", new ArrayOf(new Schema(TOPIC, PARTITION, KIND, MESSAGE)));
    public static final Schema RESPONSE = new Schema(ENABLED, LEADERS, PROBLEMS);

    private TieredStorageSchemas() {
    }
}
