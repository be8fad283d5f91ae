package org.milena.service;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import org.apache.kafka.common.utils.Utils;

/** Finds the IP address from which this server's Kafka clients connect, which is the host that the brokers match ACLs against. */
final class SourceAddress {

    private SourceAddress() {
    }

    /**
     * Uses the first broker that has a route. Connecting a datagram socket consults the routing table and sends nothing.
     *
     * @throws BrokerUnavailableException if no broker's name can be resolved and routed
     */
    static String towards(String bootstrapServers) {
        Exception failure = null;
        for (String server : bootstrapServers.strip().split("\\s*,\\s*")) {
            if (Utils.getHost(server) == null) {
                throw new BrokerUnavailableException("The bootstrap server '" + server + "' must have the form host:port.");
            }
            try (DatagramChannel channel = DatagramChannel.open()) {
                channel.connect(new InetSocketAddress(InetAddress.getByName(Utils.getHost(server)), Utils.getPort(server)));
                byte[] withoutScope = ((InetSocketAddress) channel.getLocalAddress()).getAddress().getAddress();
                return InetAddress.getByAddress(withoutScope).getHostAddress();
            } catch (IOException | UnsupportedAddressTypeException e) {
                failure = e;
            }
        }
        throw new BrokerUnavailableException("This server has no route to the brokers at " + bootstrapServers + " (" + failure
                + "). Check their advertised.listeners.");
    }
}
