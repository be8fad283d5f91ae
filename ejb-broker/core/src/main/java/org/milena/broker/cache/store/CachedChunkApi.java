package org.milena.broker.cache.store;

import static org.milena.protocol.schema.CachedChunkSchemas.BYTES;
import static org.milena.protocol.schema.CachedChunkSchemas.CHECKSUM;
import static org.milena.protocol.schema.CachedChunkSchemas.CHUNK_LENGTH;
import static org.milena.protocol.schema.CachedChunkSchemas.ERROR;
import static org.milena.protocol.schema.CachedChunkSchemas.FROM;
import static org.milena.protocol.schema.CachedChunkSchemas.LENGTH;
import static org.milena.protocol.schema.CachedChunkSchemas.OBJECT_ID;
import static org.milena.protocol.schema.CachedChunkSchemas.PARTITION;
import static org.milena.protocol.schema.CachedChunkSchemas.POSITION;
import static org.milena.protocol.schema.CachedChunkSchemas.REQUEST;
import static org.milena.protocol.schema.CachedChunkSchemas.RESPONSE;
import static org.milena.protocol.schema.CachedChunkSchemas.TOPIC_ID;

import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.cache.RemoteChunks.Key;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.Routing;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** FetchCachedChunk, by which {@link PeerCaches} reads remote chunks from another broker. The receiver responds at once, from memory. */
public final class CachedChunkApi {

    /** A chunk is sent in parts of this size, so that no request occupies an event loop for longer than a consumer's fetch does. */
    static final int MAX_PART_BYTES = 256 << 10;

    private CachedChunkApi() {
    }

    /** Returns the request handler. Only brokers of this cluster may call it. */
    public static Api<StructMessage, StructMessage> of(SegmentCache cache) {
        return Api.interBroker(PrivateApiKey.FETCH_CACHED_CHUNK, Routing.addressed(),
                (context, request) -> context.reply(new StructMessage(PrivateApiKey.FETCH_CACHED_CHUNK, respond(cache, request.struct()))));
    }

    static Struct request(Key key, int from, int length) {
        return new Struct(REQUEST).set(TOPIC_ID.name, key.topicId()).set(PARTITION.name, key.partition()).set(OBJECT_ID.name, key.objectId())
                .set(POSITION.name, key.position()).set(CHUNK_LENGTH.name, key.length()).set(CHECKSUM.name, key.checksum())
                .set(FROM.name, from).set(LENGTH.name, length);
    }

    static Struct respond(SegmentCache cache, Struct request) {
        Key key = new Key((Uuid) request.get(TOPIC_ID.name), request.getInt(PARTITION.name), request.getLong(OBJECT_ID.name),
                request.getLong(POSITION.name), request.getInt(CHUNK_LENGTH.name), request.getInt(CHECKSUM.name));
        int from = request.getInt(FROM.name);
        int length = request.getInt(LENGTH.name);
        boolean isValid = from >= 0 && length >= 0 && length <= MAX_PART_BYTES && (long) from + length <= key.length();
        byte[] part = isValid ? cache.readForPeer(key, from, length) : null;
        return new Struct(RESPONSE).set(ERROR.name, (isValid ? Errors.NONE : Errors.INVALID_REQUEST).code())
                .set(BYTES.name, part == null ? null : ByteBuffer.wrap(part));
    }

    /** Returns the part in a response, or null if the chunk is not cached. Throws the response's error. */
    static ByteBuffer part(Struct response) {
        Errors.forCode(response.getShort(ERROR.name)).maybeThrow();
        return (ByteBuffer) response.get(BYTES.name);
    }
}
