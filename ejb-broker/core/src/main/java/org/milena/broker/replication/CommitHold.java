package org.milena.broker.replication;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.NotEnoughReplicasException;

/**
 * Stops the high watermarks of all partitions that a broker leads, so that a recovery point can note them at one instant. Appends and replication
 * go on, and acknowledgements wait. It also refuses all writes once another cluster has succeeded this one.
 *
 * <p>A {@link CommitProtocol} asks under the lock of its high watermark, and {@link Partition#heldHighWatermark} takes that lock. So whatever is
 * acknowledged or read before the release is below the noted offset. Thread-safe; nothing blocks.
 */
public final class CommitHold {

    private final Set<Runnable> deferred = new LinkedHashSet<>();
    private volatile boolean isHeld;
    /** Why writes are refused; null if they are not. */
    private volatile String fence;

    /** The caller must {@link #release} soon, whatever happens. */
    public synchronized void begin() {
        isHeld = true;
    }

    /** Advances the high watermarks that have waited, on the calling thread. */
    public void release() {
        List<Runnable> waiting;
        synchronized (this) {
            isHeld = false;
            waiting = List.copyOf(deferred);
            deferred.clear();
        }
        waiting.forEach(Runnable::run);
    }

    public boolean isHeld() {
        return isHeld;
    }

    /** Runs a task once at the release. Returns false if the hold has ended already. */
    synchronized boolean defer(Runnable advance) {
        if (isHeld) {
            deferred.add(advance);
        }
        return isHeld;
    }

    /** @param reason for the clients whose writes are refused; null lifts the fence */
    public void fence(String reason) {
        fence = reason;
    }

    public boolean isFenced() {
        return fence != null;
    }

    /** The error is retriable, so that a client keeps its records until it finds the other cluster. */
    void ensureNotFenced() {
        String reason = fence;
        if (reason != null) {
            throw new NotEnoughReplicasException(reason);
        }
    }

    /** Called after an append. One that the fence has overtaken is not acknowledged, because the last recovery point may lack it. */
    Partition.CommitListener unlessFenced(Partition.CommitListener listener) {
        String reason = fence;
        return reason == null ? listener : error -> listener.committed(error != null ? error : new NotEnoughReplicasException(reason));
    }
}
