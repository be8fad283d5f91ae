package org.milena.jms.source;

import jakarta.jms.JMSException;
import java.util.List;
import org.milena.client.ClientException;

/** One consumer's access to a destination. It is opened with a callback, which must not block. Thread-safe. */
public interface MessageSource {

    /**
     * Takes the next record without waiting. If there is none, the source asks for one, and runs the callback when another call is worthwhile.
     *
     * @throws JMSException once for each failure that retries do not cure; the source stays usable
     */
    Receipt poll() throws JMSException;

    /** Called once, before the first poll. A source that keeps message groups in order asks for the unit of work when it polls. */
    default void deliverTo(UnitOfWork unit) {
    }

    /** Whether the broker has reported, since the last call, that the destination's consumers hold all its locks and free none. */
    default boolean takeLockLimit() {
        return false;
    }

    /** The consumer no longer waits for a record. */
    void cancel();

    /** Whether records come only when they are asked for. Otherwise they are read as they are sent. */
    boolean fetchesOnDemand();

    /** Begins to ask the broker for what it has now. The consumer goes on polling while {@link #isProbing}. */
    void probe() throws JMSException;

    /** False once the consumer has had the chance to take all that the broker had at the latest {@link #probe}. */
    boolean isProbing();

    /** Why the broker has not responded lately; null if it has. */
    ClientException outage();

    /** The record is consumed. The broker learns that shortly. */
    void accept(Receipt receipt);

    /** A transaction has accepted the record. */
    void committed(Receipt receipt);

    /**
     * Has the records delivered again, before any later one.
     *
     * @param counted whether the application has seen them
     */
    void redeliver(List<Receipt> receipts, boolean counted);

    /** Waits until the broker has stored the acceptance or release of the records, and returns whether it has. */
    boolean awaitStored(List<Receipt> receipts);

    /** Gives back what was read ahead, and waits until the broker knows what was accepted. Receipts stay valid. */
    void close();
}
