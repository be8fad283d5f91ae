package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** UpdateShareState: a partition's leader reads or changes the durable state of a share-partition at the group's coordinator. */
public final class ShareStateSchemas {

    /** The operation, encoded as its ordinal. */
    public enum Action { READ, INITIALIZE, RECONCILE, WRITE, ACKNOWLEDGE, READ_PAGES }

    public static final Field ACTION = new Field("action", Type.INT8, "See Action");
    public static final Field GROUP = new Field("group_id", Type.STRING);
    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field LEADER_EPOCH = new Field("leader_epoch", Type.INT32, "Of the data partition");
    public static final Field STATE_EPOCH = new Field("state_epoch", Type.INT64, "-1 if unknown, or if there is no state");
    public static final Field OFFSET = new Field("offset", Type.INT64, "The start offset; for RECONCILE, the end offset of the state's log epoch");
    public static final Field TOPIC = new Field("topic", Type.NULLABLE_STRING, "For ACKNOWLEDGE");
    public static final Field TRANSACTIONAL_ID = new Field("transactional_id", Type.NULLABLE_STRING, "For ACKNOWLEDGE");
    public static final Field PRODUCER_ID = new Field("producer_id", Type.INT64);
    public static final Field PRODUCER_EPOCH = new Field("producer_epoch", Type.INT16);

    public static final Field FIRST_OFFSET = new Field("first_offset", Type.INT64);
    public static final Field LAST_OFFSET = new Field("last_offset", Type.INT64, "Inclusive");
    public static final Field FINISHED = new Field("finished", Type.BOOLEAN);
    public static final Field DELIVERY_COUNT = new Field("delivery_count", Type.INT32);
    public static final Field RANGES = new Field("ranges", new ArrayOf(new Schema(FIRST_OFFSET, LAST_OFFSET, FINISHED, DELIVERY_COUNT)));
    public static final Field PENDING = new Field("pending", new ArrayOf(new Schema(FIRST_OFFSET, LAST_OFFSET, DELIVERY_COUNT, PRODUCER_ID)));

    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);
    public static final Field LOG_EPOCH = new Field("log_epoch", Type.INT32, "The leader epoch to whose log the offsets refer");

    public static final Field DUE = new Field("due_ms", Type.INT64, "0 for none");
    public static final Field RANGES_V1 = new Field(RANGES.name, new ArrayOf(new Schema(FIRST_OFFSET, LAST_OFFSET, FINISHED, DELIVERY_COUNT, DUE)),
            "In a READ request, the offsets whose ranges must be returned even if they are in pages");
    public static final Field SKIPPED = new Field("skipped", Type.INT64, "Unfinished offsets that were deleted from the log");
    public static final Field MAY_PAGE = new Field("may_page", Type.BOOLEAN, "For WRITE");
    public static final Field PAGE = new Field("page", Type.BYTES, "As in the page's record");
    public static final Field PAGES = new Field("pages", new ArrayOf(new Schema(FIRST_OFFSET, PAGE)),
            "For READ_PAGES, from the request's offset on. The response's offset is the one to read next, or -1");
    public static final Field ATTEMPT = new Field("dead_letter_attempt", Type.BYTES, "As in the snapshot's record; empty for none");

    public static final Schema REQUEST = new Schema(ACTION, GROUP, TOPIC_ID, PARTITION, LEADER_EPOCH, STATE_EPOCH, OFFSET, RANGES, TOPIC,
            TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH);
    /** The responses to WRITE and ACKNOWLEDGE carry no state. */
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE, STATE_EPOCH, LOG_EPOCH, OFFSET, RANGES, PENDING);
    /** Sent while no broker of release 0.3 is registered. */
    public static final Schema REQUEST_V1 = new Schema(ACTION, GROUP, TOPIC_ID, PARTITION, LEADER_EPOCH, STATE_EPOCH, OFFSET, RANGES_V1, TOPIC,
            TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, SKIPPED, MAY_PAGE);
    public static final Schema RESPONSE_V1 = new Schema(ERROR, MESSAGE, STATE_EPOCH, LOG_EPOCH, OFFSET, RANGES_V1, PENDING, SKIPPED, PAGES);

    /** Sent while no broker of release 0.4 or earlier is registered. */
    public static final Schema REQUEST_V2 = new Schema(ACTION, GROUP, TOPIC_ID, PARTITION, LEADER_EPOCH, STATE_EPOCH, OFFSET, RANGES_V1, TOPIC,
            TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, SKIPPED, MAY_PAGE, ATTEMPT);
    public static final Schema RESPONSE_V2 = new Schema(ERROR, MESSAGE, STATE_EPOCH, LOG_EPOCH, OFFSET, RANGES_V1, PENDING, SKIPPED, PAGES, ATTEMPT);

    private ShareStateSchemas() {
    }
}
