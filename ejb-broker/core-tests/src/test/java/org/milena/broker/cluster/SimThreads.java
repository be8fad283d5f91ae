package org.milena.broker.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.group.SimWorld;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/** All threads of one process in the simulation: they end with it, and stand still while it hangs. */
final class SimThreads implements Executor, Timer, DirectoryExecutor, BrokerClock {

    private final SimWorld world;
    private final List<Runnable> held = new ArrayList<>();
    private boolean ended;
    private boolean hangs;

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
        if (hangs) {
            held.add(task);
        } else if (!ended) {
            task.run();
        }
    }

    void end() {
        ended = true;
        held.clear();
    }

    void hang() {
        hangs = true;
    }

    void goOn() {
        hangs = false;
        List<Runnable> late = List.copyOf(held);
        held.clear();
        late.forEach(this::execute);
    }

    boolean live() {
        return !ended && !hangs;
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
        return world.millis();
    }

    @Override
    public long nanoTime() {
        return world.nanoTime();
    }
}
