package org.milena.web.backup;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.TopicRestores.PointTopics;
import org.milena.broker.api.TopicRestores.Presence;
import org.milena.broker.api.TopicRestores.Topic;
import org.milena.broker.api.access.AuditTrail;
import org.milena.broker.api.operation.OperationException;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.milena.web.page.Times;
import org.omnifaces.util.Faces;

/**
 * Lists the topics of the last recovery point at or before the parameter {@code at}, and restores the one that {@code topic} names. Links to a topic
 * carry the point's exact time, so that the point which the user has seen is the one that is restored.
 */
@Named
@RequestScoped
public class TopicRestorePage {

    private static final String PAGE = "topic-restore";
    private static final String DELETE_TOPICS = "DeleteTopics";
    private static final int SCANNED_AUDIT_ENTRIES = 200;
    private static final int SHOWN_DELETIONS = 5;

    @EJB
    private TopicRestores restores;
    @EJB
    private AuditTrail audit;
    @Inject
    private BackupPage backup;
    @Inject
    private CurrentUser me;
    @Inject
    private ListParameters asked;
    @Inject
    private Notices notices;

    private PointTopics point;
    private String problem;
    private List<Topic> matches = List.of();
    private List<AuditTrail.Entry> deletions = List.of();
    private Topic chosen;
    private String name;

    /** A time without a point is shown as a {@linkplain #getProblem problem}, so that the user can enter another. */
    public void load() {
        try {
            point = Await.result(restores.topics(me.caller(), getAt().isBlank() ? null : Times.parse(getAt())));
            matches = point.topics().stream().filter(topic -> isSearched(topic.name())).sorted(Comparator.comparing(Topic::presence)).toList();
            chosen = point.topics().stream().filter(topic -> topic.name().equals(parameter("topic"))).findAny().orElse(null);
        } catch (InputException e) {
            problem = e.getMessage();
        } catch (OperationException e) {
            if (e.error().endsWith("_AUTHORIZATION_FAILED")) {
                throw e;
            }
            problem = e.getMessage();
        }
        if (chosen == null) {
            deletions = findDeletions();
        } else if (name == null) {
            name = chosen.presence() == Presence.DELETED ? chosen.name() : chosen.name() + "-restored";
        }
    }

    private boolean isSearched(String topic) {
        return topic.toLowerCase(Locale.ROOT).contains(asked.getSearch().toLowerCase(Locale.ROOT));
    }

    private List<AuditTrail.Entry> findDeletions() {
        Instant oldest = backup.getReport().oldest();
        if (oldest == null) {
            return List.of();
        }
        return audit.search(me.caller(), new AuditTrail.Query(DELETE_TOPICS, oldest, null, Long.MAX_VALUE, SCANNED_AUDIT_ENTRIES)).stream()
                .filter(entry -> entry.operation().equals(DELETE_TOPICS) && entry.result().equals("done") && isSearched(entry.subject()))
                .filter(entry -> !entry.subject().startsWith("_milena-")).limit(SHOWN_DELETIONS).toList();
    }

    public void start() {
        load();
        if (chosen == null) {
            throw new InputException(Texts.of("Backup", "restore.gone", parameter("topic")));
        }
        Await.result(restores.start(me.caller(), point.id(), chosen.name(), name.strip()));
        notices.addAndRedirect(Texts.of("Backup", "restore.started", name.strip()), CurrentUrl.ofPath("backup"));
    }

    private static String parameter(String key) {
        return Objects.requireNonNullElse(Faces.getRequestParameter(key), "");
    }

    /** The URL that confirms the restore of a topic from this point. */
    public String url(Topic topic) {
        return CurrentUrl.of(PAGE, "at", point.time().toString(), "topic", topic.name());
    }

    /** The URL that searches the last point before a deletion for its topic. */
    public String urlBefore(AuditTrail.Entry deletion) {
        return CurrentUrl.of(PAGE, "at", deletion.at().toString(), "q", deletion.subject());
    }

    /** The URL of the same search in the point before this one. */
    public String getPreviousUrl() {
        return CurrentUrl.of(PAGE, "at", point.time().minusMillis(1).toString(), "q", asked.getSearch());
    }

    public String getAt() {
        return parameter("at");
    }

    /** Null if there is a {@linkplain #getProblem problem}. */
    public PointTopics getPoint() {
        return point;
    }

    public String getProblem() {
        return problem;
    }

    /** The current page of the topics that match the search. Deleted ones come first. */
    public List<Topic> getRows() {
        return matches.stream().skip(asked.getFrom()).limit(asked.getSize()).toList();
    }

    public int getTotal() {
        return matches.size();
    }

    /** The latest deletions in the audit log that match the search. */
    public List<AuditTrail.Entry> getDeletions() {
        return deletions;
    }

    /** Null unless the URL names a topic of the point. */
    public Topic getChosen() {
        return chosen;
    }

    public String getName() {
        return name;
    }

    public void setName(String name) {
        this.name = Objects.requireNonNullElse(name, "");
    }
}
