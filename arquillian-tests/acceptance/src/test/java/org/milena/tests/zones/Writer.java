package org.milena.tests.zones;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Repeats a write with new ids on a thread of its own, and keeps those that were acknowledged. Thread-safe. */
final class Writer implements AutoCloseable {

    private static final long PAUSE_MS = 100;

    /** Returns whether the write was acknowledged. */
    interface Action {
        boolean write(String id) throws Exception;
    }

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final List<Write> writes = new CopyOnWriteArrayList<>();
    private final List<Exception> failures = new CopyOnWriteArrayList<>();
    /** Only the first of consecutive failures is printed. Confined to the thread. */
    private boolean isFailing;

    Writer(String name, Action action) {
        thread.scheduleWithFixedDelay(() -> write(name, action), 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private void write(String name, Action action) {
        String id = UUID.randomUUID().toString();
        long beganMs = System.currentTimeMillis();
        try {
            if (action.write(id)) {
                writes.add(new Write(id, beganMs, System.currentTimeMillis()));
            }
            isFailing = false;
        } catch (Exception e) {
            if (!isFailing && !thread.isShutdown()) {
                ZoneCluster.log("A write of " + name + " has failed: " + e);
                failures.add(e);
            }
            isFailing = true;
        }
    }

    List<Write> writes() {
        return List.copyOf(writes);
    }

    List<Exception> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
