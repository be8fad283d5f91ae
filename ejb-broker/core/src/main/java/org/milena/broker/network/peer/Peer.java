package org.milena.broker.network.peer;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.milena.broker.network.peer.Call.Lane;
import org.milena.broker.network.peer.PeerConnection.Ended;
import org.milena.common.retry.Backoff;

/**
 * Another broker, and the connections to it. Answers come in the order of the requests, so one that takes long holds up those behind it on its
 * connection: a request takes a connection with nothing under way, or opens one, and shares the least busy one only when there are enough.
 *
 * <p>All of it belongs to one event loop.
 */
final class Peer {

    private static final Logger LOG = System.getLogger(Peer.class.getName());

    /** Enough that a few long requests don't hold up all others. A Fetch, which may wait for records, never shares one. */
    private static final int SHARED_CONNECTIONS = 8;
    /** What a burst has opened is closed when it hasn't been needed for so long. One connection stays, and breaks when the other process ends. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** So long a broker that is back may be missed. */
    private static final long LONGEST_REST_MS = 1_000;
    private static final Backoff BACKOFF = new Backoff(20, LONGEST_REST_MS);
    private static final long COMPLAIN_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** How the connections to the broker are protected. Each change is logged. */
    enum Protection {
        ENCRYPTED(Level.INFO, "encrypted"),
        NOT_REQUIRED(Level.INFO, "not encrypted, because no broker has a TLS listener"),
        NOT_SUPPORTED(Level.WARNING, "not encrypted, because it runs an earlier release. Records cross the "
                + "network in plaintext until it is upgraded. It can connect to this broker only through a listener without TLS");

        private final Level level;
        private final String message;

        Protection(Level level, String message) {
            this.level = level;
            this.message = message;
        }
    }

    private final PeerClient client;
    private final int id;
    private final EventLoop loop;
    private final List<PeerConnection> connections = new ArrayList<>();
    private final Set<RelayedConnection> relays = new HashSet<>();
    private ScheduledFuture<?> sweeper;
    /** Null until a connection is proved. Read by any thread. */
    private volatile Protection protection;
    /** After each failure twice as long, until a connection is proved. */
    private long restMs;
    private long restUntil = System.nanoTime();
    /** A connection broke, and it has not turned out yet whether the other process is gone. */
    private boolean missed;
    private long complainAgain = System.nanoTime();

    Peer(PeerClient client, int id, EventLoop loop) {
        this.client = client;
        this.id = id;
        this.loop = loop;
    }

    int id() {
        return id;
    }

    EventLoop loop() {
        return loop;
    }

    PeerClient client() {
        return client;
    }

    /** From any thread. */
    void send(Call<?> call) {
        loop.execute(() -> {
            if (client.isClosed()) {
                call.fail(PeerClient.stopped());
            } else {
                connectionFor(call.lane()).send(call);
            }
        });
    }

    private PeerConnection connectionFor(Lane lane) {
        List<PeerConnection> kind = connections.stream().filter(each -> each.lane() == lane && !each.isOutdated()).toList();
        PeerConnection free = kind.stream().min(Comparator.comparingInt(PeerConnection::load)).orElse(null);
        boolean enough = lane == Lane.CACHE || lane != Lane.FETCH && kind.size() >= SHARED_CONNECTIONS;
        return free != null && (free.load() == 0 || enough) ? free : open(lane);
    }

    private PeerConnection open(Lane lane) {
        PeerConnection connection = new PeerConnection(this, lane);
        connections.add(connection);
        startSweeping();
        connection.open(restUntil - System.nanoTime());
        return connection;
    }

    /** From any thread. */
    RelayedConnection relay(Route route, Runnable closed) {
        RelayedConnection relay = new RelayedConnection(this, route, closed);
        loop.execute(() -> {
            if (client.isClosed()) {
                relay.end(PeerClient.stopped());
            } else {
                relays.add(relay);
                startSweeping();
                relay.open();
            }
        });
        return relay;
    }

