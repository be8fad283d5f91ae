package org.milena.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests how the leader, broker 1, computes the high watermark and proposes ISR changes. */
class InSyncReplicasTest {

    private static final long MAX_LAG = 100;

    private static PartitionImage state(long version, Integer... isr) {
        return new PartitionImage(0, 1, 5, List.of(1, 2, 3), List.of(isr), version);
    }

    private final InSyncReplicas replicas = new InSyncReplicas(1, state(1, 1, 2, 3), 10, 0);

    private void replicate(int broker, long endOffset) {
        replicas.updateFollower(new Follower(broker, 7), endOffset, 100, 0);
        replicas.onFlushCompleted(new Follower(broker, 7), endOffset);
    }

    @Test
    void theHighWatermarkIsTheLowestEndOffsetInTheIsr() {
        assertThat(replicas.computeHighWatermark(20, 1, 10)).as("no follower has fetched yet").isEqualTo(10);
        replicate(2, 20);
        replicate(3, 15);
        assertThat(replicas.computeHighWatermark(20, 1, 10)).isEqualTo(15);
        assertThat(replicas.computeHighWatermark(12, 1, 10)).as("the leader's own end offset counts too").isEqualTo(12);
    }

    @Test
    void theHighWatermarkWaitsForAReplicaWhoseIsrExpansionIsPending() {
        replicas.update(state(2, 1, 2), 0);
        replicate(2, 20);
        replicate(3, 18);
        assertThat(replicas.computeHighWatermark(20, 1, 10)).isEqualTo(20);
        assertThat(replicas.proposeIsr(18, 20, MAX_LAG, 0)).extracting(Follower::broker).containsExactly(1, 2, 3);
        replicate(2, 30);
        assertThat(replicas.computeHighWatermark(30, 1, 20)).as("the response may be lost and broker 3 be elected").isEqualTo(20);
        replicas.onProposalRejected(2);
        assertThat(replicas.computeHighWatermark(30, 1, 20)).isEqualTo(30);
    }

    @Test
    void aRepeatedStateDoesNotEndAPendingProposal() {
        replicas.update(state(2, 1, 2), 0);
        replicate(2, 30);
        replicate(3, 20);
        replicas.proposeIsr(20, 30, MAX_LAG, 0);

        replicas.update(state(2, 1, 2), 0);

        assertThat(replicas.computeHighWatermark(30, 1, 20)).isEqualTo(20);
    }

    @Test
    void aLaggingFollowerAtAStalledHighWatermarkDoesNotRejoin() {
        replicate(2, 20);
        replicas.update(state(2, 1), 0);

        assertThat(replicas.proposeIsr(20, 100, MAX_LAG, 2 * MAX_LAG)).as("it would be removed again at once").isNull();

        replicas.updateFollower(new Follower(2, 7), 100, 100, 2 * MAX_LAG);
        assertThat(replicas.proposeIsr(20, 100, MAX_LAG, 2 * MAX_LAG)).extracting(Follower::broker).containsExactly(1, 2);
    }

    @Test
    void theLagOfEachFollowerIsReported() {
        assertThat(replicas.lags(20)).isEqualTo(Map.of(2, -1L, 3, -1L));
        replicas.update(state(2, 1, 2), 0);
        replicate(2, 20);
        replicate(3, 18);
        replicas.proposeIsr(18, 20, MAX_LAG, 0);
        replicas.onProposalRejected(2); // For example because broker 3 is shutting down.
        assertThat(replicas.lags(25)).isEqualTo(Map.of(2, 5L, 3, 7L));
    }

    @Test
    void theHighWatermarkDoesNotAdvanceBelowMinIsr() {
        replicas.update(state(2, 1), 0);
        assertThat(replicas.computeHighWatermark(20, 2, 10)).isEqualTo(10);
        assertThat(replicas.computeHighWatermark(20, 1, 10)).isEqualTo(20);
    }

    @Test
    void aFollowersEndOffsetNeverDecreasesWithinOneIncarnation() {
        replicate(2, 20);
        replicate(3, 20);
        replicate(3, 12);
        assertThat(replicas.computeHighWatermark(20, 1, 10)).isEqualTo(20);
        replicas.updateFollower(new Follower(3, 8), 12, 100, 0);
        assertThat(replicas.computeHighWatermark(30, 1, 10)).as("a new incarnation may have lost records").isEqualTo(12);
        assertThat(replicas.updateFollower(new Follower(3, 7), 30, 100, 0)).as("a fetch of the old incarnation").isFalse();
    }

