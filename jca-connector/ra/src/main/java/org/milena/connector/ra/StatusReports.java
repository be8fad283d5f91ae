package org.milena.connector.ra;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.milena.client.ListenerReport;
import org.milena.client.ListenerReporter;

/** Keeps the group's coordinator informed of one listener, for the console and the broker's metrics. Thread-safe. */
final class StatusReports implements AutoCloseable {

    /** The coordinator forgets a listener after three missed reports. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int TIMEOUT_MS = 2_000;

    private final String application;
    private final MethodSubscription subscription;
    private final Clients.Lease client;
    private final ListenerReporter reporter;
    /** Null until a report has been attempted. */
    private ListenerReport last;
    private long lastNanos;
    private boolean arrived;
    private boolean closed;

    StatusReports(String application, MethodSubscription subscription, Clients clients) {
        this.application = application;
        this.subscription = subscription;
        this.client = clients.acquire(subscription.config().client());
        this.reporter = new ListenerReporter(client.cluster(), subscription.group());
    }

    /** Reports if the last report did not arrive, the state or the error has changed, or the interval has passed. */
    synchronized void update() {
        ListenerReport now = report();
        boolean changed = !arrived || !now.state().equals(last.state()) || now.lastErrorTimeMs() != last.lastErrorTimeMs();
        if (!closed && (changed || System.nanoTime() - lastNanos >= INTERVAL_NANOS)) {
            last = now;
            lastNanos = System.nanoTime();
            arrived = reporter.report(now, TIMEOUT_MS);
        }
    }

    private ListenerReport report() {
        DeliveryStatistics statistics = subscription.statistics();
        DeliveryStatistics.Failure failure = statistics.lastFailure();
        String server = Objects.requireNonNullElse(subscription.config().resourceManager(), "process " + ProcessHandle.current().pid());
        return new ListenerReport(application, server, subscription.name(), subscription.method(), subscription.state(),
                failure == null ? null : failure.message(), failure == null ? -1 : failure.time().toEpochMilli(), statistics.processedRecords(),
                statistics.failedDeliveries(), statistics.deadLetters(), statistics.processingTimeMs());
    }

    @Override
    public synchronized void close() {
        if (arrived && !closed) {
            reporter.withdraw(last, TIMEOUT_MS);
        }
        closed = true;
        client.close();
    }
}
