package org.milena.client;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.milena.common.retry.Backoff;

/**
 * After a failed TLS handshake or login, repeats that failure without contacting the broker: for a second at first, and for up to 30 s. This spares
 * the broker's CPU, and keeps a wrong password from locking the account. Thread-safe.
 */
final class LoginBackoff implements BrokerConnections.Dial {

    private static final Backoff BACKOFF = new Backoff(1_000, 30_000);

    private final BrokerConnections.Dial dial;
    private final LongSupplier nanoTime;
    private ClientException failure;
    private long failedNanos;
    private long pauseMs;

    LoginBackoff(BrokerConnections.Dial dial, LongSupplier nanoTime) {
        this.dial = dial;
        this.nanoTime = nanoTime;
    }

    @Override
    public BrokerConnection open(Deadline deadline) throws ClientException {
        checkPauseIsOver();
        try {
            BrokerConnection connection = dial.open(deadline);
            record(null);
            return connection;
        } catch (ClientException e) {
            if (e.isAccessFailure() && !e.isTemporary()) {
                record(e);
            }
            throw e;
        }
    }

    private synchronized void checkPauseIsOver() throws ClientException {
        if (failure != null && nanoTime.getAsLong() - failedNanos < TimeUnit.MILLISECONDS.toNanos(pauseMs)) {
            throw ClientException.notAuthenticated(failure.getMessage(), failure.error(), failure.getCause());
        }
    }

    private synchronized void record(ClientException outcome) {
        pauseMs = BACKOFF.nextDelayMs(failure == null ? 0 : pauseMs);
        failure = outcome;
        failedNanos = nanoTime.getAsLong();
    }
}
