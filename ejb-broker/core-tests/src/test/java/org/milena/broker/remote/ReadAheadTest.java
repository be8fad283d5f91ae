package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.ManualTime;

/** Tests how far a remote log downloads ahead of its readers. */
class ReadAheadTest {

    private static final int MIB = 1 << 20;

    private final ManualTime time = new ManualTime();
    private long budget = Long.MAX_VALUE;
    private final ReadAhead readAhead = new ReadAhead(() -> budget, time);

    @Test
    void theDistanceGrowsWithEachReaderUpToItsLimit() {
        assertThat(LongStream.range(0, 10).map(i -> readAhead.afterRead(i * 100, i * 100 + 100, MIB) / MIB).boxed().toList())
                .containsExactly(0L, 4L, 8L, 12L, 16L, 20L, 24L, 28L, 32L, 32L);
        assertThat(readAhead.afterRead(50_000, 50_100, MIB)).as("another reader").isZero();
        assertThat(readAhead.afterRead(1_000, 1_100, MIB)).as("the first one").isEqualTo(32 * MIB);
        assertThat(readAhead.activeReaders()).isEqualTo(2);

        time.advance(60_000);
        assertThat(readAhead.activeReaders()).isZero();
    }

    @Test
    void repeatingAReadIsNoProgressAndReadingOnInsideItIs() {
        readAhead.afterRead(0, 100, MIB);

        assertThat(readAhead.afterRead(0, 100, MIB)).isZero();
        assertThat(readAhead.afterRead(25, 125, MIB)).isEqualTo(MIB);
    }

    @Test
    void aSmallCacheLimitsItAndATinyOneEndsIt() {
        readAhead.afterRead(0, 100, 20 * MIB);

        budget = 5 * MIB;
        assertThat(readAhead.afterRead(100, 200, MIB)).isEqualTo(5 * MIB);
        budget = MIB;
        assertThat(readAhead.afterRead(200, 300, MIB)).isZero();
    }
}
