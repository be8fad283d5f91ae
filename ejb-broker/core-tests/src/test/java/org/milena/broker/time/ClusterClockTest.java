package org.milena.broker.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One wrong clock makes nothing expire early, whether it judges the age or has stamped the date. */
class ClusterClockTest {

    private static final long NOW_MS = 1_700_000_000_000L;

    private final ClusterClock clock = new ClusterClock(new BrokerClock() {
        @Override
        public long millis() {
            return NOW_MS;
        }

        @Override
        public long nanoTime() {
            return 0;
        }
    });

    /** All values are minutes from the broker's own time. */
    @ParameterizedTest
    @CsvSource({"0, 0, 0", "5, 0, 0", "3000, 0, 3000", "-3000, -2999, 0"})
    void theEarlierClockJudgesTheAgeAndAFarLaterOneStamps(long database, long confirmed, long stamp) {
        clock.onHeartbeat(OptionalLong.of(NOW_MS + TimeUnit.MINUTES.toMillis(database)));

        assertThat(clock.confirmed(NOW_MS)).isEqualTo(NOW_MS + TimeUnit.MINUTES.toMillis(confirmed));
        assertThat(clock.stampMillis()).isEqualTo(NOW_MS + TimeUnit.MINUTES.toMillis(stamp));
    }
}
