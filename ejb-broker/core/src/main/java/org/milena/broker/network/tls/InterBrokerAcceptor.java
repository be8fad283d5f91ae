package org.milena.broker.network.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;

/** Accepts the TLS connections of other brokers, on any listener, with the brokers' own keys. Called on event loops, so it must not block. */
@FunctionalInterface
public interface InterBrokerAcceptor {

    /** The SNI name by which a ClientHello selects this acceptor. The top-level domain is reserved, so it is no real host's name. */
    String SERVER_NAME = "inter-broker.milena.invalid";

    /**
     * Creates the server side of one connection. The caller sets the handler's timeouts, and removes it from the pipeline when the connection
     * closes, which releases its engine. An exception closes the connection.
     */
    SslHandler newHandler(ByteBufAllocator allocator);
}
