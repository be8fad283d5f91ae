package org.milena.broker.cache.store;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import org.jgroups.PhysicalAddress;
import org.jgroups.protocols.TP;
import org.jgroups.stack.IpAddress;

/** The transport at the bottom of the JGroups stack. It opens no socket, and sends and receives packets through the {@link CacheLink}. */
final class PeerTransport extends TP {

    private static final int LOOPBACK_NET = 127 << 24;
    private static final int HOST_BITS = 24;
    private static final int HOST_MASK = (1 << HOST_BITS) - 1;

    private final CacheLink link;

    PeerTransport(CacheLink link) {
        this.link = link;
    }

    /**
     * Encodes a broker id as an IP address and port, because JGroups accepts no other kind of address. The low 24 bits of the id select a host in
     * 127.0.0.0/8. The port is the remaining bits plus 1, so it is never 0. Nothing ever connects to the address.
     */
    static IpAddress address(int broker) {
        try {
            byte[] host = ByteBuffer.allocate(Integer.BYTES).putInt(LOOPBACK_NET | broker & HOST_MASK).array();
            return new IpAddress(InetAddress.getByAddress(host), 1 + (broker >>> HOST_BITS));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("Four bytes must be a valid IPv4 address", e);
        }
    }

    /** Returns the broker id that {@link #address} has encoded. */
    static int broker(IpAddress address) {
        return address.getPort() - 1 << HOST_BITS | ByteBuffer.wrap(address.getIpAddress().getAddress()).getInt() & HOST_MASK;
    }

    @Override
    public void start() throws Exception {
        super.start();
        link.setReceiver((packet, sender) -> receive(address(sender), packet, 0, packet.length));
    }

    @Override
    public void stop() {
        link.setReceiver(null);
        super.stop();
    }

    @Override
    public boolean supportsMulticasting() {
        return false;
    }

    @Override
    protected PhysicalAddress getPhysicalAddress() {
        return address(link.brokerId());
    }

    @Override
    public void sendUnicast(PhysicalAddress destination, byte[] data, int offset, int length) {
        int broker = broker((IpAddress) destination);
        if (broker != link.brokerId()) { // a packet for this broker's own address is meant for its process before a restart
            link.send(broker, data, offset, length);
        }
    }
}
