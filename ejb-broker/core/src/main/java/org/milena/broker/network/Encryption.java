package org.milena.broker.network;

import io.netty.channel.socket.SocketChannel;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Adds TLS to accepted sockets. Thread-safe. */
@FunctionalInterface
public interface Encryption {

    Encryption NONE = (channel, listener) -> { };

    /** Adds handlers to the empty pipeline. If they encrypt, they fire {@link Established} before the first decrypted byte. */
    void install(SocketChannel channel, String listener);

    /**
     * The pipeline event of a completed handshake.
     *
     * @param certificate the principal of the client's certificate; null if it has none, or if the listener takes the principal from SASL
     * @param interBroker the handshake used the brokers' own keys, not the listener's. Until the peer has proved that it is a broker, it may send
     *                    nothing else
     */
    record Established(KafkaPrincipal certificate, boolean interBroker) {
    }
}
