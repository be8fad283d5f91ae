package org.milena.common.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The sequence of delays, and its extremes. */
class BackoffTest {

    @Test
    void delaysDoubleUpToTheMaximum() {
        Backoff backoff = new Backoff(100, 500);
        assertThat(IntStream.range(-1, 5).mapToLong(backoff::delayMs).toArray()).containsExactly(100, 100, 200, 400, 500, 500);
        assertThat(LongStream.iterate(0, backoff::nextDelayMs).limit(6).toArray()).containsExactly(0, 100, 200, 400, 500, 500);
        assertThat(new Backoff(100, 30).delayMs(0)).isEqualTo(30);
        assertThat(new Backoff(0, 30).delayMs(99)).isZero();
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(-1, 30));
    }

    @Test
    void delaysDoNotOverflow() {
        Backoff backoff = new Backoff(3, Long.MAX_VALUE);
        assertThat(IntStream.of(62, 63, 64, Integer.MAX_VALUE).mapToLong(backoff::delayMs)).containsOnly(Long.MAX_VALUE);
        assertThat(backoff.nextDelayMs(Long.MAX_VALUE - 1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void jitterCoversTheRangeUpToTheDelay() {
        Random random = new Random(1);
        assertThat(LongStream.generate(() -> new Backoff(2, 200).jitteredDelayMs(1, random)).limit(100)).containsOnly(1L, 2L, 3L, 4L);
    }
}
