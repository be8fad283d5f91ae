package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** ListBrokerProblems: the conditions on one broker that need an operator. Enums travel by name. */
public final class ProblemSchemas {

    public static final Field KIND = new Field("kind", Type.STRING);
    public static final Field GROUP = new Field("group", Type.STRING);
    public static final Field TOPIC = new Field("topic", Type.STRING);
    public static final Field SUBJECT = new Field("subject", Type.STRING);
    public static final Field AMOUNT = new Field("amount", Type.INT64);
    public static final Field LIMIT = new Field("limit", Type.INT64);
    public static final Field DETAIL = new Field("detail", Type.STRING);
    public static final Field PROBLEMS = new Field("problems", new ArrayOf(new Schema(KIND, GROUP, TOPIC, SUBJECT, AMOUNT, LIMIT, DETAIL)));

    public static final Schema RESPONSE = new Schema(ActivitySchemas.GAP, PROBLEMS);

    private ProblemSchemas() {
    }
}
