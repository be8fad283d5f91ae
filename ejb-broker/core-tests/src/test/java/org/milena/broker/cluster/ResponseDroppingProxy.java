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

/**
 * A loopback TCP proxy in front of a broker. Once a request contains the trigger text, the responses to it and to all later requests on the same
 * connection are dropped.
 */
final class ResponseDroppingProxy implements AutoCloseable {

    private static final int REQUEST_ID_OFFSET = 8;
    private static final int RESPONSE_ID_OFFSET = 4;

    private final ServerSocket serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    /** The correlation id of the first response to drop, by client connection. */
    private final Map<Socket, Integer> firstDropped = new ConcurrentHashMap<>();
    private final int brokerPort;
    private final String trigger;
    private volatile boolean hasHungUp;

    private interface IoTask {
        void run() throws IOException;
    }

    ResponseDroppingProxy(int brokerPort, String trigger) throws IOException {
        this.brokerPort = brokerPort;
        this.trigger = trigger;
        start(() -> {
            while (true) {
                Socket client = serverSocket.accept();
                sockets.add(client);
                start(() -> relay(client));
            }
        });
    }

    int port() {
        return serverSocket.getLocalPort();
    }

    /** Closes the connections whose responses are dropped, so that their clients stop waiting. No responses are dropped afterwards. */
    void hangUp() throws IOException {
        hasHungUp = true;
        for (Socket socket : firstDropped.keySet()) {
            socket.close();
        }
    }

    private void relay(Socket client) throws IOException {
        try (client; Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
            start(() -> copy(broker, client, response -> response.getInt(RESPONSE_ID_OFFSET) < firstDropped.getOrDefault(client, Integer.MAX_VALUE)));
            copy(client, broker, request -> {
                if (!hasHungUp && new String(request.array(), StandardCharsets.ISO_8859_1).contains(trigger)) {
                    firstDropped.putIfAbsent(client, request.getInt(REQUEST_ID_OFFSET));
                }
                return true;
            });
        }
    }

    private static void copy(Socket from, Socket to, Predicate<ByteBuffer> shouldForward) throws IOException {
        try (to) {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            while (true) {
                int length = in.readInt();
                ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
                in.readFully(frame.array(), Integer.BYTES, length);
                if (shouldForward.test(frame)) {
                    to.getOutputStream().write(frame.array());
                }
            }
        }
    }

    private static void start(IoTask task) {
        new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // One side has closed the connection, or the test has closed the proxy.
            }
        }, "relay").start();
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
