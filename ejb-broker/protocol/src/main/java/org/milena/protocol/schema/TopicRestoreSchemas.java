package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/** RestoreTopic and ReportTopicRestore, which go to the controller. Error codes are Kafka's. */
public final class TopicRestoreSchemas {

    public static final Field POINT = new Field("point", Type.STRING, "The id of the recovery point", "");
    public static final Field SOURCE = new Field("source", Type.STRING, "The topic's name in the point", "");
    public static final Field NAME = new Field("name", Type.STRING, "The topic to create", "");
    public static final Field REPORT = new Field("report", Type.BYTES, "A broker's progress, encoded as in the bucket's objects");
    public static final Field ERROR = new Field("error_code", Type.INT16, "0 if there is no error");
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING, "Null if there is no error");

    public static final Schema REQUEST = new Schema(POINT, SOURCE, NAME);
    public static final Schema REPORT_REQUEST = new Schema(REPORT);
    public static final Schema RESPONSE = new Schema(ERROR, MESSAGE);

    private TopicRestoreSchemas() {
    }
}
