package org.milena.broker.handler.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.PartitionLog.EpochEnd;

/** An incremental session repeats a high watermark that the follower has discarded, because on an idle partition no other would follow. */
class FetchPartitionTest {

    private static final PartitionResult IDLE = new PartitionResult(Errors.NONE, null, 7, 7, 0, null, null);

    private final FetchPartition partition = new FetchPartition(new FetchPartition.Key(Uuid.ZERO_UUID, "orders", 0));

    private boolean isSent(int leaderEpoch, PartitionResult result) {
        partition.update(new FetchRequestData.FetchPartition().setCurrentLeaderEpoch(leaderEpoch));
        return partition.remember(result);
    }

    @Test
    void inANewLeaderEpoch() {
        assertThat(isSent(1, IDLE)).isTrue();
        assertThat(isSent(1, IDLE)).isFalse();
        assertThat(isSent(2, IDLE)).isTrue();
    }

    @Test
    void afterATruncation() {
        assertThat(isSent(1, new PartitionResult(Errors.NONE, null, 7, 7, 0, null, new EpochEnd(0, 7)))).isTrue();
        assertThat(isSent(1, IDLE)).isTrue();
        assertThat(isSent(1, IDLE)).isFalse();
    }
}
