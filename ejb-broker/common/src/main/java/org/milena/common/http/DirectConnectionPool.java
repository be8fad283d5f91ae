package org.milena.common.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.Proxy;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import javax.net.ssl.SSLException;

/**
 * For a caller that polls one server, and cannot afford a TLS handshake per request. The rules of {@link HttpSender} apply, with two differences:
 * no proxy is used, and a GET reuses a connection, and is repeated if the server has closed that connection. Thread-safe.
 */
public final class DirectConnectionPool implements AutoCloseable {

    private static final int MAX_IDLE_CONNECTIONS = 4;

    private final Deque<HttpConnection> idle = new ArrayDeque<>();
    private boolean closed;

    public HttpResponse send(HttpRequest request, HttpLimits limits) throws IOException {
        if (!request.method().equals("GET")) {
            return HttpSender.sendDirect(request, limits);
        }
        long startNanos = System.nanoTime();
        HttpConnection kept = take(request);
        if (kept != null) {
            try {
                return exchange(kept, request, limits, startNanos);
            } catch (EOFException | SocketException | SSLException e) {
                // The server may close an idle connection at any time.
            }
        }
        return exchange(new HttpConnection(request, Proxy.NO_PROXY, limits, startNanos), request, limits, startNanos);
    }

    private HttpResponse exchange(HttpConnection connection, HttpRequest request, HttpLimits limits, long startNanos) throws IOException {
        HttpResponse response = connection.exchange(request, limits, startNanos, true);
        release(connection);
        return response;
    }

    private synchronized HttpConnection take(HttpRequest request) {
        while (!idle.isEmpty() && !idle.peek().canServe(request)) {
            idle.poll().close();
        }
        return idle.poll();
    }

    private synchronized void release(HttpConnection connection) {
        if (connection.isOpen() && !closed && idle.size() < MAX_IDLE_CONNECTIONS) {
            idle.add(connection);
        } else {
            connection.close();
        }
    }

    /** Closes the idle connections, and keeps none from now on. */
    @Override
    public synchronized void close() {
        closed = true;
        idle.forEach(HttpConnection::close);
        idle.clear();
    }
}
