package org.milena.jms.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.milena.client.Cluster;
import org.milena.client.ConnectionSetups;

/**
 * Lends receivers the clients on whose connections their fetches wait. A receiver is short-lived in request and reply, or awake only briefly, so it
 * should not have to connect and log in. Thread-safe.
 */
final class FetchClients implements AutoCloseable {

    /** Further spare ones are closed after some seconds. */
    private static final int LASTING_SPARE = 64;
    private static final long SURPLUS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Spare(Cluster client, long sinceNanos) {
    }

    /** Runs for as long as there is a surplus. */
    private final class Trimming implements Turns.Task {

        @Override
        public long takeTurn() {
            takeSurplus(SURPLUS_NANOS).forEach(Cluster::close);
            return endTrimming() ? Turns.END : SURPLUS_NANOS;
        }

        @Override
        public void stop() {
            takeSurplus(0).forEach(Cluster::close);
        }
    }

    private final Supplier<Cluster> opener;
    private final Turns turns;
    /** The latest first. */
    private final Deque<Spare> spare = new ArrayDeque<>();
    private final ConnectionSetups setups = new ConnectionSetups();
    /** Null unless it is running. */
    private Turns.Ticket trimming;
    private boolean closed;

    FetchClients(Supplier<Cluster> opener, Turns turns) {
        this.opener = opener;
        this.turns = turns;
    }

    /** Returns null if this is closed. */
    synchronized Cluster borrow() {
        if (closed) {
            return null;
        }
        Cluster client = spare.isEmpty() ? opener.get() : spare.pop().client();
        client.takeTurnsAt(setups);
        return client;
    }

    void giveBack(Cluster client) {
        synchronized (this) {
            if (!closed && (spare.size() < LASTING_SPARE || startTrimming())) {
                spare.push(new Spare(client, System.nanoTime()));
                return;
            }
        }
        client.close();
    }

    /** Returns false if there is no thread for it. */
    private synchronized boolean startTrimming() {
        if (trimming == null) {
            Turns.Ticket ticket = turns.ticket(new Trimming());
            try {
                ticket.start();
            } catch (RejectedExecutionException e) {
                return false;
            }
            trimming = ticket;
        }
        return true;
    }

    private synchronized List<Cluster> takeSurplus(long idleNanos) {
        List<Cluster> surplus = new ArrayList<>();
        while (spare.size() > LASTING_SPARE && System.nanoTime() - spare.getLast().sinceNanos() >= idleNanos) {
            surplus.add(spare.removeLast().client());
        }
        return surplus;
    }

    private synchronized boolean endTrimming() {
        trimming = spare.size() > LASTING_SPARE ? trimming : null;
        return trimming == null;
    }

    @Override
    public void close() {
        List<Spare> unused;
        synchronized (this) {
            closed = true;
            unused = List.copyOf(spare);
            spare.clear();
            if (trimming != null) {
                trimming.call();
            }
        }
        unused.forEach(each -> each.client().close());
    }
}
