package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** ReportSplitTransaction: another resource of a JTA transaction has failed to complete as Milena's branch did. */
public final class SplitTransactionSchemas {

    /** Client and broker truncate the Xid and the source to this length. The longest Xid has 269 characters. */
    public static final int MAX_NAME_LENGTH = 300;
    /** Likewise, the records and the cause. */
    public static final int MAX_TEXT_LENGTH = 1_000;

    public static final Field RESOURCE_MANAGER = new Field("resource_manager", Type.STRING, "The owner of the branch");
    public static final Field REPEATED = new Field("repeated", Type.BOOLEAN, "Whether a broker may have recorded this report already");
    public static final Field XID = new Field("xid", Type.STRING);
    public static final Field COMMITTED = new Field("committed", Type.BOOLEAN, "The outcome of Milena's branch");
    public static final Field SOURCE = new Field("source", Type.STRING);
    public static final Field RECORDS = new Field("records", Type.STRING);
    public static final Field CAUSE = new Field("cause", Type.STRING);
    public static final Field TIME = new Field("time_ms", Type.INT64, "By the client's clock");
    public static final Field ERROR = new Field("error_code", Type.INT16, "After any error, the client repeats the report");

    public static final Schema REQUEST = new Schema(RESOURCE_MANAGER, REPEATED, XID, COMMITTED, SOURCE, RECORDS, CAUSE, TIME);
    public static final Schema RESPONSE = new Schema(ERROR);

    private SplitTransactionSchemas() {
    }
}
