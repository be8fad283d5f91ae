package org.milena.broker.cache;

import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;

/**
 * The name of a chunk in a store. It follows from the chunk's content, so that a replica which puts other bytes for the same offsets uses another
 * name.
 *
 * @param length      bytes of its batches; the value in a store may be padded
 * @param fingerprint of the leader epochs and checksums of its batches
 */
public record ChunkKey(Uuid topicId, int partition, long firstOffset, int length, long fingerprint) {

    private static final int BYTES = 40;

    public byte[] encode() {
        return ByteBuffer.allocate(BYTES).putLong(topicId.getMostSignificantBits()).putLong(topicId.getLeastSignificantBits()).putInt(partition)
                .putLong(firstOffset).putInt(length).putLong(fingerprint).array();
    }

    public static ChunkKey decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new ChunkKey(new Uuid(in.getLong(), in.getLong()), in.getInt(), in.getLong(), in.getInt(), in.getLong());
    }
}
