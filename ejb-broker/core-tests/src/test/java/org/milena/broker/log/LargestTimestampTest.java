package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.log.PartitionLog.TimestampedOffset;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;

/**
 * Tests a log in which compaction has removed the record with the largest timestamp, but has retained its empty batch to preserve the producer's
 * sequence number.
 */
class LargestTimestampTest {

    private static final long T = LogFixture.START_MS;
    private static final long AHEAD = T + 60_000;

    @TempDir
    private Path directory;
    private LogFixture fixture;

    @BeforeEach
    void compact() throws Exception {
        fixture = new LogFixture(new NioDisk(), directory);
        fixture.config = new LogConfig(2000, 604_800_000, 0, 10 << 20, 256, Long.MAX_VALUE, Long.MAX_VALUE, -1, 30_000, 60_000,
            true, true, 86_400_000, 0, Long.MAX_VALUE, 0.1, 1 << 20, 1, "producer", -1, 9, 3,
            TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false);
        fixture.open();
        fixture.manager.compactWith(LogCleaner.factory(() -> new CleanerSettings(1 << 20, 0.9, 8192, Double.MAX_VALUE),
                ms -> fixture.now.addAndGet(ms)));
        append(1, 0, AHEAD, "k", "by a clock that is ahead");
        append(2, 0, T + 10_000, "k", "newer value");
        append(2, 1, T + 5_000, "m", "other key");
        for (int i = 0; i < 20; i++) {
            append(3, i, T + i, "filler", "f".repeat(400));
        }
        assertThat(fixture.manager.cleanOnce(fixture.manager.directories().get(0))).isTrue();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void append(long producer, int sequence, long timestamp, String key, String value) {
        ByteBuffer batch = MemoryRecords.withIdempotentRecords(Compression.NONE, producer, (short) 0, sequence,
            new SimpleRecord(timestamp, key.getBytes(), value.getBytes())).buffer();
        fixture.log().append(batch, AppendOrigin.CLIENT, 0);
    }

    private void assertEmptyBatchIsIgnored() {
        long end = fixture.log().logEndOffset();
        assertThat(fixture.log().read(0, 1, end, true).startOffset()).as("the batch without its record").isZero();
        assertThat(fixture.log().offsetOfMaxTimestamp(end)).contains(new TimestampedOffset(T + 10_000, 1, 0));
        assertThat(fixture.log().offsetForTimestamp(T + 10_001, end)).isEmpty();
        assertThat(fixture.log().offsetForTimestamp(T + 5_001, end)).contains(new TimestampedOffset(T + 10_000, 1, 0));
    }

    private Path timeIndex() {
        return LogSegment.file(LogNames.directory(directory, LogFixture.TP), 0, LogSegment.TIME_INDEX);
    }

    @Test
    void theMaxTimestampComesFromTheRemainingRecords() {
        assertEmptyBatchIsIgnored();
        fixture.close();
        fixture.open();
        assertEmptyBatchIsIgnored();
    }

    @Test
    void theEmptyBatchIsIgnoredAfterTheIndexesAreRebuilt() throws Exception {
        fixture.close();
        Files.delete(timeIndex());
        fixture.open();
        assertEmptyBatchIsIgnored();
    }

    /** Kafka's log cleaner writes such time indexes. */
    @Test
    void theEmptyBatchIsIgnoredEvenIfTheTimeIndexHasItsTimestamp() throws Exception {
        fixture.close();
        Files.delete(timeIndex().resolveSibling(ManifestFile.NAME)); // as Kafka does
        Files.write(timeIndex(), ByteBuffer.allocate(12).putLong(AHEAD).putInt(0).array());
        fixture.open();
        assertEmptyBatchIsIgnored();
    }

    @Test
    void retentionUsesTheTimestampsOfTheRemainingRecords() throws Exception {
        fixture.now.set(T + 10_000 + 30_001);
        assertThat(fixture.log().enforceRetention(fixture.now.get(), fixture.log().logEndOffset())).isPositive();
        try (Stream<Path> files = Files.list(LogNames.directory(directory, LogFixture.TP))) {
            assertThat(files).doesNotContain(timeIndex());
        }
    }
}
