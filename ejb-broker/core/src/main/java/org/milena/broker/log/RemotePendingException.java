package org.milena.broker.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/** A read needs bytes from remote storage whose download is in progress. The caller repeats the read when {@link #ready} completes. */
public final class RemotePendingException extends RemoteReadException {

    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<Void> ready;

    public RemotePendingException(TopicPartition partition, CompletableFuture<?> download) {
        super("Records of " + partition + " are being downloaded from remote storage");
        this.ready = download.handle((done, error) -> null);
    }

    /** Completes on any thread, and never fails: the repeated read reports a failure. It may also need another download. */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /**
     * Runs a read on an executor, and again after each download that it needs. It ends with the first result or other exception.
     *
     * @param isWanted checked before each repetition; if false, the future fails with the last {@link RemotePendingException}
     */
    public static <T> CompletableFuture<T> retry(Supplier<T> read, Executor executor, BooleanSupplier isWanted) {
        CompletableFuture<T> result = new CompletableFuture<>();
        attempt(read, executor, isWanted, result);
        return result;
    }

    private static <T> void attempt(Supplier<T> read, Executor executor, BooleanSupplier isWanted, CompletableFuture<T> result) {
        try {
            executor.execute(() -> {
                try {
                    result.complete(read.get());
                } catch (RemotePendingException pending) {
                    pending.ready.thenRun(() -> {
                        if (isWanted.getAsBoolean()) {
                            attempt(read, executor, isWanted, result);
                        } else {
                            result.completeExceptionally(pending);
                        }
                    });
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(new RemoteReadException("The broker is stopping"));
        }
    }
}
