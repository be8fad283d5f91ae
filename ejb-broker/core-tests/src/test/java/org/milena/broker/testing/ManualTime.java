package org.milena.broker.testing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** A clock that stands still until the test advances it, with a timer whose tasks then run on the test's thread. */
public final class ManualTime implements BrokerClock, Timer {

    private record Due(long millis, Runnable action) {
    }

    private final List<Due> tasks = new CopyOnWriteArrayList<>();
    private volatile long now = System.currentTimeMillis() / 1000 * 1000;

    @Override
    public long millis() {
        return now;
    }

    @Override
    public long nanoTime() {
        return now * 1_000_000;
    }

    @Override
    public Task schedule(long delayMs, Runnable action) {
        Due due = new Due(now + delayMs, action);
        tasks.add(due);
        return () -> tasks.remove(due);
    }

    /** Runs each task that becomes due, at its time. */
    public void advance(long millis) {
        long end = now + millis;
        Optional<Due> next;
        while ((next = tasks.stream().filter(due -> due.millis <= end).min(Comparator.comparingLong(Due::millis))).isPresent()) {
            tasks.remove(next.get());
            now = next.get().millis;
            next.get().action.run();
        }
        now = end;
    }
}
