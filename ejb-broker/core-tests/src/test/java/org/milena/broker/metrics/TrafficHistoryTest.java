package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.Monitoring.Sample;
import org.milena.broker.api.Monitoring.Traffic;
import org.milena.broker.replication.TopicCounters;
import org.milena.broker.time.BrokerClock;

class TrafficHistoryTest {

    private long seconds;
    private long records;
    private long cpuNanos;
    private final BrokerClock clock = new BrokerClock() {
        @Override
        public long millis() {
            return 1_000 * seconds;
        }

        @Override
        public long nanoTime() {
            return TimeUnit.SECONDS.toNanos(seconds) - 77;
        }
    };
    private final TrafficHistory history = new TrafficHistory(() -> new TopicCounters.Sums(records, records * 100, records * 300, 0, 0, 0, 0),
            () -> cpuNanos, () -> 5000 + seconds, clock);

    private void run(int forSeconds, int recordsPerSecond) {
        for (int i = 0; i < forSeconds; i++) {
            seconds++;
            records += recordsPerSecond;
            cpuNanos += 250_000_000;
            history.tick();
        }
    }

    @Test
    void aSampleReportsRatesPerSecond() {
        assertThat(history.traffic().samples()).isEmpty();
        assertThat(history.traffic().now().records()).isZero();
        run(10, 20);
        run(5, 0);
        Traffic traffic = history.traffic();
        assertThat(traffic.samples()).extracting(Sample::records).containsExactly(20.0, 20.0, 0.0);
        assertThat(traffic.samples().get(0)).satisfies(first -> {
            assertThat(first.at()).hasToString("1970-01-01T00:00:05Z");
            assertThat(first.bytesIn()).isEqualTo(2000);
            assertThat(first.bytesOut()).isEqualTo(6000);
            assertThat(first.cpu()).isEqualTo(0.25);
            assertThat(first.heapBytes()).isEqualTo(5005);
        });
        assertThat(traffic.now()).isEqualTo(traffic.samples().get(2));
    }

    @Test
    void halfAnHourIsKept() {
        run(1000, 1);
        run(1800, 9);
        assertThat(history.traffic().samples()).hasSize(360).allSatisfy(sample -> assertThat(sample.records()).isEqualTo(9));
    }

    @Test
    void theTrafficHashChangesWithTrafficAndRevertsWhenIdle() {
        run(5, 0);
        long idleHash = history.trafficHash();
        run(5, 3);
        assertThat(history.trafficHash()).isNotEqualTo(idleHash);
        run(10, 0);
        assertThat(history.trafficHash()).isEqualTo(idleHash);
    }
}
