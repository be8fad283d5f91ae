package org.milena.broker.backup.format;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** A backup, restore or promotion cannot go on. The message is for an operator, and names the cause. */
public class BackupException extends RuntimeException {

    /** An object is missing or has other bytes than were written, so repeating the request does not help. */
    public static final class Damaged extends BackupException {
        private static final long serialVersionUID = 1L;

        public Damaged(String message) {
            super(message);
        }

        public Damaged(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private static final long serialVersionUID = 1L;

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Goes on with a remedy if a read finds damage. Any other failure stays. */
    public static <T> CompletableFuture<T> ifDamaged(CompletableFuture<T> read, Function<Damaged, CompletableFuture<T>> remedy) {
        return read.exceptionallyCompose(error ->
                Errors.maybeUnwrapException(error) instanceof Damaged damage ? remedy.apply(damage) : CompletableFuture.failedFuture(error));
    }
}
