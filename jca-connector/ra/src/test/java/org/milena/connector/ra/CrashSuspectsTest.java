package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.milena.client.ConsumedRecord;

/** Which records have their delivery count raised after a crash. */
class CrashSuspectsTest {

    private final CrashSuspects suspects = new CrashSuspects(3, 6, 1_000);

    private static ConsumedRecord record(int partition, long offset, long timestamp) {
        return new ConsumedRecord("topic", partition, offset, offset + 1, timestamp, null, null, List.of(), null);
    }

    @Test
    void theFirstRecordsOfEachPartitionArePickedOnce() {
        for (int partition : new int[] {0, 1}) {
            assertThat(LongStream.of(4, 7, 4, 7, 8, 9, 8).filter(offset -> suspects.pick(record(partition, offset, 0), 1)))
                    .containsExactly(4L, 7L, 8L);
        }
    }

    @Test
    void newRecordsAndThoseAtTheLimitAreNotPicked() {
        assertThat(suspects.pick(record(0, 0, 1_001), 1)).isFalse();
        assertThat(suspects.pick(record(0, 1, 0), 6)).isFalse();
        assertThat(suspects.pick(record(0, 2, 0), 5)).isTrue();
    }
}
