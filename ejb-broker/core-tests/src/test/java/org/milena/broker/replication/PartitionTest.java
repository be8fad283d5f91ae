package org.milena.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.replication.ReplicaFixture.batch;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotEnoughReplicasAfterAppendException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.Reassignment;
import org.milena.broker.metadata.Reconciliation;

/** When the leader, broker 1, acknowledges an append to a partition that broker 2 follows. */
class PartitionTest {

    private static final int LEADER_EPOCH = 5;
    private static final TransactionEnd COMMIT = new TransactionEnd(7, (short) 0, 0, true, (short) 0);

    /** Completes with the error of an append, or with null. */
    private static final class Acknowledgement extends CompletableFuture<Throwable> implements Partition.CommitListener {
        private boolean isDurable;

        @Override
        public boolean isDurable() {
            return isDurable;
        }

        @Override
        public void committed(Throwable error) {
            complete(error);
        }
    }

    private final ReplicaFixture replica = new ReplicaFixture();
    private final CommitHold hold = new CommitHold();
    private final CompletableFuture<Void> followerFlush = new CompletableFuture<>();
    private final Acknowledgement acknowledgement = new Acknowledgement();
    private Partition partition = lead();

    private static PartitionImage state(long version, Integer... isr) {
        return new PartitionImage(0, 1, LEADER_EPOCH, List.of(1, 2), List.of(isr), version);
    }

    private Partition lead() {
        LeaderContext context = new LeaderContext(1, replica.time, proposal -> { }, () -> 30_000,
                (broker, topicId, index, leaderEpoch, endOffset) -> followerFlush, new LeaderLease(replica.time), ReplicationQuota.NONE, () -> true);
        return new Partition(ReplicaFixture.TOPIC_ID, replica.log, state(1, 1, 2), AppendGate.OPEN, new TopicCounters("orders"), context, hold);
    }

    private void append(int acks) {
        partition.append(batch("a"), AppendOrigin.CLIENT, acks, acknowledgement);
    }

    private void replicate() {
        partition.reported(new Follower(2, 1), 0, replica.log.logEndOffset());
    }

