package org.milena.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InterruptedIOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.time.BrokerClock;

/** The time that an upload spends in pauses. */
class PaceTest {

    private long nowMs;

    @ParameterizedTest
    @CsvSource({"10000, 3, 0", "10000, 160, 320", "10000, 100000, 2500", "3600000, 100000, 2500", "1000, 100000, 250"})
    void growsWithTheBytesUpToAPartOfTheInterval(long intervalMs, int reads, long expectedMs) throws InterruptedIOException {
        Pace pace = new Pace(new BrokerClock() {
            @Override
            public long millis() {
                return nowMs;
            }

            @Override
            public long nanoTime() {
                return nowMs * 1_000_000;
            }
        }, ms -> nowMs += ms, intervalMs);

        for (int read = 0; read < reads; read++) {
            pace.account(64 << 10);
        }

        assertThat(nowMs).isEqualTo(expectedMs);
    }
}
