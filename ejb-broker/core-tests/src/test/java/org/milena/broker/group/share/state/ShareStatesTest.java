package org.milena.broker.group.share.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.group.share.state.ShardFixture.GROUP;
import static org.milena.broker.group.share.state.StateRange.available;
import static org.milena.broker.group.share.state.StateRange.finished;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.FencedStateEpochException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidRecordStateException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.UnstableOffsetCommitException;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.share.state.ShareStateRecord.Acknowledgement;
import org.milena.broker.group.share.state.ShareStateRecord.AcknowledgementValue;
import org.milena.broker.group.share.state.ShareStateRecord.Snapshot;
import org.milena.broker.group.share.state.ShareStateRecord.SnapshotValue;
import org.milena.broker.transaction.BranchContent;

/** The rules of the durable state of a share-partition, one at a time. */
class ShareStatesTest {

    private static final ShareKey KEY = new ShareKey(GROUP, new Uuid(1, 2), 3);

    private final ShardFixture shard = new ShardFixture();
    private int leaderEpoch = 5;
    private final long stateEpoch = shard.apply(shard.states.initialize(KEY, leaderEpoch, 10)).stateEpoch();

    private ShareState read() {
        return shard.apply(shard.states.read(KEY, leaderEpoch));
    }

    private void write(StateRange... changes) {
        shard.apply(shard.states.write(KEY, leaderEpoch, stateEpoch, new StateUpdate(10, List.of(changes), 0, false, null)));
    }

    private void write(DeadLetterAttempt attempt) {
        shard.apply(shard.states.write(KEY, leaderEpoch, stateEpoch, new StateUpdate(10, List.of(), 0, false, attempt)));
    }

    private void acknowledge(long producerId, long first, long last) {
        TransactionalAck ack = new TransactionalAck("id", producerId, (short) 0, "jobs", List.of(available(first, last, 2)));
        shard.append(shard.states.acknowledge(KEY, leaderEpoch, stateEpoch, ack).records(), producerId);
    }

    private ShareState electWithEpochEnd(long epochEndOffset) {
        leaderEpoch++;
        return shard.apply(shard.states.reconcile(KEY, leaderEpoch, read().stateEpoch(), epochEndOffset));
    }

    @Test
    void theFirstStartOffsetIsStoredAtOnceAndStays() {
        shard.reload();
        assertThat(shard.apply(shard.states.initialize(KEY, leaderEpoch + 1, 99)).startOffset()).isEqualTo(10);
    }

    @Test
    void statesWithoutAPartitionCountEndAtTheirHighestPartition() {
        shard.reload();
        assertThat(shard.states.initialPartitionCounts(KEY.groupId())).containsEntry(KEY.topicId(), 1);
        Uuid older = new Uuid(9, 9);
        for (int partition : List.of(2, 0)) {
            shard.states.replay(new Snapshot(new ShareKey(KEY.groupId(), older, partition),
                    new SnapshotValue(7, 5, 5, 10, List.of(), 0, 7, 0, null)));
        }
        assertThat(shard.states.initialPartitionCounts(KEY.groupId())).containsEntry(older, 3);
    }

    @Test
    void nothingIsStoredForAGroupThatDoesNotExist() {
        assertThatThrownBy(() -> shard.states.initialize(new ShareKey("other", KEY.topicId(), 0), 0, 0)).isInstanceOf(GroupIdNotFoundException.class);
    }

    @Test
    void finishedRecordsAdvanceTheStartOffsetAndNeverComeBack() {
        write(finished(10, 11), finished(14, 15), available(13, 13, 2), finished(16, 20));
        write(available(10, 20, 1));
        assertThat(read().startOffset()).isEqualTo(12);
        assertThat(read().ranges()).containsExactly(available(12, 12, 1), available(13, 13, 2), finished(14, 20));
        assertThat(read().lag(30)).isEqualTo(11);
    }

    @Test
    void aReadOrWriteThatChangesNothingAppendsNothing() {
        write(finished(12, 12));
        int size = shard.size();
        write(finished(12, 12));
        write();
        read();
        assertThat(shard.size()).isEqualTo(size);
    }

