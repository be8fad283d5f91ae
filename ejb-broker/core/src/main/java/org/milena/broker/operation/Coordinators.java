package org.milena.broker.operation;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.broker.api.operation.Caller;

/**
 * Asks the coordinators of one kind as a client does: finds out who coordinates, which makes the coordinators' topic if there is none, and asks again
 * while that one is only being elected.
 */
final class Coordinators {

    private static final long FIRST_PAUSE_MS = 25;
    /** With pauses that double, an answer is waited for some six seconds. */
    private static final int ATTEMPTS = 9;

    private final CoordinatorType type;
    private final Addresses addresses;
    private final LongFunction<CompletableFuture<Void>> pauses;

    /** @param pauses by their length in milliseconds */
    Coordinators(CoordinatorType type, Addresses addresses, LongFunction<CompletableFuture<Void>> pauses) {
        this.type = type;
        this.addresses = addresses;
        this.pauses = pauses;
    }

    /** @param key the group or transactional id */
    <R> CompletableFuture<R> ask(Caller caller, String key, Function<Node, CompletableFuture<R>> question) {
        return patiently(() -> find(caller, key).thenCompose(question), 1);
    }

    /** Asks every broker for what it coordinates. The question must fail with the error of a broker that is still loading. */
    <R> CompletableFuture<List<R>> askAll(Function<Node, CompletableFuture<R>> question) {
        return Answers.ofAll(addresses.brokers(), broker -> patiently(() -> question.apply(broker), 1));
    }

    private <R> CompletableFuture<R> patiently(Supplier<CompletableFuture<R>> question, int attempt) {
        CompletableFuture<R> answer = question.get();
        return attempt == ATTEMPTS ? answer : answer.handle((result, error) -> !isBeingElected(error) ? answer
                : pauses.apply(FIRST_PAUSE_MS << attempt - 1).thenCompose(done -> patiently(question, attempt + 1)))
                .thenCompose(chosen -> chosen);
    }

    private static boolean isBeingElected(Throwable error) {
        Throwable cause = error == null ? null : Errors.maybeUnwrapException(error);
        return cause instanceof CoordinatorLoadInProgressException || cause instanceof NotCoordinatorException;
    }

    private CompletableFuture<Node> find(Caller caller, String key) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
        return addresses.any().ask(caller, request, FindCoordinatorResponseData.class).thenApply(response -> {
            FindCoordinatorResponseData.Coordinator found = response.coordinators().get(0);
            Failures.check(found.errorCode(), found.errorMessage());
            return new TopicLimitGuard(addresses.broker(found.nodeId()), addresses);
        });
    }
}
