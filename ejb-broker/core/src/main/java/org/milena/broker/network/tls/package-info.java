/**
 * TLS on the listeners: protocol detection, the handshake, key and trust stores, and their reloading. It plugs into the network layer as an
 * {@link org.milena.broker.network.Encryption}. It knows nothing of requests, SASL or the keys that brokers use among themselves.
 */
package org.milena.broker.network.tls;
