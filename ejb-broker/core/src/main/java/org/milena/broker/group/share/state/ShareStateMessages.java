package org.milena.broker.group.share.state;

import static org.milena.protocol.schema.ShareStateSchemas.ACTION;
import static org.milena.protocol.schema.ShareStateSchemas.ATTEMPT;
import static org.milena.protocol.schema.ShareStateSchemas.DELIVERY_COUNT;
import static org.milena.protocol.schema.ShareStateSchemas.DUE;
import static org.milena.protocol.schema.ShareStateSchemas.ERROR;
import static org.milena.protocol.schema.ShareStateSchemas.FINISHED;
import static org.milena.protocol.schema.ShareStateSchemas.FIRST_OFFSET;
import static org.milena.protocol.schema.ShareStateSchemas.GROUP;
import static org.milena.protocol.schema.ShareStateSchemas.LAST_OFFSET;
import static org.milena.protocol.schema.ShareStateSchemas.LEADER_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.LOG_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.MAY_PAGE;
import static org.milena.protocol.schema.ShareStateSchemas.MESSAGE;
import static org.milena.protocol.schema.ShareStateSchemas.OFFSET;
import static org.milena.protocol.schema.ShareStateSchemas.PAGE;
import static org.milena.protocol.schema.ShareStateSchemas.PAGES;
import static org.milena.protocol.schema.ShareStateSchemas.PARTITION;
import static org.milena.protocol.schema.ShareStateSchemas.PENDING;
import static org.milena.protocol.schema.ShareStateSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.ShareStateSchemas.RANGES;
import static org.milena.protocol.schema.ShareStateSchemas.RESPONSE;
import static org.milena.protocol.schema.ShareStateSchemas.RESPONSE_V1;
import static org.milena.protocol.schema.ShareStateSchemas.RESPONSE_V2;
import static org.milena.protocol.schema.ShareStateSchemas.SKIPPED;
import static org.milena.protocol.schema.ShareStateSchemas.STATE_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.TOPIC;
import static org.milena.protocol.schema.ShareStateSchemas.TOPIC_ID;
import static org.milena.protocol.schema.ShareStateSchemas.TRANSACTIONAL_ID;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.schema.ShareStateSchemas.Action;

/** Converts between the messages of UpdateShareState and the calls of a {@link ShareStateStore}. */
public final class ShareStateMessages {

    /** A message may quote a group id, and must fit into a string field. */
    private static final int MAX_MESSAGE_CHARS = 1_000;

    private ShareStateMessages() {
    }

    // ---- the sender

    /** @param schema of the version to send; version 0 has no due times */
    static Struct request(Schema schema, Action action, ShareKey key, int leaderEpoch, long stateEpoch, long offset, List<StateRange> ranges) {
        Struct request = new Struct(schema).set(ACTION.name, (byte) action.ordinal()).set(GROUP.name, key.groupId())
                .set(TOPIC_ID.name, key.topicId()).set(PARTITION.name, key.partition()).set(LEADER_EPOCH.name, leaderEpoch)
                .set(STATE_EPOCH.name, stateEpoch).set(OFFSET.name, offset).set(PRODUCER_ID.name, -1L).set(PRODUCER_EPOCH.name, (short) -1);
        setAttempt(request, null);
        return withRanges(isV1(request) ? request.set(SKIPPED.name, 0L).set(MAY_PAGE.name, false) : request, ranges);
    }

    static Struct request(Schema schema, ShareKey key, int leaderEpoch, long stateEpoch, StateUpdate update) {
        Struct request = request(schema, Action.WRITE, key, leaderEpoch, stateEpoch, update.startOffset(), update.changes());
        setAttempt(request, update.attempt());
        return isV1(request) ? request.set(SKIPPED.name, update.skipped()).set(MAY_PAGE.name, update.mayPage()) : request;
    }

    static Struct request(Schema schema, ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        return request(schema, Action.ACKNOWLEDGE, key, leaderEpoch, stateEpoch, -1, ack.ranges()).set(TOPIC.name, ack.topic())
                .set(TRANSACTIONAL_ID.name, ack.transactionalId()).set(PRODUCER_ID.name, ack.producerId())
                .set(PRODUCER_EPOCH.name, ack.producerEpoch());
    }

