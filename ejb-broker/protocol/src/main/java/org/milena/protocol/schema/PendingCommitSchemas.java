package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** ReportPendingCommits: the database commits that are decided but not done in an application server. A report replaces that server's last one. */
public final class PendingCommitSchemas {

    /** A report describes at most this many commits, the oldest. */
    public static final int MAX_COMMITS = 50;
    /** Client and broker truncate the Xid and the database to this length. The longest Xid has 269 characters. */
    public static final int MAX_NAME_LENGTH = 300;
    /** Likewise, the cause. */
    public static final int MAX_CAUSE_LENGTH = 1_000;

    public static final Field RESOURCE_MANAGER = new Field("resource_manager", Type.STRING, "The name of the application server");
    public static final Field XID = new Field("xid", Type.STRING, "Of the database's branch");
    public static final Field DATABASE = new Field("database", Type.STRING);
    public static final Field AGE = new Field("age_ms", Type.INT64, "Not a time, so that the clocks of client and broker need not agree");
    public static final Field CAUSE = new Field("cause", Type.STRING);
    public static final Schema COMMIT = new Schema(XID, DATABASE, AGE, CAUSE);
    public static final Field COMMITS = new Field("commits", new ArrayOf(COMMIT), "Empty if none is pending any more");
    public static final Field TOTAL = new Field("total", Type.INT32, "The number of pending commits, including those that are not described");
    public static final Field ERROR = new Field("error_code", Type.INT16);

    public static final Schema REQUEST = new Schema(RESOURCE_MANAGER, COMMITS, TOTAL);
    public static final Schema RESPONSE = new Schema(ERROR);

    private PendingCommitSchemas() {
    }
}
