package org.milena.broker.network;

import java.net.InetAddress;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The client of one connection.
 *
 * @param clientId of its first request, "" when it had none
 * @param mechanism the SASL mechanism; "" if it uses none
 * @param software what the client calls itself, "" when it doesn't say
 * @param version  likewise
 * @param versions by API key, the highest version that it used before it said who it is, plus one; 0 for those it didn't use
 */
public record ConnectedClient(String clientId, InetAddress address, String user, String mechanism, String listener, String software, String version,
                              byte[] versions) {

    /** The {@link #user} of a connection from another broker of the cluster. */
    public static final String BROKER = "(broker)";

    /** The highest version that it used, or -1. */
    public int version(ApiKeys key) {
        return key.id < versions.length ? versions[key.id] - 1 : -1;
    }
}
