package org.milena.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.replication.ReplicaFixture.batch;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.EpochHistory;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;

/** How broker 2 applies the responses of its leader, broker 1. */
class FollowedPartitionTest {

    private static final int LEADER_EPOCH = 5;

    private final ReplicaFixture replica = new ReplicaFixture();
    private final PartitionLog log = replica.log;
    private FollowedPartition follower = follow(new PartitionImage(0, 1, LEADER_EPOCH, List.of(1, 2), List.of(1, 2), 1));

    private FollowedPartition follow(PartitionImage state) {
        return new FollowedPartition(ReplicaFixture.TOPIC_ID, log, state, 2);
    }

    private static PartitionImage outOfSync(Reassignment reassignment) {
        return new PartitionImage(0, 1, LEADER_EPOCH, List.of(1, 2), List.of(1), List.of(), 1, reassignment, Reconciliation.NONE);
    }

    /** Appends a record of each of these leader epochs. */
    private void have(int... epochs) {
        for (int epoch : epochs) {
            log.append(batch("of epoch " + epoch), AppendOrigin.CLIENT, epoch);
        }
    }

    private static MemoryRecords fetched(long baseOffset, int records) {
        SimpleRecord[] values = new SimpleRecord[records];
        for (int i = 0; i < records; i++) {
            values[i] = new SimpleRecord(Utils.utf8("fetched"));
        }
        return MemoryRecords.withRecords(baseOffset, Compression.NONE, LEADER_EPOCH, values);
    }

    private static PartitionData diverging(int epoch, long endOffset) {
        return new PartitionData().setDivergingEpoch(new EpochEndOffset().setEpoch(epoch).setEndOffset(endOffset));
    }

    private void receive(PartitionData response) {
        follower.processPartitionData(follower.position(), response);
    }

    @Test
    void aFormerLeaderAppendsNothingOnceItFollows() {
        have(4);
        ByteBuffer late = batch("late");

        follower.begin();

        assertThatThrownBy(() -> log.append(late, AppendOrigin.CLIENT, 4)).isInstanceOf(ApiException.class);
    }

    @Test
    void aReplicaHasCaughtUpOnlyAtTheLeadersHighWatermark() {
        receive(new PartitionData().setRecords(fetched(0, 1)).setHighWatermark(2));
        assertThat(follower.hasCaughtUp()).isFalse();
        assertThat(follower.highWatermark()).isEqualTo(1);
        assertThat(follower.flush(2)).isCompletedExceptionally();

        receive(new PartitionData().setRecords(fetched(1, 1)).setHighWatermark(2));
        assertThat(follower.hasCaughtUp()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyTakesItsOldBatchesWhereTheLeaderCannotReadUnlessTheEpochHasEnded(boolean hasEnded) {
        receive(new PartitionData().setRecords(fetched(0, 3)).setHighWatermark(3));
        follower.beginCopy(LogIntegrity.of(log).orElseThrow());
        if (hasEnded) {
            follower.end();
        }

        follower.handleUnreadable();

        assertThat(log.logEndOffset()).isEqualTo(hasEnded ? 0 : 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaContinuesAfterTheRemoteRecordsUnlessTheEpochHasEnded(boolean hasEnded) {
        replica.configure("remote.storage.enable", "true");
        EpochHistory epochs = new EpochHistory(List.of(new EpochHistory.Entry(LEADER_EPOCH, 0)));
        if (hasEnded) {
            follower.end();
        }

        follower.handleMovedToTieredStorage(follower.position(), new ReplicaStart(0, 7, epochs, ByteBuffer.allocate(0)));

        assertThat(List.of(log.logEndOffset(), follower.highWatermark())).containsOnly(hasEnded ? 0L : 7L);
    }

    @Test
    void aDivergingLogIsTruncatedToItsOwnEndOfTheEpochIfThatIsLower() {
        have(1, 3, 3);

        receive(diverging(2, 3));

        assertThat(log.logEndOffset()).isEqualTo(1);
    }

    @Test
    void aLogThatDivergesFromItsFirstRecordOnIsEmptied() {
        have(3, 3);

        receive(diverging(2, 0));

        assertThat(log.logEndOffset()).isZero();
    }

    @Test
    void aLogThatDivergesBelowItsStartRestartsThere() {
        receive(new PartitionData().setRecords(fetched(0, 3)).setHighWatermark(3).setLogStartOffset(2));
        assertThat(log.logStartOffset()).isEqualTo(2);

        receive(diverging(LEADER_EPOCH, 1));

        assertThat(log.logEndOffset()).isEqualTo(1);
        assertThat(follower.highWatermark()).isEqualTo(1);
    }

    @Test
    void aResponseForAnEarlierPositionOrEpochIsIgnored() {
        have(3);
        FollowedPartition.Position requested = follower.position();
        have(3);
        follower.processPartitionData(requested, diverging(3, 0));

        follower.end();
        receive(diverging(3, 0));
        follower.handleOutOfRange(9, 9);

        assertThat(log.logEndOffset()).isEqualTo(2);
    }

    @Test
    void aLogThatIsOutOfRangeIsTruncatedToTheHighWatermarkOrRestartsAtTheLogStart() {
        have(3, 3, 3);

        follower.handleOutOfRange(0, 2);
        assertThat(log.logEndOffset()).isEqualTo(2);

        follower.handleOutOfRange(7, 9);
        assertThat(List.of(log.logStartOffset(), log.logEndOffset())).containsOnly(7L);
    }

    @Test
    void aBatchThatBeginsBeforeTheLogEndReplacesWhatItOverlaps() {
        have(3, 3, 3);

        receive(new PartitionData().setRecords(fetched(2, 3)).setHighWatermark(5));

        assertThat(List.of(log.logStartOffset(), log.logEndOffset())).containsExactly(0L, 5L);
        assertThat(log.epochForOffset(2)).hasValue(LEADER_EPOCH);
    }

    /** The leader may have removed the tombstones of the records that are left from an earlier assignment. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAddedReplicaOfACompactedTopicKeepsItsOldRecordsOnlyIfItCatchesUpWithoutAGap(boolean catchesUpFirst) {
        have(3);
        replica.configure("cleanup.policy", "compact");
        follower = follow(outOfSync(new Reassignment(List.of(2), List.of())));
        follower.begin();
        receive(new PartitionData().setRecords(fetched(1, 1)).setHighWatermark(catchesUpFirst ? 2 : 9));

        receive(new PartitionData().setRecords(fetched(8, 1)).setHighWatermark(9).setLogStartOffset(0));

        assertThat(log.logEndOffset()).isEqualTo(catchesUpFirst ? 9 : 0);
    }

    /** The transaction's marker may be among remote records that the leader has skipped. */
    @Test
    void anOutOfSyncReplicaOfATieredTopicWithAnOpenTransactionFetchesItsLastBatchAgain() {
        replica.configure("remote.storage.enable", "true");
        have(1);
        log.append(MemoryRecords.withTransactionalRecords(1, Compression.NONE, 7, (short) 0, 0, 1, new SimpleRecord(Utils.utf8("open"))).buffer(),
                AppendOrigin.REPLICATION, 1);
        have(3);
        follower = follow(outOfSync(Reassignment.NONE));

        follower.begin();
        assertThat(follower.position().offset()).as("asks for the end of its epoch").isEqualTo(Long.MAX_VALUE);
        receive(diverging(2, 3));
        assertThat(follower.position().offset()).as("may still diverge in epoch 1").isEqualTo(Long.MAX_VALUE);
        receive(diverging(1, 2));

        assertThat(follower.position().offset()).isEqualTo(1);
    }
}
