package org.milena.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;

/**
 * Allocates ports for servers that must know their port before they bind it. A socket that a test opens itself binds port 0 instead.
 *
 * <p>A port belongs to this JVM until it exits, so a server can be restarted on it. The reservation is a lock on one byte of a file that all test
 * JVMs of the user share, also those of other checkouts. The range lies below the fixed ports of tests and benchmarks, and below the ephemeral
 * ports that the kernel gives to outgoing connections. Thread-safe.
 */
public final class Ports {
    static final int FIRST = 10_000;
    static final int LAST = 17_999;

    /** Never closed: closing it would release all reservations. */
    private static final FileChannel RESERVATIONS = openReservations();
    private static int next = FIRST;

    private Ports() { }

    /** Reserves a port that is not in use. */
    public static int reserve() {
        return reserveBlock(1);
    }

    /** Reserves {@code count} consecutive ports that are not in use, and returns the first. */
    public static synchronized int reserveBlock(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("A block has at least one port, not " + count);
        }
        for (int first = next; first + count - 1 <= LAST; first++) {
            if (tryReserve(first, count)) {
                next = first + count;
                return first;
            }
        }
        throw new IllegalStateException("There are no " + count + " consecutive free ports between " + next + " and " + LAST);
    }

    /** Whether a server could bind this port on the loopback address now. */
    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    private static boolean tryReserve(int first, int count) {
        try {
            FileLock lock = RESERVATIONS.tryLock(first, count, false);
            if (lock == null) {
                return false;
            }
            if (IntStream.range(first, first + count).allMatch(Ports::isFree)) {
                return true;
            }
            lock.release();
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot reserve port " + first, e);
        }
    }

    private static FileChannel openReservations() {
        Path file = Path.of(System.getProperty("java.io.tmpdir"), "milena-test-ports-" + System.getProperty("user.name") + ".lock");
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open " + file, e);
        }
    }
}