    /** @throws org.apache.kafka.common.errors.ApiException if the response is an error */
    static ShareState state(Struct response) {
        checkError(response);
        List<PendingRange> pending = structs(response, PENDING).map(each -> new PendingRange(each.getLong(FIRST_OFFSET.name),
                each.getLong(LAST_OFFSET.name), each.getInt(DELIVERY_COUNT.name), each.getLong(PRODUCER_ID.name))).toList();
        return new ShareState(response.getLong(STATE_EPOCH.name), response.getInt(LOG_EPOCH.name), response.getLong(OFFSET.name), ranges(response),
                pending, StatePages.NONE, skipped(response), attempt(response));
    }

    /** @throws org.apache.kafka.common.errors.ApiException if the response is an error */
    static StatePages.Slice pages(Struct response) {
        checkError(response);
        NavigableMap<Long, StatePage> pages = new TreeMap<>();
        structs(response, PAGES).forEach(each -> pages.put(each.getLong(FIRST_OFFSET.name), StatePage.decode((ByteBuffer) each.get(PAGE.name))));
        return new StatePages.Slice(pages, response.getLong(OFFSET.name));
    }

    private static void checkError(Struct response) {
        Errors error = Errors.forCode(response.getShort(ERROR.name));
        if (error != Errors.NONE) {
            throw error.exception(response.getString(MESSAGE.name));
        }
    }

    // ---- the coordinator

    /** Carries out a request. The future always completes with a response. */
    public static CompletableFuture<Struct> serve(LocalShareStateStore store, Struct request) {
        Schema schema = isV2(request) ? RESPONSE_V2 : isV1(request) ? RESPONSE_V1 : RESPONSE;
        CompletableFuture<Struct> result;
        try {
            result = call(store, request, schema);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            result = CompletableFuture.failedFuture(new InvalidRequestException(e.getMessage()));
        }
        return result.exceptionally(error -> response(schema, Errors.maybeUnwrapException(error)));
    }

    private static CompletableFuture<Struct> call(LocalShareStateStore store, Struct request, Schema schema) {
        int action = (Byte) request.get(ACTION.name);
        if (action < 0 || action > (isV1(request) ? Action.READ_PAGES : Action.ACKNOWLEDGE).ordinal()) {
            throw new IllegalArgumentException("Unknown action " + action);
        }
        ShareKey key = new ShareKey(request.getString(GROUP.name), (Uuid) request.get(TOPIC_ID.name), request.getInt(PARTITION.name));
        int leaderEpoch = request.getInt(LEADER_EPOCH.name);
        long stateEpoch = request.getLong(STATE_EPOCH.name);
        long offset = request.getLong(OFFSET.name);
        Function<ShareState, Struct> withState = state -> response(schema, state);
        Function<Void, Struct> withoutState = done -> response(schema, ShareState.UNINITIALIZED);
        return switch (Action.values()[action]) {
            case READ -> (isV1(request) ? store.read(key, leaderEpoch, ranges(request)) : store.readWithoutPages(key, leaderEpoch))
                    .thenApply(withState);
            case INITIALIZE -> store.initialize(key, leaderEpoch, offset).thenApply(withState);
            case RECONCILE -> store.reconcile(key, leaderEpoch, stateEpoch, offset).thenApply(withState);
            case WRITE -> store.write(key, leaderEpoch, stateEpoch, new StateUpdate(offset, ranges(request), skipped(request),
                    isV1(request) && (Boolean) request.get(MAY_PAGE.name), attempt(request))).thenApply(withoutState);
            case ACKNOWLEDGE -> store.acknowledge(key, leaderEpoch, stateEpoch, acknowledgement(request)).thenApply(withoutState);
            case READ_PAGES -> store.readPages(key, leaderEpoch, stateEpoch, offset).thenApply(slice -> response(schema, slice));
        };
    }

