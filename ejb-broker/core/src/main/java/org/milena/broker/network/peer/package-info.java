/**
 * This broker's outgoing connections to the other brokers of its cluster. They are opened on demand, authenticated at both ends, and discarded when
 * they break. This package may depend on Netty and on the wire format of requests, but not on their purpose; start with
 * {@link org.milena.broker.network.peer.PeerClient}.
 */
package org.milena.broker.network.peer;
