package org.milena.web.backup;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.State;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.TopicRestores.Job;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;

/** The state of the backup as the user may see it, for its page, the overview and REST. Loaded once per request. */
@Named
@RequestScoped
public class BackupPage {

    @EJB
    private Monitoring monitoring;
    @EJB
    private TopicRestores restores;
    @Inject
    private CurrentUser me;

    private BackupReport report;
    private List<Job> jobs;

    /** The cause of a problem can name any topic, so a limited user gets none. */
    public BackupReport getReport() {
        if (report == null) {
            report = visible(monitoring.backup());
        }
        return report;
    }

    private BackupReport visible(BackupReport all) {
        boolean namesTopics = !all.problem().isEmpty() || !all.damage().isEmpty() || !all.heldTopics().isEmpty();
        if (!namesTopics || !me.isLimited()) {
            return all;
        }
        return all.withoutProblem().withHeldTopics(all.heldTopics().stream().filter(me.limits().topics()).toList());
    }

    /** What the last verification has found; empty if it found nothing. */
    public String getDamage() {
        return getReport().damage();
    }

    public long getHeldCount() {
        return getReport().heldTopics().size();
    }

    /** The running and the failed restores of topics that the user may see. */
    public List<Job> getJobs() {
        if (jobs == null) {
            jobs = Await.result(restores.jobs(me.caller()));
        }
        return jobs;
    }

    /** Whether to offer the restore of a topic. */
    public boolean isRestoreOffered() {
        return me.isAdministrator() && isEnabled() && !isFenced();
    }

    public boolean isEnabled() {
        return getReport().isEnabled();
    }

    public boolean isFenced() {
        return getReport().state() == State.FENCED;
    }

    /** The style of the figure that shows the state. */
    public String getStyle() {
        return switch (getReport().state()) {
            case FENCED -> "bad";
            case STALE -> "warn";
            case OFF, REHEARSAL, STARTING, CURRENT -> "";
        };
    }
}
