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

/** Since when the next record has waited for a reader. */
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

    private long at(long offset) {
        return fixture.log().timestampFrom(offset, fixture.log().logEndOffset()).orElse(0);
    }

    @Test
    void itIsThatOfTheVeryRecord() {
        append(Compression.NONE, 10, T, T + 7, T + 5);
        append(Compression.gzip().build(), 10, T + 20, T + 30);
        assertThat(LongStream.range(0, 5).map(this::at).boxed()).containsExactly(T, T + 7, T + 5, T + 20, T + 30);
        assertThat(at(5)).as("nothing there").isZero();
        assertThat(fixture.log().timestampFrom(2, 2)).as("nothing below the bound").isEmpty();
    }

    @Test
    void itIsFoundInAnySegmentAndNotBeforeTheLogStart() {
        for (int i = 0; i < 20; i++) {
            append(Compression.NONE, 400, T + i);
        }
        assertThat(LongStream.range(0, 20).map(this::at).boxed()).containsExactlyElementsOf(LongStream.range(T, T + 20).boxed().toList());
        fixture.log().advanceLogStart(12);
        assertThat(at(3)).as("what is deleted can't be read").isEqualTo(T + 12);
    }

    /** Nobody unpacks a megabyte for a number on a page. */
    @Test
    void insideALargeBatchTheFirstRecordSpeaksForAll() {
        fixture.close();
        open(1 << 20);
        append(Compression.NONE, 70_000, T, T + 7);
        assertThat(at(1)).isEqualTo(T);
    }

    @Test
    void aMarkerIsNoRecord() {
        ByteBuffer batch = MemoryRecords.withTransactionalRecords(Compression.NONE, 1, (short) 0, 0, new SimpleRecord(T, null, new byte[1])).buffer();
        LogFixture.admitted(fixture.log(), batch);
        fixture.log().endTransaction(new TransactionEnd(1, (short) 0, 0, true, (short) 0), 0);
        assertThat(fixture.log().logEndOffset()).isEqualTo(2);
        assertThat(at(0)).isEqualTo(T);
        assertThat(fixture.log().timestampFrom(1, 2)).isEmpty();
        append(Compression.NONE, 10, T + 9);
        assertThat(at(1)).isEqualTo(T + 9);
    }
}