    @Test
    void aLaggingFollowerLeavesTheIsrAndRejoinsOnceCaughtUp() {
        replicate(2, 100);
        replicate(3, 50);
        assertThat(replicas.proposeIsr(50, 100, MAX_LAG, MAX_LAG)).isNull();
        assertThat(replicas.proposeIsr(50, 100, MAX_LAG, MAX_LAG + 1)).extracting(Follower::broker).containsExactly(1, 2);
        assertThat(replicas.proposeIsr(50, 100, MAX_LAG, MAX_LAG + 1)).as("already proposed").isNull();
        replicas.update(state(2, 1, 2), MAX_LAG + 1);
        assertThat(replicas.proposeIsr(100, 100, MAX_LAG, MAX_LAG + 1)).isNull();
        replicate(3, 100);
        assertThat(replicas.proposeIsr(100, 100, MAX_LAG, MAX_LAG + 1)).extracting(Follower::broker).containsExactly(1, 2, 3);
    }

    @Test
    void aFollowerBelowTheLeaderEpochStartOffsetDoesNotJoinTheIsr() {
        replicas.update(state(2, 1, 2), 0);
        replicate(2, 9);
        replicate(3, 9);
        assertThat(replicas.proposeIsr(5, 9, MAX_LAG, 0)).as("the epoch began at 10").isNull();
    }

    @Test
    void aFollowerJoinsTheIsrOnlyAfterFlushingUpToTheRequiredOffset() {
        replicas.update(state(2, 1, 2), 0);
        replicate(2, 20);
        replicas.updateFollower(new Follower(3, 7), 20, 100, 0);
        assertThat(replicas.requireFlush(15)).containsExactly(2);
        assertThat(replicas.proposeIsr(20, 20, MAX_LAG, 0)).as("broker 3 has not flushed").isNull();
        assertThat(replicas.claimFollowersToFlush(20)).containsExactly(new Follower(3, 7));
        assertThat(replicas.claimFollowersToFlush(20)).as("the flush was already requested").isEmpty();
        replicas.onFlushCompleted(new Follower(3, 7), 15);
        assertThat(replicas.proposeIsr(20, 20, MAX_LAG, 0)).extracting(Follower::broker).containsExactly(1, 2, 3);
        assertThat(replicas.requireFlush(20)).as("broker 3 may be in the ISR by now").containsExactly(2, 3);
    }

    /** An idle follower counts as caught up for as long as its session fetches other partitions. */
    @Test
    void onlyAFollowerInTheIsrThatIsAtTheLogEndBecomesIdle() {
        LongSupplier session = () -> 0;
        replicas.update(state(2, 1, 2), 0);
        replicate(2, 90);
        replicate(3, 100);
        assertThat(replicas.markIdle(new Follower(2, 7), 100, session)).as("it is behind").isFalse();
        assertThat(replicas.markIdle(new Follower(2, 7), 90, session)).as("the leader is ahead").isFalse();
        assertThat(replicas.markIdle(new Follower(3, 7), 100, session)).as("it is not in the ISR").isFalse();

        replicate(2, 100);

        assertThat(replicas.markIdle(new Follower(2, 6), 100, session)).as("an earlier incarnation").isFalse();
        assertThat(replicas.markIdle(new Follower(2, 7), 100, session)).isTrue();
    }

    /** The leader's lease rests on this confirmation. */
    @Test
    void aSessionConfirmsTheLeaderOnlyWhileItsFollowerIsIdle() {
        AtomicLong lastFetchNanos = new AtomicLong(50);
        LongSupplier session = lastFetchNanos::get;
        replicate(2, 100);
        replicas.markIdle(new Follower(2, 7), 100, session);
        assertThat(replicas.isConfirmedSince(50)).isTrue();

        replicas.markActive(new Follower(2, 7), session);
        lastFetchNanos.set(60);

        assertThat(replicas.isConfirmedSince(60)).isFalse();
    }
}
