package org.milena.web.backup;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BackupReport.State;
import org.milena.broker.api.Monitoring;
import org.milena.web.login.CurrentUser;

/** The state of the backup as the user may see it, for its page, the overview and REST. Loaded once per request. */
@Named
@RequestScoped
public class BackupPage {

    @EJB
    private Monitoring monitoring;
    @Inject
    private CurrentUser me;

    private BackupReport report;

    /** The cause of a problem can name any topic, so a limited user gets none. */
    public BackupReport getReport() {
        if (report == null) {
            report = monitoring.backup();
            if (!report.problem().isEmpty() && me.isLimited()) {
                report = report.withoutProblem();
            }
        }
        return report;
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
