package org.milena.broker.cache.store;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.cache.RemoteChunks.Key;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.handler.Api;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.FetchCachedChunkRequestData;
import org.milena.protocol.message.FetchCachedChunkResponseData;

/** FetchCachedChunk, by which {@link PeerCaches} reads remote chunks from another broker. The receiver responds at once, from memory. */
public final class CachedChunkApi {

    /** A chunk is sent in parts of this size, so that no request occupies an event loop for longer than a consumer's fetch does. */
    static final int MAX_PART_BYTES = 256 << 10;

    private CachedChunkApi() {
    }

    /** Returns the request handler. Only brokers of this cluster may call it. */
    public static Api<FetchCachedChunkRequestData, ApiMessage> of(SegmentCache cache) {
        return Api.interBroker(PrivateApiKey.FETCH_CACHED_CHUNK,
                (context, request) -> context.reply(respond(cache, request)));
    }

    static FetchCachedChunkRequestData request(Key key, int from, int length) {
        return new FetchCachedChunkRequestData().setTopicId(key.topicId()).setPartition(key.partition()).setObjectId(key.objectId())
                .setPosition(key.position()).setChunkLength(key.length()).setChecksum(key.checksum())
                .setFrom(from).setLength(length);
    }

    static FetchCachedChunkResponseData respond(SegmentCache cache, FetchCachedChunkRequestData request) {
        Key key = new Key(request.topicId(), request.partition(), request.objectId(),
                request.position(), request.chunkLength(), request.checksum());
        int from = request.from();
        int length = request.length();
        boolean isValid = from >= 0 && length >= 0 && length <= MAX_PART_BYTES && (long) from + length <= key.length();
        byte[] part = isValid ? cache.readForPeer(key, from, length) : null;
        return new FetchCachedChunkResponseData().setErrorCode((isValid ? Errors.NONE : Errors.INVALID_REQUEST).code())
                .setBytes(part == null ? null : ByteBuffer.wrap(part));
    }

    /** Returns the part in a response, or null if the chunk is not cached. Throws the response's error. */
    static ByteBuffer part(FetchCachedChunkResponseData response) {
        Errors.forCode(response.errorCode()).maybeThrow();
        return response.bytes();
    }
}
