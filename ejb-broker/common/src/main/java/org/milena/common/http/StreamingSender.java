package org.milena.common.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import javax.net.ssl.SSLException;

/**
 * Sends idempotent requests with bodies of any size to one server. The rules of {@link HttpSender} apply, with two differences. Connections are
 * reused, and if the server has closed one meanwhile, a request without a body is repeated; the caller repeats any other. A write has no timeout, so
 * the caller must watch the {@link Transfer} and cancel it. Thread-safe, and has no threads.
 */
public final class StreamingSender implements AutoCloseable {

    private static final int MAX_IDLE_CONNECTIONS = 256;
    /** A larger body waits for the server's consent. Otherwise a refusal would only be seen as a reset connection. */
    private static final int MAX_UNANNOUNCED_BYTES = 64 << 10;

    private final IdleConnections idle = new IdleConnections(MAX_IDLE_CONNECTIONS);

    public BinaryResponse send(HttpRequest request, Transfer transfer, HttpLimits limits) throws IOException {
        boolean awaitsContinue = transfer.bodyLength() > MAX_UNANNOUNCED_BYTES;
        if (awaitsContinue) {
            request.header("Expect", "100-continue");
        }
        HttpConnection kept = idle.take(request);
        if (kept != null) {
            transfer.cancelBy(kept::close);
            try {
                return exchange(kept, request, transfer, limits, awaitsContinue);
            } catch (EOFException | SocketException | SSLException e) {
                transfer.received(0); // Throws if the caller has closed the connection, and not the server.
                idle.clear(); // They are probably closed too.
                if (transfer.bodyLength() > 0) {
                    throw e;
                }
            }
        }
        HttpConnection fresh = HttpSender.connect(request, limits, HttpSender.proxies(request), System.nanoTime(), transfer::cancelBy);
        return exchange(fresh, request, transfer, limits, awaitsContinue);
    }

    private BinaryResponse exchange(HttpConnection connection, HttpRequest request, Transfer transfer, HttpLimits limits, boolean awaitsContinue)
            throws IOException {
        try {
            return connection.exchange(request, transfer, limits, awaitsContinue);
        } finally {
            transfer.cancelBy(null);
            idle.release(connection);
        }
    }

    @Override
    public void close() {
        idle.close();
    }
}
