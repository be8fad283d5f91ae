package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** TakeRecoveryPoint: one step of a round in which the controller has the leaders hold their high watermarks and upload their records. */
public final class RecoveryPointSchemas {

    public static final Field ROUND = new Field("round", Type.INT64, "Chosen by the controller");
    public static final Field STEP = new Field("step", Type.INT8, "0 prepare, 1 hold, 2 release, 3 upload");
    public static final Field CONTENT = new Field("content", Type.BYTES, "The step's argument or result, encoded as in the bucket's objects");
    public static final Field ERROR = new Field("error_message", Type.NULLABLE_STRING, "Why the step has failed; null if it has not");

    public static final Schema REQUEST = new Schema(ROUND, STEP, CONTENT);
    public static final Schema RESPONSE = new Schema(ERROR, CONTENT);

    private RecoveryPointSchemas() {
    }
}
