package org.milena.broker.network;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Limits the connections that have not authenticated yet, in all and per address. An IPv6 network of 64 bits counts as one address, because a single
 * host can use all of it. Thread-safe.
 *
 * <p>An address at its own limit has new connections refused, so that the logins in progress can finish. When the total is reached, a new connection
 * replaces the oldest one of the address that has the most, so a flood cannot lock out an address that has fewer.
 *
 * @param <C> a connection
 */
final class UnauthenticatedConnections<C> {

    /** Frames above this size take request memory that authenticated clients need. No usual token is as large. */
    static final int LARGE_FRAME_BYTES = RequestMemory.STEP;
    static final int MAX_WITH_LARGE_FRAMES = 16;

    private final int max;
    private final int maxPerAddress;
    private final Consumer<C> evict;
    /** Each set is in the order of arrival. */
    private final Map<ByteBuffer, Set<C>> byAddress = new HashMap<>();
    private final Map<C, ByteBuffer> addresses = new HashMap<>();
    private final Set<C> withLargeFrames = new HashSet<>();

    /** @param evict closes a connection that has been replaced; it must not block */
    UnauthenticatedConnections(int max, int maxPerAddress, Consumer<C> evict) {
        this.max = max;
        this.maxPerAddress = maxPerAddress;
        this.evict = evict;
    }

    /** Returns false if the connection must be closed. */
    boolean add(C connection, InetAddress address) {
        ByteBuffer key = ByteBuffer.wrap(address.getAddress(), 0, address instanceof Inet6Address ? 8 : 4);
        C replaced = null;
        synchronized (this) {
            int own = byAddress.getOrDefault(key, Set.of()).size();
            if (own >= maxPerAddress) {
                return false;
            }
            if (addresses.size() >= max) {
                Set<C> largest = Collections.max(byAddress.values(), Comparator.comparingInt(Set::size));
                if (largest.size() <= own) {
                    return false;
                }
                replaced = largest.iterator().next();
                remove(replaced);
            }
            addresses.put(connection, key);
            byAddress.computeIfAbsent(key, absent -> new LinkedHashSet<>()).add(connection);
        }
        if (replaced != null) {
            evict.accept(replaced);
        }
        return true;
    }

    /** Whether the connection may receive a frame of this size. Only a few at a time may receive large ones. */
    synchronized boolean mayReceive(C connection, int frameBytes) {
        return frameBytes <= LARGE_FRAME_BYTES || withLargeFrames.contains(connection)
                || withLargeFrames.size() < MAX_WITH_LARGE_FRAMES && addresses.containsKey(connection) && withLargeFrames.add(connection);
    }

    /** Idempotent. */
    synchronized void remove(C connection) {
        ByteBuffer key = addresses.remove(connection);
        if (key != null) {
            withLargeFrames.remove(connection);
            byAddress.computeIfPresent(key, (same, connections) -> connections.remove(connection) && connections.isEmpty() ? null : connections);
        }
    }

    synchronized int size() {
        return addresses.size();
    }
}
