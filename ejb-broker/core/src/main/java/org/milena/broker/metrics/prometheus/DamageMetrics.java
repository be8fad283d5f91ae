package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import org.milena.broker.log.DirectoryDamage;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.time.ClusterClock;

/** The damage in each log directory, the age of its scrub, and the offset of the broker's clock. */
record DamageMetrics(List<LogDirectory> directories, ClusterClock clock) implements MultiCollector {

    private static final double MILLIS_PER_SECOND = 1_000;

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        for (LogDirectory directory : directories) {
            String path = directory.path().toString();
            DirectoryDamage damage = directory.damage();
            out.gauge("milena_log_directory_damaged_logs", "Logs that are damaged and not repaired yet",
                    damage.logs().size() + damage.unopened().size(), "directory", path);
            out.counter("milena_log_directory_damage_found", "Damaged segments and other files that were found", damage.findings(),
                    "directory", path);
            out.counter("milena_log_directory_damage_repaired", "Segments, other files and whole logs that were repaired", damage.repairs(),
                    "directory", path);
            directory.scrub().ifPresent(scrub -> out.gauge("milena_log_directory_scrub_age_seconds",
                    "Time within which every segment was read by the scrub, or written", scrub.ageMs() / MILLIS_PER_SECOND, "directory", path));
            directory.scrub().ifPresent(scrub -> out.gauge("milena_log_directory_scrub_overdue_seconds",
                    "How far the scrub's age exceeds milena.log.scrub.interval.ms", scrub.overdueMs() / MILLIS_PER_SECOND, "directory", path));
        }
        out.gauge("milena_clock_offset_seconds", "How far the broker's clock is ahead of the metadata database's; 0 on a standalone broker",
                clock.offsetMs() / MILLIS_PER_SECOND);
        return out.build();
    }
}
