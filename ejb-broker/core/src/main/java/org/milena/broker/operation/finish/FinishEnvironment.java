package org.milena.broker.operation.finish;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.queue.QueueBrowsers;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.time.BrokerClock;

/**
 * What serving FinishRecords needs of the broker.
 *
 * @param client   retries requests that may be repeated
 * @param executor runs what is too slow for an event loop
 */
public record FinishEnvironment(RequestRouter router, CoordinatorClient client, RecordOperations records, GroupOperations groups,
                                QueueBrowsers browsers, Supplier<BrokerConfig> config, BrokerClock clock, Executor executor) {

    /** Runs a step with retries. It may throw instead of returning a failed future, as the router does. */
    <T> CompletableFuture<T> retry(Supplier<CompletableFuture<T>> step) {
        return client.call(any -> completedFuture(null).thenCompose(start -> step.get()));
    }

    /** Converts the failure of an operation back into Kafka's exception. */
    static <T> CompletableFuture<T> unwrap(CompletionStage<T> operation) {
        return operation.toCompletableFuture().exceptionallyCompose(failure -> failedFuture(
                Errors.maybeUnwrapException(failure) instanceof OperationException failed
                        ? Errors.forCode((short) failed.code()).exception(failed.getMessage()) : failure));
    }
}
