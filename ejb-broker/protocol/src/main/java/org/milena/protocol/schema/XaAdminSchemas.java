package org.milena.protocol.schema;

import static org.milena.protocol.schema.XaBranchSchemas.CODE;
import static org.milena.protocol.schema.XaBranchSchemas.FORMAT_ID;
import static org.milena.protocol.schema.XaBranchSchemas.GLOBAL_ID;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.XaBranchSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.XaBranchSchemas.QUALIFIER;
import static org.milena.protocol.schema.XaBranchSchemas.RESOURCE_MANAGER;
import static org.milena.protocol.schema.XaBranchSchemas.TRANSACTIONAL_ID;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** OperateXaBranches: the requests of an operator. A branch is identified by all the fields that LIST returns for it (protocol rule 16). */
public final class XaAdminSchemas {

    /** The operation, encoded as its ordinal. */
    public enum Action { LIST, COMMIT, ROLLBACK, FORGET }

    public static final Field ACTION = new Field("action", Type.INT8, "See Action");
    public static final Field TIME = new Field("time_ms", Type.INT64, "The broker's clock, from which ages are computed");
    public static final Field PREPARED_TIME = new Field("prepared_time_ms", Type.INT64, "-1 except for LIST");
    public static final Field STATE = new Field("state", Type.INT8, "For LIST: 0 in doubt, 1 committed, 2 rolled back heuristically; else -1");
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field PARTITION = new Field("partition", Type.INT32);
    public static final Field PARTITIONS = new Field("partitions", new ArrayOf(new Schema(TOPIC, PARTITION)),
            "For LIST: the partitions that the branch holds back");

    public static final Field BRANCHES = new Field("branches",
            new ArrayOf(new Schema(RESOURCE_MANAGER, TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, FORMAT_ID, GLOBAL_ID, QUALIFIER)),
            "Empty for LIST");
    public static final Field RESULTS = new Field("branches",
            new ArrayOf(new Schema(CODE, RESOURCE_MANAGER, TRANSACTIONAL_ID, PRODUCER_ID, PRODUCER_EPOCH, FORMAT_ID, GLOBAL_ID, QUALIFIER,
                    PREPARED_TIME, STATE, PARTITIONS)),
            "In the order of the request; for LIST, the branches found");

    public static final Schema REQUEST = new Schema(ACTION, BRANCHES);
    public static final Schema RESPONSE = new Schema(CODE, TIME, RESULTS);

    private XaAdminSchemas() {
    }
}
