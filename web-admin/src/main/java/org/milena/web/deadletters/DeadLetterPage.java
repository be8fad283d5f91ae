package org.milena.web.deadletters;

import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.milena.broker.api.operation.OperationException;
import org.milena.records.content.ContentReader;
import org.milena.web.deadletters.LetterJob.Action;
import org.milena.web.deadletters.LetterSelection.Place;
import org.milena.web.jms.JmsLabels;
import org.milena.web.live.Refresh;
import org.milena.web.login.CurrentUser;
import org.milena.web.messages.MessageSchemas;
import org.milena.web.page.InputException;
import org.milena.web.page.PageQuery;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * Lists the dead letters of one topic, and replays or discards them. It serves the page of a dead-letter topic, and {@linkplain #ofGroup the tab of
 * a group}. The filter is in the parameters {@code cause}, {@code q} and {@code all}, and the position in {@code from}. The topic's page also has
 * {@code name} and {@code group}, and the tab has {@code topic}.
 */
@Named
@RequestScoped
public class DeadLetterPage {

    private static final String TEXTS = "Letters";
    /** How long a request waits for a job. A small one ends in this time, so the next page already shows its outcome. */
    private static final long JOB_WAIT_MS = 3_000;
    private static final Pattern CLASS_NAME = Pattern.compile("[\\w$.]+\\.([\\w$]+)");

    @Inject
    private DeadLetterCounts counts;

    @Inject
    private LetterJobs jobs;

    @Inject
    private MessageSchemas schemas;

    @Inject
    private CurrentUser me;

    @Inject
    private JmsLabels jmsLabels;

    @Inject
    private Refresh refresh;

    /** Null on the page of a topic. */
    private String tabGroup;
    private List<DeadLetterTotals.Topic> groupTopics;
    private boolean loaded;
    private LetterLog log;
    private LetterListing listing;
    private String problem;

    /** Makes this the tab of a group, which shows only its dead letters. */
    public DeadLetterPage ofGroup(String group) {
        tabGroup = group;
        return this;
    }

    public boolean isTab() {
        return tabGroup != null;
    }

    /** The topics in which the tab's group may have dead letters. */
    public List<DeadLetterTotals.Topic> getGroupTopics() {
        if (groupTopics == null) {
            groupTopics = isTab() ? counts.totals(me.caller(), me.limits()).topicsOf(tabGroup) : List.of();
        }
        return groupTopics;
    }

    /** The dead-letter topic; "" if the tab's group has none. */
    public String getName() {
        String chosen = jmsLabels.topicOf(PageQuery.get(isTab() ? "topic" : "name").strip());
        return chosen.isEmpty() && !getGroupTopics().isEmpty() ? getGroupTopics().get(0).name() : chosen;
    }

    public LetterFilter getFilter() {
        return new LetterFilter(isTab() ? tabGroup : PageQuery.get("group"), PageQuery.get("cause"), PageQuery.get("q"));
    }

    /** Whether the list includes closed dead letters. */
    public boolean isAll() {
        return PageQuery.get("all").equals("true");
    }

