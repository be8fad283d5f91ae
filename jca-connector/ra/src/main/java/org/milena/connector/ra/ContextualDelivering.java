package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.milena.connector.spi.Listener;

/** Runs each delivery to a listener method, including its commit, in the contexts of the application. */
record ContextualDelivering(Listener listener, Delivering delivering) implements Delivering {

    private static final System.Logger LOG = System.getLogger(ContextualDelivering.class.getName());

    @Override
    public Outcome deliver(List<DeliveredRecord> records, Progress progress) {
        AtomicReference<Outcome> outcome = new AtomicReference<>();
        try {
            listener.runInContext(IncomingRecord.of(records), () -> {
                outcome.set(delivering.deliver(records, progress));
                return outcome.get().cause();
            });
        } catch (RuntimeException e) {
            if (outcome.get() == null) { // Payara refuses the context until the application has started
                return new Outcome(Outcome.Kind.PREVENTED, e);
            }
            LOG.log(Level.WARNING, "The request context of " + listener.method() + " could not be ended. The delivery is not affected", e);
        }
        return outcome.get();
    }

    @Override
    public void close() {
        delivering.close();
    }
}
