package org.milena.broker.cluster;

import java.net.InetSocketAddress;
import java.util.List;
import org.milena.broker.network.ConnectedClient;
import org.milena.broker.network.InVmAccess;
import org.milena.broker.network.Server;

/** The listeners of a simulated broker. Requests arrive through {@link SimNode#serve}, so there are no connections to count or limit. */
record SimServer(List<InetSocketAddress> addresses) implements Server {

    @Override
    public void start() {
        // no socket to bind
    }

    @Override
    public InVmAccess inVmAccess(int nodeId) {
        throw new UnsupportedOperationException("Simulated clients send their requests to a SimNode");
    }

    @Override
    public int connectionCount() {
        return 0;
    }

    @Override
    public long connectionsSoFar() {
        return 0;
    }

    @Override
    public List<ConnectedClient> clients() {
        return List.of();
    }

    @Override
    public void limitConnections(int max, int maxPerIp) {
        // no connection to close
    }

    @Override
    public long directMemory() {
        return 0;
    }

    @Override
    public long directMemoryInUse() {
        return 0;
    }

    @Override
    public long requestMemoryInUse() {
        return 0;
    }

    @Override
    public void close() {
        // no socket to close
    }
}
