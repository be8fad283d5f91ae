package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.time.Timer;

/**
 * Lets the flushes of transaction markers wait for up to {@value #DELAY_MS} ms. In a busy partition, the next branch's prepare has flushed them by
 * then. They cost no fsync of their own, and their transactions complete together, in one append of the coordinator. Thread-safe.
 */
final class PostponedFlushes {

    /** Well below the time for which the next transaction of the same id waits for the completion, by default. */
    static final long DELAY_MS = 20;

    private final Timer timer;
    /** Guarded by this. The timer is set unless it is empty. */
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();

    PostponedFlushes(Timer timer) {
        this.timer = timer;
    }

    /** Completes on the timer's thread, when the caller has to flush what is not on disk yet. */
    CompletableFuture<Void> due() {
        CompletableFuture<Void> due = new CompletableFuture<>();
        if (add(due)) {
            timer.schedule(DELAY_MS, () -> take().forEach(each -> each.complete(null)));
        }
        return due;
    }

    /** Returns whether it is the first, for which the timer must be set. */
    private synchronized boolean add(CompletableFuture<Void> due) {
        waiting.add(due);
        return waiting.size() == 1;
    }

    private synchronized List<CompletableFuture<Void>> take() {
        List<CompletableFuture<Void>> due = List.copyOf(waiting);
        waiting.clear();
        return due;
    }
}
