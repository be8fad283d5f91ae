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

/** A consumer that catches up reads each file from front to back: only then does the kernel read ahead. */
class SequentialReadTest {

    private static final int BATCHES = 80;
    private static final int MAX_BYTES = 100_000;
    /** Headers are looked at from the indexed batch before the range on, so many bytes at a time. */
    private static final int LOOK = 2 * 10_100;

    private final List<Long> positions = new ArrayList<>();

    /** Remembers where segments are read. */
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
    void nothingAheadOfALargeRangeIsLookedAt(@TempDir Path dir) {
        try (LogFixture fixture = new LogFixture(disk, dir)) {
            fixture.open();
            for (int i = 0; i < BATCHES; i++) {
                fixture.append(String.valueOf(i % 10).repeat(10_000));
            }
            fixture.close();
            fixture.open(); // positions of what was just appended would be in memory
            PartitionLog log = fixture.log();

            long offset = 0;
            long from = 0;
            long size = (long) BATCHES * LogFixture.fetch(log, 0, 1, BATCHES).sizeInBytes();
            while (size - from > 2 * MAX_BYTES) {
                positions.clear();
                MemoryRecords records = LogFixture.fetch(log, offset, MAX_BYTES, log.logEndOffset());
                assertThat(positions).allSatisfy(position -> assertThat(position).isLessThan(start(records, size) + LOOK));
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

    private static long start(MemoryRecords records, long size) {
        return records.batches().iterator().next().baseOffset() * size / BATCHES;
    }
}
