package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** XaBranches: the requests of a transaction manager. Result codes are those of XA, one for the request and one for each branch. */
public final class XaBranchSchemas {

    /** The operation, encoded as its ordinal. */
    public enum Action { PREPARE, COMMIT, COMMIT_ONE_PHASE, ROLLBACK, FORGET, RECOVER, TAKE_NAME }

    public static final Field ACTION = new Field("action", Type.INT8, "See Action");
    public static final Field RESOURCE_MANAGER = new Field("resource_manager", Type.STRING, "The owner of the branches");
    public static final Field PROCESS = new Field("process", Type.STRING, "The run of the application server that uses the name");
    public static final Field TRANSACTIONAL_ID = new Field("transactional_id", Type.STRING);
    public static final Field PRODUCER_ID = new Field("producer_id", Type.INT64);
    public static final Field PRODUCER_EPOCH = new Field("producer_epoch", Type.INT16);
    public static final Field FORMAT_ID = new Field("format_id", Type.INT32, "Of the Xid");
    public static final Field GLOBAL_ID = new Field("global_id", Type.BYTES, "Of the Xid, 1 to 64 bytes");
    public static final Field QUALIFIER = new Field("qualifier", Type.BYTES, "Of the Xid, 0 to 64 bytes");
    public static final Field CODE = new Field("xa_code", Type.INT32, "XA_OK (0) or the code of an XAException");
    public static final Field PREPARED_TIME = new Field("prepared_time_ms", Type.INT64, "-1 except for RECOVER");
    public static final Field OUTCOME = new Field("outcome", Type.INT8, "For RECOVER: 0 in doubt, 1 committed, 2 rolled back heuristically");

    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field LAST_SEQUENCE = new Field("last_sequence", Type.INT32);
    public static final Field GROUP = new Field("group", Type.STRING);
    public static final Field OFFSET = new Field("offset", Type.INT64);
    public static final Field RECORDS = new Field("records", new ArrayOf(new Schema(TOPIC_ID, PARTITION, LAST_SEQUENCE)),
            "For PREPARE and COMMIT_ONE_PHASE: the records that were acknowledged");
    public static final Field OFFSETS = new Field("offsets", new ArrayOf(new Schema(GROUP, TOPIC, PARTITION, OFFSET)), "Likewise, the offsets");

    public static final Field BRANCHES = new Field("branches",
            new ArrayOf(new Schema(TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, FORMAT_ID, GLOBAL_ID, QUALIFIER, RECORDS, OFFSETS)),
            "Empty for TAKE_NAME. For RECOVER, only the Xids count: their branches are listed even if a restore left them in doubt");
    public static final Field RESULTS = new Field("branches",
            new ArrayOf(new Schema(CODE, TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, FORMAT_ID, GLOBAL_ID, QUALIFIER, PREPARED_TIME, OUTCOME)),
            "In the order of the request; for RECOVER, the branches found");

    public static final Field SINGLE_BATCHES = new Field("single_batches", Type.BOOLEAN,
            "For PREPARE: each branch has written one batch to each of its partitions. After XAER_PROTO, the client rolls the branch back");

    public static final Schema REQUEST = new Schema(ACTION, RESOURCE_MANAGER, PROCESS, BRANCHES);
    public static final Schema REQUEST_V1 = new Schema(ACTION, RESOURCE_MANAGER, PROCESS, BRANCHES, SINGLE_BATCHES);
    public static final Schema RESPONSE = new Schema(CODE, RESULTS);

    private XaBranchSchemas() {
    }
}