    void ended(RelayedConnection relay) {
        relays.remove(relay);
    }

    /** Whether a connection by this route is in plaintext although a new one would be encrypted. It takes no further requests. */
    boolean isOutdated(Route used) {
        Route current = used.isEncrypted() ? null : client.route(id);
        return current != null && current.isEncrypted();
    }

    Protection protection() {
        return protection;
    }

    private void startSweeping() {
        if (sweeper == null) {
            long period = Math.max(1, Math.min(1_000, client.settings().answerMs() / 4));
            sweeper = loop.scheduleWithFixedDelay(this::sweep, period, period, TimeUnit.MILLISECONDS);
        }
    }

    private void sweep() {
        long now = System.nanoTime();
        for (PeerConnection connection : List.copyOf(connections)) {
            connection.failOverdue(now);
            if (connection.load() == 0 && connection.isOutdated()) {
                connection.close();
                if (connections.isEmpty()) {
                    open(Lane.ANY);
                }
            } else if (connections.size() > 1 && connection.load() == 0 && now - connection.usedNanos() > IDLE_NANOS) {
                connection.close();
            }
        }
        List.copyOf(relays).forEach(relay -> relay.review(now));
        reviewProtection();
    }

    private void reviewProtection() {
        Route route = client.route(id);
        List<PeerConnection> proved = connections.stream().filter(PeerConnection::isProved).toList();
        if (route == null || proved.isEmpty() || proved.stream().anyMatch(PeerConnection::isOutdated)) {
            return;
        }
        Protection now = proved.stream().allMatch(PeerConnection::isEncrypted) ? Protection.ENCRYPTED
                : route.tlsWanted() ? Protection.NOT_SUPPORTED : Protection.NOT_REQUIRED;
        if (now != protection) {
            protection = now;
            LOG.log(now.level, "The connections to broker {0} are {1}", String.valueOf(id), now.message);
        }
    }

    void proved() {
        restMs = 0;
        missed = false;
        reviewProtection();
    }

    /** Told by a connection when it holds nothing any more. */
    void ended(PeerConnection connection, Ended how, Throwable why) {
        connections.remove(connection);
        if (client.isClosed()) {
            return;
        }
        switch (how) {
            case REFUSED, UNREACHABLE, UNPROVED -> {
                restMs = BACKOFF.nextDelayMs(restMs);
                restUntil = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(restMs);
                missed &= how == Ended.UNREACHABLE;
                if (how == Ended.REFUSED) {
                    client.listener().refused(id);
                } else if (how == Ended.UNPROVED) {
                    complain(why);
                }
                lookForIt();
            }
            case BROKEN -> {
                LOG.log(Level.DEBUG, () -> "A connection to broker " + id + " failed: " + why);
                missed = true;
                client.listener().lost(id);
                lookForIt();
            }
            case CLOSED -> { }
            default -> throw new IllegalStateException("Ended " + how);
        }
    }

    private void lookForIt() {
        if (missed && connections.isEmpty() && client.route(id) != null) {
            open(Lane.ANY);
        }
    }

    private void complain(Throwable why) {
        long now = System.nanoTime();
        if (now - complainAgain >= 0) {
            complainAgain = now + COMPLAIN_EVERY_NANOS;
            LOG.log(Level.WARNING, "Broker {0} is unreachable: {1}. Requests to it wait and are retried", String.valueOf(id), why.getMessage());
        }
    }

    /** From any thread. */
    CompletableFuture<Void> close() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        try {
            loop.execute(() -> {
                if (sweeper != null) {
                    sweeper.cancel(false);
                }
                List.copyOf(relays).forEach(relay -> relay.end(PeerClient.stopped()));
                CompletableFuture.allOf(List.copyOf(connections).stream().map(PeerConnection::close).toArray(CompletableFuture[]::new))
                        .whenComplete((done, error) -> closed.complete(null));
            });
        } catch (RejectedExecutionException e) { // the loops were closed first, and the connections with them
            closed.complete(null);
        }
        return closed;
    }
}
