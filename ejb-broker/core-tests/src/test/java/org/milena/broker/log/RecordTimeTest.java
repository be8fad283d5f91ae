package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@link PartitionLog#timestampFrom}, which shows how long the next record has been waiting for a consumer. */
class RecordTimeTest {

    private static final long T = LogFixture.START_MS;

    @TempDir
    private Path directory;
    private LogFixture fixture;

    @BeforeEach
    void open() throws Exception {
        fixture = new LogFixture(new NioDisk(), directory);
        open(2_000);
    }

    private void open(int segmentBytes) {
        fixture.config = LogFixture.config(segmentBytes);
        fixture.open();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void append(Compression compression, int bytes, long... timestamps) {
        ByteBuffer batch = MemoryRecords.withRecords(compression, IntStream.range(0, timestamps.length)
                .mapToObj(i -> new SimpleRecord(timestamps[i], null, new byte[bytes])).toArray(SimpleRecord[]::new)).buffer();
        fixture.log().append(batch, AppendOrigin.CLIENT, 0);
    }

    private long timestampAt(long offset) {
        return fixture.log().timestampFrom(offset, fixture.log().logEndOffset()).orElse(0);
    }

    @Test
    void theTimestampOfTheRecordAtTheOffsetIsReturned() {
        append(Compression.NONE, 10, T, T + 7, T + 5);
        append(Compression.gzip().build(), 10, T + 20, T + 30);
        assertThat(LongStream.range(0, 5).map(this::timestampAt).boxed()).containsExactly(T, T + 7, T + 5, T + 20, T + 30);
        assertThat(timestampAt(5)).as("no record at the log end offset").isZero();
        assertThat(fixture.log().timestampFrom(2, 2)).as("nothing below the bound").isEmpty();
    }

    @Test
    void theLookupCoversAllSegmentsFromTheLogStartOffset() {
        for (int i = 0; i < 20; i++) {
            append(Compression.NONE, 400, T + i);
        }
        assertThat(LongStream.range(0, 20).map(this::timestampAt).boxed()).containsExactlyElementsOf(LongStream.range(T, T + 20).boxed().toList());
        fixture.log().advanceLogStart(12);
        assertThat(timestampAt(3)).as("deleted records are skipped").isEqualTo(T + 12);
    }

    /** The timestamp is only displayed, which does not justify decoding a large batch. */
    @Test
    void aLargeBatchReportsTheTimestampOfItsFirstRecord() {
        fixture.close();
        open(1 << 20);
        append(Compression.NONE, 70_000, T, T + 7);
        assertThat(timestampAt(1)).isEqualTo(T);
    }

    @Test
    void transactionMarkersAreSkipped() {
        ByteBuffer batch = MemoryRecords.withTransactionalRecords(Compression.NONE, 1, (short) 0, 0, new SimpleRecord(T, null, new byte[1])).buffer();
        LogFixture.admitted(fixture.log(), batch);
        fixture.log().endTransaction(new TransactionEnd(1, (short) 0, 0, true, (short) 0), 0);
        assertThat(fixture.log().logEndOffset()).isEqualTo(2);
        assertThat(timestampAt(0)).isEqualTo(T);
        assertThat(fixture.log().timestampFrom(1, 2)).isEmpty();
        append(Compression.NONE, 10, T + 9);
        assertThat(timestampAt(1)).isEqualTo(T + 9);
    }
}
