package org.milena.web.overview;

import java.util.List;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.Standby;
import org.milena.broker.api.BackupReport.State;
import org.milena.broker.api.TopicRestores.Job;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** Describes a fenced cluster, a stale backup, standby nodes that lag, and failed restores of topics. */
final class BackupPoints {

    private BackupPoints() {
    }

    static List<ProblemList> of(BackupReport report) {
        String page = CurrentUrl.ofPath("backup");
        if (report.state() == State.FENCED) { // Its points and its standby are expected to stand still.
            return List.of(ProblemList.of("fenced", new Point(Texts.of("Backup", "fenced"), page, true)));
        }
        ProblemList standbys = ProblemList.of("standbys", report.standbys().stream().filter(Standby::lagging)
                .map(standby -> new Point(Texts.of("Backup", "standby.lags", standby.node(), Format.duration(standby.lagMs())), page, false)));
        return report.state() == State.STALE ? List.of(ProblemList.of("backup", new Point(stale(report), page, false)), standbys) : List.of(standbys);
    }

    static ProblemList failed(List<Job> jobs) {
        return ProblemList.of("failed-restores", jobs.stream().filter(Job::failed)
                .map(job -> new Point(Texts.of("Backup", "jobs.failure", job.name(), job.problem()), CurrentUrl.ofPath("backup"), true)));
    }

    private static String stale(BackupReport report) {
        String text = Texts.of("Backup", report.newest() == null ? "stale.first" : "stale", Format.duration(report.ageMs()));
        return report.problem().isEmpty() ? text : text + " " + Texts.of("Backup", "cause", report.problem());
    }
}
