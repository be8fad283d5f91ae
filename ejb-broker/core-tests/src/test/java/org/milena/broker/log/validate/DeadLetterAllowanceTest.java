package org.milena.broker.log.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.LogConfig;

/** Only the headers of a single dead letter may exceed {@code max.message.bytes} and {@code max.decompressed.message.bytes}. */
class DeadLetterAllowanceTest {

    private static final int LIMIT = 100_000;
    private static final int LARGEST_VALUE = LIMIT - 72;
    private static final String CAUSE = "milena.dead-letter.cause";

    private final Random random = new Random(1);
    private final RecordValidator validator = new RecordValidator();
    private Compression compression;
    private LogConfig config;

    @ParameterizedTest
    @CsvSource({"NONE,producer", "GZIP,producer", "SNAPPY,producer", "LZ4,producer", "ZSTD,producer", "GZIP,uncompressed", "NONE,lz4"})
    void theLimitAppliesToEverythingElse(CompressionType codec, String topicCodec) {
        compression = Compression.of(codec).build();
        config = LogConfigs.of(BrokerConfig.of(Map.of()), Map.of("max.message.bytes", "" + LIMIT, "compression.type", topicCodec), false);
        assertOnlyHeadersMayExceed(LARGEST_VALUE);
    }

    @ParameterizedTest
    @CsvSource({"GZIP,producer", "SNAPPY,producer", "LZ4,producer", "ZSTD,producer", "GZIP,uncompressed", "ZSTD,lz4"})
    void soDoesTheLimitOfTheDecompressedSize(CompressionType codec, String topicCodec) {
        compression = Compression.of(codec).build();
        config = LogConfigs.of(BrokerConfig.of(Map.of()), Map.of("max.decompressed.message.bytes", "" + LIMIT, "compression.type", topicCodec),
                false);
        assertOnlyHeadersMayExceed(LIMIT - 8);
    }

    private void assertOnlyHeadersMayExceed(int largestValue) {
        for (String name : new String[] {CAUSE, "milena.sql.error", "__connect.errors.exception.stacktrace"}) {
            assertThat(fits(record(largestValue, name, 30_000))).as(name).isTrue();
        }
        assertThat(fits(record(largestValue, "other", 1))).as("another header").isFalse();
        assertThat(fits(record(LIMIT + 1_000, CAUSE, 1))).as("a larger value").isFalse();
        assertThat(fits(record(largestValue, CAUSE, 34_000))).as("oversized headers").isFalse();
        assertThat(fits(record(largestValue, CAUSE, 1), record(1, CAUSE, 1))).as("two records").isFalse();
    }

    private SimpleRecord record(int valueBytes, String header, int headerBytes) {
        return new SimpleRecord(0, null, noise(valueBytes), new Header[] {new RecordHeader(header, noise(headerBytes))});
    }

    private byte[] noise(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private boolean fits(SimpleRecord... records) {
        ByteBuffer batch = MemoryRecords.withRecords(compression, records).buffer();
        ByteBuffer request = ByteBuffer.allocateDirect(7 + batch.remaining()).position(7).put(batch).position(7);
        try {
            validator.validate(new TopicPartition("dead", 0), request, ValidationMode.CLIENT, config, 0, 0, 0);
            return true;
        } catch (RecordTooLargeException | InvalidRecordException e) {
            assertThat(e).isInstanceOf(config.maxMessageBytes() == LIMIT ? RecordTooLargeException.class : InvalidRecordException.class);
            return false;
        }
    }
}
