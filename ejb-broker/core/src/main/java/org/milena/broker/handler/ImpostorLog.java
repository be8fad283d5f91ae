package org.milena.broker.handler;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import org.milena.broker.time.BrokerClock;
import org.milena.common.LogThrottle;

/** Warns of connections that act as a broker of this cluster and are not one. Logs at most once a minute, because they may retry at once. */
public final class ImpostorLog {

    private final Logger log;
    private final BrokerClock clock;
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(1));

    public ImpostorLog(Logger log, BrokerClock clock) {
        this.log = log;
        this.clock = clock;
    }

    /** @param offense completes the sentence "it ..." */
    public void warn(RequestContext context, String offense) {
        if (warnings.tryAcquire(clock.monotonicMillis())) {
            log.log(Level.WARNING, "Refused a request from {0}: it {1}. If a broker of this cluster runs there, it must use the same metadata "
                    + "database as this one. Otherwise, block that host from this broker''s port", context.clientAddress().getHostAddress(), offense);
        }
    }
}
