package org.milena.broker.replication;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.UnknownLeaderEpochException;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.EpochEnd;

/** A replica as consumers see it: the leader, or a follower in their rack (KIP-392). Lives for one leader epoch. No method blocks. */
public interface ReadableReplica {

    /** Is notified when a waiting fetch may be able to complete. Called on the appending thread, so it must not block. */
    interface Waiter {
        void onReplicaChanged();
    }

    TopicPartition topicPartition();

    PartitionLog log();

    /** The counters of the whole topic. */
    TopicCounters counters();

    int leaderEpoch();

    /** Consumers read only records below this offset. */
    long highWatermark();

    /** A read_committed reader stops here. */
    default long lastStableOffset() {
        return Math.min(highWatermark(), log().firstUnstableOffset());
    }

    /** Whether the calling thread belongs to the log directory's executor, and so may block on this partition's disk. */
    default boolean inContext() {
        return log().directory().executor().inContext();
    }

    /** Runs read-only work on an executor where it does not queue behind the directory's writes. */
    default void executeRead(Runnable work) {
        log().directory().executor().forReads(topicPartition()).execute(work);
    }

    /** Validates the leader epoch of a client's request (KIP-320). An epoch of -1 means that the client sent none, and is accepted. */
    default void checkLeaderEpoch(int clientEpoch) {
        if (clientEpoch < 0 || clientEpoch == leaderEpoch()) {
            return;
        }
        if (clientEpoch < leaderEpoch()) {
            throw new FencedLeaderEpochException("Leader epoch " + clientEpoch + " of " + topicPartition() + " is older than " + leaderEpoch());
        }
        throw new UnknownLeaderEpochException("Leader epoch " + clientEpoch + " of " + topicPartition() + " is newer than " + leaderEpoch());
    }

    /** The end offset of a leader epoch, which for the current epoch is the log end offset. See {@link PartitionLog#endOffsetForEpoch}. */
    default EpochEnd endOffsetForEpoch(int epoch) {
        return log().endOffsetForEpoch(epoch, leaderEpoch());
    }

    /** Registers a waiter for newly committed records. The waiter may be called before this method returns, and once after {@link #removeWaiter}. */
    void addWaiter(Waiter waiter);

    void removeWaiter(Waiter waiter);

    /** Called when something other than an append changed what readers may see (log start, directory failure). */
    void wakeWaiters();
}
