package org.milena.broker.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** The listeners of a broker and their connections. Thread-safe. */
public interface Server extends AutoCloseable {

    /**
     * Binds every listener.
     *
     * @throws IOException names the address that cannot be bound; no listener stays bound then
     */
    void start() throws IOException;

    /** The bound addresses, in the order of the configuration. */
    List<InetSocketAddress> addresses();

    /** Connects clients that run in this JVM. */
    InVmAccess inVmAccess(int nodeId);

    /** The number of open connections. */
    int connectionCount();

    /** The number of connections accepted since the start. */
    long connectionsSoFar();

    /** The clients that are connected now. */
    List<ConnectedClient> clients();

    /**
     * Updates {@code max.connections} and {@code max.connections.per.ip}. As in Kafka, connections beyond the first limit are closed, starting with
     * the longest idle; the second limit closes none.
     */
    void limitConnections(int max, int maxPerIp);

    /** Bytes of pooled direct memory held by the allocator. */
    long directMemory();

    /** Bytes of that memory that are in buffers now; 0 when the server is idle. */
    long directMemoryInUse();

    /** Bytes of requests that are being received or processed. */
    long requestMemoryInUse();

    @Override
    void close();
}