    private void failFsyncs() {
        replica.disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.FORCE) {
                throw new IOException("Input/output error");
            }
        });
    }

    @Test
    void belowMinIsrAWaitingAppendFailsAndTheNextIsRefused() {
        replica.configure("min.insync.replicas", "2");
        append(-1);

        partition.update(state(2, 1));

        assertThat(acknowledgement.getNow(null)).isInstanceOf(NotEnoughReplicasAfterAppendException.class);
        assertThat(partition.highWatermark()).isZero();
        assertThatThrownBy(() -> append(-1)).isInstanceOf(NotEnoughReplicasException.class);
        assertThat(replica.log.logEndOffset()).isEqualTo(1);
    }

    @Test
    void anAppendThatMustBeFlushedIsCommittedOnlyAfterTheLeadersFsync() {
        replica.configure("flush.messages", "1");
        append(-1);
        replicate();
        assertThat(acknowledgement).isNotDone();
        assertThat(partition.highWatermark()).isZero();

        replica.serveFlushes();

        assertThat(acknowledgement).isCompletedWithValue(null);
        assertThat(partition.highWatermark()).isEqualTo(1);
    }

    @Test
    void aDurableAppendWhoseFollowerLeavesTheIsrIsCommittedOnlyAfterTheLeadersFsync() {
        acknowledgement.isDurable = true;
        append(-1);

        partition.update(state(2, 1));
        assertThat(acknowledgement).isNotDone();

        replica.serveFlushes();
        assertThat(acknowledgement).isCompletedWithValue(null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedFsyncFailsTheAppend(boolean isMarker) {
        replica.configure("flush.messages", "1");
        if (isMarker) {
            partition.endTransaction(COMMIT, true, acknowledgement);
        } else {
            append(-1);
        }
        replicate();
        failFsyncs();

        replica.serveFlushes();

        assertThat(acknowledgement.getNow(null)).isInstanceOf(KafkaStorageException.class);
    }

    @Test
    void aFlushedMarkerIsCommittedOnlyAfterTheFollowersFsync() {
        partition.endTransaction(COMMIT, true, acknowledgement);
        replicate();
        replica.serveFlushes();
        assertThat(acknowledgement).isNotDone();

        followerFlush.complete(null);

        assertThat(acknowledgement).isCompletedWithValue(null);
    }

    @Test
    void aNewLeaderKnowsWhatIsCommittedOnlyWhenItsFollowerHasItsWholeLog() {
        append(1);
        partition = lead();
        assertThat(partition.knowsCommitted()).isFalse();

        replicate();

        assertThat(partition.knowsCommitted()).isTrue();
    }

    /** A late fetch of the follower may report records that the next leader has written at the same offsets. */
    @Test
    void aLeaderWhoseEpochHasEndedCommitsNothingMore() {
        append(-1);
        NotLeaderOrFollowerException reason = new NotLeaderOrFollowerException("Another broker leads");

        partition.end(reason);
        replicate();

        assertThat(acknowledgement).isCompletedWithValue(reason);
        assertThat(partition.highWatermark()).isZero();
        assertThatThrownBy(() -> append(1)).isSameAs(reason);
    }

    @Test
    void aLeaderWithoutALeaseAppendsNothing() {
        replica.time.advance(60_000);

        assertThatThrownBy(() -> append(1)).isInstanceOf(NotLeaderOrFollowerException.class);
        assertThatThrownBy(() -> partition.endTransaction(COMMIT, false, acknowledgement)).isInstanceOf(NotLeaderOrFollowerException.class);
        assertThatThrownBy(() -> partition.endTransaction(COMMIT, new PostponedFlushes(replica.time), acknowledgement))
                .isInstanceOf(NotLeaderOrFollowerException.class);
        assertThatThrownBy(partition::ensureLogEndIsCurrent).isInstanceOf(NotLeaderOrFollowerException.class);
        assertThat(replica.log.logEndOffset()).isZero();
    }

    @Test
    void aFetchSessionKeepsTheLeaseOnlyWhileItsFollowerIsIdle() {
        Follower follower = new Follower(2, 1);
        LongSupplier session = replica.time::nanoTime;
        assertThat(partition.markIdle(follower, 0, session)).as("before its first fetch").isFalse();
        replicate();
        assertThat(partition.markIdle(follower, 0, session)).isTrue();
        replica.time.advance(60_000);
        assertThat(partition.isLeading()).isTrue();

        partition.markActive(follower, session);
        replica.time.advance(60_000);

        assertThat(partition.isLeading()).isFalse();
    }

    /** The append could take the offset of a remote record. */
    @Test
    void aTieredLeaderAppendsNothingWhileItsReconciliationIsDue() {
        replica.configure("remote.storage.enable", "true");
        RemoteTier.of(replica.log).orElseThrow().trustFrom(LEADER_EPOCH);
        append(1);

        partition.update(new PartitionImage(0, 1, LEADER_EPOCH, List.of(1, 2), List.of(1, 2), List.of(), 2, Reassignment.NONE,
                Reconciliation.NONE.withDue(true)));

        assertThatThrownBy(() -> append(1)).isInstanceOf(NotLeaderOrFollowerException.class);
    }

    @Test
    void aFencedClusterAppendsNothing() {
        hold.fence("Another cluster has succeeded this one");

        assertThatThrownBy(() -> append(1)).isInstanceOf(NotEnoughReplicasException.class);
    }

    /** A recovery point would lack a record that was acknowledged before its instant. */
    @Test
    void aHoldDefersTheCommitUntilItsRelease() {
        append(1);
        replicate();
        Acknowledgement held = new Acknowledgement();
        partition.append(batch("b"), AppendOrigin.CLIENT, -1, held);

        hold.begin();
        replicate();
        assertThat(held).isNotDone();
        assertThat(partition.heldHighWatermark()).isEqualTo(1);

        hold.release();
        assertThat(held).isCompletedWithValue(null);
    }
}
