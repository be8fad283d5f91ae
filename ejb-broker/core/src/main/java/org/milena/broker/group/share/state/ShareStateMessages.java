package org.milena.broker.group.share.state;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.message.MessageLimits;
import org.milena.protocol.message.Ordinals;
import org.milena.protocol.message.ShareStateAction;
import org.milena.protocol.message.UpdateShareStateRequestData;
import org.milena.protocol.message.UpdateShareStateRequestData.ChangedRange;
import org.milena.protocol.message.UpdateShareStateResponseData;
import org.milena.protocol.message.UpdateShareStateResponseData.StoredPage;
import org.milena.protocol.message.UpdateShareStateResponseData.StoredRange;
import org.milena.protocol.message.UpdateShareStateResponseData.TransactionalRange;

/** Converts between the messages of UpdateShareState and the calls of a {@link ShareStateStore}. */
public final class ShareStateMessages {

    private ShareStateMessages() {
    }

    // ---- the sender

    static UpdateShareStateRequestData request(ShareStateAction action, ShareKey key, int leaderEpoch, long stateEpoch, long offset,
                                               List<StateRange> ranges) {
        return new UpdateShareStateRequestData().setAction((byte) action.ordinal()).setGroupId(key.groupId()).setTopicId(key.topicId())
                .setPartition(key.partition()).setLeaderEpoch(leaderEpoch).setStateEpoch(stateEpoch).setOffset(offset)
                .setRanges(ranges.stream().map(range -> new ChangedRange().setFirstOffset(range.firstOffset()).setLastOffset(range.lastOffset())
                        .setFinished(range.finished()).setDeliveryCount(range.deliveryCount()).setDueMs(range.dueMs())).toList());
    }

    static UpdateShareStateRequestData request(ShareKey key, int leaderEpoch, long stateEpoch, StateUpdate update) {
        return request(ShareStateAction.WRITE, key, leaderEpoch, stateEpoch, update.startOffset(), update.changes())
                .setSkipped(update.skipped()).setMayPage(update.mayPage()).setDeadLetterAttempt(encode(update.attempt()));
    }

    static UpdateShareStateRequestData request(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck ack) {
        return request(ShareStateAction.ACKNOWLEDGE, key, leaderEpoch, stateEpoch, -1, ack.ranges()).setTopic(ack.topic())
                .setTransactionalId(ack.transactionalId()).setProducerId(ack.producerId()).setProducerEpoch(ack.producerEpoch());
    }

    /** @throws org.apache.kafka.common.errors.ApiException if the response is an error */
    static ShareState state(UpdateShareStateResponseData response) {
        checkError(response);
        List<StateRange> ranges = response.ranges().stream()
                .map(each -> new StateRange(each.firstOffset(), each.lastOffset(), each.finished(), each.deliveryCount(), each.dueMs())).toList();
        List<PendingRange> pending = response.pending().stream()
                .map(each -> new PendingRange(each.firstOffset(), each.lastOffset(), each.deliveryCount(), each.producerId())).toList();
        return new ShareState(response.stateEpoch(), response.logEpoch(), response.offset(), ranges, pending, StatePages.NONE, response.skipped(),
                ShareStateCodec.attempt(response.deadLetterAttempt().duplicate()));
    }

    /** @throws org.apache.kafka.common.errors.ApiException if the response is an error */
    static StatePages.Slice pages(UpdateShareStateResponseData response) {
        checkError(response);
        NavigableMap<Long, StatePage> pages = new TreeMap<>();
        response.pages().forEach(each -> pages.put(each.firstOffset(), StatePage.decode(each.page())));
        return new StatePages.Slice(pages, response.offset());
    }

    private static void checkError(UpdateShareStateResponseData response) {
        Errors error = Errors.forCode(response.errorCode());
        if (error != Errors.NONE) {
            throw error.exception(response.errorMessage());
        }
    }

    // ---- the coordinator

    /** Carries out a request. The future always completes with a response. */
    public static CompletableFuture<UpdateShareStateResponseData> serve(LocalShareStateStore store, UpdateShareStateRequestData request,
                                                                        short version) {
        CompletableFuture<UpdateShareStateResponseData> result;
        try {
            result = call(store, request, /* knowsPages */ version >= 1);
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            result = CompletableFuture.failedFuture(new InvalidRequestException(e.getMessage()));
        }
        return result.exceptionally(error -> response(Errors.maybeUnwrapException(error)));
    }

