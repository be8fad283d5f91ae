package org.milena.broker.controller.role;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Runs an asynchronous call once for all callers that arrive while the previous one is running. Each gets a call that began after it arrived. */
final class CoalescedCall implements Supplier<CompletableFuture<Void>> {

    private final Supplier<CompletableFuture<Void>> call;
    private boolean running;
    private CompletableFuture<Void> next;

    CoalescedCall(Supplier<CompletableFuture<Void>> call) {
        this.call = call;
    }

    /** Each caller has its own future, so one that completes it early affects no other. */
    @Override
    public CompletableFuture<Void> get() {
        CompletableFuture<Void> result;
        synchronized (this) {
            next = next == null ? new CompletableFuture<>() : next;
            result = next.copy();
            if (running) {
                return result;
            }
            running = true;
        }
        runNext();
        return result;
    }

    private void runNext() {
        CompletableFuture<Void> result;
        synchronized (this) {
            result = next;
            next = null;
            running = result != null;
        }
        if (result != null) {
            CompletableFuture.completedFuture(null).thenCompose(now -> call.get()).whenComplete((done, error) -> {
                if (error == null) {
                    result.complete(null);
                } else {
                    result.completeExceptionally(error);
                }
                runNext();
            });
        }
    }
}