    /** Loads the page of a topic, so that a failure sets the response's status. A background refresh needs only the job's progress. */
    public void load() {
        if (getName().isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "topic.missing"));
        }
        loaded = true;
        try {
            read();
        } catch (OperationException e) {
            if (!hasOwnJob()) {
                throw e;
            }
            problem = e.getMessage(); // The failure may have ended the job, whose report the operator needs.
        }
    }

    private boolean hasOwnJob() {
        return me.isOperator() && me.limits().topics().test(getName()) && jobs.latest(getName()) != null;
    }

    private void read() {
        log = new LetterLog(counts.sources(), me.caller(), getName()).requireReadable();
        if (!refresh.isAsked()) {
            listing = LetterListing.read(new DeadLetterReader(log, counts.current(log), content()), getFilter(), isAll(),
                    LetterCursor.parse(PageQuery.get("from")).orElse(LetterCursor.START));
        }
    }

    /** A tab, and a page after a failed action, are loaded while they are rendered. */
    private void loadOnce() {
        if (!loaded && !isSubmitting()) {
            loaded = true;
            try {
                if (!getName().isEmpty()) {
                    load();
                }
            } catch (OperationException e) {
                problem = e.getMessage();
            }
        }
    }

    private ContentReader content() {
        return schemas.reader().forTopic(getName());
    }

    /** Whether Faces is looking for the button that was pressed. The forms must then be rendered, whatever the list has by now. */
    public boolean isSubmitting() {
        return Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE;
    }

    /** Null if there is no topic, after a {@link #getProblem problem}, during a background refresh, and while a form is submitted. */
    public LetterListing getListing() {
        loadOnce();
        return listing;
    }

    /** Why the dead letters cannot be read; null if they can. */
    public String getProblem() {
        loadOnce();
        return problem;
    }

    /** The running or latest job of the topic on this server; null if there is none. */
    public LetterJob.Report getJob() {
        loadOnce();
        LetterJob job = log != null || hasOwnJob() ? jobs.latest(getName()) : null;
        return job == null ? null : job.report();
    }

    public List<OtherReaders> getReaders() {
        return listing == null ? List.of()
                : OtherReaders.of(listing.rows().stream().map(LetterListing.Row::letter).toList(), counts.sources().topics(), me);
    }

    /** An exception's class without its package, or the text of another cause. */
    public String label(String cause) {
        Matcher className = CLASS_NAME.matcher(cause);
        return cause.equals(DeadLetter.UNKNOWN_CAUSE) ? Texts.of(TEXTS, "cause.unknown") : className.matches() ? className.group(1) : cause;
    }

    /** This page with one parameter replaced, from the first dead letter on unless that parameter is the position. */
    public String url(String name, String value) {
        return PageQuery.with("from", "", name, value);
    }

    public String topicUrl(String topic) {
        return PageQuery.with("from", "", "cause", "", "topic", topic);
    }

    public List<PageQuery.Parameter> getKeptBySearch() {
        return PageQuery.without("q", "from");
    }

    public void replayChosen() {
        start(Action.REPLAY, chosen());
    }

    public void replayMatching() {
        start(Action.REPLAY, matching());
    }

    public void discardChosen() {
        discard(chosen());
    }

    public void discardMatching() {
        discard(matching());
    }

    private static LetterSelection chosen() {
        String[] selected = Objects.requireNonNullElse(Faces.getRequestParameterValues("letter"), new String[0]);
        List<Place> places = Stream.of(selected).map(LetterCursor::parse).flatMap(Optional::stream)
                .flatMap(cursor -> cursor.offsets().entrySet().stream()).map(place -> new Place(place.getKey(), place.getValue())).toList();
        if (places.isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "chosen.none"));
        }
        return LetterSelection.of(places);
    }

    private LetterSelection matching() {
        return LetterSelection.matching(getFilter(), LetterCursor.parse(PageQuery.get("until")).orElse(LetterCursor.START));
    }

    private void discard(LetterSelection selection) {
        if (PageQuery.get("confirmed").isEmpty()) {
            throw new InputException(Texts.of(TEXTS, "discard.unconfirmed"));
        }
        start(Action.DISCARD, selection);
    }

    /** The form names its topic, because a tab may choose another one by now. */
    private void start(Action action, LetterSelection selection) {
        String topic = PageQuery.get("shown");
        requireOperatorOf(topic);
        LetterJob job = new LetterJob(counts.sources(), me.caller(), topic, action, selection, schemas.reader().forTopic(topic));
        jobs.start(topic, job);
        awaitAndReload(topic, job);
    }

    /** Stops the topic's running job, if there is one. */
    public void stop() {
        String topic = getName();
        requireOperatorOf(topic);
        LetterJob job = jobs.latest(topic);
        if (job != null) {
            job.stop();
        }
        awaitAndReload(topic, job);
    }

    /** The broker authorizes the changes. This keeps other users from stopping a job, or from replacing its report by a refusal. */
    private void requireOperatorOf(String topic) {
        if (!me.isOperator() || !me.limits().topics().test(topic)) {
            throw new InputException(Texts.of(TEXTS, "job.forbidden", topic));
        }
    }

    private void awaitAndReload(String topic, LetterJob job) {
        if (job != null) {
            job.await(JOB_WAIT_MS);
        }
        Faces.redirect(PageQuery.with("from", "", "all", "", "topic", isTab() ? topic : ""));
    }
}
