package org.milena.broker.handler.share;

import java.util.concurrent.CompletableFuture;
import org.milena.broker.replication.Partition;
import org.milena.broker.share.SharePartition;
import org.milena.broker.share.SharePartitions;

/** One partition of a share session, and the share-partition from which the session acquires its records. Thread-safe. */
final class SessionPartition {

    /** A share-partition, and whether the coordinator has {@linkplain SharePartition#confirm confirmed} its state for this session. */
    static final class Binding {

        private final SharePartition share;
        private final CompletableFuture<Void> confirmation;
        private volatile Runnable fetch;

        private Binding(SharePartition share) {
            this.share = share;
            this.confirmation = share.confirm();
            confirmation.whenComplete((done, error) -> wake());
        }

        SharePartition share() {
            return share;
        }

        /** If this returns false, {@code waiting} is called when the confirmation succeeds or fails. */
        boolean isConfirmedOrWait(Runnable waiting) {
            if (!confirmation.isDone()) {
                fetch = waiting;
            }
            boolean done = confirmation.isDone();
            if (confirmation.isCompletedExceptionally()) {
                waiting.run();
                return false;
            }
            return done;
        }

        private void wake() {
            Runnable waiting = fetch;
            if (waiting != null) {
                waiting.run();
            }
        }
    }

    private final PartitionId id;
    private volatile Binding binding;
    private volatile boolean reading;

    SessionPartition(PartitionId id) {
        this.id = id;
    }

    PartitionId id() {
        return id;
    }

    /** Returns the current binding, or a new one if the share-partition was closed or its confirmation has failed. */
    Binding bind(SharePartitions partitions, ShareSession session, Partition partition) {
        Binding current = binding;
        if (current == null || current.share().isClosed() || current.share().partition() != partition
                || current.confirmation.isCompletedExceptionally()) {
            SharePartition share = partitions.open(session.groupId(), partition);
            session.mayLockIn(share);
            current = new Binding(share);
            binding = current;
        }
        return current;
    }

    /** Whether a thread of another log directory is reading. If that disk hangs, later fetches leave the partition out. */
    boolean isReading() {
        return reading;
    }

    void setReading(boolean reading) {
        this.reading = reading;
    }
}
