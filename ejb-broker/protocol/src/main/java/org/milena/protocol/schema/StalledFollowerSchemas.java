package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** The response to ListStalledFollowers. */
public final class StalledFollowerSchemas {

    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field BROKER = new Field("broker", Type.INT32);
    public static final Field LEADER = new Field("leader", Type.INT32);
    public static final Field REASON = new Field("reason", Type.STRING);
    public static final Field STALLED_MS = new Field("stalled_ms", Type.INT64);
    public static final Field FOLLOWERS = new Field("followers", new ArrayOf(new Schema(TOPIC, PARTITION, BROKER, LEADER, REASON, STALLED_MS)));

    public static final Schema RESPONSE = new Schema(FOLLOWERS);

    private StalledFollowerSchemas() {
    }
}
