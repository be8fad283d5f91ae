package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** ResetGroupOffsets. Error codes are Kafka's. */
public final class OffsetResetSchemas {

    public static final Field GROUP = new Field("group", Type.STRING);
    public static final Field MEMBERS = new Field("members", Type.INT8, "0 the group must not exist, 1 it must be empty, 2 its members are removed");
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field OFFSET = new Field("offset", Type.INT64, "The offset to commit; in a response, the previous one or -1");
    public static final Field ERROR = new Field("error_code", Type.INT16, "Nothing has changed unless it is 0");
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);
    public static final Field REMOVED = new Field("removed_members", Type.INT32);
    public static final Field OFFSETS = new Field("offsets", new ArrayOf(new Schema(TOPIC, PARTITION, OFFSET)));

    public static final Schema REQUEST = new Schema(GROUP, MEMBERS, OFFSETS);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE, REMOVED, OFFSETS);

    private OffsetResetSchemas() {
    }
}
