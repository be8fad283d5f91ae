package org.milena.broker.controller.topic;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The order of changes to topics: those of one topic run one after the other, each from its first step on the serial executor to
 * its last, whatever disks it waits for in between. A topic on a disk that hangs waits alone. Called on the serial executor only.
 */
public final class TopicChanges {

    private final Executor serial;
    private final Map<String, CompletableFuture<?>> last = new HashMap<>();

    public TopicChanges(Executor serial) {
        this.serial = serial;
    }

    /** Begins a change, on the serial executor, as soon as that topic's earlier ones are done. */
    public <T> CompletableFuture<T> run(String topic, Supplier<CompletableFuture<T>> change) {
        CompletableFuture<?> before = last.get(topic);
        CompletableFuture<T> mine = before == null ? begin(change)
                : before.handle((done, error) -> null).thenComposeAsync(ready -> begin(change), serial);
        last.put(topic, mine);
        mine.whenCompleteAsync((done, error) -> last.remove(topic, mine), serial);
        return mine;
    }

    private static <T> CompletableFuture<T> begin(Supplier<CompletableFuture<T>> change) {
        try {
            return change.get();
        } catch (RuntimeException | Error e) { // what comes next for this topic waits for this one
            return CompletableFuture.failedFuture(e);
        }
    }

    /** What really went wrong in a step of a change. */
    public static Throwable cause(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }
}