    private static CompletableFuture<UpdateShareStateResponseData> call(LocalShareStateStore store, UpdateShareStateRequestData request,
                                                                        boolean knowsPages) {
        ShareStateAction action = Ordinals.find(ShareStateAction.values(), request.action());
        if (action == null || action == ShareStateAction.READ_PAGES && !knowsPages) {
            throw new IllegalArgumentException("Unknown action " + request.action());
        }
        ShareKey key = new ShareKey(request.groupId(), request.topicId(), request.partition());
        int leaderEpoch = request.leaderEpoch();
        long stateEpoch = request.stateEpoch();
        long offset = request.offset();
        Function<Void, UpdateShareStateResponseData> withoutState = done -> response(ShareState.UNINITIALIZED);
        return switch (action) {
            case READ -> (knowsPages ? store.read(key, leaderEpoch, ranges(request)) : store.readWithoutPages(key, leaderEpoch))
                    .thenApply(ShareStateMessages::response);
            case INITIALIZE -> store.initialize(key, leaderEpoch, offset).thenApply(ShareStateMessages::response);
            case RECONCILE -> store.reconcile(key, leaderEpoch, stateEpoch, offset).thenApply(ShareStateMessages::response);
            case WRITE -> store.write(key, leaderEpoch, stateEpoch, new StateUpdate(offset, ranges(request), request.skipped(), request.mayPage(),
                    ShareStateCodec.attempt(request.deadLetterAttempt().duplicate()))).thenApply(withoutState);
            case ACKNOWLEDGE -> store.acknowledge(key, leaderEpoch, stateEpoch, acknowledgement(request)).thenApply(withoutState);
            case READ_PAGES -> store.readPages(key, leaderEpoch, stateEpoch, offset).thenApply(ShareStateMessages::response);
        };
    }

    private static List<StateRange> ranges(UpdateShareStateRequestData request) {
        return request.ranges().stream()
                .map(each -> new StateRange(each.firstOffset(), each.lastOffset(), each.finished(), each.deliveryCount(), each.dueMs())).toList();
    }

    private static TransactionalAck acknowledgement(UpdateShareStateRequestData request) {
        if (request.transactionalId() == null || request.topic() == null) {
            throw new IllegalArgumentException("A transactional acknowledgement needs a transactional id and a topic");
        }
        return new TransactionalAck(request.transactionalId(), request.producerId(), request.producerEpoch(), request.topic(), ranges(request));
    }

    private static UpdateShareStateResponseData response(ShareState state) {
        return new UpdateShareStateResponseData().setStateEpoch(state.stateEpoch()).setLogEpoch(state.logEpoch()).setOffset(state.startOffset())
                .setSkipped(state.skipped()).setDeadLetterAttempt(encode(state.attempt()))
                .setRanges(state.ranges().stream().map(range -> new StoredRange().setFirstOffset(range.firstOffset())
                        .setLastOffset(range.lastOffset()).setFinished(range.finished()).setDeliveryCount(range.deliveryCount())
                        .setDueMs(range.dueMs())).toList())
                .setPending(state.pending().stream().map(range -> new TransactionalRange().setFirstOffset(range.firstOffset())
                        .setLastOffset(range.lastOffset()).setDeliveryCount(range.deliveryCount()).setProducerId(range.producerId())).toList());
    }

    private static UpdateShareStateResponseData response(StatePages.Slice slice) {
        return response(ShareState.UNINITIALIZED).setOffset(slice.nextOffset()).setPages(slice.pages().entrySet().stream()
                .map(page -> new StoredPage().setFirstOffset(page.getKey()).setPage(page.getValue().bytes())).toList());
    }

    private static UpdateShareStateResponseData response(Throwable error) {
        return response(ShareState.UNINITIALIZED).setErrorCode(Errors.forException(error).code())
                .setErrorMessage(MessageLimits.truncate(error.getMessage(), MessageLimits.TEXT_CHARS));
    }

    private static ByteBuffer encode(DeadLetterAttempt attempt) {
        return ByteBuffer.wrap(attempt == null ? new byte[0] : ShareStateCodec.encode(attempt));
    }
}
