package org.milena.broker.network;

import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The client of one connection.
 *
 * @param clientId  the client id of its first request; "" if there was none
 * @param mechanism the SASL mechanism; "" if it uses none
 * @param software  the software name that the client has reported (KIP-511); "" if it has reported none
 * @param version   the software version that the client has reported; "" if it has reported none
 * @param versions  by API key, one more than the highest version that the client used before it reported its software; 0 for an unused API
 */
public record ConnectedClient(String clientId, InetAddress address, String user, String mechanism, String listener, String software, String version,
                              byte[] versions) {

    /** The {@link #user} of a connection from another broker of the cluster. */
    public static final String BROKER = "(broker)";

    /** The highest version of this API that is recorded in {@link #versions}; -1 if there is none. */
    public int version(ApiKeys key) {
        return key.id < versions.length ? versions[key.id] - 1 : -1;
    }
}
