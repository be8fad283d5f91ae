package org.milena.broker.s3;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.broker.time.Timer;

/** A timer whose tasks are due when the test says so. */
final class ManualTimer implements Timer {

    private final Set<Runnable> pending = ConcurrentHashMap.newKeySet();

    @Override
    public Task schedule(long delayMs, Runnable action) {
        pending.add(action);
        return () -> pending.remove(action);
    }

    /** Runs the tasks that are scheduled now, but not those that they schedule. */
    void expire() {
        List.copyOf(pending).stream().filter(pending::remove).forEach(Runnable::run);
    }

    boolean isIdle() {
        return pending.isEmpty();
    }
}
