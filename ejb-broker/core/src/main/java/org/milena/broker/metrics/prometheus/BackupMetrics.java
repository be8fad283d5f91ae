package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.Supplier;
import org.milena.broker.api.BackupReport;
import org.milena.broker.time.BrokerClock;

/** The recovery points of the cluster. Every broker reports the same series. While the backup is off, only held topics count. */
record BackupMetrics(Supplier<BackupReport> reports, BrokerClock clock) implements MultiCollector {

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        BackupReport report = reports.get();
        if (report.isEnabled() || !report.heldTopics().isEmpty()) {
            out.gauge("milena_backup_held_topics", "Topics whose retention and compaction wait for an operator since a restore",
                    report.heldTopics().size());
        }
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
        if (report.verification() != null) {
            out.gauge("milena_backup_verified_age_seconds", "Age of the newest recovery point that was read back and proved restorable; before the "
                    + "first one, the time since this broker started", seconds(report.verification().ageMs()));
            out.gauge("milena_backup_damaged", "1 if the last point that was read back has a damaged or missing object",
                    report.verification().damage().isEmpty() ? 0 : 1);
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
