package org.milena.web.overview;

import java.util.ArrayList;
import java.util.List;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.Standby;
import org.milena.broker.api.BackupReport.State;
import org.milena.broker.api.TopicRestores.Job;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** Describes a fenced cluster, a stale or unverified backup, held topics, standby nodes that lag, and failed restores of topics. */
final class BackupPoints {

    private BackupPoints() {
    }

    static List<ProblemList> of(BackupReport report) {
        String page = CurrentUrl.ofPath("backup");
        if (report.state() == State.FENCED) { // Its points and its standby are expected to stand still.
            return List.of(ProblemList.of("fenced", new Point(Texts.of("Backup", "fenced"), page, true)));
        }
        List<ProblemList> lists = new ArrayList<>();
        if (report.state() == State.STALE) {
            lists.add(ProblemList.of("backup", new Point(stale(report), page, false)));
        }
        if (!report.damage().isEmpty()) {
            lists.add(ProblemList.of("verification", new Point(Texts.of("Backup", "damaged", report.damage()), page, true)));
        } else if (report.verification() != null && report.verification().overdue()) {
            String age = Format.duration(report.verification().ageMs());
            lists.add(ProblemList.of("verification", new Point(Texts.of("Backup", "unverified", age), page, false)));
        }
        if (!report.heldTopics().isEmpty()) {
            lists.add(ProblemList.of("held", new Point(Texts.of("Backup", "held", Format.count(report.heldTopics().size())), page, false)));
        }
        lists.add(ProblemList.of("standbys", report.standbys().stream().filter(Standby::lagging)
                .map(standby -> new Point(Texts.of("Backup", "standby.lags", standby.node(), Format.duration(standby.lagMs())), page, false))));
        return lists;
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
