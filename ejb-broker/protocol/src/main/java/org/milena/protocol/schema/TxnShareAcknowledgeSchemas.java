package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/**
 * TxnShareAcknowledge: the connector accepts acquired records within a transaction. The request goes to the partition's leader, on any connection
 * and outside the share session. It applies to all of its records or to none, and may be repeated.
 *
 * <p>A prepare request lists each acknowledged offset in {@link XaBranchSchemas#OFFSETS}, with the share group as its group.
 */
public final class TxnShareAcknowledgeSchemas {

    public static final Field TRANSACTIONAL_ID = new Field("transactional_id", Type.STRING);
    public static final Field PRODUCER_ID = new Field("producer_id", Type.INT64);
    public static final Field PRODUCER_EPOCH = new Field("producer_epoch", Type.INT16);
    public static final Field GROUP = new Field("group_id", Type.STRING);
    public static final Field MEMBER = new Field("member_id", Type.STRING, "The member that has acquired the records");
    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field FIRST_OFFSET = new Field("first_offset", Type.INT64);
    public static final Field LAST_OFFSET = new Field("last_offset", Type.INT64, "Inclusive");
    public static final Field RANGES = new Field("ranges", new ArrayOf(new Schema(FIRST_OFFSET, LAST_OFFSET)), "Ascending and disjoint");
    public static final Field BACKOFF = new Field("backoff_ms", Type.INT32, "How long the records stay unavailable after an abort");
    public static final Field AWAIT_RELEASE = new Field("await_release", Type.BOOLEAN,
            "Whether the member releases the records after an abort, and thereby decides whether the delivery counts");

    public static final Field ERROR = new Field("error_code", Type.INT16, "INVALID_RECORD_STATE if the member does not hold all the locks");
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);

    public static final Schema REQUEST =
            new Schema(TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, GROUP, MEMBER, TOPIC_ID, PARTITION, RANGES, BACKOFF);
    public static final Schema REQUEST_V1 =
            new Schema(TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, GROUP, MEMBER, TOPIC_ID, PARTITION, RANGES, BACKOFF, AWAIT_RELEASE);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE);

    private TxnShareAcknowledgeSchemas() {
    }
}
