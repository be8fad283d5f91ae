package org.milena.broker.cluster;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;
import org.milena.broker.group.SimWorld;
import org.milena.broker.time.Scheduler;

/**
 * One thread of a simulated broker. While a task waits for the metadata store, the thread's other tasks queue up and all other threads continue. A
 * task that throws fails the test.
 */
class SimExecutor extends AbstractExecutorService implements Scheduler {

    private enum State { IDLE, RUNNING, BLOCKED }

    private final SimWorld world;
    private final SimThreads process;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private State state = State.IDLE;
    private boolean shutdown;
    /** Makes {@link #execute} run the queued tasks itself, for a caller that is about to wait for them. */
    boolean runsInline;

    SimExecutor(SimWorld world, SimThreads process) {
        this.world = world;
        this.process = process;
    }

    @Override
    public void execute(Runnable task) {
        if (!shutdown) {
            tasks.add(task);
            process.execute(this::runNext);
            while (runsInline && state == State.IDLE && !tasks.isEmpty()) {
                runNext();
            }
        }
    }

    @Override
    public Task schedule(long delayMs, Runnable action) {
        Runnable task = action::run; // A distinct object, so that cancelling removes only this entry from the queue.
        Task timer = process.schedule(delayMs, () -> execute(task));
        return () -> {
            timer.cancel();
            tasks.remove(task);
        };
    }

    private void runNext() {
        if (state != State.IDLE || tasks.isEmpty()) {
            return;
        }
        state = State.RUNNING;
        try {
            tasks.poll().run();
        } finally {
            state = State.IDLE;
        }
        if (!tasks.isEmpty()) {
            process.execute(this::runNext);
        }
    }

    /**
     * Blocks this executor's current task for the given simulated time, during which other threads run. Does nothing if this executor is not running
     * a task, as when the test itself calls the metadata store.
     */
    void block(long ms) {
        if (state == State.RUNNING) {
            state = State.BLOCKED;
            world.advance(ms);
            state = State.RUNNING;
        }
    }

    @Override
    public void shutdown() {
        shutdown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutdown();
        List<Runnable> discarded = List.copyOf(tasks);
        tasks.clear();
        return discarded;
    }

    @Override
    public boolean isShutdown() {
        return shutdown;
    }

    @Override
    public boolean isTerminated() {
        return shutdown && state == State.IDLE && tasks.isEmpty();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        world.run();
        return isTerminated();
    }
}
