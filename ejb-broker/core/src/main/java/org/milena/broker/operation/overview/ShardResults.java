package org.milena.broker.operation.overview;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * What the shards of this broker's group coordinator have reported. A shard is its state for one partition of {@code __consumer_offsets}.
 *
 * @param complete false if a shard is loading, or has not responded in time
 */
public record ShardResults<T>(List<T> values, boolean complete) {

    /** One stuck coordinator thread must not hide the groups of the others. */
    private static final long TIMEOUT_MS = 1_000;

    /**
     * @param shards   each completes with null while its shard is loading
     * @param executor completes the result; must not be a coordinator's thread
     */
    static <T> CompletableFuture<ShardResults<T>> collect(List<CompletableFuture<List<T>>> shards, LongFunction<CompletableFuture<Void>> delay,
                                                          Executor executor) {
        CompletableFuture<Void> all = CompletableFuture.allOf(shards.toArray(CompletableFuture[]::new));
        return (all.isDone() ? all : CompletableFuture.anyOf(all, delay.apply(TIMEOUT_MS))).thenApplyAsync(done -> {
            List<List<T>> reported = shards.stream().map(shard -> shard.getNow(null)).filter(Objects::nonNull).toList();
            return new ShardResults<>(reported.stream().flatMap(List::stream).toList(), reported.size() == shards.size());
        }, executor);
    }

    ShardResults<T> and(ShardResults<T> other) {
        return new ShardResults<>(Stream.concat(values.stream(), other.values.stream()).toList(), complete && other.complete);
    }
}
