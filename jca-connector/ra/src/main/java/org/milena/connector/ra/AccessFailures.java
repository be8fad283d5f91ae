package org.milena.connector.ra;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.milena.client.ClientException;

/**
 * Keeps authentication and authorization failures from counting as failed deliveries. A bean may catch the exception of a send or throw another, and
 * a transaction manager hides why a branch was not prepared. So connections also report these failures to the delivery on their thread.
 */
final class AccessFailures {

    /** Has a value only on the adapter's own threads, during a delivery. */
    private static final ThreadLocal<AtomicReference<ClientException>> OF_DELIVERY = new ThreadLocal<>();

    private AccessFailures() {
    }

    /** Runs a delivery. One that does not succeed after an access failure was prevented, and has not failed. */
    static Outcome excuse(Supplier<Outcome> delivery) {
        AtomicReference<ClientException> reported = new AtomicReference<>();
        OF_DELIVERY.set(reported);
        try {
            Outcome outcome = delivery.get();
            if (outcome.kind() != Outcome.Kind.FAILED && outcome.kind() != Outcome.Kind.UNKNOWN) {
                return outcome;
            }
            report(outcome.cause());
            return reported.get() == null ? outcome : new Outcome(Outcome.Kind.PREVENTED, reported.get());
        } finally {
            OF_DELIVERY.remove();
        }
    }

    /** Does nothing for other failures, or outside a delivery. */
    static void report(Throwable failure) {
        ClientException found = among(failure);
        AtomicReference<ClientException> reported = found == null ? null : OF_DELIVERY.get();
        if (reported != null) {
            reported.compareAndSet(null, found);
        }
    }

    /** The access failure among an exception and its causes, or null. */
    static ClientException among(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable each = failure; each != null && seen.add(each); each = each.getCause()) {
            if (each instanceof ClientException client && client.isAccessFailure()) {
                return client;
            }
        }
        return null;
    }
}
