package org.milena.jms.source;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.milena.client.Cluster;
import org.milena.client.ConnectionSetups;

/** Lends receivers the clients on whose connections their fetches wait. Thread-safe. */
final class FetchClients implements AutoCloseable {

    /** A receiver is short-lived in request and reply, or awake only briefly, so it should not have to connect and log in. */
    private static final int MAX_SPARE = 64;

    private final Supplier<Cluster> opener;
    private final Deque<Cluster> spare = new ArrayDeque<>();
    private final ConnectionSetups setups = new ConnectionSetups();
    private boolean closed;

    FetchClients(Supplier<Cluster> opener) {
        this.opener = opener;
    }

    /** Returns null if this is closed. */
    synchronized Cluster borrow() {
        if (closed) {
            return null;
        }
        Cluster client = spare.isEmpty() ? opener.get() : spare.pop();
        client.takeTurnsAt(setups);
        return client;
    }

    void giveBack(Cluster client) {
        synchronized (this) {
            if (!closed && spare.size() < MAX_SPARE) {
                spare.push(client);
                return;
            }
        }
        client.close();
    }

    @Override
    public void close() {
        List<Cluster> unused;
        synchronized (this) {
            closed = true;
            unused = List.copyOf(spare);
            spare.clear();
        }
        unused.forEach(Cluster::close);
    }
}
