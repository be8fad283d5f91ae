/**
 * The server side of connections: connection limits, framing, memory for requests, and sending responses in request order. Only this package may
 * depend on Netty, and it must not depend on the meaning of a request. Start with {@link org.milena.broker.network.Connection}.
 */
package org.milena.broker.network;
