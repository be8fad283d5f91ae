package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Amounts;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.settings.ConfigValues;
import org.milena.web.topics.BulkJob.Action;
import org.milena.web.topics.BulkJob.Status;
import org.omnifaces.util.Faces;

/** Starts a bulk action from the topic list, and shows the plan or the results of the job that the parameter {@code job} names. */
@Named
@RequestScoped
public class BulkPage {

    private static final int MAX_TOPICS = 200;

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @Inject
    private CurrentUser me;

    @Inject
    private BulkJobs jobs;

    @Inject
    private HeldTopics held;

    private BulkJob job;
    private List<String> configNames;
    private String config = ConfigEffects.TIME;
    private String value = "";
    private String confirmation = "";

    /** @param action the name of an {@link Action}, for the topics that are selected in the list */
    public void start(String action) {
        List<String> selected = Stream.of(Objects.requireNonNullElse(Faces.getRequestParameterValues("bulk:topic"), new String[0]))
                .distinct().sorted().toList();
        if (selected.isEmpty() || selected.size() > MAX_TOPICS) {
            throw new InputException(Texts.of("Topics", "bulk.selection", MAX_TOPICS));
        }
        BulkJob started = BulkJob.selected(Action.valueOf(action), selected);
        show(jobs.add(started.action() == Action.CONFIG ? started : actions().plan(started)));
    }

    /** Plans the release of all topics that a restore has held. */
    public void startRelease() {
        show(jobs.add(held.plan()));
    }

    public void load() {
        if (getJob() != null && getJob().stage() == BulkJob.Stage.SELECTED) {
            getConfigNames();
        }
    }

    public void previewValue() {
        preview(ConfigValues.parse(config, null, value));
    }

    public void previewReset() {
        preview(null);
    }

    /** The plan is a new job, so that the browser's back button leads to the form again. */
    private void preview(String newValue) {
        show(jobs.add(actions().plan(getJob().withConfig(config, newValue))));
    }

    public void run() {
        if (isDestructive() && !Amounts.normalized(confirmation).equals(String.valueOf(count("READY")))) {
            throw new InputException(Texts.of("Topics", "bulk.confirm.wrong", count("READY")));
        }
        jobs.update(id(), actions()::run);
        show(id());
    }

    private BulkActions actions() {
        return new BulkActions(topics, records, me.caller(), Instant.now());
    }

    private static String id() {
        return Faces.getRequestParameter("job");
    }

    private static void show(String id) {
        Faces.redirect(CurrentUrl.of("topic-bulk", "job", id));
    }

    /** Null if it has expired. */
    public BulkJob getJob() {
        if (job == null) {
            job = jobs.get(id());
        }
        return job;
    }

    /** Whether the user must type the number of topics to confirm. */
    public boolean isDestructive() {
        return getJob().action() != Action.CONFIG;
    }

    /** @param status the name of a {@link Status} */
    public long count(String status) {
        return getJob().count(Status.valueOf(status));
    }

    /** The action in one sentence, and once it has run, how many topics it succeeded for. */
    public String getSummary() {
        BulkJob shown = getJob();
        if (shown.stage() == BulkJob.Stage.FINISHED) {
            return Texts.of("Topics", "bulk.result", count("DONE"), count("FAILED"), count("SKIPPED"));
        } else if (isDestructive()) {
            return Texts.of("Topics", "bulk.plan." + shown.action());
        }
        return shown.value() == null ? Texts.of("Topics", "bulk.plan.reset", shown.config())
                : Texts.of("Topics", "bulk.plan.CONFIG", ConfigValues.assignment(shown.config(), shown.value()));
    }

    public List<String> getConfigNames() {
        if (configNames == null) {
            configNames = Await.result(topics.defaults(me.caller())).configs().keySet().stream().sorted().toList();
        }
        return configNames;
    }

    public String getConfig() {
        return config;
    }

    public void setConfig(String config) {
        this.config = config;
    }

    public String getValue() {
        return value;
    }

    public void setValue(String value) {
        this.value = value;
    }

    public String getConfirmation() {
        return confirmation;
    }

    public void setConfirmation(String confirmation) {
        this.confirmation = confirmation;
    }
}
