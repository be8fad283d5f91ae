package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** AppendSchemaRecords: a conditional append to the schema registry's topic. */
public final class SchemaTopicSchemas {

    public static final Field TOPIC_ID = new Field("topic_id", Type.UUID);
    public static final Field EXPECTED_END = new Field("expected_end", Type.INT64, "The batch is appended only if this is the log end offset");
    public static final Field BATCH = new Field("batch", Type.BYTES, "One record batch");
    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);
    public static final Field APPENDED = new Field("appended", Type.BOOLEAN, "False if the log ends at another offset");

    public static final Schema REQUEST = new Schema(TOPIC_ID, EXPECTED_END, BATCH);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE, APPENDED);

    private SchemaTopicSchemas() {
    }
}
