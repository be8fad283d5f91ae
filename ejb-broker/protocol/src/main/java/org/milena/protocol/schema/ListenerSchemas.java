package org.milena.protocol.schema;

import org.apache.kafka.common.protocol.types.ArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Type;

/**
 * ReportListener and DescribeListeners: the status of the listener methods that consume in a group. Both go to the group's coordinator. Within a
 * group, a listener is identified by its application, server and name. Error codes are Kafka's.
 */
public final class ListenerSchemas {

    /** The most characters of an application, server, listener name, method or state. */
    public static final int MAX_NAME_LENGTH = 255;
    /** The most characters of a last error. */
    public static final int MAX_ERROR_LENGTH = 1_000;

    public static final Field APPLICATION = new Field("application", Type.STRING);
    public static final Field SERVER = new Field("server", Type.STRING);
    public static final Field NAME = new Field("name", Type.STRING);
    public static final Field METHOD = new Field("method", Type.STRING);
    public static final Field STATE = new Field("state", Type.STRING, "Any text, so that a later connector can add states");
    public static final Field LAST_ERROR = new Field("last_error", Type.NULLABLE_STRING, "Null if there is none, or the caller may not read it");
    public static final Field LAST_ERROR_TIME = new Field("last_error_time_ms", Type.INT64, "By the application's clock; -1 if there is no error");
    public static final Field PROCESSED_RECORDS = new Field("processed_records", Type.INT64);
    public static final Field FAILED_DELIVERIES = new Field("failed_deliveries", Type.INT64);
    public static final Field DEAD_LETTERS = new Field("dead_letters", Type.INT64);
    public static final Field PROCESSING_TIME = new Field("processing_time_ms", Type.INT64);
    public static final Schema STATUS = new Schema(APPLICATION, SERVER, NAME, METHOD, STATE, LAST_ERROR, LAST_ERROR_TIME, PROCESSED_RECORDS,
            FAILED_DELIVERIES, DEAD_LETTERS, PROCESSING_TIME);

    public static final Field GROUP_ID = new Field("group_id", Type.STRING);
    public static final Field WITHDRAWN = new Field("withdrawn", Type.BOOLEAN, "If true, the coordinator removes the listener");
    public static final Field LISTENER = new Field("listener", STATUS);
    public static final Field LISTENERS = new Field("listeners", new ArrayOf(STATUS));
    public static final Field ERROR = new Field("error_code", Type.INT16);
    public static final Field MESSAGE = new Field("error_message", Type.NULLABLE_STRING);

    public static final Schema REPORT_REQUEST = new Schema(GROUP_ID, WITHDRAWN, LISTENER);
    public static final Schema REPORT_RESPONSE = new Schema(ERROR, MESSAGE);
    public static final Schema DESCRIBE_REQUEST = new Schema(GROUP_ID);
    public static final Schema DESCRIBE_RESPONSE = new Schema(ERROR, LISTENERS);

    private ListenerSchemas() {
    }

    /** Shortens a text to {@code maxLength} characters, of which the last is an ellipsis. Returns null for null. */
    public static String truncate(String text, int maxLength) {
        if (text == null || text.length() <= maxLength) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 2)) ? maxLength - 2 : maxLength - 1;
        return text.substring(0, end) + "…";
    }
}
