package org.milena.broker.network;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Connects the applications in this server to the other brokers of the cluster. Thread-safe. */
@FunctionalInterface
public interface Relays {

    /** Of a standalone broker. */
    Relays NONE = (broker, closed) -> null;

    /**
     * Returns a connection as {@link InVmAccess} describes it, without waiting for the network; null if the other broker's release accepts none.
     *
     * @throws IOException if the other broker is offline, or this one has stopped
     */
    Function<ByteBuffer, CompletionStage<ByteBuffer>> relay(int broker, Runnable closed) throws IOException;
}
