package org.milena.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class LogReplayTest {

    /** A shard that asserts, for each record that it loads, that the previous record can be garbage-collected. */
    private static final class GcCheckingShard implements CoordinatorShard {

        private final List<Integer> sizes = new ArrayList<>();
        private WeakReference<byte[]> previous = new WeakReference<>(null);

        @Override
        public void replay(CoordinatorRecord record) {
            throw new AssertionError("replay is not expected");
        }

        @Override
        public void load(Record record, long producerId) {
            for (int i = 0; i < 100 && previous.get() != null; i++) {
                System.gc();
            }
            assertThat(previous.get() == null).as("the previous record was garbage-collected").isTrue();
            previous = new WeakReference<>(record.value().array());
            sizes.add(record.valueSize());
        }

        @Override
        public void endTransaction(long producerId, boolean commit) {
            throw new AssertionError("there is no marker");
        }

        @Override
        public void loaded() {
        }

        @Override
        public void unloaded(ApiException error) {
        }
    }

    @Test
    void aCompressedBatchIsLoadedRecordByRecord() {
        SimpleRecord[] records = new SimpleRecord[3];
        for (int i = 0; i < records.length; i++) {
            records[i] = new SimpleRecord(0, new byte[] {1}, new byte[1000 + i]);
        }
        GcCheckingShard shard = new GcCheckingShard();
        LogReplay replay = new LogReplay(shard, "__consumer_offsets-0");
        replay.accept(MemoryRecords.withRecords(Compression.gzip().build(), records).buffer());
        assertThat(shard.sizes).containsExactly(1000, 1001, 1002);
        assertThat(replay.records()).isEqualTo(3);
    }
}
