package org.milena.broker.network;

import java.net.InetAddress;
import java.util.function.IntConsumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractRequest;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestProcessor;

/** Applies quotas to connections and their requests. Thread-safe. */
public interface Throttler {

    Throttler NONE = new Throttler() { };

    /**
     * What becomes of a new connection.
     *
     * @param delayMs how long it is held before it is served or closed
     * @param refusal the limit for which it is closed then; null if it is served
     */
    record Admission(int delayMs, String refusal) {

        public static final Admission IMMEDIATE = new Admission(0, null);
    }

    /** Whether any quota applies to requests. Called for each request, so it allocates nothing. */
    default boolean hasRequestQuotas() {
        return false;
    }

    /**
     * Has the processor serve a request, and charges it to its sender.
     *
     * @param body builds the error response; null for a private API
     * @param mute stops the serving of the connection's further requests for that many milliseconds; may be called from any thread
     */
    default void serve(RequestContext context, ApiMessage request, AbstractRequest body, int requestBytes, IntConsumer mute,
                       RequestProcessor processor) {
        processor.process(context, request);
    }

    /** Charges a new connection to the connection rates. */
    default Admission admit(String listener, InetAddress address) {
        return Admission.IMMEDIATE;
    }

    /** The listener's own {@code max.connections}. */
    default int maxConnections(String listener) {
        return Integer.MAX_VALUE;
    }

    /** The entry in {@code max.connections.per.ip.overrides}, or {@code otherwise}. */
    default int maxConnections(InetAddress address, int otherwise) {
        return otherwise;
    }

    /** Whether other brokers of the cluster connect to this listener. */
    default boolean servesBrokers(String listener) {
        return false;
    }
}
