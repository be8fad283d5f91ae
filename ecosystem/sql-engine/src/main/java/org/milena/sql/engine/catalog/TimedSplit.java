package org.milena.sql.engine.catalog;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.flink.core.io.SimpleVersionedSerializer;

/**
 * A partition's position with the highest event time read from it. Flink does not checkpoint watermarks, so without it, a window that was about to
 * close before a restart would stay open until the next record.
 */
final class TimedSplit extends KafkaPartitionSplit {

    private final long time;

    TimedSplit(KafkaPartitionSplit split, long time) {
        super(split.getTopicPartition(), split.getStartingOffset(), split.getStoppingOffset().orElse(NO_STOPPING_OFFSET));
        this.time = time;
    }

    static long timeOf(KafkaPartitionSplit split) {
        return split instanceof TimedSplit timed ? timed.time : PartitionClocks.NO_TIME;
    }

    /** Writes the time before Flink's own form of the split. Checkpoints contain this format. */
    record Serializer(SimpleVersionedSerializer<KafkaPartitionSplit> kafka) implements SimpleVersionedSerializer<KafkaPartitionSplit> {

        @Override
        public int getVersion() {
            return kafka.getVersion();
        }

        @Override
        public byte[] serialize(KafkaPartitionSplit split) throws IOException {
            byte[] bytes = kafka.serialize(split);
            return ByteBuffer.allocate(Long.BYTES + bytes.length).putLong(timeOf(split)).put(bytes).array();
        }

        @Override
        public KafkaPartitionSplit deserialize(int version, byte[] bytes) throws IOException {
            return new TimedSplit(kafka.deserialize(version, Arrays.copyOfRange(bytes, Long.BYTES, bytes.length)), ByteBuffer.wrap(bytes).getLong());
        }
    }
}
