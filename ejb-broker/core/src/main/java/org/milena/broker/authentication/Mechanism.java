package org.milena.broker.authentication;

import java.net.InetAddress;
import java.util.concurrent.CompletionStage;

/** The server side of one SASL mechanism on one listener. Thread-safe. */
public interface Mechanism {

    /** As in {@code sasl.enabled.mechanisms}. */
    String name();

    /** Begins one authentication. Does not block. */
    Exchange begin(Client client);

    /**
     * The other end of a connection.
     *
     * @param encrypted whether the connection uses TLS
     */
    record Client(InetAddress address, boolean encrypted) {
    }

    /** One authentication. It is called on an event loop, with one token at a time, until a step is not a challenge. */
    interface Exchange {

        /** Does not block. Any input leads to a step; the stage fails only if the broker has a fault. */
        CompletionStage<Step> evaluate(byte[] token);
    }
}
