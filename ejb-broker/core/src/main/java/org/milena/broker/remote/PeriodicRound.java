package org.milena.broker.remote;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.objects.ObjectStoreException;

/** Runs one of the controller's tasks once in each task interval, and remembers why it has failed. Only the manager's thread calls {@link #tick}. */
final class PeriodicRound {

    private final RemoteEnvironment environment;
    private final Supplier<CompletableFuture<Void>> round;
    private boolean isRunning;
    private long nextMs;
    private volatile RemoteProblem problem;

    PeriodicRound(RemoteEnvironment environment, Supplier<CompletableFuture<Void>> round) {
        this.environment = environment;
        this.round = round;
        this.nextMs = environment.clock().monotonicMillis();
    }

    void tick(boolean isController) {
        long nowMs = environment.clock().monotonicMillis();
        if (!isController) {
            problem = null;
        } else if (!isRunning && nowMs >= nextMs) {
            isRunning = true;
            nextMs = nowMs + Math.min(environment.intervalMs(), Integer.MAX_VALUE);
            CompletableFuture.completedFuture(null).thenCompose(start -> round.get()).whenCompleteAsync((done, error) -> {
                isRunning = false;
                // A failure of the metadata database has its own alert, and an overdue renewal gets one.
                problem = Errors.maybeUnwrapException(error) instanceof ObjectStoreException
                        ? RemoteProblem.of(error, problem, environment.clock().millis()) : null;
            }, environment.scheduler());
        }
    }

    /** Null if the last round has succeeded. */
    RemoteProblem problem() {
        return problem;
    }
}
