package org.milena.broker.operation.finish;

import static org.milena.protocol.schema.FinishRecordSchemas.ACTION;
import static org.milena.protocol.schema.FinishRecordSchemas.END;
import static org.milena.protocol.schema.FinishRecordSchemas.ERROR;
import static org.milena.protocol.schema.FinishRecordSchemas.FINISHED;
import static org.milena.protocol.schema.FinishRecordSchemas.FROM;
import static org.milena.protocol.schema.FinishRecordSchemas.GROUP;
import static org.milena.protocol.schema.FinishRecordSchemas.HEADERS;
import static org.milena.protocol.schema.FinishRecordSchemas.IN_USE;
import static org.milena.protocol.schema.FinishRecordSchemas.KEY;
import static org.milena.protocol.schema.FinishRecordSchemas.MESSAGE;
import static org.milena.protocol.schema.FinishRecordSchemas.NAME;
import static org.milena.protocol.schema.FinishRecordSchemas.OFFSET;
import static org.milena.protocol.schema.FinishRecordSchemas.PARTITION;
import static org.milena.protocol.schema.FinishRecordSchemas.RECORDS;
import static org.milena.protocol.schema.FinishRecordSchemas.REQUEST;
import static org.milena.protocol.schema.FinishRecordSchemas.RESPONSE;
import static org.milena.protocol.schema.FinishRecordSchemas.TARGET;
import static org.milena.protocol.schema.FinishRecordSchemas.TARGET_PARTITION;
import static org.milena.protocol.schema.FinishRecordSchemas.TOPIC;
import static org.milena.protocol.schema.FinishRecordSchemas.VALUE;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.DeadLetterBatch.Letter;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.share.QueueBrowser.Claim;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;
import org.milena.protocol.schema.FinishRecordSchemas.Action;

/** Reads and writes the messages of FinishRecords. */
public final class FinishMessages {

    /** A message may quote a group id and a topic name, each of which may be as long as a string on the wire can be. */
    private static final int MAX_MESSAGE_LENGTH = 4_000;

    /**
     * The fields of a request, other than its records.
     *
     * @param action          null if it is unknown
     * @param target          null if there are no copies
     * @param targetPartition -1 to choose it by the first copy's key
     */
    public record Request(Action action, String group, TopicPartition source, String target, int targetPartition) {
    }

    private FinishMessages() {
    }

    public static StructMessage request(Request request, List<Letter> records) {
        Struct struct = new Struct(REQUEST).set(ACTION.name, (byte) request.action.ordinal()).set(GROUP.name, request.group)
                .set(TOPIC.name, request.source.topic()).set(PARTITION.name, request.source.partition()).set(TARGET.name, request.target)
                .set(TARGET_PARTITION.name, request.targetPartition);
        return new StructMessage(PrivateApiKey.FINISH_RECORDS,
                struct.set(RECORDS.name, records.stream().map(record -> write(record, struct.instance(RECORDS.name))).toArray()));
    }

    private static Struct write(Letter record, Struct struct) {
        NewRecord copy = record.copy() == null ? new NewRecord(-1, null, null, null, List.of()) : record.copy();
        Object[] headers = copy.headers().stream()
                .map(header -> struct.instance(HEADERS.name).set(NAME.name, header.name()).set(VALUE.name, Utils.wrapNullable(header.value())))
                .toArray();
        return struct.set(OFFSET.name, record.offset()).set(FROM.name, record.from()).set(END.name, record.end())
                .set(KEY.name, Utils.wrapNullable(copy.key())).set(VALUE.name, Utils.wrapNullable(copy.value())).set(HEADERS.name, headers);
    }

    static Request request(StructMessage message) {
        Struct struct = message.struct();
        byte ordinal = (Byte) struct.get(ACTION.name);
        return new Request(ordinal < 0 || ordinal >= Action.values().length ? null : Action.values()[ordinal], struct.getString(GROUP.name),
                new TopicPartition(struct.getString(TOPIC.name), struct.getInt(PARTITION.name)), struct.getString(TARGET.name),
                struct.getInt(TARGET_PARTITION.name));
    }

    static List<Long> offsets(StructMessage request) {
        return structs(request.struct(), RECORDS).map(record -> record.getLong(OFFSET.name)).toList();
    }

    /** The records share no memory with the request. */
    static List<Letter> records(StructMessage request) {
        return structs(request.struct(), RECORDS).map(record -> new Letter(record.getLong(OFFSET.name), record.getLong(FROM.name),
                record.getLong(END.name), copy(record))).toList();
    }

    private static NewRecord copy(Struct record) {
        return new NewRecord(-1, null, bytes(record, KEY), bytes(record, VALUE),
                structs(record, HEADERS).map(header -> new Header(header.getString(NAME.name), bytes(header, VALUE))).toList());
    }

    private static Stream<Struct> structs(Struct struct, Field array) {
        return Arrays.stream(struct.getArray(array.name)).map(Struct.class::cast);
    }

    private static byte[] bytes(Struct struct, Field field) {
        return Utils.toNullableArray((ByteBuffer) struct.get(field.name));
    }

    static StructMessage response(Claim finished) {
        return new StructMessage(PrivateApiKey.FINISH_RECORDS, new Struct(RESPONSE).set(ERROR.name, Errors.NONE.code())
                .set(MESSAGE.name, finished.refusal()).set(FINISHED.name, finished.offsets().toArray()).set(IN_USE.name, finished.inUse()));
    }

    static StructMessage errorResponse(Throwable failure) {
        ApiError error = ApiError.fromThrowable(failure);
        String message = error.messageWithFallback().length() > MAX_MESSAGE_LENGTH ? null : error.message();
        StructMessage response = response(new Claim(List.of(), 0, message));
        response.struct().set(ERROR.name, error.error().code());
        return response;
    }

    /** Whether the records may have been finished in spite of this error. */
    static boolean isUndecided(Errors error) {
        return error == Errors.REQUEST_TIMED_OUT || error == Errors.BROKER_NOT_AVAILABLE;
    }

    public static Errors error(StructMessage response) {
        return Errors.forCode(response.struct().getShort(ERROR.name));
    }

    /** @throws org.apache.kafka.common.errors.ApiException the response's error */
    static Claim finished(StructMessage response) {
        Struct struct = response.struct();
        Failures.check(error(response).code(), struct.getString(MESSAGE.name));
        return new Claim(Arrays.stream(struct.getArray(FINISHED.name)).map(Long.class::cast).toList(), struct.getInt(IN_USE.name),
                struct.getString(MESSAGE.name));
    }
}
