package org.milena.common.http;

import java.util.ArrayDeque;
import java.util.Deque;

/** The connections to one server that wait for their next request. Thread-safe. */
final class IdleConnections {

    private final int capacity;
    private final Deque<HttpConnection> idle = new ArrayDeque<>();
    private boolean closed;

    IdleConnections(int capacity) {
        this.capacity = capacity;
    }

    /** Null if none can serve the request. */
    synchronized HttpConnection take(HttpRequest request) {
        while (!idle.isEmpty() && !idle.peek().canServe(request)) {
            idle.poll().close();
        }
        return idle.poll();
    }

    synchronized void release(HttpConnection connection) {
        if (connection.isOpen() && !closed && idle.size() < capacity) {
            idle.add(connection);
        } else {
            connection.close();
        }
    }

    /** Closes the idle connections, and keeps none from now on. */
    synchronized void close() {
        closed = true;
        clear();
    }

    synchronized void clear() {
        idle.forEach(HttpConnection::close);
        idle.clear();
    }
}
