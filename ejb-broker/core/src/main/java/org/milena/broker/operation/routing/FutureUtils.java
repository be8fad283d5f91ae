package org.milena.broker.operation.routing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;

/** Combines the futures of an operation that sends several requests. */
public final class FutureUtils {

    private FutureUtils() {
    }

    /** Starts the call for all inputs at once, and returns the results in the order of the inputs. Fails if any call fails. */
    public static <Q, R> CompletableFuture<List<R>> mapAll(List<Q> inputs, Function<Q, CompletableFuture<R>> call) {
        List<CompletableFuture<R>> futures = inputs.stream().map(call).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** Concatenates the two lists. Fails if either future fails. */
    public static <R> CompletableFuture<List<R>> concat(CompletableFuture<List<R>> first, CompletableFuture<List<R>> second) {
        return first.thenCombine(second, (head, tail) -> tail.isEmpty() ? head : Stream.concat(head.stream(), tail.stream()).toList());
    }

    /** Returns the outcome of {@code future}, or that of {@code fallback} if the future fails with an error of the given type. */
    public static <R> CompletableFuture<R> recover(CompletableFuture<R> future, Class<? extends Throwable> errorType,
                                           Supplier<CompletableFuture<R>> fallback) {
        return future.handle((result, error) -> error == null ? future
                : errorType.isInstance(Errors.maybeUnwrapException(error)) ? fallback.get() : future).thenCompose(chosen -> chosen);
    }
}
