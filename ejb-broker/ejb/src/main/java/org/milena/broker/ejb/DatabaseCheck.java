package org.milena.broker.ejb;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.milena.broker.api.BrokerStatus.Check;

/**
 * Reports the metadata database in the health data. The check is always up and carries a failure as a warning: producers and consumers are served
 * without the database, and all brokers of a cluster would become unready at once.
 */
final class DatabaseCheck implements Supplier<Check> {

    private final String database;
    private final boolean shared;
    private final Runnable ping;
    private volatile Supplier<Optional<String>> heartbeatFailure = Optional::empty;

    /**
     * @param shared a cluster's database is judged by the heartbeats, so that a probe never waits for a connection that hangs
     * @param ping   queries the database of a standalone broker, and throws if that fails
     */
    DatabaseCheck(String database, boolean shared, Runnable ping) {
        this.database = database;
        this.shared = shared;
        this.ping = ping;
    }

    /** Called once the broker has started. */
    void observe(Supplier<Optional<String>> failure) {
        heartbeatFailure = failure;
    }

    @Override
    public Check get() {
        Optional<String> failure = shared ? heartbeatFailure.get() : pingFailure();
        return Check.up(failure.map(cause -> Map.of(Check.DATABASE, database, Check.WARNING, cause)).orElse(Map.of(Check.DATABASE, database)));
    }

    private Optional<String> pingFailure() {
        try {
            ping.run();
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }
}
