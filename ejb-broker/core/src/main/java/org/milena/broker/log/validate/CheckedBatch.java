package org.milena.broker.log.validate;

import java.nio.ByteBuffer;
import org.apache.kafka.common.TopicPartition;

/**
 * A client's batch that has passed every check of {@link RecordValidator}, which alone creates it. A log appends it without reading its records
 * again, unless the topic's config has changed since. It can be appended once.
 */
public final class CheckedBatch {

    final TopicPartition partition;
    final ValidationConfig config;
    /** The source, or the batch in the topic's codec. */
    final ByteBuffer validated;
    final long maxTimestamp;
    private final ByteBuffer source;

    CheckedBatch(TopicPartition partition, ValidationConfig config, ByteBuffer source, ByteBuffer validated, long maxTimestamp) {
        this.partition = partition;
        this.config = config;
        this.source = source;
        this.validated = validated;
        this.maxTimestamp = maxTimestamp;
    }

    /** The batch as the client sent it. */
    public ByteBuffer source() {
        return source;
    }

    /** The heap that it holds besides the request. */
    public int recompressedBytes() {
        return validated == source ? 0 : validated.capacity();
    }
}
