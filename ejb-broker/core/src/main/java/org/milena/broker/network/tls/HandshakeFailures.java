package org.milena.broker.network.tls;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.milena.broker.time.BrokerClock;
import org.milena.common.LogThrottle;

/** Counts the failed handshakes of one listener, and logs at most one a minute for each reason. Thread-safe. */
final class HandshakeFailures {

    /** The values of the metric's label. */
    enum Reason { PLAINTEXT_CLIENT, TLS_CLIENT, CERTIFICATE, PRINCIPAL, PROTOCOL, TIMEOUT, DISCONNECTED }

    private static final Logger LOG = System.getLogger(HandshakeFailures.class.getName());
    private static final int MAX_DETAIL_LENGTH = 500;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    /** The failures for one reason. */
    private static final class Tally {
        final LogThrottle throttle = new LogThrottle(Duration.ofMinutes(1));
        long count;
        long countWhenLogged;
    }

    private final String listener;
    private final BrokerClock clock;
    private final Map<Reason, Tally> tallies = new EnumMap<>(Reason.class);

    HandshakeFailures(String listener, BrokerClock clock) {
        this.listener = listener;
        this.clock = clock;
    }

    /** @param detail may contain text that the client chose */
    void report(Reason reason, SocketAddress client, String detail) {
        long unlogged = count(reason);
        Level level = unlogged < 0 ? Level.DEBUG : Level.INFO;
        if (LOG.isLoggable(level)) {
            String printable = UNPRINTABLE.matcher(detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH))).replaceAll("?");
            LOG.log(level, "Closing the connection from {0} to listener {1}: {2}.{3}", client, listener, printable,
                    unlogged > 0 ? " " + unlogged + " similar failures were not logged." : "");
        }
    }

    /** Returns how many failures were left out since the last line, or -1 if this one is left out too. */
    private synchronized long count(Reason reason) {
        Tally tally = tallies.computeIfAbsent(reason, first -> new Tally());
        tally.count++;
        if (!tally.throttle.tryAcquire(clock.monotonicMillis())) {
            return -1;
        }
        long unlogged = tally.count - 1 - tally.countWhenLogged;
        tally.countWhenLogged = tally.count;
        return unlogged;
    }

    synchronized List<TlsListeners.FailureCount> counts() {
        return tallies.entrySet().stream().map(entry -> new TlsListeners.FailureCount(listener,
                entry.getKey().name().toLowerCase(Locale.ROOT).replace('_', '-'), entry.getValue().count)).toList();
    }
}
