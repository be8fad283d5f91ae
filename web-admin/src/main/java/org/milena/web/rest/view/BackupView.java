package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.State;

/** The state of the cluster's recovery points; see {@link BackupReport}. */
public record BackupView(State state, Optional<Long> intervalMs, Optional<Long> retentionMs, Optional<RecoveryPointView> newest,
                         Optional<Instant> restorableFrom, Optional<String> problem, List<StandbyView> standbys,
                         Optional<RestoredFromView> restoredFrom, Optional<VerificationView> verification) {

    /** The newest complete point. */
    public record RecoveryPointView(String id, Instant time, long ageMs, int topics, int partitions, long bytes) {
    }

    /** A node of a standby site. */
    public record StandbyView(int node, Optional<Instant> time, long lagMs, boolean lagging) {
    }

    /** The point from which the cluster was restored. */
    public record RestoredFromView(String id, Instant time) {
    }

    /** What the cluster has found by reading its points back. */
    public record VerificationView(Optional<Instant> point, long ageMs, boolean overdue, Optional<String> damage) {

        static VerificationView of(BackupReport.Verification found) {
            return new VerificationView(Optional.ofNullable(found.point()), found.ageMs(), found.overdue(),
                    Optional.of(found.damage()).filter(text -> !text.isEmpty()));
        }
    }

    public static BackupView of(BackupReport report) {
        Optional<BackupReport.Schedule> schedule = Optional.of(report.schedule()).filter(any -> report.isEnabled());
        Optional<RecoveryPointView> newest = Optional.ofNullable(report.newest())
                .map(point -> new RecoveryPointView(point.id(), point.time(), report.ageMs(), point.topics(), point.partitions(), point.bytes()));
        List<StandbyView> standbys = report.standbys().stream()
                .map(standby -> new StandbyView(standby.node(), Optional.ofNullable(standby.time()), standby.lagMs(), standby.lagging())).toList();
        return new BackupView(report.state(), schedule.map(BackupReport.Schedule::intervalMs), schedule.map(BackupReport.Schedule::retentionMs),
                newest, Optional.ofNullable(report.oldest()), Optional.of(report.problem()).filter(text -> !text.isEmpty()), standbys,
                Optional.ofNullable(report.restoredFrom()).map(origin -> new RestoredFromView(origin.id(), origin.time())),
                Optional.ofNullable(report.verification()).map(VerificationView::of));
    }
}
