package org.milena.sql.engine.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** The rule by which a key's records replace each other. */
class RecordOriginTest {

    private static final int PARTITIONS = 3;
    private static final int RECORDS = 3;
    private static final int TIMESTAMPS = 5;
    private static final int RUNS = 200;

    @Test
    void theOrderInWhichPartitionsAreReadDoesNotMatter() {
        Seeds.forEach(RUNS, RUNS, random -> {
            List<long[]> timestamps = IntStream.range(0, PARTITIONS).mapToObj(any -> random.longs(RECORDS, 0, TIMESTAMPS).toArray()).toList();
            assertThat(winner(timestamps, random)).isEqualTo(winner(timestamps, random)).endsWith("@" + (RECORDS - 1));
        });
    }

    /** Returns the partition and the offset. */
    private static String winner(List<long[]> timestamps, Random random) {
        List<Integer> unread = new ArrayList<>(IntStream.range(0, PARTITIONS * RECORDS).map(i -> i % PARTITIONS).boxed().toList());
        int[] offsets = new int[PARTITIONS];
        RecordOrigin known = null;
        String winner = null;
        while (!unread.isEmpty()) {
            int partition = unread.remove(random.nextInt(unread.size()));
            int offset = offsets[partition]++;
            RecordOrigin origin = new RecordOrigin(partition, timestamps.get(partition)[offset]);
            if (known == null || origin.replaces(known)) {
                known = origin.after(known);
                winner = partition + "@" + offset;
            }
        }
        return winner;
    }
}
