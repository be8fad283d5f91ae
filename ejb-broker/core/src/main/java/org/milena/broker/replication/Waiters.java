package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.List;
import org.milena.broker.replication.ReadableReplica.Waiter;

/** The fetches that wait for a change of one partition. Thread-safe; {@link #wake} takes no lock if there are none. */
final class Waiters {

    private final List<Waiter> waiters = new ArrayList<>(0);
    private volatile boolean hasWaiters;

    synchronized void add(Waiter waiter) {
        waiters.add(waiter);
        hasWaiters = true;
    }

    synchronized void remove(Waiter waiter) {
        waiters.remove(waiter);
        hasWaiters = !waiters.isEmpty();
    }

    void wake() {
        if (!hasWaiters) {
            return;
        }
        Waiter[] snapshot;
        synchronized (this) {
            snapshot = waiters.toArray(Waiter[]::new);
        }
        for (Waiter waiter : snapshot) {
            waiter.onReplicaChanged();
        }
    }
}
