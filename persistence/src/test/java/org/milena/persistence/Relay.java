package org.milena.persistence;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A TCP relay on loopback whose connections can go silent: they stay open, and nothing is read or forwarded any more. */
final class Relay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Link> links = new CopyOnWriteArrayList<>();
    private volatile boolean newOnesSilent;
    private volatile String lastRequest;

    Relay(int port) throws IOException {
        start(() -> {
            while (!listener.isClosed()) {
                Link link = new Link(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), port));
                link.silent = newOnesSilent;
                links.add(link);
                start(() -> link.forward(link.client, link.server));
                start(() -> link.forward(link.server, link.client));
            }
        });
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + listener.getLocalPort() + "/postgres";
    }

    /** How many connections it has accepted. */
    int accepted() {
        return links.size();
    }

    void silenceOpenConnections() {
        links.forEach(link -> link.silent = true);
    }

    void silenceNewConnections(boolean silent) {
        newOnesSilent = silent;
    }

    /** The next request that contains the text reaches the server, and then its connection is silent. */
    void silenceAfter(String text) {
        lastRequest = text;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Link link : links) {
            link.client.close();
            link.server.close();
        }
    }

    private static void start(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // the relay or one side has closed the socket
            }
        }, "relay");
        thread.setDaemon(true);
        thread.start();
    }

    /** Works on a socket until it is closed. */
    private interface Task {
        void run() throws IOException;
    }

    /** One relayed connection. */
    private final class Link {

        private final Socket client;
        private final Socket server;
        private volatile boolean silent;

        Link(Socket client, Socket server) throws IOException {
            this.client = client;
            this.server = server;
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
        }

        void forward(Socket from, Socket to) throws IOException {
            byte[] buffer = new byte[65_536];
            for (int length = from.getInputStream().read(buffer); !silent; length = from.getInputStream().read(buffer)) {
                if (length < 0) {
                    to.close();
                    return;
                }
                String text = lastRequest;
                if (from == client && text != null && new String(buffer, 0, length, StandardCharsets.UTF_8).contains(text)) {
                    lastRequest = null;
                    silent = true;
                }
                to.getOutputStream().write(buffer, 0, length);
            }
        }
    }
}
