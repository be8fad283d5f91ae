package org.milena.broker.handler.group;

import static org.milena.protocol.schema.ListenerSchemas.APPLICATION;
import static org.milena.protocol.schema.ListenerSchemas.DEAD_LETTERS;
import static org.milena.protocol.schema.ListenerSchemas.ERROR;
import static org.milena.protocol.schema.ListenerSchemas.FAILED_DELIVERIES;
import static org.milena.protocol.schema.ListenerSchemas.GROUP_ID;
import static org.milena.protocol.schema.ListenerSchemas.LAST_ERROR;
import static org.milena.protocol.schema.ListenerSchemas.LAST_ERROR_TIME;
import static org.milena.protocol.schema.ListenerSchemas.LISTENER;
import static org.milena.protocol.schema.ListenerSchemas.LISTENERS;
import static org.milena.protocol.schema.ListenerSchemas.MESSAGE;
import static org.milena.protocol.schema.ListenerSchemas.METHOD;
import static org.milena.protocol.schema.ListenerSchemas.NAME;
import static org.milena.protocol.schema.ListenerSchemas.PROCESSED_RECORDS;
import static org.milena.protocol.schema.ListenerSchemas.PROCESSING_TIME;
import static org.milena.protocol.schema.ListenerSchemas.SERVER;
import static org.milena.protocol.schema.ListenerSchemas.STATE;
import static org.milena.protocol.schema.ListenerSchemas.WITHDRAWN;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.GroupListener;
import org.milena.protocol.schema.ListenerSchemas;

/** Reads and writes ReportListener and DescribeListeners. Reading truncates long texts and replaces negative counters with 0. */
public final class ListenerMessages {

    private ListenerMessages() {
    }

    /** The group of either request. */
    public static String groupId(Struct request) {
        return request.getString(GROUP_ID.name);
    }

    /** The error of either response. */
    public static Errors error(Struct response) {
        return Errors.forCode(response.getShort(ERROR.name));
    }

    static boolean isWithdrawn(Struct report) {
        return (Boolean) report.get(WITHDRAWN.name);
    }

    static GroupListener reported(Struct report) {
        return listener((Struct) report.get(LISTENER.name));
    }

    static Struct reportResponse(Errors error, String message) {
        return new Struct(ListenerSchemas.REPORT_RESPONSE).set(ERROR.name, error.code())
                .set(MESSAGE.name, ListenerSchemas.truncate(message, ListenerSchemas.MAX_ERROR_LENGTH));
    }

    public static Struct describeRequest(String groupId) {
        return new Struct(ListenerSchemas.DESCRIBE_REQUEST).set(GROUP_ID.name, groupId);
    }

    public static Struct describeResponse(Errors error, List<GroupListener> listeners) {
        return new Struct(ListenerSchemas.DESCRIBE_RESPONSE).set(ERROR.name, error.code())
                .set(LISTENERS.name, listeners.stream().map(ListenerMessages::status).toArray());
    }

    public static List<GroupListener> described(Struct response) {
        return Arrays.stream(response.getArray(LISTENERS.name)).map(status -> listener((Struct) status)).toList();
    }

    private static GroupListener listener(Struct status) {
        String error = ListenerSchemas.truncate(status.getString(LAST_ERROR.name), ListenerSchemas.MAX_ERROR_LENGTH);
        Instant errorTime = error == null ? null : Instant.ofEpochMilli(count(status, LAST_ERROR_TIME));
        return new GroupListener(name(status, APPLICATION), name(status, SERVER), name(status, NAME), name(status, METHOD), name(status, STATE),
                error, errorTime, count(status, PROCESSED_RECORDS), count(status, FAILED_DELIVERIES), count(status, DEAD_LETTERS),
                Duration.ofMillis(count(status, PROCESSING_TIME)));
    }

    private static String name(Struct status, Field field) {
        return ListenerSchemas.truncate(status.getString(field.name), ListenerSchemas.MAX_NAME_LENGTH);
    }

    /** A negative counter would fail the whole scrape of the metrics. */
    private static long count(Struct status, Field field) {
        return Math.max(0, status.getLong(field.name));
    }

    private static Struct status(GroupListener listener) {
        return new Struct(ListenerSchemas.STATUS).set(APPLICATION.name, listener.application()).set(SERVER.name, listener.server())
                .set(NAME.name, listener.name()).set(METHOD.name, listener.method()).set(STATE.name, listener.state())
                .set(LAST_ERROR.name, listener.lastError())
                .set(LAST_ERROR_TIME.name, listener.lastErrorTime() == null ? -1L : listener.lastErrorTime().toEpochMilli())
                .set(PROCESSED_RECORDS.name, listener.processedRecords()).set(FAILED_DELIVERIES.name, listener.failedDeliveries())
                .set(DEAD_LETTERS.name, listener.deadLetters()).set(PROCESSING_TIME.name, listener.processingTime().toMillis());
    }
}
