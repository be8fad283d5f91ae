package org.milena.broker.cluster;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Stands before a broker's port on the loopback. Of a connection it loses all answers from the first request on that has a mark in it. */
final class AnswerLosingRelay implements AutoCloseable {

    private static final int REQUEST_ID_AT = 8;
    private static final int ANSWER_ID_AT = 4;

    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    /** Correlation ids. */
    private final Map<Socket, Integer> firstLost = new ConcurrentHashMap<>();
    private final int brokerPort;
    private final String mark;
    private volatile boolean hasHungUp;

    private interface Work {
        void run() throws IOException;
    }

    AnswerLosingRelay(int brokerPort, String mark) throws IOException {
        this.brokerPort = brokerPort;
        this.mark = mark;
        start(() -> {
            while (true) {
                Socket near = port.accept();
                sockets.add(near);
                start(() -> relay(near));
            }
        });
    }

    int port() {
        return port.getLocalPort();
    }

    /** Closes the connections that lose answers, by which their clients learn that none will come. Later ones lose nothing. */
    void hangUp() throws IOException {
        hasHungUp = true;
        for (Socket socket : firstLost.keySet()) {
            socket.close();
        }
    }

    private void relay(Socket near) throws IOException {
        try (near; Socket far = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            start(() -> copy(far, near, answer -> answer.getInt(ANSWER_ID_AT) < firstLost.getOrDefault(near, Integer.MAX_VALUE)));
            copy(near, far, request -> {
                if (!hasHungUp && new String(request.array(), StandardCharsets.ISO_8859_1).contains(mark)) {
                    firstLost.putIfAbsent(near, request.getInt(REQUEST_ID_AT));
                }
                return true;
            });
        }
    }

    private static void copy(Socket from, Socket to, Predicate<ByteBuffer> passes) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            while (true) {
                int length = in.readInt();
                ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
                in.readFully(frame.array(), Integer.BYTES, length);
                if (passes.test(frame)) {
                    to.getOutputStream().write(frame.array());
                }
            }
        }
    }

    private static void start(Work work) {
        new Thread(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // by either side, or by the test's end
            }
        }, "relay").start();
    }

    @Override
    public void close() throws IOException {
        port.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
