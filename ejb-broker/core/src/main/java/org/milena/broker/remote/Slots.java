package org.milena.broker.remote;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Limits how many asynchronous tasks run at a time. The others start in their order of arrival. Thread-safe; nothing blocks. */
public final class Slots {

    private final Executor executor;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int free;

    /** @param executor starts the tasks that had to wait, so that tasks which complete at once do not nest */
    public Slots(int count, Executor executor) {
        this.free = count;
        this.executor = executor;
    }

    public <T> CompletableFuture<T> run(Supplier<CompletableFuture<T>> task) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(started -> task.get()).whenComplete((done, error) -> release());
        synchronized (this) {
            if (free == 0) {
                waiting.add(() -> turn.complete(null));
                return result;
            }
            free--;
        }
        turn.complete(null);
        return result;
    }

    private void release() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            if (next == null) {
                free++;
                return;
            }
        }
        executor.execute(next);
    }
}
