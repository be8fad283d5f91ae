package org.milena.common.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.Proxy;
import java.net.SocketException;
import javax.net.ssl.SSLException;

/**
 * For a caller that polls one server, and cannot afford a TLS handshake per request. The rules of {@link HttpSender} apply, with two differences:
 * no proxy is used, and a GET reuses a connection, and is repeated if the server has closed that connection. Thread-safe.
 */
public final class DirectConnectionPool implements AutoCloseable {

    private static final int MAX_IDLE_CONNECTIONS = 4;

    private final IdleConnections idle = new IdleConnections(MAX_IDLE_CONNECTIONS);

    public HttpResponse send(HttpRequest request, HttpLimits limits) throws IOException {
        if (!request.method().equals("GET")) {
            return HttpSender.sendDirect(request, limits);
        }
        long startNanos = System.nanoTime();
        HttpConnection kept = idle.take(request);
        if (kept != null) {
            try {
                return exchange(kept, request, limits, startNanos);
            } catch (EOFException | SocketException | SSLException e) {
                // The server may close an idle connection at any time.
            }
        }
        return exchange(new HttpConnection(request, Proxy.NO_PROXY, limits, startNanos, closer -> { }), request, limits, startNanos);
    }

    private HttpResponse exchange(HttpConnection connection, HttpRequest request, HttpLimits limits, long startNanos) throws IOException {
        HttpResponse response = connection.exchange(request, limits, startNanos, true);
        idle.release(connection);
        return response;
    }

    /** Closes the idle connections, and keeps none from now on. */
    @Override
    public void close() {
        idle.close();
    }
}
