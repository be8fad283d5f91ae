package org.milena.broker.network.peer;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.milena.broker.network.peer.Call.Lane;
import org.milena.broker.network.peer.PeerConnection.EndReason;
import org.milena.broker.time.BrokerClock;
import org.milena.common.LogThrottle;
import org.milena.common.retry.Backoff;

/**
 * The pool of connections to one other broker. Responses arrive in request order, so a slow request delays all later ones on its connection. Each
 * connection therefore serves one {@link Lane}, a class of requests that may safely queue behind each other. A request uses an idle connection of
 * its lane or opens a new one, and shares the least loaded one only if the lane has reached its connection limit.
 *
 * <p>The peer also tracks the <em>relays</em> to that broker. A relay is a {@link RelayedConnection}: a separate socket that carries the requests of
 * an application in this server.
 *
 * <p>Threading: all state is confined to one event loop. Methods that other threads may call say so.
 */
final class Peer {

    private static final Logger LOG = System.getLogger(Peer.class.getName());

    /** Enough that a few slow requests do not delay all others. The FETCH lane has no limit, and the CACHE lane has a single connection. */
    private static final int MAX_CONNECTIONS_PER_LANE = 8;
    /**
     * A connection that is idle for this long is closed. The last connection stays open: if the other broker's process exits, that connection breaks,
     * and this broker notices at once.
     */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The longest delay before a reconnect, and so the longest that a recovered broker stays unnoticed. */
    private static final long MAX_BACKOFF_MS = 1_000;
    private static final Backoff BACKOFF = new Backoff(20, MAX_BACKOFF_MS);

    /** The longest time between two sweeps. Requests to a silent broker fail within two of them after it has gone offline. */
    private static final long SWEEP_INTERVAL_MS = 200;

