package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/**
 * ListDisplacedRecords, ExportDisplacedRecords and DiscardDisplacedRecords, which go to the leader of a tiered partition. Error codes are Kafka's.
 * RESOURCE_NOT_FOUND means that the partition has no displaced records with that id.
 */
public final class DisplacedRecordSchemas {

    /** The {@link #OFFSET} of the first request of an export. */
    public static final long BEGIN = -1;
    /** The {@link #NEXT_OFFSET} after the last batch. */
    public static final long END = -1;

    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field PARTITIONS = new Field("partitions", new ArrayOf(Type.INT32));
    public static final Field ID = new Field("id", Type.INT64);
    public static final Field OFFSET = new Field("offset", Type.INT64, "-1 at first, and then the next_offset of the previous response");

    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);
    public static final Field FIRST_OFFSET = new Field("first_offset", Type.INT64, "A batch may begin before it, with records that are in the log");
    public static final Field END_OFFSET = new Field("end_offset", Type.INT64, "Exclusive");
    public static final Field BYTES = new Field("bytes", Type.INT64);
    public static final Field OBJECTS = new Field("objects", Type.INT32);
    public static final Field SINCE = new Field("since_timestamp", Type.INT64);
    public static final Field DISPLACED = new Field("displaced", new ArrayOf(new Schema(ID, FIRST_OFFSET, END_OFFSET, BYTES, OBJECTS, SINCE)));
    public static final Field LEADERS = new Field("leaders", new ArrayOf(new Schema(PARTITION, DISPLACED)),
            "The requested partitions that the broker leads and whose manifest it has read");

    public static final Field NEXT_OFFSET = new Field("next_offset", Type.INT64, "-1 if there are no more batches");
    public static final Field PRODUCER_ID = new Field("producer_id", Type.INT64);
    public static final Field ABORTED = new Field("aborted_transactions", new ArrayOf(new Schema(PRODUCER_ID, FIRST_OFFSET)));
    public static final Field BATCHES = new Field("batches", Type.BYTES);

    public static final Schema LIST_REQUEST = new Schema(TOPIC, PARTITIONS);
    public static final Schema LIST_RESPONSE = new Schema(ERROR, MESSAGE, LEADERS);
    public static final Schema EXPORT_REQUEST = new Schema(TOPIC, PARTITION, ID, OFFSET);
    public static final Schema EXPORT_RESPONSE = new Schema(ERROR, MESSAGE, FIRST_OFFSET, NEXT_OFFSET, ABORTED, BATCHES);
    public static final Schema DISCARD_REQUEST = new Schema(TOPIC, PARTITION, ID);
    public static final Schema DISCARD_RESPONSE = new Schema(ERROR, MESSAGE);

    private DisplacedRecordSchemas() {
    }
}
