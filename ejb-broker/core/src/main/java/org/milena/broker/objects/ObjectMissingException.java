package org.milena.broker.objects;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** The bucket exists and has no object with this key. */
public final class ObjectMissingException extends ObjectStoreException {

    private static final long serialVersionUID = 1L;

    public ObjectMissingException(String key) {
        super("Object " + key + " does not exist");
    }

    /** Turns this failure of a read into an empty result. */
    public static <T> CompletableFuture<Optional<T>> unlessMissing(CompletableFuture<T> read) {
        return read.thenApply(Optional::ofNullable).exceptionallyCompose(error -> Errors.maybeUnwrapException(error) instanceof ObjectMissingException
                ? CompletableFuture.completedFuture(Optional.empty()) : CompletableFuture.failedFuture(error));
    }
}
