package org.milena.broker.operation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.common.retry.Backoff;

/** Retries requests to group and transaction coordinators, as a client does, while a coordinator is being elected or is loading. */
final class Coordinators {

    private static final Backoff BACKOFF = new Backoff(25, 3_200);
    /** With pauses that double, an answer is waited for some six seconds. */
    private static final int ATTEMPTS = 9;

    private final Addresses addresses;
    private final LongFunction<CompletableFuture<Void>> pauses;

    /** @param pauses by their length in milliseconds */
    Coordinators(Addresses addresses, LongFunction<CompletableFuture<Void>> pauses) {
        this.addresses = addresses;
        this.pauses = pauses;
    }

    /** @param question is given a node that routes each request to its coordinator, and must fail with the error in a response */
    <R> CompletableFuture<R> ask(Function<Node, CompletableFuture<R>> question) {
        return patiently(() -> question.apply(addresses), 1);
    }

    /** Asks every broker for what it coordinates. The question must fail with the error of a broker that is still loading. */
    <R> CompletableFuture<List<R>> askAll(Function<Node, CompletableFuture<R>> question) {
        return Answers.ofAll(addresses.brokers(), broker -> patiently(() -> question.apply(broker), 1));
    }

    private <R> CompletableFuture<R> patiently(Supplier<CompletableFuture<R>> question, int attempt) {
        CompletableFuture<R> answer = question.get();
        return attempt == ATTEMPTS ? answer : answer.handle((result, error) -> !isBeingElected(error) ? answer
                : pauses.apply(BACKOFF.delayMs(attempt - 1)).thenCompose(done -> patiently(question, attempt + 1)))
                .thenCompose(chosen -> chosen);
    }

    private static boolean isBeingElected(Throwable error) {
        Throwable cause = error == null ? null : Errors.maybeUnwrapException(error);
        return cause instanceof CoordinatorLoadInProgressException || cause instanceof NotCoordinatorException;
    }
}
