package org.milena.broker.group.share.state;

import static org.milena.protocol.schema.ShareStateSchemas.ACTION;
import static org.milena.protocol.schema.ShareStateSchemas.DELIVERY_COUNT;
import static org.milena.protocol.schema.ShareStateSchemas.ERROR;
import static org.milena.protocol.schema.ShareStateSchemas.FINISHED;
import static org.milena.protocol.schema.ShareStateSchemas.FIRST_OFFSET;
import static org.milena.protocol.schema.ShareStateSchemas.GROUP;
import static org.milena.protocol.schema.ShareStateSchemas.LAST_OFFSET;
import static org.milena.protocol.schema.ShareStateSchemas.LEADER_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.LOG_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.MESSAGE;
import static org.milena.protocol.schema.ShareStateSchemas.OFFSET;
import static org.milena.protocol.schema.ShareStateSchemas.PARTITION;
import static org.milena.protocol.schema.ShareStateSchemas.PENDING;
import static org.milena.protocol.schema.ShareStateSchemas.PRODUCER_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.PRODUCER_ID;
import static org.milena.protocol.schema.ShareStateSchemas.RANGES;
import static org.milena.protocol.schema.ShareStateSchemas.REQUEST;
import static org.milena.protocol.schema.ShareStateSchemas.RESPONSE;
import static org.milena.protocol.schema.ShareStateSchemas.STATE_EPOCH;
import static org.milena.protocol.schema.ShareStateSchemas.TOPIC;
import static org.milena.protocol.schema.ShareStateSchemas.TOPIC_ID;
import static org.milena.protocol.schema.ShareStateSchemas.TRANSACTIONAL_ID;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.schema.ShareStateSchemas.Action;

/** Converts between the messages of UpdateShareState and the calls of a {@link ShareStateStore}. */
public final class ShareStateMessages {

    /** A message may quote a group id, and must fit into a string field. */
    private static final int MAX_MESSAGE_CHARS = 1_000;

    private ShareStateMessages() {
    }

    // ---- the sender

    static Struct request(Action action, ShareKey key, int leaderEpoch, long stateEpoch, long offset, List<StateRange> ranges) {
        Struct request = new Struct(REQUEST).set(ACTION.name, (byte) action.ordinal()).set(GROUP.name, key.groupId())
                .set(TOPIC_ID.name, key.topicId()).set(PARTITION.name, key.partition()).set(LEADER_EPOCH.name, leaderEpoch)
                .set(STATE_EPOCH.name, stateEpoch).set(OFFSET.name, offset).set(PRODUCER_ID.name, -1L).set(PRODUCER_EPOCH.name, (short) -1);
        return withRanges(request, ranges);
    }

    static Struct request(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        return request(Action.ACKNOWLEDGE, key, leaderEpoch, stateEpoch, -1, ack.ranges()).set(TOPIC.name, ack.topic())
                .set(TRANSACTIONAL_ID.name, ack.transactionalId()).set(PRODUCER_ID.name, ack.producerId())
                .set(PRODUCER_EPOCH.name, ack.producerEpoch());
    }

    /** @throws org.apache.kafka.common.errors.ApiException if the response is an error */
    static ShareState state(Struct response) {
        Errors error = Errors.forCode(response.getShort(ERROR.name));
        if (error != Errors.NONE) {
            throw error.exception(response.getString(MESSAGE.name));
        }
        List<PendingRange> pending = structs(response, PENDING).map(each -> new PendingRange(each.getLong(FIRST_OFFSET.name),
                each.getLong(LAST_OFFSET.name), each.getInt(DELIVERY_COUNT.name), each.getLong(PRODUCER_ID.name))).toList();
        return new ShareState(response.getLong(STATE_EPOCH.name), response.getInt(LOG_EPOCH.name), response.getLong(OFFSET.name), ranges(response),
                pending);
    }

    // ---- the coordinator

    /** Carries out a request. The future always completes with a response. */
    public static CompletableFuture<Struct> serve(ShareStateStore store, Struct request) {
        CompletableFuture<ShareState> result;
        try {
            result = call(store, request);
        } catch (IllegalArgumentException e) {
            result = CompletableFuture.failedFuture(new InvalidRequestException(e.getMessage()));
        }
        return result.handle((state, error) -> error == null ? response(state) : response(Errors.maybeUnwrapException(error)));
    }

    private static CompletableFuture<ShareState> call(ShareStateStore store, Struct request) {
        int action = (Byte) request.get(ACTION.name);
        if (action < 0 || action >= Action.values().length) {
            throw new IllegalArgumentException("Unknown action " + action);
        }
        ShareKey key = new ShareKey(request.getString(GROUP.name), (Uuid) request.get(TOPIC_ID.name), request.getInt(PARTITION.name));
        int leaderEpoch = request.getInt(LEADER_EPOCH.name);
        long stateEpoch = request.getLong(STATE_EPOCH.name);
        long offset = request.getLong(OFFSET.name);
        return switch (Action.values()[action]) {
            case READ -> store.read(key, leaderEpoch);
            case INITIALIZE -> store.initialize(key, leaderEpoch, offset);
            case RECONCILE -> store.reconcile(key, leaderEpoch, stateEpoch, offset);
            case WRITE -> store.write(key, leaderEpoch, stateEpoch, offset, ranges(request)).thenApply(done -> ShareState.UNINITIALIZED);
            case ACKNOWLEDGE -> store.acknowledge(key, leaderEpoch, stateEpoch, acknowledgement(request)).thenApply(done -> ShareState.UNINITIALIZED);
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

    private static Struct response(ShareState state) {
        Struct response = new Struct(RESPONSE).set(ERROR.name, Errors.NONE.code()).set(STATE_EPOCH.name, state.stateEpoch())
                .set(LOG_EPOCH.name, state.logEpoch()).set(OFFSET.name, state.startOffset());
        return withRanges(response, state.ranges()).set(PENDING.name, state.pending().stream().map(range -> response.instance(PENDING.name)
                .set(FIRST_OFFSET.name, range.firstOffset()).set(LAST_OFFSET.name, range.lastOffset())
                .set(DELIVERY_COUNT.name, range.deliveryCount()).set(PRODUCER_ID.name, range.producerId())).toArray());
    }

    private static Struct response(Throwable error) {
        String message = error.getMessage();
        return response(ShareState.UNINITIALIZED).set(ERROR.name, Errors.forException(error).code())
                .set(MESSAGE.name, message == null ? null : message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS)));
    }

    // ---- ranges

    private static Struct withRanges(Struct message, List<StateRange> ranges) {
        return message.set(RANGES.name, ranges.stream().map(range -> message.instance(RANGES.name).set(FIRST_OFFSET.name, range.firstOffset())
                .set(LAST_OFFSET.name, range.lastOffset()).set(FINISHED.name, range.finished()).set(DELIVERY_COUNT.name, range.deliveryCount()))
                .toArray());
    }

    private static List<StateRange> ranges(Struct message) {
        return structs(message, RANGES).map(each -> new StateRange(each.getLong(FIRST_OFFSET.name), each.getLong(LAST_OFFSET.name),
                (Boolean) each.get(FINISHED.name), each.getInt(DELIVERY_COUNT.name))).toList();
    }

    private static Stream<Struct> structs(Struct message, Field array) {
        return Arrays.stream(message.getArray(array.name)).map(Struct.class::cast);
    }
}
