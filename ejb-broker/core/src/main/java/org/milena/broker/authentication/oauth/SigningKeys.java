package org.milena.broker.authentication.oauth;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jose4j.jwk.JsonWebKey;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.common.retry.Backoff;

/**
 * The current keys of an OAuth provider. They are refreshed periodically, and when a token names an unknown key, but then at a limited rate. A failed
 * refresh keeps the last good keys and is retried with exponential backoff. Thread-safe; only the timer's thread blocks.
 */
final class SigningKeys {

    static final long MIN_DEMAND_INTERVAL_MS = 10_000;
    static final int MAX_WAITING_LOGINS = 256;

    private static final Logger LOG = System.getLogger(SigningKeys.class.getName());

    /** Its {@code toString} names it in the log. */
    interface Source {

        /** Blocks. The result is not empty. */
        List<JsonWebKey> fetch() throws IOException;
    }

    /** The time between two refreshes, and the first and the longest pause after a failure. */
    record Intervals(long refreshMs, long backoffMs, long maxBackoffMs) {
    }

    private final Source source;
    private final Intervals intervals;
    private final Timer timer;
    private final BrokerClock clock;

    // Guarded by this

    private List<JsonWebKey> keys;
    /** The pause before the next retry; 0 if the last refresh succeeded. */
    private long backoffMs;
    private long nextDemandMs = Long.MIN_VALUE;
    private Timer.Task scheduled = () -> { };
    /** Completed by the next refresh; null if no login waits for it. */
    private CompletableFuture<List<JsonWebKey>> awaited;
    private int waitingLogins;

    /**
     * @param initial empty if the keys have not been read yet
     * @param timer   runs one task at a time, which may block
     */
    SigningKeys(Source source, List<JsonWebKey> initial, Intervals intervals, Timer timer, BrokerClock clock) {
        this.source = source;
        this.keys = initial;
        this.intervals = intervals;
        this.timer = timer;
        this.clock = clock;
    }

    synchronized void start() {
        schedule(keys.isEmpty() ? 0 : intervals.refreshMs());
    }

    /**
     * The keys to verify a token with, after a refresh if its key is unknown and the rate limit allows one. The stage fails if the key is unknown
     * and the provider is unavailable, because the token may be valid.
     *
     * @param keyId null if the token names no key
     */
    synchronized CompletionStage<List<JsonWebKey>> keysFor(String keyId) {
        if (keys.stream().anyMatch(key -> keyId == null || keyId.equals(key.getKeyId()))) {
            return CompletableFuture.completedFuture(keys);
        }
        if (awaited == null && clock.monotonicMillis() >= nextDemandMs) {
            nextDemandMs = clock.monotonicMillis() + MIN_DEMAND_INTERVAL_MS;
            awaited = new CompletableFuture<>();
            waitingLogins = 0;
            schedule(0);
        }
        if (awaited != null && ++waitingLogins <= MAX_WAITING_LOGINS) {
            return awaited;
        }
        return awaited == null && backoffMs == 0 ? CompletableFuture.completedFuture(keys) : CompletableFuture.failedFuture(unavailable());
    }

    private void schedule(long delayMs) {
        scheduled.cancel();
        scheduled = timer.schedule(delayMs, this::refresh);
    }

    private void refresh() {
        List<JsonWebKey> fetched = null;
        try {
            fetched = source.fetch();
            onFetched(fetched);
        } catch (IOException | RuntimeException e) {
            onFailure(e);
        }
        CompletableFuture<List<JsonWebKey>> waiting;
        synchronized (this) {
            waiting = awaited;
            awaited = null;
            schedule(backoffMs == 0 ? intervals.refreshMs() : backoffMs);
        }
        if (waiting != null && fetched != null) {
            waiting.complete(fetched);
        } else if (waiting != null) {
            waiting.completeExceptionally(unavailable());
        }
    }

    private synchronized void onFetched(List<JsonWebKey> fetched) {
        if (backoffMs != 0 || !ids(fetched).equals(ids(keys))) {
            LOG.log(Level.INFO, "Read {0} OAuth signing keys from {1}", fetched.size(), source);
        }
        keys = fetched;
        backoffMs = 0;
    }

    private synchronized void onFailure(Exception cause) {
        LOG.log(backoffMs == 0 ? Level.WARNING : Level.DEBUG, "The OAuth signing keys cannot be read from {0} ({1}). {2} The broker keeps trying. "
                + "Check the provider and sasl.oauthbearer.jwks.endpoint.url.", source, cause.toString(),
                keys.isEmpty() ? "No client can log in with a JWT." : "The last keys stay in use.");
        backoffMs = new Backoff(intervals.backoffMs(), intervals.maxBackoffMs()).nextDelayMs(backoffMs);
    }

    private static List<String> ids(List<JsonWebKey> keys) {
        return keys.stream().map(JsonWebKey::getKeyId).toList();
    }

    private IOException unavailable() {
        return new IOException("the token's key is unknown, and the keys cannot be read from " + source);
    }
}