    @Test
    void aReadFencesOlderLeadersDurably() {
        shard.apply(shard.states.read(KEY, leaderEpoch + 1));
        shard.reload();
        assertThatThrownBy(this::read).isInstanceOf(FencedLeaderEpochException.class);
        assertThatThrownBy(() -> write(finished(10, 10))).isInstanceOf(FencedLeaderEpochException.class);
        assertThatThrownBy(() -> acknowledge(1, 10, 10)).isInstanceOf(FencedLeaderEpochException.class);
    }

    @Test
    void aNewLeaderCannotWriteBeforeItHasComparedTheStateWithItsLog() {
        leaderEpoch++;
        read();
        assertThatThrownBy(this::write).isInstanceOf(FencedStateEpochException.class);
    }

    @Test
    void aResetOrADeletionFencesTheLeadersCopy() {
        write(finished(12, 12));
        shard.append(List.of(shard.states.reset(KEY, leaderEpoch, 3)), -1);
        assertThatThrownBy(this::write).isInstanceOf(FencedStateEpochException.class);
        assertThat(read().startOffset()).isEqualTo(3);
        assertThat(read().ranges()).isEmpty();

        long afterReset = read().stateEpoch();
        shard.append(shard.states.delete(GROUP, topic -> true), -1);
        assertThat(read()).isEqualTo(ShareState.UNINITIALIZED);
        assertThat(shard.apply(shard.states.initialize(KEY, leaderEpoch, 10)).stateEpoch()).isNotIn(stateEpoch, afterReset);
    }

    @Test
    void theStateOfATruncatedLogTailIsDropped() {
        write(finished(12, 19));
        assertThat(electWithEpochEnd(20).stateEpoch()).isEqualTo(stateEpoch);
        assertThat(electWithEpochEnd(15).ranges()).containsExactly(finished(12, 14));
        assertThat(electWithEpochEnd(7).startOffset()).isEqualTo(7);
        assertThat(read().ranges()).isEmpty();
    }

    @Test
    void aTruncationWaitsForPendingAcknowledgementsAndOutlivesTheirCommit() {
        acknowledge(1, 12, 12);
        assertThatThrownBy(() -> electWithEpochEnd(12)).isInstanceOf(UnstableOffsetCommitException.class);
        shard.end(1, true);
        electWithEpochEnd(12);
        shard.reload();
        assertThat(read().isFinished(12)).isFalse();
    }

    @Test
    void theNewestDeadLetterAttemptIsKeptUntilItsRecordsAreFinishedOrTruncated() {
        DeadLetterAttempt first = new DeadLetterAttempt(1, 100, 3, List.of(available(11, 11, 0), available(14, 15, 2)), "dead", 2, 77, 5);
        DeadLetterAttempt second = new DeadLetterAttempt(2, 90, 0, List.of(available(12, 12, 1)), "dead", 2, 78, 0);
        DeadLetterAttempt third = new DeadLetterAttempt(3, 110, 3, List.of(available(20, 20, 0)), "expired", 0, -1, 0);
        write(first);
        shard.reload();
        assertThat(electWithEpochEnd(16).attempt()).isEqualTo(first);

        write(second);
        write(first);
        write(finished(13, 13));
        assertThat(read().attempt()).isEqualTo(second);
        write(finished(12, 12));
        write(second);
        assertThat(read().attempt()).isNull();

        write(third);
        assertThat(electWithEpochEnd(20).attempt()).isNull();
    }

    @Test
    void anAcknowledgementIsPendingUntilItsMarkerAlsoForANewLeader() {
        acknowledge(1, 10, 11);
        acknowledge(2, 12, 12);
        shard.reload();
        assertThat(electWithEpochEnd(100).pending()).containsExactly(new PendingRange(10, 11, 2, 1), new PendingRange(12, 12, 2, 2));
        shard.end(1, true);
        shard.end(2, false);
        assertThat(read()).isEqualTo(new ShareState(stateEpoch, leaderEpoch, 12, List.of(), List.of()));
    }

    @Test
    void aRecordThatIsFinishedOrPendingElsewhereIsRefused() {
        write(finished(12, 12));
        acknowledge(1, 14, 14);
        for (long offset : new long[] {9, 12, 14}) {
            assertThatThrownBy(() -> acknowledge(2, offset, offset + 1)).isInstanceOf(InvalidRecordStateException.class);
        }
        assertThat(shard.states.acknowledgedBy(2)).isEmpty();
    }

