package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.milena.connector.spi.ServerDeployment;

/** Holds one listener back until its application has started, and reports a wait that takes long. Used by one thread at a time. */
final class ApplicationStart {

    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final System.Logger LOG = System.getLogger(ApplicationStart.class.getName());

    private final ServerDeployment deployment;
    private final String method;
    private final DeliveryStatistics statistics;
    private final LongSupplier nanoClock;
    private final long beginNanos;
    private boolean started;
    private boolean reported;

    ApplicationStart(ServerDeployment deployment, String method, DeliveryStatistics statistics, LongSupplier nanoClock) {
        this.deployment = deployment;
        this.method = method;
        this.statistics = statistics;
        this.nanoClock = nanoClock;
        this.beginNanos = nanoClock.getAsLong();
    }

    boolean isPending() {
        started = started || deployment.hasStarted();
        if (!started && !reported && nanoClock.getAsLong() - beginNanos > PATIENCE.toNanos()) {
            reported = true;
            String message = "Listener " + method + " receives no records yet, because its application has not finished starting."
                    + " Check the server's log for a module, servlet or startup singleton that has failed or is still starting";
            statistics.failed(new IllegalStateException(message));
            LOG.log(Level.WARNING, message);
        }
        return !started;
    }
}
