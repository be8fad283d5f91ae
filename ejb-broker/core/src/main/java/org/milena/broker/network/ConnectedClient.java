package org.milena.broker.network;

import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * A snapshot of who is at the other end of one connection, for the console's list of clients.
 *
 * @param clientId the client id of the first request; "" if there was none
 * @param mechanism the SASL mechanism; "" if the connection uses none
 * @param listener the name of the broker listener that accepted the connection
 * @param software the name that the client has reported (KIP-511); "" if it has reported none
 * @param version the version that the client has reported; "" if it has reported none
 * @param apiVersionsPlusOne by API key, one more than the highest version that the client used before it reported its software; 0 for an unused API
 */
public record ConnectedClient(String clientId, InetAddress address, String user, String mechanism, String listener,
                              String software, String version, byte[] apiVersionsPlusOne) {

    /** The {@link #user} of a connection from another broker of the cluster. */
    public static final String BROKER = "(broker)";

    /** Returns the highest version of this API that the client is recorded to have used; -1 if there is none. */
    public int highestApiVersion(ApiKeys key) {
        return key.id < apiVersionsPlusOne.length ? apiVersionsPlusOne[key.id] - 1 : -1;
    }
}