    @Test
    void aSealedOrInheritedTransactionTakesOnlyRepeats() {
        acknowledge(1, 10, 10);
        acknowledge(1, 12, 12);
        shard.sealed.add(1L);
        acknowledge(1, 10, 10);
        assertThatThrownBy(() -> acknowledge(1, 11, 11)).isInstanceOf(InvalidTxnStateException.class);
        shard.sealed.clear();
        shard.reload();
        assertThatThrownBy(() -> acknowledge(1, 11, 11)).isInstanceOf(InvalidTxnStateException.class);
        TopicPartition jobs = new TopicPartition("jobs", 3);
        assertThat(shard.states.acknowledgedBy(1))
                .containsExactlyInAnyOrder(new BranchContent.Offset(GROUP, jobs, 10), new BranchContent.Offset(GROUP, jobs, 12));
    }

    @Test
    void onlyTheDeletionOfTheTopicRemovesAPendingAcknowledgement() {
        acknowledge(1, 10, 10);
        assertThatThrownBy(() -> shard.states.reset(KEY, leaderEpoch, 0)).isInstanceOf(UnstableOffsetCommitException.class);
        assertThatThrownBy(() -> shard.states.delete(GROUP, topic -> true)).hasMessageContaining("Offset 10").hasMessageContaining("producer 1");
        shard.append(shard.states.topicsDeleted(KEY.topicId()::equals), -1);
        assertThat(shard.states.acknowledgedBy(1)).isEmpty();
        shard.end(1, true);
        shard.compact(shard.size());
        assertThat(shard.records()).isZero();
    }

    @Test
    void aCheckpointLeavesOneRecordAndNoTimer() {
        for (int producer = 0; producer < 50; producer++) {
            acknowledge(producer, 10 + producer, 10 + producer);
            shard.end(producer, true);
        }
        shard.runTimer();
        assertThat(shard.isScheduled("any")).isFalse();
        shard.compact(shard.size());
        shard.reload();
        assertThat(shard.records()).isEqualTo(1);
        assertThat(read().startOffset()).isEqualTo(60);
    }

    @Test
    void theStoredFormatIsFixed() {
        ShareKey key = new ShareKey("g", new Uuid(1, 2), 3);
        String keyBytes = "0267" + "00000000000000010000000000000002" + "00000003";
        assertBytes(new Snapshot(key, new SnapshotValue(7, 5, 4, 10, List.of(available(10, 11, 2), finished(13, 13)), 0, 7, 0, null)),
                "2710" + keyBytes, "0000" + "0000000000000007" + "00000005" + "00000004" + "000000000000000a" + "04" + "140204" + "040001");
        assertBytes(new Snapshot(key, new SnapshotValue(7, 5, 4, 10, List.of(), 100, 7, 0, null)), "2710" + keyBytes,
                "0000" + "0000000000000007" + "00000005" + "00000004" + "000000000000000a" + "00" + "c801");
        assertBytes(new Acknowledgement(key, 9, new AcknowledgementValue(7, "t", List.of(available(12, 12, 1)), List.of(finished(3, 4)))),
                "2711" + keyBytes + "0000000000000009", "0000" + "0000000000000007" + "0274" + "02180002" + "02060201");
    }

    private static void assertBytes(ShareStateRecord record, String key, String value) {
        assertThat(HexFormat.of().formatHex(record.encodeKey())).isEqualTo(key);
        assertThat(HexFormat.of().formatHex(record.encodeValue())).isEqualTo(value);
        assertThat(ShareStateCodec.decode(hex(key), hex(value))).isEqualTo(record);
        assertThatThrownBy(() -> ShareStateCodec.decode(hex(key), hex("0001" + value.substring(4)))).hasMessageContaining("version 1");
        assertThatThrownBy(() -> ShareStateCodec.decode(hex(key), hex(value.substring(0, value.length() - 2)))).hasMessageContaining("damaged");
    }

    private static ByteBuffer hex(String digits) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(digits));
    }
}
