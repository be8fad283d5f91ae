package org.milena.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** The leader is broker 1. */
class InSyncReplicasTest {

    private static final long LAG = 100;

    private static PartitionImage state(long version, Integer... isr) {
        return new PartitionImage(0, 1, 5, List.of(1, 2, 3), List.of(isr), version);
    }

    private final InSyncReplicas replicas = new InSyncReplicas(1, state(1, 1, 2, 3), 10, 0);

    private void reported(int broker, long end) {
        replicas.reported(new Follower(broker, 7), end, 100, 0);
        replicas.flushed(new Follower(broker, 7), end);
    }

    @Test
    void whatAllInSyncReplicasHaveIsCommitted() {
        assertThat(replicas.committed(20, 1, 10)).as("nobody has told yet how far he is").isEqualTo(10);
        reported(2, 20);
        reported(3, 15);
        assertThat(replicas.committed(20, 1, 10)).isEqualTo(15);
        assertThat(replicas.committed(12, 1, 10)).as("the leader's own disk counts, too").isEqualTo(12);
    }

    @Test
    void theHighWatermarkWaitsForAReplicaThatMayHaveBeenLetIn() {
        replicas.update(state(2, 1, 2), 0);
        reported(2, 20);
        reported(3, 18);
        assertThat(replicas.committed(20, 1, 10)).isEqualTo(20);
        assertThat(replicas.wish(18, 20, LAG, 0)).extracting(Follower::broker).containsExactly(1, 2, 3);
        reported(2, 30);
        assertThat(replicas.committed(30, 1, 20)).as("the answer may be lost, and broker 3 be elected").isEqualTo(20);
        replicas.refused(2);
        assertThat(replicas.committed(30, 1, 20)).isEqualTo(30);
    }

    @Test
    void aLaggingFollowerAtAStalledHighWatermarkDoesNotRejoin() {
        reported(2, 20);
        replicas.update(state(2, 1), 0);

        assertThat(replicas.wish(20, 100, LAG, 2 * LAG)).as("it would be removed again at once").isNull();

        replicas.reported(new Follower(2, 7), 100, 100, 2 * LAG);
        assertThat(replicas.wish(20, 100, LAG, 2 * LAG)).extracting(Follower::broker).containsExactly(1, 2);
    }

    @Test
    void operatorsAreToldHowFarEachFollowerIsBehind() {
        assertThat(replicas.lags(20)).isEqualTo(Map.of(2, -1L, 3, -1L));
        replicas.update(state(2, 1, 2), 0);
        reported(2, 20);
        reported(3, 18);
        replicas.wish(18, 20, LAG, 0);
        replicas.refused(2); // broker 3 is just stopping, say
        assertThat(replicas.lags(25)).isEqualTo(Map.of(2, 5L, 3, 7L));
    }

    @Test
    void theHighWatermarkStandsStillWhileTooFewAreInSync() {
        replicas.update(state(2, 1), 0);
        assertThat(replicas.committed(20, 2, 10)).isEqualTo(10);
        assertThat(replicas.committed(20, 1, 10)).isEqualTo(20);
    }

    @Test
    void aReportNeverCountsBackwardsWithinAStartOfTheFollower() {
        reported(2, 20);
        reported(3, 20);
        reported(3, 12);
        assertThat(replicas.committed(20, 1, 10)).isEqualTo(20);
        replicas.reported(new Follower(3, 8), 12, 100, 0);
        assertThat(replicas.committed(30, 1, 10)).as("a later start may have lost records").isEqualTo(12);
        assertThat(replicas.reported(new Follower(3, 7), 30, 100, 0)).as("an old message").isFalse();
    }

    @Test
    void whoFallsBehindLeavesAndWhoHasCaughtUpComesBack() {
        reported(2, 100);
        reported(3, 50);
        assertThat(replicas.wish(50, 100, LAG, LAG)).isNull();
        assertThat(replicas.wish(50, 100, LAG, LAG + 1)).extracting(Follower::broker).containsExactly(1, 2);
        assertThat(replicas.wish(50, 100, LAG, LAG + 1)).as("asked for already").isNull();
        replicas.update(state(2, 1, 2), LAG + 1);
        assertThat(replicas.wish(100, 100, LAG, LAG + 1)).isNull();
        reported(3, 100);
        assertThat(replicas.wish(100, 100, LAG, LAG + 1)).extracting(Follower::broker).containsExactly(1, 2, 3);
    }

    @Test
    void nobodyComesInBeforeTheStartOfTheLeadersEpoch() {
        replicas.update(state(2, 1, 2), 0);
        reported(2, 9);
        reported(3, 9);
        assertThat(replicas.wish(5, 9, LAG, 0)).as("the epoch began at 10").isNull();
    }

    @Test
    void nobodyComesInWithoutWhatWasPromisedToSurvivePowerCuts() {
        replicas.update(state(2, 1, 2), 0);
        reported(2, 20);
        replicas.reported(new Follower(3, 7), 20, 100, 0);
        assertThat(replicas.promise(15)).containsExactly(2);
        assertThat(replicas.wish(20, 20, LAG, 0)).as("broker 3 has it in memory only").isNull();
        assertThat(replicas.unflushed(20)).containsExactly(new Follower(3, 7));
        assertThat(replicas.unflushed(20)).as("asked for already").isEmpty();
        replicas.flushed(new Follower(3, 7), 15);
        assertThat(replicas.wish(20, 20, LAG, 0)).extracting(Follower::broker).containsExactly(1, 2, 3);
        assertThat(replicas.promise(20)).as("it may be in sync by now").containsExactly(2, 3);
    }
}
