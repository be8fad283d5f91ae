package org.milena.broker.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A TCP relay to a port of the loopback address that records each direction of each connection. */
public final class Wiretap implements AutoCloseable {

    private final ServerSocket listener;
    private final int target;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<ByteArrayOutputStream> recordings = new CopyOnWriteArrayList<>();

    public Wiretap(int target) {
        this.target = target;
        try {
            listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Whether these ASCII characters have passed in either direction. */
    public boolean hasSeen(String text) {
        return recordings.stream().anyMatch(recording -> recording.toString(StandardCharsets.ISO_8859_1).contains(text));
    }

    /** Closes all connections, and goes on accepting new ones. */
    public void disconnect() {
        sockets.forEach(this::close);
    }

    private void accept() {
        while (!listener.isClosed()) {
            Socket caller = null;
            try {
                caller = listener.accept();
                connect(caller, new Socket(InetAddress.getLoopbackAddress(), target));
            } catch (IOException closedOrRefused) {
                if (caller != null) {
                    close(caller);
                }
            }
        }
    }

    private void connect(Socket caller, Socket called) {
        sockets.addAll(List.of(caller, called));
        start(() -> copy(caller, called));
        start(() -> copy(called, caller));
    }

    private void copy(Socket from, Socket to) {
        ByteArrayOutputStream recording = new ByteArrayOutputStream();
        recordings.add(recording);
        byte[] buffer = new byte[16 * 1024];
        try {
            to.setTcpNoDelay(true);
            for (int read = from.getInputStream().read(buffer); read >= 0; read = from.getInputStream().read(buffer)) {
                recording.write(buffer, 0, read);
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException closed) {
            // Either side's end is passed on below.
        } finally {
            close(from);
            close(to);
        }
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "wiretap");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        disconnect();
    }
}
