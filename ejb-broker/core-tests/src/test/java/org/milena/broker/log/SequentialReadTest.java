package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a consumer that is catching up reads each segment file sequentially, because only then does the kernel read ahead. */
class SequentialReadTest {

    private static final int BATCHES = 80;
    private static final int MAX_BYTES = 100_000;
    /** How far beyond the start of a fetched range a read may begin. Batch headers are scanned from the preceding indexed batch. */
    private static final int HEADER_SCAN_BYTES = 2 * 10_100;

    private final List<Long> positions = new ArrayList<>();

    /** Records the positions at which segment files are read. */
    private final Disk disk = new DelegatingDisk(new NioDisk()) {
        @Override
        public Handle open(Path file, Mode mode) throws IOException {
            Handle handle = super.open(file, mode);
            return !file.toString().endsWith(".log") ? handle : new DelegatingHandle(handle) {
                @Override
                public int read(ByteBuffer into, long position) throws IOException {
                    positions.add(position);
                    return super.read(into, position);
                }
            };
        }
    };

    @Test
    void aLargeFetchDoesNotSeekAheadOfItsStart(@TempDir Path dir) {
        try (LogFixture fixture = new LogFixture(disk, dir)) {
            fixture.open();
            for (int i = 0; i < BATCHES; i++) {
                fixture.append(String.valueOf(i % 10).repeat(10_000));
            }
            fixture.close();
            fixture.open(); // discards the in-memory positions of the batches just appended
            PartitionLog log = fixture.log();

            long offset = 0;
            long from = 0;
            long size = (long) BATCHES * LogFixture.fetch(log, 0, 1, BATCHES).sizeInBytes();
            while (size - from > 2 * MAX_BYTES) {
                positions.clear();
                MemoryRecords records = LogFixture.fetch(log, offset, MAX_BYTES, log.logEndOffset());
                assertThat(positions).allSatisfy(position -> assertThat(position).isLessThan(startPosition(records, size) + HEADER_SCAN_BYTES));
                assertThat(records.sizeInBytes()).isBetween(MAX_BYTES * 7 / 8, MAX_BYTES);
                for (RecordBatch batch : records.batches()) {
                    assertThat(batch.baseOffset()).isEqualTo(offset);
                    offset = batch.nextOffset();
                }
                from += records.sizeInBytes();
            }
            assertThat(LogFixture.contents(log, offset)).hasSize((int) (BATCHES - offset));
        }
    }

    private static long startPosition(MemoryRecords records, long size) {
        return records.batches().iterator().next().baseOffset() * size / BATCHES;
    }
}
