package org.milena.broker.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.ManualTime;

/** Tests the byte rate of uploads and downloads. */
class TransferPaceTest {

    private final ManualTime time = new ManualTime();
    private long rate = 1_000;
    private final TransferPace pace = new TransferPace(() -> rate, time, time);

    @Test
    void eachTransferWaitsUntilTheEarlierOnesArePaidFor() {
        long startMs = time.millis();
        List<CompletableFuture<Long>> turns = Stream.of(500, 3_000, 100, 1)
                .map(bytes -> pace.turn(bytes).thenApply(turn -> time.millis() - startMs)).toList();
        time.advance(10_000);

        assertThat(turns).extracting(CompletableFuture::join).containsExactly(0L, 500L, 3_500L, 3_600L);
    }

    @Test
    void liftingTheLimitEndsALongWait() {
        pace.turn(Integer.MAX_VALUE);
        CompletableFuture<Void> next = pace.turn(1);
        time.advance(60_000);
        assertThat(next).isNotDone();

        rate = Long.MAX_VALUE;
        time.advance(1_000);
        assertThat(next).isDone();
    }
}
