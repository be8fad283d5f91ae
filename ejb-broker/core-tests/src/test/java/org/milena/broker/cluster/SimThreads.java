package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.group.SimWorld;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * The process of a simulated broker: it runs the tasks and timers of all its threads on the {@link SimWorld}. While the process is hung, tasks and
 * due timers are deferred, but its clock keeps running. Once it has ended, they are discarded. Each start of a broker has a new instance.
 */
final class SimThreads implements Executor, Timer, DirectoryExecutor, BrokerClock {

    private final SimWorld world;
    private final List<Runnable> deferredTasks = new ArrayList<>();
    private boolean ended;
    private boolean hung;

    /** Runs after each task that the process has survived. */
    Runnable afterTask = () -> { };

    /** How far the machine's wall clock is ahead. */
    LongSupplier clockOffsetMs = () -> 0;

    SimThreads(SimWorld world) {
        this.world = world;
    }

    @Override
    public void execute(Runnable task) {
        if (!ended) {
            world.execute(() -> run(task));
        }
    }

    @Override
    public Task schedule(long delayMs, Runnable action) {
        return world.schedule(delayMs, () -> run(action));
    }

    private void run(Runnable task) {
        if (hung) {
            deferredTasks.add(task);
        } else if (!ended) {
            task.run();
            if (!ended) {
                afterTask.run();
            }
        }
    }

    void end() {
        ended = true;
        deferredTasks.clear();
    }

    void hang() {
        hung = true;
    }

    /** Ends a hang, and queues the deferred tasks in their original order. */
    void resume() {
        hung = false;
        List<Runnable> tasks = List.copyOf(deferredTasks);
        deferredTasks.clear();
        tasks.forEach(this::execute);
    }

    boolean isResponsive() {
        return !ended && !hung;
    }

    @Override
    public boolean inContext() {
        return true;
    }

    @Override
    public Executor forPartition(TopicPartition partition) {
        return this;
    }

    @Override
    public long millis() {
        return world.millis() + clockOffsetMs.getAsLong();
    }

    @Override
    public long nanoTime() {
        return world.nanoTime();
    }
}
