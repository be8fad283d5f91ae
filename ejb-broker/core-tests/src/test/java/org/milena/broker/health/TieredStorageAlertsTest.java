package org.milena.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.remote.RemoteProblem.Kind;

/** Which problems of tiered storage become alerts. */
class TieredStorageAlertsTest {

    private static final long SINCE_MS = 1_000_000;

    @Test
    void onlyAFailureOfTheBucketMustLast() {
        RemoteProblem bucket = new RemoteProblem(Kind.BUCKET, "timeout", SINCE_MS);
        TieredStorageAlerts all = new TieredStorageAlerts(Optional.of(bucket), Map.of(new TopicPartition("orders", 0), bucket,
                new TopicPartition("orders", 1), new RemoteProblem(Kind.TRANSACTION, "open", SINCE_MS)));

        assertThat(all.lasting(SINCE_MS + TieredStorageAlerts.BUCKET_GRACE_MS - 1).summary()).isEqualTo("transaction");
        assertThat(all.lasting(SINCE_MS + TieredStorageAlerts.BUCKET_GRACE_MS)).isEqualTo(all);
        assertThat(all.lasting(0)).as("after the clock was set back").isEqualTo(all);
        assertThat(all.summary()).isEqualTo("bucket, transaction");
    }
}
