package org.milena.broker.cluster;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.milena.broker.group.SimWorld;

/** A thread of a simulated broker that calls the metadata store. While it waits for an answer its tasks queue up, and all other threads go on. */
final class SimBlockingThread implements Executor {

    private final SimWorld world;
    private final SimThreads process;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private State state = State.IDLE;

    private enum State { IDLE, RUNNING, BLOCKED }

    SimBlockingThread(SimWorld world, SimThreads process) {
        this.world = world;
        this.process = process;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        process.execute(this::runNext);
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

    /** Lets time pass in the middle of a task, if it is this thread that calls. */
    void block(long ms) {
        if (state == State.RUNNING) {
            state = State.BLOCKED;
            world.advance(ms);
            state = State.RUNNING;
        }
    }
}