    private static TransactionalAck acknowledgement(Struct request) {
        String transactionalId = request.getString(TRANSACTIONAL_ID.name);
        String topic = request.getString(TOPIC.name);
        if (transactionalId == null || topic == null) {
            throw new IllegalArgumentException("A transactional acknowledgement needs a transactional id and a topic");
        }
        return new TransactionalAck(transactionalId, request.getLong(PRODUCER_ID.name), request.getShort(PRODUCER_EPOCH.name), topic,
                ranges(request));
    }

    private static Struct response(Schema schema, ShareState state) {
        Struct response = new Struct(schema).set(ERROR.name, Errors.NONE.code()).set(STATE_EPOCH.name, state.stateEpoch())
                .set(LOG_EPOCH.name, state.logEpoch()).set(OFFSET.name, state.startOffset());
        if (isV1(response)) {
            response.set(SKIPPED.name, state.skipped()).set(PAGES.name, new Object[0]);
        }
        setAttempt(response, state.attempt());
        return withRanges(response, state.ranges()).set(PENDING.name, state.pending().stream().map(range -> response.instance(PENDING.name)
                .set(FIRST_OFFSET.name, range.firstOffset()).set(LAST_OFFSET.name, range.lastOffset())
                .set(DELIVERY_COUNT.name, range.deliveryCount()).set(PRODUCER_ID.name, range.producerId())).toArray());
    }

    private static Struct response(Schema schema, StatePages.Slice slice) {
        Struct response = response(schema, ShareState.UNINITIALIZED).set(OFFSET.name, slice.nextOffset());
        return response.set(PAGES.name, slice.pages().entrySet().stream()
                .map(page -> response.instance(PAGES.name).set(FIRST_OFFSET.name, page.getKey()).set(PAGE.name, page.getValue().bytes())).toArray());
    }

    private static Struct response(Schema schema, Throwable error) {
        String message = error.getMessage();
        return response(schema, ShareState.UNINITIALIZED).set(ERROR.name, Errors.forException(error).code())
                .set(MESSAGE.name, message == null ? null : message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)));
    }

    // ---- fields of both

    private static boolean isV2(Struct message) {
        return message.schema().get(ATTEMPT.name) != null;
    }

    private static void setAttempt(Struct message, DeadLetterAttempt attempt) {
        if (isV2(message)) {
            message.set(ATTEMPT.name, ByteBuffer.wrap(attempt == null ? new byte[0] : ShareStateCodec.encode(attempt)));
        }
    }

    private static DeadLetterAttempt attempt(Struct message) {
        return isV2(message) ? ShareStateCodec.attempt(((ByteBuffer) message.get(ATTEMPT.name)).duplicate()) : null;
    }

    /** Also true for later versions. */
    private static boolean isV1(Struct message) {
        return message.schema().get(SKIPPED.name) != null;
    }

    private static long skipped(Struct message) {
        return isV1(message) ? message.getLong(SKIPPED.name) : 0;
    }

    private static Struct withRanges(Struct message, List<StateRange> ranges) {
        boolean dueTimes = isV1(message);
        return message.set(RANGES.name, ranges.stream().map(range -> {
            Struct struct = message.instance(RANGES.name).set(FIRST_OFFSET.name, range.firstOffset()).set(LAST_OFFSET.name, range.lastOffset())
                    .set(FINISHED.name, range.finished()).set(DELIVERY_COUNT.name, range.deliveryCount());
            return dueTimes ? struct.set(DUE.name, range.dueMs()) : struct;
        }).toArray());
    }

    private static List<StateRange> ranges(Struct message) {
        boolean dueTimes = isV1(message);
        return structs(message, RANGES).map(each -> new StateRange(each.getLong(FIRST_OFFSET.name), each.getLong(LAST_OFFSET.name),
                (Boolean) each.get(FINISHED.name), each.getInt(DELIVERY_COUNT.name), dueTimes ? each.getLong(DUE.name) : 0)).toList();
    }

    private static Stream<Struct> structs(Struct message, Field array) {
        return Arrays.stream(message.getArray(array.name)).map(Struct.class::cast);
    }
}
