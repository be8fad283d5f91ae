package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** CoordinateTransactions. A transaction is sent as its {@code __transaction_state} record, and an XA branch as the record of its transaction. */
public final class CoordinatorSchemas {

    public static final Field ACTION = new Field("action", Type.INT8,
            "0 waiting, 1 unfinished, 2 owners, 3 abort, 4 fence, 5 commit, 6 roll back, 7 forget");
    public static final Field PARTITIONS = new Field("partitions", new ArrayOf(Type.INT32), "The partitions of __transaction_state to list");
    public static final Field PRODUCER_IDS = new Field("producer_ids", new ArrayOf(Type.INT64),
            "The producers whose transactional ids are requested");
    public static final Field ID = new Field("transactional_id", Type.STRING);
    public static final Field VALUE = new Field("value", Type.BYTES, "The value of the record");
    public static final Field TRANSACTIONS = new Field("transactions", new ArrayOf(new Schema(ID, VALUE)), "In a request: the transaction to end");
    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field CODE = new Field("code", Type.INT32, "The XA result of actions 5 to 7");

    public static final Schema REQUEST = new Schema(ACTION, PARTITIONS, PRODUCER_IDS, TRANSACTIONS);
    public static final Schema RESPONSE = new Schema(ERROR, CODE, TRANSACTIONS);

    private CoordinatorSchemas() {
    }
}
