package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.Supplier;
import org.milena.broker.api.BackupReport;
import org.milena.broker.time.BrokerClock;

/** The recovery points of the cluster. Every broker reports the same series, and none while the backup is off. */
record BackupMetrics(Supplier<BackupReport> reports, BrokerClock clock) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        BackupReport report = reports.get();
        if (!report.isEnabled()) {
            return out.build();
        }
        out.gauge("milena_backup_age_seconds", "Age of the newest complete recovery point; before the first one, the time since this broker started",
                seconds(report.ageMs()));
        out.gauge("milena_backup_interval_seconds", "The configured time between two recovery points", seconds(report.schedule().intervalMs()));
        out.gauge("milena_backup_fenced", "1 if another site has been promoted, so that this cluster refuses writes",
                report.state() == BackupReport.State.FENCED ? 1 : 0);
        if (report.newest() != null) {
            out.gauge("milena_backup_restore_bytes", "Bytes that a restore of the newest point downloads, approximately", report.newest().bytes());
        }
        if (report.oldest() != null) {
            out.gauge("milena_backup_oldest_age_seconds", "How far back the cluster can be restored",
                    seconds(Math.max(0, clock.millis() - report.oldest().toEpochMilli())));
        }
        report.standbys().forEach(standby -> out.gauge("milena_backup_standby_lag_seconds",
                "How much older than the newest point the one is that a standby node has last reported", seconds(standby.lagMs()),
                "standby", Integer.toString(standby.node())));
        return out.build();
    }

    private static double seconds(long millis) {
        return millis / 1000.0;
    }
}
