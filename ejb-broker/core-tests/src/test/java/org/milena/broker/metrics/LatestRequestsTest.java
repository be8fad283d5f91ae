package org.milena.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.Monitoring.RequestTimes;

class LatestRequestsTest {

    private static final long MS = 1_000_000;

    private final LatestRequests requests = new LatestRequests();

    @Test
    void bucketsAreNarrowAndLeaveNoGap() {
        Random random = new Random(7);
        for (int i = 0; i < 100_000; i++) {
            long nanos = random.nextLong(1L << 10 + random.nextInt(28));
            int bucket = LatestTimes.bucket(nanos);
            long floor = LatestTimes.floorNanos(bucket);
            long ceiling = LatestTimes.floorNanos(bucket + 1);
            assertThat(nanos).isBetween(floor, ceiling - 1);
            assertThat(ceiling - floor).isLessThanOrEqualTo(Math.max(1024, floor / 8));
        }
        assertThat(LatestTimes.bucket(-5)).isZero();
        assertThat(LatestTimes.bucket(Long.MAX_VALUE)).isEqualTo(LatestTimes.bucket(Long.MAX_VALUE - 1));
    }

    @Test
    void theSlowestRequestsComeFirstAndWaitingRequestsLast() {
        for (int i = 1; i <= 1000; i++) {
            requests.served(ApiKeys.PRODUCE, i * MS / 10);
        }
        requests.served(ApiKeys.METADATA, 300 * MS);
        requests.served(ApiKeys.JOIN_GROUP, 3000 * MS);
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
        requests.served(ApiKeys.PRODUCE, 800 * MS);
        for (int minute = 1; minute < LatestTimes.MINUTES; minute++) {
            requests.nextMinute();
            requests.served(ApiKeys.PRODUCE, MS);
            assertThat(requests.list().get(0)).satisfies(times -> assertThat(times.maxMs()).isEqualTo(800));
            assertThat(requests.list().get(0).count()).isEqualTo(minute + 1);
        }
        requests.nextMinute();
        assertThat(requests.list().get(0).maxMs()).isEqualTo(1);
        assertThat(requests.list().get(0).count()).isEqualTo(LatestTimes.MINUTES - 1);
        for (int minute = 0; minute < LatestTimes.MINUTES; minute++) {
            requests.nextMinute();
        }
        assertThat(requests.list()).isEmpty();
    }
}
