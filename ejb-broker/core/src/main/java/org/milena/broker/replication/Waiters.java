package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.List;
import org.milena.broker.replication.ReadableReplica.Waiter;

/** Those who wait for one partition. Thread-safe; to wake nobody takes no lock. */
final class Waiters {

    private final List<Waiter> waiters = new ArrayList<>(0);
    private volatile boolean any;

    synchronized void add(Waiter waiter) {
        waiters.add(waiter);
        any = true;
    }

    synchronized void remove(Waiter waiter) {
        waiters.remove(waiter);
        any = !waiters.isEmpty();
    }

    void wake() {
        if (!any) {
            return;
        }
        Waiter[] all;
        synchronized (this) {
            all = waiters.toArray(Waiter[]::new);
        }
        for (Waiter waiter : all) {
            waiter.grown();
        }
    }
}
