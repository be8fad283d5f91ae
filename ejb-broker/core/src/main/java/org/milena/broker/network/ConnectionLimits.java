package org.milena.broker.network;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.milena.broker.network.Throttler.Admission;

/**
 * Counts connections, all together, by listener and by address, and applies the limits and rates to each new one. Beyond a limit, the listener that
 * other brokers use still admits a few connections, which are closed unless they prove to be a broker's.
 */
final class ConnectionLimits {

    /** The most connections beyond the limits that have not proved to be a broker's yet. */
    private static final int RESERVE = 64;

    private int max;
    private int maxPerIp;
    private final BooleanSupplier descriptorsLeft;
    private final Throttler throttler;
    private final Map<InetAddress, Integer> byAddress = new HashMap<>();
    private final Map<String, Integer> byListener = new HashMap<>();
    /** A connection from within this JVM has no listener, and only the broker-wide counts apply to it. */
    private final Map<Connection, String> listeners = new HashMap<>();
    private final Set<Connection> inReserve = new HashSet<>();
    private int count;

    /** @param descriptorsLeft false when the process is near its limit of file descriptors: sockets must never cost a log its files */
    ConnectionLimits(int max, int maxPerIp, BooleanSupplier descriptorsLeft, Throttler throttler) {
        this.max = max;
        this.maxPerIp = maxPerIp;
        this.descriptorsLeft = descriptorsLeft;
        this.throttler = throttler;
    }

    /**
     * Called on the connection's event loop.
     *
     * @return null if admitted, else the reason for the refusal
     */
    synchronized String admit(Connection connection, InetAddress address) {
        if (!descriptorsLeft.getAsBoolean()) {
            return "file-descriptors";
        }
        String listener = connection.throttle().isExempt() ? null : connection.listenerName();
        String exceeded = exceededLimit(listener, address);
        boolean mayBeBroker = listener != null && throttler.servesBrokers(listener);
        if (exceeded != null && !(mayBeBroker && enterReserve(connection))) {
            return exceeded;
        }
        if (listener != null) {
            connection.throttle().hold(exceeded == null ? throttler.admit(listener, address) : new Admission(0, exceeded), mayBeBroker);
            listeners.put(connection, listener);
            byListener.merge(listener, 1, Integer::sum);
        }
        count++;
        byAddress.merge(address, 1, Integer::sum);
        return null;
    }

    private String exceededLimit(String listener, InetAddress address) {
        if (count >= max || listener != null && byListener.getOrDefault(listener, 0) >= throttler.maxConnections(listener)) {
            return "max.connections";
        }
        int maxOfAddress = listener == null ? maxPerIp : throttler.maxConnections(address, maxPerIp);
        return byAddress.getOrDefault(address, 0) >= maxOfAddress ? "max.connections.per.ip" : null;
    }

    private boolean enterReserve(Connection connection) {
        inReserve.removeIf(waiting -> waiting.throttle().isExempt());
        return inReserve.size() < RESERVE && inReserve.add(connection);
    }

    /**
     * Sets other limits; they hold for whoever connects from now on.
     *
     * @return how many connections there are too many, all together
     */
    synchronized int change(int newMax, int newMaxPerIp) {
        boolean lowered = newMax < max;
        max = newMax;
        maxPerIp = newMaxPerIp;
        return lowered ? Math.max(0, count - newMax) : 0; // Brokers may exceed a limit that has not changed.
    }

    synchronized void left(Connection connection, InetAddress address) {
        count--;
        byAddress.computeIfPresent(address, (a, n) -> n == 1 ? null : n - 1);
        byListener.computeIfPresent(listeners.remove(connection), (listener, n) -> n - 1);
        inReserve.remove(connection);
    }

    synchronized int count() {
        return count;
    }
}
