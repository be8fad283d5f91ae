package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/**
 * FinishRecords: an operator finishes records of one partition for a group, and may write their copies in the same transaction. The group is a share
 * group, or the one that holds the marks of a dead-letter topic. Only the operations inside the server send the request.
 *
 * <p>Error codes are Kafka's. REQUEST_TIMED_OUT means that the outcome is unknown.
 */
public final class FinishRecordSchemas {

    /** What happens to the records. The ordinal is sent. */
    public enum Action {
        DELETE, MOVE, DISCARD, REPLAY
    }

    public static final Field ACTION = new Field("action", Type.INT8);
    public static final Field GROUP = new Field("group_id", Type.STRING);
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field TARGET = new Field("target_topic", Type.NULLABLE_STRING, "Null if there are no copies");
    public static final Field TARGET_PARTITION = new Field("target_partition", Type.INT32, "-1 to choose it by the first copy's key");

    public static final Field OFFSET = new Field("offset", Type.INT64);
    public static final Field FROM = new Field("from_offset", Type.INT64, "The first of the offsets around the record that hold no other");
    public static final Field END = new Field("end_offset", Type.INT64, "Exclusive");
    public static final Field KEY = new Field("key", Type.NULLABLE_BYTES);
    public static final Field VALUE = new Field("value", Type.NULLABLE_BYTES);
    public static final Field NAME = new Field("name", Type.STRING);
    public static final Field HEADERS = new Field("headers", new ArrayOf(new Schema(NAME, VALUE)));
    public static final Field RECORDS =
            new Field("records", new ArrayOf(new Schema(OFFSET, FROM, END, KEY, VALUE, HEADERS)), "In the order of their offsets, with their copies");

    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING, "Without an error: why the first record is in use");
    public static final Field FINISHED = new Field("finished_offsets", new ArrayOf(Type.INT64));
    public static final Field IN_USE = new Field("in_use", Type.INT32, "The number of records that consumers hold");

    public static final Schema REQUEST = new Schema(ACTION, GROUP, TOPIC, PARTITION, TARGET, TARGET_PARTITION, RECORDS);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE, FINISHED, IN_USE);

    private FinishRecordSchemas() {
    }
}
