package org.milena.registry.store;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.milena.broker.api.operation.OperationException;
import org.milena.common.retry.Backoff;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.RegistryException;

/** The time that one request may wait for the storage. Every wait fails with {@link RegistryError#UNAVAILABLE} when it is over. */
final class Deadline {

    private static final Backoff BACKOFF = new Backoff(2, 200);

    private final long endNanos;
    private int retries;
    private String lastProblem = "The request timed out";

    Deadline(Duration timeout) {
        this.endNanos = System.nanoTime() + timeout.toNanos();
    }

    /** @throws OperationException the stage's failure */
    <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof OperationException failure ? failure : unavailable(String.valueOf(e.getCause()));
        } catch (TimeoutException e) {
            throw unavailable(lastProblem);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    void lock(Lock lock) {
        try {
            if (!lock.tryLock(remainingNanos(), TimeUnit.NANOSECONDS)) {
                throw unavailable("Earlier requests are still waiting for the topic");
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Pauses before a retry, or throws if the failure is final. */
    void backOff(OperationException failure) {
        if (failure.retriable() || failure.error().equals("BROKER_NOT_AVAILABLE")) {
            backOff(failure.getMessage());
            return;
        }
        throw switch (failure.error()) {
            case "CLUSTER_AUTHORIZATION_FAILED", "TOPIC_AUTHORIZATION_FAILED" -> RegistryError.FORBIDDEN.exception(failure.getMessage());
            case "INVALID_REQUEST", "INVALID_CONFIG" -> RegistryError.NOT_PERMITTED.exception(failure.getMessage());
            case "MESSAGE_TOO_LARGE" -> RegistryError.SCHEMA_TOO_LARGE.exception(failure.getMessage());
            default -> unavailable(failure.getMessage());
        };
    }

    /** The pause is random, so that writers on different brokers do not collide again. */
    void backOff(String problem) {
        lastProblem = problem;
        long pauseMs = BACKOFF.jitteredDelayMs(retries, ThreadLocalRandom.current());
        if (TimeUnit.MILLISECONDS.toNanos(pauseMs) >= remainingNanos()) {
            throw unavailable(problem);
        }
        retries++;
        try {
            Thread.sleep(pauseMs);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private long remainingNanos() {
        return endNanos - System.nanoTime();
    }

    private static RegistryException interrupted() {
        Thread.currentThread().interrupt();
        return unavailable("The request was interrupted");
    }

    static RegistryException unavailable(String problem) {
        return RegistryError.UNAVAILABLE.exception("The schema registry is not available. " + problem);
    }
}
