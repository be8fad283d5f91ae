package org.milena.broker.network.peer;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.network.Envelope;
import org.milena.protocol.ClientSoftware;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/**
 * A request to another broker, encoded, and the way back to whoever waits for its answer.
 *
 * @param key     of its API
 * @param number  by which the answer is known; no other request under way has it
 * @param frame   with its size
 * @param envelope the same request with its principal, for a broker that serves envelopes; null for a request of this broker's own
 * @param lane    whom it may share a connection with
 * @param due     by {@link System#nanoTime}: without an answer until then it fails
 * @param reader  of the answer without its header
 * @param consumed completes when the response's memory may be reused; null if the caller may keep it
 */
record Call<T>(String name, short key, int number, ByteBuffer frame, ByteBuffer envelope, Lane lane, long due, short responseHeaderVersion,
               Function<ByteBuffer, T> reader, CompletableFuture<T> answer, CompletionStage<?> consumed) {

    private static final AtomicInteger NUMBERS = new AtomicInteger();

    /** Answers come in the order of the requests: none may stand behind one that waits for what it brings. */
    enum Lane {
        /** Waits at the other broker for records to come: shares with nobody. */
        FETCH,
        /** Is answered without a request to a third; see {@link PrivateApiKey#isDirect}. */
        DIRECT,
        /** See {@link PrivateApiKey#CACHE_PACKET}. */
        CACHE,
        /** May wait for an AddPartitionsToTxn request from the receiver, so such requests must never queue behind it. */
        SHARE_STATE,
        /** All others: may wait for those before. */
        ANY
    }

    static Call<ApiMessage> of(ApiKeys api, short version, ApiMessage request, long due) {
        int number = NUMBERS.getAndIncrement();
        return new Call<>(api.name, api.id, number, frame(number, api.id, version, api.requestHeaderVersion(version), request), null,
                api == ApiKeys.FETCH ? Lane.FETCH : Lane.ANY, due,
                api.responseHeaderVersion(version), bytes -> {
                    ApiMessage answer = api.messageType.newResponse();
                    answer.read(new ByteBufferAccessor(bytes), version);
                    return answer;
                }, new CompletableFuture<>(), null);
    }

    static Call<Struct> of(PrivateApiKey api, Struct request, long due) {
        int number = NUMBERS.getAndIncrement();
        short version = api.versionOf(request);
        return new Call<>(api.apiName(), api.id(), number,
                frame(number, api.id(), version, PrivateApiKey.REQUEST_HEADER_VERSION, new StructMessage(api, request)), null,
                laneOf(api), due,
                PrivateApiKey.RESPONSE_HEADER_VERSION, api.responseSchema(version)::read, new CompletableFuture<>(), null);
    }

    private static Lane laneOf(PrivateApiKey api) {
        return switch (api) {
            case CACHE_PACKET -> Lane.CACHE;
            case UPDATE_SHARE_STATE -> Lane.SHARE_STATE;
            default -> api.isDirect() ? Lane.DIRECT : Lane.ANY;
        };
    }

    Call<T> onBehalfOf(Principal principal) {
        PrivateApiKey api = PrivateApiKey.ENVELOPE;
        Struct request = new Envelope(principal, frame.slice(Integer.BYTES, frame.remaining() - Integer.BYTES)).toStruct();
        ByteBuffer wrapped = frame(number, api.id(), api.versionOf(request), PrivateApiKey.REQUEST_HEADER_VERSION, new StructMessage(api, request));
        return new Call<>(name, key, number, frame, wrapped, lane, due, responseHeaderVersion, reader, answer, consumed);
    }

    Call<T> pooledUntil(CompletionStage<?> done) {
        return new Call<>(name, key, number, frame, envelope, lane, due, responseHeaderVersion, reader, answer, done);
    }

    private static ByteBuffer frame(int number, short api, short version, short headerVersion, Message body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(api).setRequestApiVersion(version).setCorrelationId(number)
                .setClientId(ClientSoftware.BROKER.softwareName());
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        header.addSize(size, cache, headerVersion);
        body.addSize(size, cache, version);
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size.totalSize());
        frame.putInt(size.totalSize());
        ByteBufferAccessor out = new ByteBufferAccessor(frame);
        header.write(out, cache, headerVersion);
        body.write(out, cache, version);
        return frame.flip();
    }

    /**
     * @param bytes the answer with its header; byte fields of the answer are slices of it
     * @throws RuntimeException it is none to this request
     */
    void answered(ByteBuffer bytes) {
        ResponseHeaderData header = new ResponseHeaderData(new ByteBufferAccessor(bytes), responseHeaderVersion);
        if (header.correlationId() != number) {
            throw new IllegalStateException("The response to " + name + " has correlation id " + header.correlationId() + " instead of " + number);
        }
        answer.complete(reader.apply(bytes));
    }

    void fail(RuntimeException why) {
        answer.completeExceptionally(why);
    }
}
