package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;

/** Tests how much memory the log needs to search and compact batches of a few kilobytes that decompress to many megabytes. */
class DecompressionTest {

    private static final int RECORDS = 24;
    private static final int VALUE_BYTES = 1 << 20;

    @TempDir
    private Path directory;
    private LogFixture fixture;

    @BeforeEach
    void open() {
        fixture = new LogFixture(new NioDisk(), directory);
        fixture.config = new LogConfig(4 << 20, 604_800_000, 0, 10 << 20, 4096, Long.MAX_VALUE, Long.MAX_VALUE, -1, -1, 60_000,
            false, true, 86_400_000, 0, Long.MAX_VALUE, 0, 4 << 20, 1, "producer", -1, 9, 3,
            TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, false);
        fixture.open();
        fixture.manager.compactWith(LogCleaner.factory(() -> new CleanerSettings(1 << 20, 0.9, 8192, Double.MAX_VALUE),
                ms -> fixture.now.addAndGet(ms)));
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    /** Writes zstd with the 128 MiB window that a decoder needs for the highest levels (20 to 22), which take a gigabyte to compress. */
    private static final class LargeWindow implements Compression {

        private final Compression zstd = Compression.zstd().build();

        @Override
        public CompressionType type() {
            return CompressionType.ZSTD;
        }

        @Override
        public OutputStream wrapForOutput(ByteBufferOutputStream out, byte magic) {
            try {
                return new ZstdOutputStreamNoFinalizer(out, 3).setLong(27);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public InputStream wrapForInput(ByteBuffer buffer, byte magic, BufferSupplier buffers) {
            return zstd.wrapForInput(buffer, magic, buffers);
        }

        @Override
        public String toString() {
            return "zstd with a large window";
        }
    }

    static Stream<Compression> codecs() {
        return Stream.of(Compression.gzip().build(), Compression.snappy().build(), Compression.lz4().build(), Compression.zstd().build(),
            new LargeWindow());
    }

    private void append(Compression codec, byte[] value, int from, int to) {
        SimpleRecord[] records = new SimpleRecord[to - from];
        for (int i = from; i < to; i++) {
            records[i - from] = new SimpleRecord(LogFixture.START_MS + i, ("k" + i).getBytes(), value);
        }
        fixture.log().append(MemoryRecords.withRecords(codec, records).buffer(), AppendOrigin.CLIENT, 0);
    }

    private static long allocated() {
        return ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    private List<Long> offsets() {
        List<Long> offsets = new ArrayList<>();
        SegmentedLog log = fixture.log();
        for (long next = 0; next < log.logEndOffset(); ) {
            for (RecordBatch batch : LogFixture.fetch(log, next, 1, log.logEndOffset()).batches()) {
                batch.ensureValid();
                try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                    records.forEachRemaining(record -> {
                        assertThat(record.valueSize()).isEqualTo(VALUE_BYTES);
                        offsets.add(record.offset());
                    });
                }
                next = batch.nextOffset();
            }
        }
        return offsets;
    }

    @ParameterizedTest
    @MethodSource("codecs")
    void noRecordIsHeldInMemory(Compression codec) throws Exception {
        byte[] value = new byte[VALUE_BYTES];
        append(codec, value, 0, RECORDS);
        append(codec, value, 1, RECORDS - 1);
        fixture.log().roll(fixture.log().logEndOffset(), fixture.now.get());
        long end = fixture.log().logEndOffset();

        long before = allocated();
        assertThat(fixture.log().offsetForTimestamp(LogFixture.START_MS + RECORDS - 1, end).orElseThrow().offset()).isEqualTo(RECORDS - 1);
        assertThat(fixture.log().offsetOfMaxTimestamp(end - 1).orElseThrow().offset()).isEqualTo(RECORDS - 1);
        assertThat(fixture.manager.cleanOnce(fixture.manager.directories().get(0))).isTrue();
        assertThat(allocated() - before).as("allocated for %s of records", 2L * RECORDS * VALUE_BYTES).isLessThan((long) RECORDS * VALUE_BYTES / 2);

        List<Long> expected = new ArrayList<>(List.of(0L, RECORDS - 1L));
        for (long offset = RECORDS; offset < end; offset++) {
            expected.add(offset);
        }
        assertThat(offsets()).isEqualTo(expected);
    }

    /** The last record has the same value as the first, which lies more than 8 MiB before it. */
    @Test
    void aBatchWithALargeWindowCanBeAppendedSearchedAndCompacted() throws Exception {
        byte[] noise = new byte[VALUE_BYTES];
        new Random(7).nextBytes(noise);
        SimpleRecord[] records = new SimpleRecord[12];
        for (int i = 0; i < records.length; i++) {
            records[i] = new SimpleRecord(LogFixture.START_MS + i, ("k" + i).getBytes(), i == 0 || i == 11 ? noise : new byte[VALUE_BYTES]);
        }
        ByteBuffer batch = MemoryRecords.withRecords(new LargeWindow(), records).buffer();
        assertThat(batch.remaining()).as("the last is stored as a reference to the first").isLessThan(VALUE_BYTES * 3 / 2);
        fixture.log().append(batch, AppendOrigin.CLIENT, 0);
        append(Compression.NONE, new byte[VALUE_BYTES], 1, 2);
        fixture.log().roll(fixture.log().logEndOffset(), fixture.now.get());

        assertThat(fixture.log().offsetForTimestamp(LogFixture.START_MS + 11, 12).orElseThrow().offset()).isEqualTo(11);
        assertThat(fixture.manager.cleanOnce(fixture.manager.directories().get(0))).isTrue();
        assertThat(offsets()).containsExactly(0L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
    }
}
