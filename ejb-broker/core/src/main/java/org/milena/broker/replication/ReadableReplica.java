package org.milena.broker.replication;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedLeaderEpochException;
import org.apache.kafka.common.errors.UnknownLeaderEpochException;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.PartitionLog.EpochEnd;

/** A replica as consumers see it: the leader, or a follower in their rack (KIP-392). Lives for one leader epoch. No method blocks. */
public interface ReadableReplica {

    /** Waits for records. Called on the appender's thread: must only hand over. */
    interface Waiter {
        void grown();
    }

    TopicPartition topicPartition();

    PartitionLog log();

    /** Of the whole topic. */
    TopicCounters counters();

    int leaderEpoch();

    /** Nobody reads at or above. */
    long highWatermark();

    /** A read_committed reader stops here. */
    default long lastStableOffset() {
        return Math.min(highWatermark(), log().firstUnstableOffset());
    }

    /** True when the calling thread may block on this partition's disk. */
    default boolean inContext() {
        return log().directory().executor().inContext();
    }

    /** Runs work that only reads, where no write of the directory holds it up. */
    default void executeRead(Runnable work) {
        log().directory().executor().forReads(topicPartition()).execute(work);
    }

    /** Checks the leader epoch a client knows (KIP-320); -1 when it does not say. */
    default void checkLeaderEpoch(int clientEpoch) {
        if (clientEpoch < 0 || clientEpoch == leaderEpoch()) {
            return;
        }
        if (clientEpoch < leaderEpoch()) {
            throw new FencedLeaderEpochException("Leader epoch " + clientEpoch + " of " + topicPartition() + " is older than " + leaderEpoch());
        }
        throw new UnknownLeaderEpochException("Leader epoch " + clientEpoch + " of " + topicPartition() + " is newer than " + leaderEpoch());
    }

    /** Where that leader epoch ended; this one has not, and ends with the log. See {@link PartitionLog#endOffsetForEpoch}. */
    default EpochEnd endOffsetForEpoch(int epoch) {
        return log().endOffsetForEpoch(epoch, leaderEpoch());
    }

    /** Registers for growth of what is committed; the waiter may be called even before this returns, and once more after {@link #removeWaiter}. */
    void addWaiter(Waiter waiter);

    void removeWaiter(Waiter waiter);

    /** Called when something other than an append changed what readers may see (log start, directory failure). */
    void changed();
}
