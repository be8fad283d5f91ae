package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.Monitoring.RequestTimes;

class RecentRequestTimesTest {

    private static final long MS = 1_000_000;

    private final RecentRequestTimes requests = new RecentRequestTimes();

    @Test
    void bucketsAreNarrowAndLeaveNoGap() {
        Random random = new Random(7);
        for (int i = 0; i < 100_000; i++) {
            long nanos = random.nextLong(1L << 10 + random.nextInt(28));
            int bucket = LatencyWindow.bucket(nanos);
            long floor = LatencyWindow.floorNanos(bucket);
            long ceiling = LatencyWindow.floorNanos(bucket + 1);
            assertThat(nanos).isBetween(floor, ceiling - 1);
            assertThat(ceiling - floor).isLessThanOrEqualTo(Math.max(1024, floor / 8));
        }
        assertThat(LatencyWindow.bucket(-5)).isZero();
        assertThat(LatencyWindow.bucket(Long.MAX_VALUE)).isEqualTo(LatencyWindow.bucket(Long.MAX_VALUE - 1));
    }

    @Test
    void theSlowestRequestsComeFirstAndWaitingRequestsLast() {
        for (int i = 1; i <= 1000; i++) {
            requests.record(ApiKeys.PRODUCE, i * MS / 10);
        }
        requests.record(ApiKeys.METADATA, 300 * MS);
        requests.record(ApiKeys.JOIN_GROUP, 3000 * MS);
        List<RequestTimes> list = requests.list();
        assertThat(list).extracting(RequestTimes::request).containsExactly("Metadata", "Produce", "JoinGroup");
        assertThat(list).extracting(RequestTimes::waits).containsExactly(false, false, true);
        RequestTimes produce = list.get(1);
        assertThat(produce.count()).isEqualTo(1000);
        assertThat(produce.medianMs()).isCloseTo(50, within(3.0));
        assertThat(produce.p99Ms()).isCloseTo(99, within(5.0));
        assertThat(produce.maxMs()).isEqualTo(100);
        assertThat(list.get(0).p99Ms()).isEqualTo(300);
    }

    @Test
    void aRequestLeavesTheWindowAfterFiveMinutes() {
        requests.record(ApiKeys.PRODUCE, 800 * MS);
        for (int minute = 1; minute < LatencyWindow.MINUTES; minute++) {
            requests.nextMinute();
            requests.record(ApiKeys.PRODUCE, MS);
            assertThat(requests.list().get(0)).satisfies(times -> assertThat(times.maxMs()).isEqualTo(800));
            assertThat(requests.list().get(0).count()).isEqualTo(minute + 1);
        }
        requests.nextMinute();
        assertThat(requests.list().get(0).maxMs()).isEqualTo(1);
        assertThat(requests.list().get(0).count()).isEqualTo(LatencyWindow.MINUTES - 1);
        for (int minute = 0; minute < LatencyWindow.MINUTES; minute++) {
            requests.nextMinute();
        }
        assertThat(requests.list()).isEmpty();
    }
}
