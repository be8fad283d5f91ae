package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** FlushReplica and SecureTransaction, which make records durable before an XA vote or decision. Both have the same response. */
public final class PartitionSchemas {

    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);
    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field LEADER_EPOCH = new Field("leader_epoch", Type.INT32);
    public static final Field END = new Field("end_offset", Type.INT64, "All records before this offset are flushed");
    public static final Field PRODUCER_ID = new Field("producer_id", Type.INT64);
    public static final Field PRODUCER_EPOCH = new Field("producer_epoch", Type.INT16);
    public static final Field LAST_SEQUENCE = new Field("last_sequence", Type.INT32);
    public static final Field GROUP = new Field("group_id", Type.STRING);
    public static final Field OFFSET = new Field("offset", Type.INT64);
    public static final Field RECORDS = new Field("records", new ArrayOf(new Schema(TOPIC_ID, PARTITION, LAST_SEQUENCE)));
    public static final Field OFFSETS = new Field("offsets", new ArrayOf(new Schema(GROUP, TOPIC, PARTITION, OFFSET)));

    public static final Schema FLUSH_REQUEST = new Schema(TOPIC_ID, PARTITION, LEADER_EPOCH, END);
    public static final Schema SECURE_REQUEST = new Schema(TOPIC, PARTITION, PRODUCER_ID, PRODUCER_EPOCH);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE, RECORDS, OFFSETS);

    private PartitionSchemas() {
    }
}
