package org.milena.connector.ra;

import jakarta.resource.ResourceException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Looks at the other resources of a JTA transaction when it has completed: whether one has failed to carry out the decision, and whether one is an
 * unguarded driver. It never affects the transaction. Thread-safe.
 */
final class CompletionWatch {

    private static final Logger LOG = System.getLogger(CompletionWatch.class.getName());

    private final TransactionSynchronizationRegistry registry;
    /** Null if the server's transactions cannot be inspected. */
    private final ServerTransaction.Finder finder;
    private final UnguardedDrivers drivers = new UnguardedDrivers();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param registry null without transactions */
    CompletionWatch(TransactionSynchronizationRegistry registry) {
        this.registry = registry;
        this.finder = registry == null ? null : ServerTransaction.finder(registry);
    }

    /** Watches the calling thread's transaction for a caller that learns of a failed commit by itself. */
    void watchDrivers() {
        if (drivers.isDue()) {
            watch(failure -> { });
        }
    }

    /** Watches the calling thread's transaction. The consumer gets the cause if a resource has not carried out the decision. */
    void watch(Consumer<String> failures) {
        if (finder == null) {
            return;
        }
        try {
            ServerTransaction transaction = finder.current();
            registry.registerInterposedSynchronization(new Synchronization() {
                @Override
                public void beforeCompletion() {
                    // Resources may still join.
                }

                @Override
                public void afterCompletion(int status) {
                    inspect(transaction, failures);
                }
            });
        } catch (IllegalStateException e) {
            LOG.log(Level.DEBUG, "A transaction that is no longer active is not watched", e);
        } catch (ReflectiveOperationException | RuntimeException e) {
            warnOfUnknownServer(e);
        }
    }

    private void inspect(ServerTransaction transaction, Consumer<String> failures) {
        try {
            String failure = transaction.failure();
            if (failure != null) {
                failures.accept(failure);
            }
            if (drivers.isDue()) {
                drivers.check(transaction);
            }
        } catch (ResourceException e) {
            LOG.log(Level.DEBUG, "The database of a transaction cannot be identified, because its connection has failed", e);
        } catch (ReflectiveOperationException | RuntimeException e) {
            warnOfUnknownServer(e);
        }
    }

    private void warnOfUnknownServer(Exception cause) {
        LOG.log(warned.getAndSet(true) ? Level.DEBUG : Level.WARNING, "This version of the server's transaction manager is not recognized, so the"
                + " connector reports neither a sender's split transaction nor an unguarded data source. Watch the server's log for heuristic"
                + " outcomes", cause);
    }
}
