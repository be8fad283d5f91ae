package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import org.milena.broker.health.PendingCommitReports;
import org.milena.broker.time.BrokerClock;

/** The pending commits by application server. A server without a report has no series instead of a 0, because it may be down or cut off. */
record PendingCommitMetrics(PendingCommitReports reports, BrokerClock clock) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        reports.byServer().forEach((server, report) -> {
            long oldestAgeMs = Math.max(0, clock.millis() - report.commits().get(0).since().toEpochMilli());
            out.gauge("milena_transaction_pending_commits", "Database commits that are decided but not done; absent while the server reports none",
                    report.commits().size() + report.omitted(), "server", server);
            out.gauge("milena_transaction_oldest_pending_commit_seconds", "Age of the server's oldest pending commit",
                    oldestAgeMs / 1_000.0, "server", server);
        });
        return out.build();
    }
}
