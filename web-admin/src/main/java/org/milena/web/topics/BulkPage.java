package org.milena.web.topics;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.QueueOverviews;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.ShareGroupOperations;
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
import org.milena.web.topics.BulkJob.Subject;
import org.omnifaces.util.Faces;

/** Starts a bulk action from the list of topics or queues, and shows the plan or the results of the job that the parameter {@code job} names. */
@Named
@RequestScoped
public class BulkPage {

    private static final int MAX_ITEMS = 200;
    /** The broker sets these group configs for each JMS queue or subscription. */
    private static final String JMS_CONFIGS = "milena.jms.";

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @EJB
    private QueueOverviews queues;

    @EJB
    private GroupOperations groups;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private BulkJobs jobs;

    @Inject
    private HeldTopics held;

    private BulkJob job;
    private List<String> configNames;
    private String config;
    private String value = "";
    private String confirmation = "";

    /** @param action the name of an {@link Action}, for the topics that are selected in the list */
    public void start(String action) {
        start(Subject.TOPICS, Action.valueOf(action), "bulk:topic");
    }

    /** Like {@link #start(String)}, for the selected queues. */
    public void startForQueues(String action) {
        start(Subject.QUEUES, Action.valueOf(action), "bulk:queue");
    }

    private void start(Subject subject, Action action, String field) {
        List<String> selected = Stream.of(Objects.requireNonNullElse(Faces.getRequestParameterValues(field), new String[0]))
                .distinct().sorted().toList();
        if (selected.isEmpty() || selected.size() > MAX_ITEMS) {
            throw new InputException(subject.text("selection", MAX_ITEMS));
        }
        BulkJob started = BulkJob.selected(subject, action, selected);
        addAndShow(action == Action.CONFIG ? started : steps(subject).plan(started));
    }

    /** Plans the release of all topics that a restore has held. */
    public void startRelease() {
        addAndShow(held.plan());
    }

    public void load() {
        if (getJob() != null && getJob().stage() == BulkJob.Stage.SELECTED) {
            getConfigNames();
        }
    }

    public void previewValue() {
        preview(ConfigValues.parse(getConfig(), null, value));
    }

    public void previewReset() {
        preview(null);
    }

    /** The plan is a new job, so that the browser's back button leads to the form again. */
    private void preview(String newValue) {
        addAndShow(steps(getJob().subject()).plan(getJob().withConfig(getConfig(), newValue)));
    }

    public void run() {
        if (isDestructive() && !Amounts.normalized(confirmation).equals(String.valueOf(count("READY")))) {
            throw new InputException(getJob().subject().text("confirm.wrong", count("READY")));
        }
        jobs.update(id(), steps(getJob().subject())::run);
        show(getJob().subject(), id());
    }

    private BulkSteps steps(Subject subject) {
        BulkActions topicActions = new BulkActions(topics, records, me.caller(), Instant.now());
        return subject == Subject.TOPICS ? topicActions : new QueueBulkActions(queues, groups, shares, topicActions, me.caller());
    }

    private static String id() {
        return Faces.getRequestParameter("job");
    }

    private void addAndShow(BulkJob added) {
        show(added.subject(), jobs.add(added));
    }

    private static void show(Subject subject, String id) {
        Faces.redirect(CurrentUrl.of(subject.jobPage(), "job", id));
    }

    /** Null if it has expired. */
    public BulkJob getJob() {
        if (job == null) {
            job = jobs.get(id());
        }
        return job;
    }

    /** Whether the user must type the number of items to confirm. */
    public boolean isDestructive() {
        return getJob().action() != Action.CONFIG;
    }

    /** @param status the name of a {@link Status} */
    public long count(String status) {
        return getJob().count(Status.valueOf(status));
    }

    /** The action in one sentence, and once it has run, how many items it succeeded for. */
    public String getSummary() {
        BulkJob shown = getJob();
        if (shown.stage() == BulkJob.Stage.FINISHED) {
            return Texts.of("Topics", "bulk.result", count("DONE"), count("FAILED"), count("SKIPPED"));
        } else if (isDestructive()) {
            return shown.subject().text("plan." + shown.action());
        }
        return shown.value() == null ? shown.subject().text("plan.reset", shown.config())
                : shown.subject().text("plan.CONFIG", ConfigValues.assignment(shown.config(), shown.value()));
    }

    public List<String> getConfigNames() {
        if (configNames == null) {
            configNames = getJob().subject() == Subject.QUEUES ? groupConfigNames()
                    : Await.result(topics.defaults(me.caller())).configs().keySet().stream().sorted().toList();
        }
        return configNames;
    }

    private List<String> groupConfigNames() {
        return Await.result(shares.settings(me.caller(), getJob().items().get(0).topic())).stream().map(Setting::name)
                .filter(name -> !name.startsWith(JMS_CONFIGS)).toList();
    }

    public String getConfig() {
        if (config != null) {
            return config;
        }
        return getJob().subject() == Subject.QUEUES ? "share.delivery.count.limit" : ConfigEffects.TIME;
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
