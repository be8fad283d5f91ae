package org.milena.broker.cache;

import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/**
 * The key of a {@link Chunk}, a run of cached record batches, in a {@link ChunkStore}. The key is derived from the chunk's content, so a replica that
 * has different bytes at the same offsets uses a different key.
 *
 * @param firstOffset negative for a piece of a remote chunk, see {@link RemoteBytes.InStore#pieceKey}
 * @param length      the total size of the chunk's batches in bytes; the value in a store may be longer because of padding
 * @param fingerprint a hash of the leader epochs and checksums of the chunk's batches
 */
public record ChunkKey(Uuid topicId, int partition, long firstOffset, int length, long fingerprint) {

    private static final int BYTES = 40;

    boolean isRemotePiece() {
        return firstOffset < 0;
    }

    public byte[] encode() {
        return ByteBuffer.allocate(BYTES).putLong(topicId.getMostSignificantBits()).putLong(topicId.getLeastSignificantBits()).putInt(partition)
                .putLong(firstOffset).putInt(length).putLong(fingerprint).array();
    }

    public static ChunkKey decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new ChunkKey(new Uuid(in.getLong(), in.getLong()), in.getInt(), in.getLong(), in.getInt(), in.getLong());
    }
}