    /** Whether the connections to the broker are encrypted and, if not, why. Each change is logged. */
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
    /** Null until a connection is authenticated. Read by any thread. */
    private volatile Protection protection;
    /** The delay before the next connect. It doubles with each failure, and is reset when a connection is authenticated. */
    private long backoffMs;
    private long backoffUntilNanos = System.nanoTime();
    /** True after a connection has broken, while this peer keeps reconnecting to find out whether the other broker's process has ended. */
    private boolean isProbing;
    private boolean wasOfflineAtLastSweep;
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(1));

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

    /** Sends the request on a connection of its lane. The outcome completes the call's future. May be called from any thread. */
    void send(Call<?> call) {
        loop.execute(() -> {
            if (client.isClosed()) {
                call.fail(PeerClient.shutdownError());
            } else {
                connectionFor(call.lane()).send(call);
            }
        });
    }

    private PeerConnection connectionFor(Lane lane) {
        List<PeerConnection> candidates = connections.stream().filter(each -> each.lane() == lane && !each.needsTlsUpgrade()).toList();
        PeerConnection leastLoaded = candidates.stream().min(Comparator.comparingInt(PeerConnection::pendingRequests)).orElse(null);
        boolean mustShare = lane == Lane.CACHE || lane != Lane.FETCH && candidates.size() >= MAX_CONNECTIONS_PER_LANE;
        return leastLoaded != null && (leastLoaded.pendingRequests() == 0 || mustShare) ? leastLoaded : open(lane);
    }

    private PeerConnection open(Lane lane) {
        PeerConnection connection = new PeerConnection(this, lane);
        connections.add(connection);
        startSweeping();
        connection.open(backoffUntilNanos - System.nanoTime());
        return connection;
    }

    /** Opens a relay for an application. May be called from any thread. */
    RelayedConnection relay(Route route, Runnable onClose) {
        RelayedConnection relay = new RelayedConnection(this, route, onClose);
        loop.execute(() -> {
            if (client.isClosed()) {
                relay.end(PeerClient.shutdownError());
            } else {
                relays.add(relay);
                startSweeping();
                relay.open();
            }
        });
        return relay;
    }

    void onRelayEnded(RelayedConnection relay) {
        relays.remove(relay);
    }

    /** Whether a connection with this route is in plaintext although a new one would be encrypted. Such a connection takes no further requests. */
    boolean needsTlsUpgrade(Route connectionRoute) {
        Route current = connectionRoute.isEncrypted() ? null : client.route(id);
        return current != null && current.isEncrypted();
    }

    /** Returns whether the connections are encrypted and, if not, why; null until one is authenticated. May be called from any thread. */
    Protection protection() {
        return protection;
    }

    private void startSweeping() {
        if (sweeper == null) {
            // Several sweeps per request timeout, so that an overdue request fails soon after its deadline.
            long period = Math.max(1, Math.min(SWEEP_INTERVAL_MS, client.settings().requestTimeoutMs() / 4));
            sweeper = loop.scheduleWithFixedDelay(this::sweep, period, period, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Runs periodically. Fails overdue requests, and closes connections that are idle or must be replaced by encrypted ones. Each relay makes its own
     * checks, for a handshake timeout and for a change to TLS, in {@link RelayedConnection#review}.
     */
    private void sweep() {
        disconnectIfOffline();
        long now = System.nanoTime();
        for (PeerConnection connection : List.copyOf(connections)) {
            connection.failOverdue(now);
            if (connection.pendingRequests() == 0 && connection.needsTlsUpgrade()) {
                connection.close();
                if (connections.isEmpty()) {
                    open(Lane.ANY);
                }
            } else if (connections.size() > 1 && connection.pendingRequests() == 0 && now - connection.lastUsedNanos() > IDLE_NANOS) {
                connection.close();
            }
        }
        List.copyOf(relays).forEach(relay -> relay.review(now));
        updateProtection();
    }

    /**
     * A lost machine closes no connection, so its requests would wait for their timeout although its partitions have new leaders. Waiting for a
     * second sweep lets a broker that is shutting down send its last responses.
     */
    private void disconnectIfOffline() {
        boolean isOffline = client.route(id) == null;
        if (isOffline && wasOfflineAtLastSweep) {
            List.copyOf(connections).forEach(PeerConnection::closeAsOffline);
            List.copyOf(relays).forEach(relay -> relay.end(new IOException("it is offline")));
        }
        wasOfflineAtLastSweep = isOffline;
    }

    private void updateProtection() {
        Route route = client.route(id);
        List<PeerConnection> authenticated = connections.stream().filter(PeerConnection::isAuthenticated).toList();
        if (route == null || authenticated.isEmpty() || authenticated.stream().anyMatch(PeerConnection::needsTlsUpgrade)) {
            return;
        }
        Protection current = authenticated.stream().allMatch(PeerConnection::isEncrypted) ? Protection.ENCRYPTED
                : route.tlsWanted() ? Protection.NOT_SUPPORTED : Protection.NOT_REQUIRED;
        if (current != protection) {
            protection = current;
            LOG.log(current.level, "The connections to broker {0} are {1}", String.valueOf(id), current.message);
        }
    }

    /** Called by a connection when its handshake has succeeded. */
    void onAuthenticated() {
        backoffMs = 0;
        isProbing = false;
        updateProtection();
    }

    /** Called by a connection after it has ended and failed all its pending requests. */
    void onConnectionEnded(PeerConnection connection, EndReason reason, Throwable cause) {
        connections.remove(connection);
        if (client.isClosed()) {
            return;
        }
        switch (reason) {
            case REFUSED, UNREACHABLE, AUTH_FAILED -> {
                backoffMs = BACKOFF.nextDelayMs(backoffMs);
                backoffUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoffMs);
                isProbing &= reason == EndReason.UNREACHABLE;
                if (reason == EndReason.REFUSED) {
                    client.listener().onConnectionRefused(id);
                } else if (reason == EndReason.AUTH_FAILED) {
                    warnAuthenticationFailed(cause);
                }
                maybeProbe();
            }
            case BROKEN -> {
                LOG.log(Level.DEBUG, () -> "A connection to broker " + id + " failed: " + cause);
                isProbing = true;
                client.listener().onConnectionLost(id);
                maybeProbe();
            }
            case CLOSED -> { }
            default -> throw new IllegalStateException("Ended " + reason);
        }
    }

    /** Opens a connection without a request, to find out whether the broker is still running. */
    private void maybeProbe() {
        if (isProbing && connections.isEmpty() && client.route(id) != null) {
            open(Lane.ANY);
        }
    }

    private void warnAuthenticationFailed(Throwable cause) {
        if (warnings.tryAcquire(BrokerClock.SYSTEM.monotonicMillis())) {
            LOG.log(Level.WARNING, "Broker {0} is unreachable: {1}. Requests to it wait and are retried", String.valueOf(id), cause.getMessage());
        }
    }

    /** Ends all relays and closes all connections. The future completes when the connections are closed. May be called from any thread. */
    CompletableFuture<Void> close() {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        try {
            loop.execute(() -> {
                if (sweeper != null) {
                    sweeper.cancel(false);
                }
                List.copyOf(relays).forEach(relay -> relay.end(PeerClient.shutdownError()));
                CompletableFuture.allOf(List.copyOf(connections).stream().map(PeerConnection::close).toArray(CompletableFuture[]::new))
                        .whenComplete((done, error) -> closed.complete(null));
            });
        } catch (RejectedExecutionException e) { // the loops were closed first, and the connections with them
            closed.complete(null);
        }
        return closed;
    }
}
