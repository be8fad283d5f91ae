package org.milena.broker.coordinator;

import static org.milena.broker.testing.ModelChecker.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jetbrains.lincheck.datastructures.Operation;
import org.milena.broker.testing.ModelChecker;

/**
 * Two threads submit tasks in both ways, and then serve as the executor's pool. Each task runs once and alone, and those of one thread run in their
 * order.
 */
public final class SerialExecutorScenario implements ModelChecker.Scenario {

    private final Queue<Runnable> pool = new ConcurrentLinkedQueue<>();
    private final SerialExecutor executor = new SerialExecutor(pool::add);
    private final List<String> ran = new ArrayList<>();
    private boolean isRunning;
    private boolean hasOverlapped;

    @Operation
    public void submitQueuedFirst() {
        executor.execute(task("queued"));
        executor.executeDirectly(task("direct after queued"));
        servePool();
    }

    @Operation
    public void submitDirectFirst() {
        executor.executeDirectly(task("direct"));
        executor.execute(task("queued after direct"));
        servePool();
    }

    @Override
    public void verify() {
        require(!hasOverlapped, "one task runs at a time");
        require(ran.size() == 4, "each task runs once");
        require(ranInOrder("queued", "direct after queued") && ranInOrder("direct", "queued after direct"), "a thread's tasks keep their order");
    }

    private void servePool() {
        for (Runnable work = pool.poll(); work != null; work = pool.poll()) {
            work.run();
        }
    }

    private Runnable task(String name) {
        return () -> {
            if (isRunning) {
                hasOverlapped = true;
            }
            isRunning = true;
            ran.add(name);
            isRunning = false;
        };
    }

    private boolean ranInOrder(String first, String second) {
        return ran.contains(first) && ran.indexOf(first) < ran.indexOf(second);
    }
}
