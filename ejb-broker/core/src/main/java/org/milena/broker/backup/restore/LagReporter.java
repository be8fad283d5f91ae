package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.format.StandbyReports;
import org.milena.broker.backup.format.StandbyReports.Report;
import org.milena.broker.objects.ObjectStoreException;

/** Notifies the cluster of the points that a standby node reaches. A site that may only read the bucket goes on without that. */
final class LagReporter {

    /** The cluster forgets a node that has been silent for the whole retention. It comes back after at most this time. */
    private static final long REGISTRATION_MS = TimeUnit.DAYS.toMillis(1);

    private final RestoreContext context;
    private Report registered;
    private boolean hasWarned;

    LagReporter(RestoreContext context) {
        this.context = context;
    }

    void report(StandbyReports reports, Snapshot point) {
        Report report = new Report(point.id().chain().generation(), context.config().nodeId(), point.header().timeMs());
        try {
            if (!isRegistered(report) || !reportProgress(reports, point, report)) {
                register(reports, report);
            }
        } catch (ObjectStoreException e) {
            if (!hasWarned) {
                context.listener().message("The cluster cannot show this node's lag, because a write to the bucket has failed: " + e.getMessage());
            }
            hasWarned = true;
        }
    }

    private boolean isRegistered(Report report) {
        return registered != null && registered.generation() == report.generation() && report.pointMs() - registered.pointMs() < REGISTRATION_MS;
    }

    /** A cluster of release 0.5 reads only the registrations, and a policy for that release lets a node write nothing else. */
    private static boolean reportProgress(StandbyReports reports, Snapshot point, Report report) {
        return point.catalog().circumstances().isKnown() && await(reports.reportProgress(point.id(), report).handle((done, error) -> error == null));
    }

    private void register(StandbyReports reports, Report report) {
        List<Report> earlier = registered != null ? List.of(registered) : await(reports.registrations());
        await(reports.register(report));
        registered = report;
        await(reports.unregister(earlier.stream().filter(each -> each.node() == report.node() && !each.equals(report)).toList()));
    }
}
